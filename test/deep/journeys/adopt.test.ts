/** A cluster that its owner built with plain kubeadm keeps every manual edit through our runbooks: docs/existing-clusters.md. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import { edit, FROM_GIT } from '../../docs/tutorial';
import { CI_RELEASE } from '../../judges/kubernetes/releases';
import { describeJourney } from '../../lab/describe-journey';
import { write } from '../../lab/files';
import { buildByHand, installBinaries, OWNER_FILES, prepareHost } from '../../lab/hand-built/cluster';
import { CURL_IMAGE } from '../../lab/images';
import { MASTERS, NODES, UPGRADE_LIMIT } from '../../lab/journey';
import { OLD_RELEASE } from '../../lab/releases';
import type { Reaction } from '../../lab/terminal';
import { deployEcho } from '../../lab/traffic';

const PAGE = 'existing-clusters.md';
const RUNBOOKS = 'kvorum.out/my-cluster/runbooks';
const PASSWORD = 'older-than-the-import';
const EDITED_FLAGS = [
  '--encryption-provider-config=/keys/encryption.yaml',
  '--service-node-port-range=20000-32767',
  '--quota-backend-bytes=4294967296',
  '--bind-address=0.0.0.0',
];
const DESCRIBE_FILES = `stat -c '%n %a %U' ${OWNER_FILES.join(' ')} && sha256sum ${OWNER_FILES.join(' ')}`;

describeJourney('adopt', { releases: [OLD_RELEASE, CI_RELEASE] }, (journey, step) => {
  const { lab } = journey;
  const ownerFiles = join(lab.home, 'owner-files');

  const apply = () => journey.reader.type('npx kvorum apply');
  const commandLines = (name: string) => lab.host(name).exec("pgrep -a '^(etcd|kube)'");

  async function expectNothingLost(nodes = NODES): Promise<void> {
    expect(await journey.ofNodes('metadata.name')).toEqual(nodes);
    await journey.waitForTraffic(nodes);
    for (const name of nodes) {
      const flags = [`--node-ip=${lab.host(name).address}`, '--max-pods=90'];
      if (MASTERS.includes(name)) flags.push(...EDITED_FLAGS);
      expect((await commandLines(name)).split(/\s/)).toEqual(expect.arrayContaining(flags));
    }
    for (const host of MASTERS.map((name) => lab.host(name))) {
      expect(await host.exec(DESCRIBE_FILES)).toBe(readFileSync(ownerFiles, 'utf8'));
      await journey.kubectl(`-n kube-system wait pod/virtual-ip-${host.name} --for=condition=Ready --timeout=5m`);
      await host.exec(`test ! -e /var/lib/etcd/member && cd /data/etcd/member &&
        grep -rq k8s:enc:secretbox . && ! grep -rq ${PASSWORD} .`);
      const read = `--server https://${host.address}:6443 get secret old -o 'jsonpath={.data.password}'`;
      expect(await journey.kubectl(read)).toBe(btoa(PASSWORD));
    }
    expect(await journey.reader.type('npx kvorum plan')).toContain('nothing changes');
    expect(await journey.reader.type('npx kvorum status')).toContain('No problems found');
  }

  /** Otherwise it is up to the scheduler whether the lost master has one. */
  async function moveDnsPodTo(node: string): Promise<void> {
    const others = NODES.filter((name) => name !== node).join(' ');
    const listPods = (filter = '') => journey.kubectl(`-n kube-system get pods -l k8s-app=kube-dns -o name ${filter}`);
    if ((await listPods(`--field-selector spec.nodeName=${node}`)) !== '') return;
    await journey.kubectl(`cordon ${others}`);
    await journey.kubectl(`-n kube-system delete ${(await listPods()).split('\n')[0]}`);
    await journey.waitForDnsPods();
    await journey.kubectl(`uncordon ${others}`);
  }

  step('begins with a cluster that was built and edited by hand', async () => {
    await journey.boot(...NODES);
    write(journey.kubeconfig, await buildByHand(lab, OLD_RELEASE), 0o600);
    await journey.reader.type(`export KUBECONFIG=${journey.kubeconfig}`);
    await journey.kubectl('config rename-context kubernetes-admin@kubernetes prod');
    await deployEcho(lab, journey.kubeconfig);
    await journey.kubectl(`create secret generic old --from-literal=password=${PASSWORD}`);
    write(ownerFiles, await lab.host('master-0').exec(DESCRIBE_FILES));
  });

  step('checks and imports it', async () => {
    const adapt = (text: string) => text.replace(/^kvorum/, FROM_GIT).replace(/(--into|cd) prod/g, '$1 my-cluster');
    expect(await journey.reader.follow(PAGE, 'Check a running cluster', adapt)).toContain('KV6635');
    const report = await journey.reader.follow(PAGE, 'Import the cluster', adapt);
    expect(report).toContain('save-settings');
    expect(report).not.toMatch(/These edits|may be secrets/);
  });

  step('an upgrade stops at the edits of a program that 0.3.0 imported', async () => {
    const file = join(journey.reader.project, 'kvorum.lock.json');
    const lock = readFileSync(file, 'utf8');
    edit(file, [/,\s*"kubeadm unsavedEdits": \{[^}]*\}/, '']);
    journey.edit([`'${OLD_RELEASE}'`, `'${CI_RELEASE}'`]);
    const shown = await journey.reacting([[/Type drop-edits/, 'no']], () =>
      journey.reader.type(`npm run synth\n${RUNBOOKS}/upgrade-kubernetes.sh || [ $? = 30 ]`),
    );
    expect(shown).toMatch(/--data-dir[^]*--encryption-provider-config[^]*save-settings\.sh[^]*Nothing was changed/);
    write(file, lock);
    journey.edit([`'${CI_RELEASE}'`, `'${OLD_RELEASE}'`]);
  });

  step('adopts it, and restarts nothing', async () => {
    const containers = "pgrep -x 'etcd|kube-apiserver|kubelet'; sha256sum /etc/kubernetes/manifests/*";
    const before = await lab.execOn(MASTERS, containers);
    // The exit code of `plan` is 3 if a runbook is needed.
    await journey.reader.follow(PAGE, 'Adopt it', (text) => text.replace('kvorum plan', '$& || [ $? = 3 ]'));
    expect(await lab.execOn(MASTERS, containers)).toEqual(before);
    await expectNothingLost();
  });

  step('adds a scheduled backup', async () => {
    journey.edit(
      ['replicas: 3,', 'replicas: 3, etcd: { backup: {} },'],
      ['controlPlaneEndpoint:', `toolImage: '${CURL_IMAGE}', controlPlaneEndpoint:`],
    );
    await apply();
    await journey.reader.type('npx kvorum run run-scheduled-backup');
    const found = await lab.execOn(MASTERS, 'grep -rls /registry/secrets/default/old /var/backups/etcd || true');
    expect(found.join('')).not.toBe('');
  });

  step(`upgrades it to ${CI_RELEASE}`, async () => {
    const install = (binary: string, names: readonly string[]) => async () => {
      for (const name of names) await installBinaries(lab, name, CI_RELEASE, [binary]);
    };
    const reactions: readonly Reaction[] = [
      [/Do not upgrade the kubelet yet/, install('kubeadm', NODES)],
      ...NODES.map((name): Reaction => [new RegExp(` {6}kubelet-program-${name}:`), install('kubelet', [name])]),
    ];
    journey.edit([`'${OLD_RELEASE}'`, `'${CI_RELEASE}'`]);
    await journey.reacting(reactions, () => journey.allowing(UPGRADE_LIMIT, apply));
    expect(await journey.ofNodes('status.nodeInfo.kubeletVersion')).toEqual(NODES.map(() => `v${CI_RELEASE}`));
    await expectNothingLost();
  });

  step('replaces the first master with a new machine', async () => {
    await moveDnsPodTo('master-0');
    await lab.ssh.forgetKey(lab.host('master-0'));
    await lab.loseHosts(['master-0']);
    await journey.boot('master-0');
    await prepareHost(lab, 'master-0', CI_RELEASE);
    const shown = await journey.replaceMaster('master-0', [/Type copy/, 'copy']);
    for (const path of OWNER_FILES) expect(shown).toContain(path);
    await expectNothingLost();
    await journey.reader.type('npx kvorum backup');
    const key = /"secret":"(.*?)"/.exec(await lab.host('master-0').exec(`cat ${OWNER_FILES[0]}`))![1];
    expect(await journey.reader.type(`grep -rlF '${key}' . || echo nowhere`)).toMatch(/^nowhere/);
  });

  step('rejoins a master whose etcd is gone, with the files that it has', async () => {
    await lab.host('master-1').exec('rm /etc/kubernetes/manifests/etcd.yaml; while pgrep -x etcd; do sleep 1; done');
    await journey.replaceMaster('master-1');
    await expectNothingLost();
  });

  step('replaces the worker with a prepared host', async () => {
    journey.edit([/\{ name: 'worker-0'.*?\},?/, '']);
    await apply();
    await lab.host('worker-0').destroy();
    await journey.boot('worker-1');
    await prepareHost(lab, 'worker-1', CI_RELEASE);
    journey.edit(['workers: [', "workers: [{ name: 'worker-1', address: '10.0.0.21' }"]);
    await apply();
    await expectNothingLost([...MASTERS, 'worker-1']);
  });
});
