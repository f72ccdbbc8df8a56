/** The example kubeadm-libvirt, with the one line that selects its operating system. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import { ClusterApp } from 'kvorum';

import type * as Example from '../../examples/kubeadm-libvirt/main';
import { evaluate } from '../support/evaluate';
import { found } from '../support/findings';

const read = (name: string): string => readFileSync(join(__dirname, '../../examples/kubeadm-libvirt', name), 'utf8');

function synthesize(system: string) {
  const app = ClusterApp.forTesting();
  evaluate<typeof Example>(read('main.ts').replace("= 'alt';", `= '${system}';`)).program(app);
  const files = app.render();
  const textOf = (ending: string): string => String(files.find(({ path }) => path.endsWith(ending))?.text);
  return { app, textOf };
}

it("with ALT, its README lists the software of BOOT.md's image", () => {
  const needs = read('README.md').match(/^- .*/gm)!;
  expect(synthesize('alt').textOf('BOOT.md')).toContain(`ALT Container OS:\n\n${needs.join('\n')}\n- \`console`);
});

it('with Flatcar, it has the same layout, needs only public files, and has no other findings', () => {
  const [alt, flatcar] = [synthesize('alt'), synthesize('flatcar')];
  expect(flatcar.textOf('libvirt/apply.sh')).toContain('https://stable.release.flatcar-linux.net/');
  expect(flatcar.textOf('worker01.bu')).toContain('sysext-bakery/releases/download/kubernetes-v1.36.8/');
  expect(flatcar.textOf('node3/haproxy.cfg')).toMatch(/master03/);
  expect(flatcar.textOf('node3/haproxy.cfg')).toBe(alt.textOf('node3/haproxy.cfg'));
  expect(found(flatcar.app)).toEqual(found(alt.app));
});
