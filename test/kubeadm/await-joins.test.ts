import { spawnSync } from 'node:child_process';

import { ClusterApp } from 'kvorum';

import source from '../../lib/kubeadm/hosts/await-joins.sh';
import { skipWithout } from '../judges/shared';
import { debianCluster } from './debian-cluster';

skipWithout({ linux: true });

/** Runs the script for the hosts m1 and w1, and returns its calls of systemctl. */
function run(kubectl: string) {
  const script = source.replace('@kubectl@', 'kubectl').replace('@hosts@', 'm1 w1').replace('exec systemctl', 'stop');
  const stubs = `kubectl() { ${kubectl}; }; systemctl() { echo "$*"; }; stop() { systemctl "$@"; exit; }`;
  return spawnSync('sh', { input: `${stubs}\n${script}`, encoding: 'utf8' }).stdout;
}

it('renews the token while a planned host is missing', () => {
  expect(run('echo m1 w10')).toBe('start --no-block kvorum-token.service\n');
});

it('stops its timer once all hosts have joined, but not if the API does not respond', () => {
  expect(run('echo m1 other w1')).toBe('disable --now kvorum-await-joins.timer\n');
  expect(run('false')).toBe('');
});

it('hosts with an installer renew the token only with acceptJoins', () => {
  const timers = (props: Parameters<typeof debianCluster>[1]) => {
    const app = ClusterApp.forTesting();
    debianCluster(app, props);
    const { text } = app.render().find(({ path }) => path === 'lab/hosts/m1/install.sh')!;
    return /^enabled_units=.*/m.exec(text)![0].match(/kvorum-(?:token|await-joins)\.timer/g);
  };
  expect([timers({}), timers({ acceptJoins: true })]).toEqual([null, ['kvorum-token.timer']]);
});
