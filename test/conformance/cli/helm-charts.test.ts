/** Charts that the real Helm renders, applied to a real API server. It has no kubelet, so no Job runs. */
import { execFileSync } from 'node:child_process';
import { X509Certificate } from 'node:crypto';
import { join } from 'node:path';

import { apiServerJudges } from '../../judges/kubernetes/apiserver';
import { describeConformance, judge } from '../../judges/shared';
import { killedAt, LOCK, ToyCluster } from './toy-cluster';
import type { ToyProject } from './toy-project';

const CHART = join(__dirname, 'store-chart');

describeConformance('Helm charts', { judges: [...apiServerJudges, 'helm', 'sops', 'age-keygen'] }, () => {
  let cluster: ToyCluster;
  let toy: ToyProject;
  const get = async (what: string) => JSON.parse(await cluster.admin(`-n shop get ${what} -o json`));
  const setValues = (values: object = {}) =>
    toy.edit({ helm: { chart: CHART, helmExecutable: judge('helm'), values } });
  const kvorum = async (line: string, code = 0): Promise<string> => {
    const ended = await toy.kvorum(line, { SOPS_AGE_KEY_FILE: toy.at('age.key') });
    if (ended.code !== code) throw new Error(`${line} exited with ${ended.code}:\n${ended.out}${ended.err}`);
    return ended.out + ended.err;
  };
  /** The UIDs of the Jobs, by name. */
  const jobs = async (): Promise<Record<string, string>> =>
    Object.fromEntries((await get('jobs')).items.map(({ metadata }: any) => [metadata.name, metadata.uid]));
  const generated = async () => {
    const [login, tls, webhooks, store] = (
      await get('secret/login secret/tls validatingwebhookconfiguration/store deployment/store')
    ).items;
    const decode = (value: string): string => Buffer.from(value, 'base64').toString();
    return {
      password: decode(login.data.password),
      url: decode(login.data.url),
      certificate: decode(tls.data['tls.crt']),
      key: tls.data['tls.key'] as string,
      bundles: webhooks.webhooks.map(({ clientConfig }: any) => decode(clientConfig.caBundle)) as string[],
      checksum: store.spec.template.metadata.annotations['checksum/login'] as string,
    };
  };

  beforeAll(async () => {
    cluster = await ToyCluster.start();
    await cluster.admin('create namespace shop');
  });
  afterAll(() => cluster.stop());
  beforeEach(() => void (toy = cluster.checkout()));
  afterEach(async () => {
    await cluster.reset();
    await cluster.admin('-n shop delete jobs,deployments,configmaps,validatingwebhookconfigurations --all');
  });

  it('sends install hooks with the first delivery, and upgrade hooks with each change of the chart', async () => {
    await toy.create();
    setValues();
    await kvorum('apply --yes');
    const installed = await jobs();
    expect(Object.keys(installed)).toEqual(['migrate', 'setup']);
    expect(toy.read(LOCK)).not.toMatch(/uninstall|undo|probe/);

    await cluster.admin('-n shop delete job setup');
    toy.edit({ maps: { one: 'b' } });
    await kvorum('apply --yes --all-steps');
    expect(await jobs()).toEqual({ migrate: installed.migrate });

    setValues({ tag: '2' });
    expect(await kvorum('apply --yes')).toContain(
      'Job shop/migrate  (upgrade of toy/shop/store; the earlier one is deleted)',
    );
    const upgraded = await jobs();
    expect(Object.keys(upgraded)).toEqual(['after', 'migrate']);
    expect(upgraded.migrate).not.toBe(installed.migrate);
    expect(await toy.openRows()).toEqual([]);
  });

  it('treats a chart that only the cluster has as installed, and keeps its generated values', async () => {
    await toy.create();
    const kubeconfig = `--kubeconfig=${cluster.server.kubeconfig}`;
    const env = { HOME: toy.at('home') };
    execFileSync(judge('helm'), ['install', 'store', CHART, '--namespace=shop', '--no-hooks', kubeconfig], { env });
    const before = await generated();
    setValues({ tag: '2' });
    await kvorum('apply --yes');
    expect([Object.keys(await jobs()), await generated()]).toEqual([['after', 'migrate'], before]);
  });

  it('finishes an installation that was killed between its objects and its hooks', async () => {
    await toy.create();
    setValues();
    expect(await toy.kvorum('apply --yes', killedAt(toy, 'after apply --filename - *$'))).toMatchObject({ code: null });
    await cluster.admin('-n shop create configmap settings');
    await kvorum('apply --yes');
    expect(Object.keys(await jobs())).toEqual(['migrate', 'setup']);
  });

  it.each(['plain', 'encrypted'])(
    'keeps generated values from the creation on, with a %s secret file',
    async (form) => {
      if (form === 'encrypted') {
        execFileSync(judge('age-keygen'), ['-o', toy.at('age.key')], { stdio: 'ignore' });
        toy.edit({ recipients: [/age1\w+/.exec(toy.read('age.key'))![0]] });
      }
      setValues();
      await kvorum('apply --yes');
      const first = await generated();
      expect([Object.keys(await jobs()), await toy.openRows()]).toEqual([['migrate', 'setup'], []]);
      expect(await kvorum('apply')).toContain('nothing changes');
      expect(await toy.kvorum('diff', { KUBECONFIG: cluster.server.kubeconfig })).toMatchObject({ code: 0 });

      setValues({ tag: '2', host: 'db2', webhooks: ['added', 'first'] });
      const output = await kvorum('apply --yes');
      const url = `postgres://store:${first.password}@db2/store`;
      expect(await generated()).toEqual({ ...first, url, bundles: [first.bundles[0], first.bundles[0]] });
      expect(await toy.openRows()).toEqual([]);
      expect(output + toy.read(LOCK) + toy.read('kvorum.out/toy/apply.log')).not.toContain(first.password);
    },
  );

  it('replaces a generated password with one from the values, and a deleted certificate together with its CA bundle', async () => {
    setValues();
    await kvorum('apply --yes');
    const first = await generated();
    await cluster.admin('-n shop delete secret tls');
    setValues({ password: 'chosen-by-the-team' });
    await kvorum('apply --yes');
    const { password, checksum, certificate, bundles } = await generated();
    expect([password, checksum === first.checksum]).toEqual(['chosen-by-the-team', false]);
    expect(new X509Certificate(certificate).verify(new X509Certificate(bundles[0]!).publicKey)).toBe(true);

    await cluster.admin('delete validatingwebhookconfiguration store');
    expect(await kvorum('apply --yes --all-steps', 1)).toContain('would not match the one in Secret shop/tls');
  });

  it('names a chart that is next to the cluster in the plan and in apply', async () => {
    await toy.create();
    expect(await kvorum('plan')).not.toContain('in no cluster');
    toy.edit({ hasOutsideChart: true });
    for (const line of ['plan', 'apply --dry-run', 'apply'])
      expect(await kvorum(line)).toMatch(/in no cluster.*\n {2}extras\n/);
  });

  it('prints the command that deletes a changed Job which is not a hook', async () => {
    setValues({ hasSeed: true });
    await kvorum('apply --yes');
    setValues({ hasSeed: true, tag: '2' });
    const command = /kubectl (delete job .*)/.exec(
      (await kvorum('apply --yes', 1)).split('nothing was changed')[1]!,
    )![1]!;
    expect(command).toBe('delete job seed --namespace shop --ignore-not-found');
    await cluster.admin(command);
    await kvorum('apply --yes');
  });

  it('sends an object with a generated name only when its chart changes', async () => {
    const count = async () => Object.keys(await jobs()).filter((name) => name.startsWith('once-')).length;
    setValues({ hasRandomJob: true });
    await kvorum('apply --yes');
    toy.edit({ maps: { one: 'b' } });
    await kvorum('apply --yes');
    expect([await count(), await toy.openRows()]).toEqual([1, []]);
    setValues({ hasRandomJob: true, tag: '2' });
    await kvorum('apply --yes');
    expect(await count()).toBe(2);
  });

  it('delivers the items of a List to the namespace of the chart, and names one that is removed', async () => {
    setValues({ maps: ['prices', 'discounts'] });
    await kvorum('apply --yes');
    expect((await get('configmaps')).items.map(({ metadata }: any) => metadata.name)).toEqual(['discounts', 'prices']);
    expect((await get('deployment/store')).spec.template.metadata.labels.kubernetes).toBe('v1.34.3');
    setValues({ maps: ['prices'] });
    expect(await toy.openRows()).toEqual(['ConfigMap shop/discounts']);
  });
});
