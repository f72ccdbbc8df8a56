/** The server-side dry run with which `kvorum apply` tries changed objects, on a real API server. */
import { once } from 'node:events';
import { copyFileSync, readFileSync } from 'node:fs';
import type { Server } from 'node:https';
import { createServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { json } from 'node:stream/consumers';

import { initSecrets } from '../../../lib/tools/keygen/generate-secrets';
import { apiServerJudges } from '../../judges/kubernetes/apiserver';
import { kubectl } from '../../judges/kubernetes/kubectl';
import { until } from '../../judges/run';
import { describeConformance } from '../../judges/shared';
import { itAtLength } from '../../support/seed';
import { LOCK, ToyCluster } from './toy-cluster';
import { ToyProject } from './toy-project';

const object = (kind: string, name: string, more: object = {}, apiVersion = 'v1') => ({
  apiVersion,
  kind,
  metadata: { name, namespace: 'default' },
  ...more,
});
const thing = (spec: object) => object('Thing', 'one', { spec }, 'example.com/v1');

function things(...fields: string[]): object {
  const spec = { type: 'object', properties: Object.fromEntries(fields.map((name) => [name, { type: 'integer' }])) };
  const versions = [
    { name: 'v1', served: true, storage: true, schema: { openAPIV3Schema: { type: 'object', properties: { spec } } } },
  ];
  const definition = {
    group: 'example.com',
    scope: 'Namespaced',
    names: { kind: 'Thing', plural: 'things' },
    versions,
  };
  return object('CustomResourceDefinition', 'things.example.com', { spec: definition }, 'apiextensions.k8s.io/v1');
}

describeConformance('the dry run of kvorum apply', { judges: apiServerJudges }, () => {
  let cluster: ToyCluster;
  let toy: ToyProject;
  let webhook: Server;
  /** The webhook's reason to reject a ConfigMap or a Secret. `down` drops the connection. */
  let judge: (request: any) => string | undefined = () => 'not yet';
  const kvorum = async (line: string, code = 0): Promise<string> => {
    const ended = await toy.kvorum(line, { KUBECONFIG: cluster.server.kubeconfig });
    if (ended.code !== code) throw new Error(`${line} exited with ${ended.code}:\n${ended.out}${ended.err}`);
    return ended.out + ended.err;
  };

  beforeAll(async () => {
    cluster = await ToyCluster.start();
    const [cert, key] = ['crt', 'key'].map((end) => readFileSync(join(cluster.server.folder, `tls/apiserver.${end}`)));
    webhook = createServer({ cert, key }, (incoming, outgoing) => {
      void json(incoming).then(({ request, ...review }: any) => {
        const message = judge(request);
        const response = { uid: request.uid, allowed: message === undefined, status: { message } };
        if (message === 'down') outgoing.destroy();
        else outgoing.setHeader('content-type', 'application/json').end(JSON.stringify({ ...review, response }));
      });
    }).listen(0, '127.0.0.1');
    await once(webhook, 'listening');
    const entry = {
      name: 'judge.example.com',
      clientConfig: {
        url: `https://127.0.0.1:${(webhook.address() as AddressInfo).port}`,
        caBundle: cert!.toString('base64'),
      },
      rules: [
        {
          apiGroups: [''],
          apiVersions: ['v1'],
          operations: ['CREATE', 'UPDATE'],
          resources: ['configmaps', 'secrets'],
        },
      ],
      namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': 'default' } },
      sideEffects: 'None',
      admissionReviewVersions: ['v1'],
    };
    await cluster.admin(
      'create -f -',
      object('ValidatingWebhookConfiguration', 'judge', { webhooks: [entry] }, 'admissionregistration.k8s.io/v1'),
    );
    const probe = ['create', 'configmap', 'probe', '--dry-run=server'];
    await until('the webhook is called', async () =>
      (await kubectl(cluster.server.kubeconfig, probe)).stderr.includes('not yet'),
    );
  });
  afterAll(async () => {
    await cluster.stop();
    webhook.close();
  });
  beforeEach(async () => {
    judge = () => undefined;
    await cluster.admin('delete configmaps,secrets --all --all-namespaces');
    toy = new ToyProject(cluster.server.kubeconfig);
    copyFileSync(join(__dirname, 'objects-program.cjs'), toy.at('main.cjs'));
    initSecrets(toy.at('secrets'), 'ECDSA-P256');
    await kvorum('apply --dry-run');
    toy.write(LOCK, toy.read('kvorum.out/toy/shape.json'));
    await cluster.admin(`apply --server-side --force-conflicts -f ${toy.at('kvorum.out/toy/create/network.yaml')}`);
  });
  afterEach(() => toy.remove());

  it('changes nothing if an object is rejected, and names each construct and reason before it asks', async () => {
    toy.edit({ maps: { good: 'a', bad: 'a' }, objects: [object('ConfigMap', 'typo')] });
    await kvorum('apply --yes');
    const state = async () => [toy.read(LOCK), await cluster.admin('get configmaps,secrets -A -o json')];
    const before = await state();
    judge = ({ object: { data } }) => (data?.value === 'wrong' ? 'the token\nis wrong' : undefined);
    const objects = [
      object('ConfigMap', 'typo', { dta: { a: 'b' } }),
      object('Service', 'web', { spec: { type: 'Nope', ports: [{ port: 0 }] } }),
      object('Gadget', 'one', {}, 'example.org/v1'),
    ];
    toy.edit({ maps: { good: 'b', bad: 'wrong' }, objects });
    const report = await kvorum('apply', 1);
    expect(report).toContain(
      '- toy/add-on/bad: the cluster rejects ConfigMap default/bad: admission webhook "judge.example.com" denied the request: the token is wrong\n',
    );
    expect(report).toMatch(/- toy\/add-on\/object-0: [^{]*unknown field "dta"/);
    expect(report).toMatch(/- toy\/add-on\/object-1: .*spec\.ports\[0\]\.port.*spec\.type/);
    expect(report).toMatch(/- toy\/add-on\/object-2: .*no matches for kind "Gadget".*\n.*--skip-server-check/);
    await kvorum('apply --yes', 1);
    expect(await kvorum('diff --server', 1)).toMatch(/! ConfigMap default\/bad +rejected: admission webhook/);
    expect(await state()).toEqual(before);
  });

  it('shows no secret value that a reason quotes', async () => {
    judge = ({ object: { data } }) =>
      `${data.word} is ${atob(data.word)}; data.word: Invalid value: "${atob(data.word)}"`;
    toy.edit({ secrets: ['word'] });
    const report = (await kvorum('apply --yes', 1)) + toy.read('kvorum.out/toy/apply.log');
    expect(report).toMatch(/toy\/add-on\/word: .*denied the request; data\.word: Invalid value/);
    expect(report).not.toMatch(new RegExp(`hunter|${btoa('hunter')}`));
  });

  itAtLength('waits again for the kinds of an operator that an interrupted run has sent', async () => {
    const operator = object('Lease', 'operator', {}, 'coordination.k8s.io/v1');
    toy.edit({ objects: [operator, object('Gadget', 'one', {}, 'example.org/v1')] });
    for (let run = 0; run < 2; run++) {
      expect(await kvorum('apply --yes --wait 0.1', 1)).toMatch(/may depend on Lease[^]*has failed/);
    }
  });

  itAtLength('tries only what changes, and nothing with the flag', async () => {
    judge = ({ dryRun, name }) => (dryRun && name === 'shy' ? 'no' : undefined);
    toy.edit({ maps: { shy: 'a' } });
    await kvorum('apply --yes', 1);
    await kvorum('apply --yes --skip-server-check');
    toy.edit({ maps: { shy: 'a', other: 'a' } });
    await kvorum('apply --yes');
    expect(await cluster.maps()).toEqual({ shy: 'a', other: 'a' });
  });

  itAtLength('is not blocked by a webhook that is down, or that allows no dry run', async () => {
    judge = ({ dryRun, name }) =>
      dryRun ? { one: 'down', two: 'it does not support dry run' }[name as string] : undefined;
    toy.edit({ maps: { one: 'a', two: 'a' } });
    expect(await kvorum('diff --server', 2)).toMatch(/\+ ConfigMap default\/one[^]*failed calling webhook/);
    expect(await kvorum('apply --yes')).toMatch(/could not check:\n.*failed calling webhook.*\n.*not support dry run/);
    expect(await cluster.maps()).toEqual({ one: 'a', two: 'a' });
  });

  itAtLength('is not blocked by an object that needs another one of the same change', async () => {
    const stored = new Set<string>();
    judge = ({ dryRun, name }) => {
      if (!dryRun) stored.add(name);
      return name === 'volume' && !stored.has('base')
        ? "the 'volume' module depends on disabled module(s): base"
        : undefined;
    };
    toy.edit({ maps: { volume: 'a', unrelated: 'a' } });
    await kvorum('apply --yes', 1);
    const shop = [
      object('Namespace', 'shop'),
      { ...object('ConfigMap', 'a'), metadata: { name: 'a', namespace: 'shop' } },
    ];
    toy.edit({ maps: { base: 'a', volume: 'a' }, objects: [...shop, things('size'), thing({ size: 1 })] });
    await kvorum('diff --server', 2);
    expect(await kvorum('apply --yes')).toContain('ConfigMap default/volume: it may depend on ConfigMap default/base');

    toy.edit({ objects: [...shop, things('size'), thing({ weight: 1 })] });
    expect(await kvorum('apply --yes', 1)).toContain('unknown field "spec.weight"');
    toy.edit({ objects: [...shop, things('size', 'weight'), thing({ weight: 1 })] });
    await kvorum('apply --yes');
    expect(await cluster.admin('get thing one -o jsonpath={.spec.weight}')).toBe('1');
  });
});
