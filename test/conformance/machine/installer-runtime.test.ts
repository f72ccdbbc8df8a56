/** What the installer does for the container runtime, with a real containerd, in private namespaces. It needs root. */
import { createHash } from 'node:crypto';
import { mkdirSync, readFileSync, realpathSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

import { ClusterApp } from 'kvorum';
import { ImageArchives, MachineConfig, MachineOs, SystemdUnit, TrustedCa } from 'kvorum/machine';
import type { IMachinePart } from 'kvorum/machine';

import { CERTIFICATE } from '../../deckhouse/certificate';
import { TestCa } from '../../judges/certificates';
import { must } from '../../judges/run';
import { describeConformance, judge, skipWithout } from '../../judges/shared';
import { configWith, filesOf, unitOf } from '../../machine/machines';
import { freshFolder } from '../../support/folders';

skipWithout({ linux: true, root: true });

const folder = freshFolder();
const REPOSITORY = 'registry.example.org/a-project-with-a-long-name/image';

/** Writes an image with one empty layer, in the format of `docker save`. */
async function saveImage(tag: string): Promise<void> {
  const cwd = join(folder(), `image-${tag}`);
  const layer = Buffer.alloc(1024);
  const rootfs = { type: 'layers', diff_ids: [`sha256:${createHash('sha256').update(layer).digest('hex')}`] };
  const architecture = process.arch === 'x64' ? 'amd64' : process.arch;
  mkdirSync(cwd);
  writeFileSync(join(cwd, 'layer.tar'), layer);
  writeFileSync(join(cwd, 'config.json'), JSON.stringify({ architecture, os: 'linux', author: tag, rootfs }));
  const manifest = [{ Config: 'config.json', RepoTags: [`${REPOSITORY}:${tag}`], Layers: ['layer.tar'] }];
  writeFileSync(join(cwd, 'manifest.json'), JSON.stringify(manifest));
  await must('tar', ['-cf', `../${tag}.tar`, 'manifest.json', 'config.json', 'layer.tar'], { cwd });
}

function archives(...tags: readonly string[]): ImageArchives {
  const paths = tags.map((tag) => `/opt/${tag}.tar`);
  return new ImageArchives({ archives: paths, before: ['kubelet.service'], store: 'containerd' });
}

/** Runs bash with the functions of runtime-host.sh, and returns the lines that it prints. */
async function onHost(programs: Record<string, readonly IMachinePart[]>, script: string): Promise<readonly string[]> {
  for (const [name, parts] of Object.entries(programs)) {
    const machine = new MachineConfig(ClusterApp.forTesting(), 'm1', {
      os: MachineOs.debian({ release: '13' }),
      parts,
    });
    for (const unit of ['containerd', 'kubelet'])
      machine.addUnit(new SystemdUnit({ name: `${unit}.service`, enabled: true }));
    writeFileSync(join(folder(), `${name}.sh`), filesOf(machine)['hosts/m1/install.sh']!);
  }
  const namespaces = ['--net', '--mount', '--pid', '--fork', '--kill-child', '--mount-proc'];
  const host = [join(__dirname, 'runtime-host.sh'), dirname(realpathSync(judge('containerd'))), script];
  return (await must('unshare', [...namespaces, 'bash', ...host], { cwd: folder() })).trimEnd().split('\n');
}

describeConformance("the installer's care for the runtime", { judges: ['containerd', 'openssl'] }, () => {
  const PROGRAMS = { none: [], a: [archives('a')], b: [archives('b')], ab: [archives('a', 'b')] };
  beforeEach(() => Promise.all(['a', 'b', 'c'].map(saveImage)));

  it('restarts only the runtime for a new, a changed and a removed CA, also after an interruption', async () => {
    const other = readFileSync((await TestCa.make(folder())).certificate, 'utf8');
    const trusting = (certificates: string) => [new TrustedCa({ certificates })];
    const lines = await onHost(
      { none: [], first: trusting(CERTIFICATE), second: trusting(other) },
      `for program in none first first second none none; do deliver $program; restarts; done
      stub update-ca-certificates 'exit 1'; deliver first || restarts
      stub update-ca-certificates; deliver first; restarts`,
    );
    const [yes, no] = ['restarted: containerd.service', 'restarted:'];
    expect(lines).toEqual([no, yes, no, yes, yes, no, no, yes]);
  });

  it('loads each new archive once, pins only the images of the program, and restarts nothing', async () => {
    const lines = await onHost(
      PROGRAMS,
      'for program in a ab ab b none a; do deliver $program; compare $program; pinned; done; restarts',
    );
    expect(lines).toEqual([
      ...['loading /opt/a.tar', 'pinned: a', 'loading /opt/b.tar', 'pinned: a b', 'pinned: a b', 'pinned: b'],
      ...['pinned:', 'loading /opt/a.tar', 'pinned: a', 'restarted:'],
    ]);
  });

  it('notices a replaced archive, and keeps the old images pinned during an upgrade', async () => {
    const lines = await onHost(
      PROGRAMS,
      `deliver a > /dev/null; cp c.tar /opt/a.tar; compare a
      deliver a '--only=unit load-images.service'; pinned; compare a; deliver a; pinned`,
    );
    expect(lines).toEqual([
      'unit load-images.service',
      'loading /opt/a.tar',
      'pinned: a c',
      '/var/lib/kvorum/pinned-images',
      'pinned: c',
    ]);
  });

  it('loads them again on a host that was reset, or installed by 0.4.0', async () => {
    const lines = await onHost(
      PROGRAMS,
      `deliver ab > /dev/null; ctr -n k8s.io images remove ${REPOSITORY}:{a,b} > /dev/null
      rm -r /var/lib/kvorum/{loaded-archives,pinned-images} /opt/b.tar; : > /var/lib/load-images.done
      deliver ab; compare ab; pinned; restarts`,
    );
    const warning = 'warning: the image archive /opt/b.tar is gone, so its images cannot be pinned';
    expect(lines).toEqual(['loading /opt/a.tar', warning, 'pinned: a', 'restarted:']);
  });

  it('fails on a missing or damaged archive until it is there, but does not miss one that was loaded', async () => {
    const lines = await onHost(
      PROGRAMS,
      `deliver a > /dev/null; rm /opt/{a,b}.tar
      for attempt in 1 2; do deliver ab || echo failed; done
      echo damaged > /opt/b.tar; deliver ab | tail -n 1 || pinned
      cp b.tar /opt; deliver ab; pinned`,
    );
    const missing = [expect.stringContaining('/opt/b.tar does not exist'), 'failed'];
    const damaged = ['cannot load the image archive /opt/b.tar', 'pinned: a'];
    expect(lines).toEqual([...missing, ...missing, ...damaged, 'loading /opt/b.tar', 'pinned: a b']);
  });

  it('is not needed to pin the images on a host that boots from Ignition', async () => {
    const unit = unitOf(configWith([archives('a', 'b')]), 'load-images.service')!.contents!;
    const commands = unit
      .match(/(?<=^ExecStart(?:Post)?=).*/gm)!
      .join('\n')
      .replaceAll('/usr/bin/ctr', 'ctr');
    expect((await onHost({}, `${commands}\npinned`)).at(-1)).toBe('pinned: a b');
  });
});
