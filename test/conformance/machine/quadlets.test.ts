import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

import { Quadlet } from 'kvorum/machine';
import type { QuadletProps } from 'kvorum/machine';

import { QUADLET_TYPES } from '../../../lib/machine/syntax/quadlet-keys';
import { run } from '../../judges/run';
import { describeConformance, judge } from '../../judges/shared';
import { configWith } from '../../machine/machines';
import { newFolder, removeFolder } from '../../support/folders';

describeConformance('quadlets', { judges: ['quadlet'] }, () => {
  let folder: string;
  beforeEach(() => {
    folder = newFolder();
  });
  afterEach(() => removeFolder(folder));

  /** What podman's generator prints: units, and what it says of files that it makes none of. */
  async function generated(): Promise<{ readonly stdout: string; readonly said: string }> {
    const env = { QUADLET_UNIT_DIRS: folder };
    const { stdout, stderr } = await run(judge('quadlet'), ['-dryrun', '-no-kmsg-log'], { env });
    return { stdout, said: stderr.replace(/^.*Loading source unit file.*\n/gm, '') };
  }

  it('become units', async () => {
    const quadlets: readonly QuadletProps[] = [
      { name: 'data.volume', options: { Driver: 'local', Label: ['a=b', 'c=d'] } },
      { name: 'lab.network', options: { Subnet: '10.89.0.0/24', Internal: true } },
      { name: 'site.pod', options: { PublishPort: '8080:80' } },
      { name: 'nginx.image', options: { Image: 'docker.io/library/nginx:1.27' } },
      { name: 'own.build', options: { ImageTag: 'localhost/own:1', File: '/etc/own/Containerfile' } },
      { name: 'play.kube', options: { Yaml: '/etc/play.yaml' } },
      {
        name: 'web.container',
        options: {
          ...{ Image: 'nginx.image', Pod: 'site.pod', Volume: ['data.volume:/srv', '/etc/hosts:/etc/hosts:ro'] },
          ...{
            Environment: ['A=1', '"B=two words"'],
            PidsLimit: 100,
            ReadOnly: true,
            HealthCmd: 'curl -f http://localhost',
          },
        },
        unit: { Description: 'the site' },
        service: { Restart: 'always', Delegate: true, TasksMax: 'infinity' },
        install: { WantedBy: ['multi-user.target'] },
      },
    ];
    const { storage } = configWith(quadlets.map((props) => new Quadlet(props)));
    for (const { path, contents } of storage?.files ?? []) {
      const file = join(folder, path.replace('/etc/containers/systemd/', ''));
      mkdirSync(dirname(file), { recursive: true });
      writeFileSync(file, contents?.inline ?? '');
    }
    const { stdout, said } = await generated();
    expect(said).toBe('');
    expect([...stdout.matchAll(/^---(.*)---$/gm)].map(([, name]) => name).sort()).toEqual([
      ...['data-volume.service', 'lab-network.service', 'nginx-image.service', 'own-build.service', 'play.service'],
      ...['site-pod.service', 'web.service'],
    ]);
    expect(stdout).toContain('TasksMax=infinity');
  });

  it('have the keys that the generator supports, and no others', async () => {
    const keys = [...new Set(Object.values(QUADLET_TYPES).flatMap((type) => type.keys))];
    for (const [type, { section }] of Object.entries(QUADLET_TYPES)) {
      for (const key of keys) writeFileSync(join(folder, `${key}.${type}`), `[${section}]\n${key}=x\n`);
    }
    const { said } = await generated();
    const refused = new Set(
      [...said.matchAll(/unsupported key '(\w+)' in group '(\w+)'/g)].map(([, key, of]) => `${of} ${key}`),
    );
    for (const { section, keys: known } of Object.values(QUADLET_TYPES)) {
      expect([section, keys.filter((key) => !refused.has(`${section} ${key}`))]).toEqual([
        section,
        keys.filter((key) => known.includes(key)),
      ]);
    }
  });

  it('require the same keys as the generator', async () => {
    for (const [type, { section }] of Object.entries(QUADLET_TYPES)) {
      writeFileSync(join(folder, `empty.${type}`), `[${section}]\n`);
    }
    const { said } = await generated();
    for (const [type, { needs }] of Object.entries(QUADLET_TYPES)) {
      const missing = new RegExp(`"empty\\.${type}": no (.*) key specified`).exec(said)?.[1];
      expect([type, missing]).toEqual([type, needs.length === 0 ? undefined : needs.join(' or ')]);
    }
  });
});
