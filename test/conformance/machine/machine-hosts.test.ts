/** Machines with everything: their Butane text by the real butane, their configs by Ignition's own programs. */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { ClusterApp } from 'kvorum';
import { MachineOs } from 'kvorum/machine';

import { ButaneJudge } from '../../judges/machine/butane';
import { IgnitionHost } from '../../judges/machine/ignition-host';
import { run } from '../../judges/run';
import type { Judge } from '../../judges/shared';
import { describeConformance, judge } from '../../judges/shared';
import { newFolder, removeFolder } from '../../support/folders';
import { stderrOf } from '../../support/stderr';
import type { HostConfig } from './host-checks';
import { checkHost, verifyUnits } from './host-checks';
import type { HostMore } from './host-machines';
import { BYTES, everything, IMAGE_UNITS, kernelArguments, swapDisk, TEXTS, volumes } from './host-machines';

interface Case extends Omit<HostMore, 'host'> {
  /** Default: the name of the case. */
  readonly host?: string;
  readonly os: MachineOs;
  /** The oldest release of Ignition that reads its specification, among those that are there. */
  readonly validate: Judge;
  /** Whether the `files` stage that is there reads it. */
  readonly isWritten: boolean;
}

const of = (os: MachineOs, validate: Judge, more: Partial<Case> = {}): Case => ({
  ...{ os, validate, form: 'flat', format: 'xfs', specific: [swapDisk], isWritten: true },
  ...more,
});
const withArguments = { specific: [swapDisk, kernelArguments] };

const CASES: Readonly<Record<string, Case>> = {
  'alt-oldest': of(MachineOs.altContainer({ butane: '1.0.0' }), 'ignition-validate-2.14', { format: 'btrfs' }),
  'alt-docker': of(MachineOs.altContainer({ images: 'docker' }), 'ignition-validate-2.14'),
  fcos: of(MachineOs.fedoraCoreOs({ ignition: '2.14.0' }), 'ignition-validate-2.14', withArguments),
  'fcos-layered': of(MachineOs.fedoraCoreOs({ ignition: '2.14.0' }), 'ignition-validate-2.14', {
    ...withArguments,
    form: 'layered',
    host: 'fcos',
  }),
  flatcar: of(MachineOs.flatcar({ release: '3815.2.0' }), 'ignition-validate-2.14', {
    ...withArguments,
    format: 'ext4',
  }),
  'fcos-newer': of(MachineOs.fedoraCoreOs({ butane: '1.6.0' }), 'ignition-validate-2.24', {
    specific: [swapDisk, kernelArguments, ...volumes],
    isWritten: false,
  }),
  'fcos-newest': of(MachineOs.fedoraCoreOs({ butane: '1.7.0' }), 'ignition-validate-2.26', {
    specific: [swapDisk, ...volumes],
    isWritten: false,
  }),
  'flatcar-newest': of(MachineOs.flatcar({ butane: '1.1.0' }), 'ignition-validate-2.24', { isWritten: false }),
};
const WRITTEN = Object.keys(CASES).filter((host) => CASES[host]!.isWritten);

describeConformance('machines with every feature', { judges: ['ignition-2.14', 'systemd-analyze'] }, () => {
  let folder: string;
  const hostOf = (id: string): string => CASES[id]!.host ?? id;
  const at = (host: string, name = ''): string => join(folder, 'kvorum.out/hosts', host, name);
  const read = (host: string, name: string): string => readFileSync(at(host, name), 'utf8');
  beforeAll(() => {
    folder = newFolder();
    stderrOf(() => {
      const app = new ClusterApp({ outdir: join(folder, 'dist'), kvorumOutdir: join(folder, 'kvorum.out') });
      for (const [host, { os, ...more }] of Object.entries(CASES)) {
        everything(app, host, os, { ...more, host: more.host ?? host });
      }
      app.synth();
    });
  });
  afterAll(() => removeFolder(folder));

  describeConformance('with Butane', { judges: ['butane-judge'] }, () => {
    let butane: ButaneJudge;
    beforeAll(() => (butane = new ButaneJudge()));
    afterAll(() => butane.stop());

    it.each(Object.keys(CASES))(
      '%s: butane translates each Butane config to the Ignition config next to it',
      async (host) => {
        const names = readdirSync(at(host)).filter((name) => name.endsWith('.bu'));
        // The layers name each other by their files.
        const questions = names.map((name) => ({ input: read(host, name), noCompress: true, filesDir: at(host) }));
        const verdicts = await butane.translate(questions);
        names.forEach((name, i) => {
          const { error, entries, json } = verdicts[i]!;
          expect([name, error, entries]).toEqual([name, '', []]);
          expect(`${json}\n`).toBe(read(host, name.replace(/bu$/, 'ign')));
        });
        expect(names.length > 1).toBe(CASES[host]!.form === 'layered');
      },
    );
  });

  for (const [host, { validate }] of Object.entries(CASES)) {
    describeConformance(host, { judges: [validate] }, () => {
      it('Ignition accepts each config, without a warning', async () => {
        for (const name of readdirSync(at(host)).filter((file) => file.endsWith('.ign'))) {
          const { code, stdout, stderr } = await run(judge(validate), [at(host, name)]);
          expect([name, code, stdout, stderr]).toEqual([name, 0, '', '']);
        }
      });
    });
  }

  it.each(WRITTEN)('%s: Ignition writes what the config specifies, and systemd accepts the units', async (host) => {
    const written = await IgnitionHost.write(read(host, `${hostOf(host)}.ign`), ['wheel', 'sudo']);
    try {
      // A layered machine is the same as the one in one config.
      const config = JSON.parse(read(hostOf(host), `${hostOf(host)}.ign`)) as HostConfig;
      checkHost(config, written);
      for (const [path, text] of Object.entries(TEXTS)) {
        expect(readFileSync(join(written.root, path), 'utf8')).toBe(text);
      }
      expect(readFileSync(join(written.root, 'opt/bytes'))).toEqual(Buffer.from(BYTES));
      await verifyUnits(config, written, IMAGE_UNITS);
    } finally {
      written.remove();
    }
  });

  it('the check detects a stray line continuation in a unit', async () => {
    const text = read('fcos', 'fcos.ign');
    const config = JSON.parse(text) as HostConfig;
    const written = await IgnitionHost.write(text, ['wheel', 'sudo']);
    try {
      const file = join(written.root, 'etc/systemd/system/job.path');
      writeFileSync(file, readFileSync(file, 'utf8').replace('[Install]', 'DirectoryNotEmpty=x\\\n[Install]'));
      await expect(verifyUnits(config, written, IMAGE_UNITS)).rejects.toThrow('job.path');
    } finally {
      written.remove();
    }
  });
});
