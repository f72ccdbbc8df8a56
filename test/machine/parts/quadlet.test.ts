import { Quadlet } from 'kvorum/machine';
import type { QuadletProps } from 'kvorum/machine';

import { refusals } from '../../support/errors';
import { configWith, fileOf } from '../machines';

const WEB: QuadletProps = { name: 'web.container', options: { Image: 'docker.io/library/nginx:1.27' } };

describe('Quadlet', () => {
  it("is a file with sections, in podman's format", () => {
    const quadlet = new Quadlet({
      ...WEB,
      options: { ...WEB.options, PublishPort: ['8080:80', '8443:443'], ReadOnly: true, PidsLimit: 100 },
      unit: { Description: 'the site', After: ['data-volume.service'] },
      service: { Restart: 'always' },
      install: { WantedBy: ['multi-user.target'] },
    });
    expect(quadlet.name).toBe('web-container');
    expect(fileOf(configWith([quadlet]), '/etc/containers/systemd/web.container')).toEqual({
      path: '/etc/containers/systemd/web.container',
      mode: 0o644,
      contents: {
        inline: [
          '[Unit]',
          'Description=the site',
          'After=data-volume.service',
          '',
          '[Container]',
          'Image=docker.io/library/nginx:1.27',
          'PublishPort=8080:80',
          'PublishPort=8443:443',
          'ReadOnly=true',
          'PidsLimit=100',
          '',
          '[Service]',
          'Restart=always',
          '',
          '[Install]',
          'WantedBy=multi-user.target',
          '',
        ].join('\n'),
      },
    });
  });

  it('can be installed for every user', () => {
    const config = configWith([new Quadlet({ ...WEB, rootless: true })]);
    expect(fileOf(config, '/etc/containers/systemd/users/web.container')).toBeDefined();
  });

  it.each<[object, readonly string[]]>([
    [{ name: 'data.volume', options: {} }, []],
    [{ name: 'web' }, ['KV1206 name']],
    [{ name: 'web.service' }, ['KV1206 name']],
    [{ options: {} }, ['KV5794 options']],
    [{ options: { Rootfs: '/x' } }, []],
    [{ options: { ...WEB.options, Imag: 'x' } }, ['KV1201 options.Imag']],
    [{ options: { Image: 'a\n[Service]\nExecStartPre=/bin/x' } }, ['KV1206 options.Image']],
    [{ options: { ...WEB.options, Volume: [] } }, ['KV1205 options.Volume']],
    [{ service: { Restart: 'often' } }, ['KV1204 service.Restart']],
  ])('with %j is rejected for %j', (props, codes) => {
    expect(refusals(() => new Quadlet({ ...WEB, ...props }))).toEqual(codes);
  });
});
