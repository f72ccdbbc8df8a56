import { load } from 'js-yaml';
import { ClusterApp } from 'kvorum';
import { AuditPolicy } from 'kvorum/audit';
import { BalancerHosts, KeepalivedEndpoint } from 'kvorum/balancer';
import { KubernetesVersion } from 'kvorum/kubeadm';

import type { ChangeResult, Program } from '../cluster/changed-programs';
import { adopted, changed, outputOf } from '../cluster/changed-programs';
import { refusals } from '../support/errors';
import { foundOf } from '../support/findings';
import { freshFolder } from '../support/folders';
import { silentStderr } from '../support/stderr';
import { byHand, SETTINGS } from './existing-clusters';

const folder = freshFolder();
silentStderr();
const audit = AuditPolicy.recommended();
const CONFIG = 'prod/kubeadm/kubeadm-config.yaml';
const FOLDERS = { certificatesDir: '/etc/kubernetes/ssl', localEtcd: { dataDir: '/data/etcd' } };

function filesOf(program: Program, app = ClusterApp.forTesting()): Readonly<Record<string, string>> {
  program(app);
  return Object.fromEntries(app.render().map(({ path, text }) => [path, text]));
}

describe('a kubeadm cluster on hosts without Ignition', () => {
  it('gets runbooks, but no defaults, machine configs or secrets', () => {
    const files = filesOf(byHand());
    expect(load(files[CONFIG]!)).toEqual({
      apiVersion: 'kubeadm.k8s.io/v1beta4',
      kind: 'ClusterConfiguration',
      kubernetesVersion: 'v1.34.4',
      controlPlaneEndpoint: '10.0.0.5:8443',
    });
    expect(Object.keys(files).filter((path) => path.endsWith('.ign') || files[path]!.includes('<secret:'))).toEqual([]);
    expect(files['prod/runbooks/replace-master.sh']).toContain('kubeadm join');
  });

  it('gets a balancer on its masters, and backups', () => {
    const on = BalancerHosts.of(
      [0, 1].map((i) => ({ name: `cp${i}.example.org`, address: `10.0.0.1${i}/24`, interface: 'eth0' })),
    );
    const endpoint = new KeepalivedEndpoint({ name: 'api.example.org', port: 8443, virtualIp: '10.0.0.5', on });
    const files = filesOf(
      byHand({ toolImage: 'registry.example.org/tools:1.0.0' }, { endpoint, etcd: { backup: {} } }),
    );
    expect(files['prod/hosts/cp1.example.org/install.sh']).toContain('keepalived');
    expect(files['prod.k8s.yaml']).toContain('kind: CronJob');
  });

  const extraArgs = { 'audit-policy-file': '/audit/policy.yaml' };
  const mounted = (mountPath: string): Program =>
    byHand(
      { apiServer: { extraArgs, extraVolumes: [{ name: 'audit', hostPath: '/srv/audit', mountPath }] } },
      { audit },
    );

  it('keeps the audit policy at its existing path on the masters', () => {
    const files = filesOf(mounted('/audit/'));
    expect(files['prod/kubeadm/masters/srv/audit/policy.yaml']).toBe(audit.toYaml());
    expect(files[CONFIG]).not.toContain('audit-log');
  });

  it.each([
    ['KV6691 distribution.apiServer.extraVolumes', mounted('/aud')],
    [
      'KV6618 distribution.apiServer.extraArgs.cloud-provider',
      byHand({ apiServer: { extraArgs: { 'cloud-provider': 'external' } } }),
    ],
    ['KV6616 distribution.featureGates.Other', byHand({ featureGates: { Other: true } })],
  ])('is rejected with %s', (refusal, program) => {
    expect(refusals(() => filesOf(program))).toEqual([refusal]);
  });

  it.each([
    [{ localEtcd: { dataDir: '/var/lib/etcd/' } }, true],
    [{ localEtcd: { dataDir: '/data/my etcd' } }, false],
    [{ certificatesDir: '/srv/pki' }, false],
  ])('with %j has runbooks: %s', (props, hasRunbooks) => {
    const app = ClusterApp.forTesting();
    expect('prod/runbooks/status.sh' in filesOf(byHand(props), app)).toBe(hasRunbooks);
    expect(foundOf(app, 'KV6690')).toHaveLength(hasRunbooks ? 0 : 1);
  });

  it('has a backup that reads the etcd certificates from its own folder', () => {
    const app = ClusterApp.forTesting();
    byHand({ ...FOLDERS, toolImage: 'registry.example.org/tools:1.0' }, { etcd: { backup: {} } })(app);
    expect(app.synthYaml()).toContain('path: /etc/kubernetes/ssl/etcd');
  });

  it('keeps its backup if the certificates are in a folder that a backup cannot name', () => {
    const app = ClusterApp.forTesting();
    const props = { certificatesDir: '/data/my pki', toolImage: 'registry.example.org/tools:1.0' };
    byHand(props, { etcd: { backup: {} } })(app);
    expect(app.synthYaml()).toContain('path: /etc/kubernetes/pki/etcd');
  });

  it('has runbooks that use its own folders', () => {
    const files = filesOf(byHand(FOLDERS));
    const runbooks = Object.keys(files).filter((path) => path.includes('/runbooks/'));
    // These look for the files of hosts that kvorum has installed, for failed disks, for Deckhouse's backups, and for etcd's process.
    const others = /kvorum\/pki|for place in|find \/var\/lib|symbolic link|data-dir=\(\/data\/etcd\|/;
    const lines = runbooks.flatMap((path) => files[path]!.split('\n')).filter((line) => !others.test(line));
    expect(lines.filter((line) => /kubernetes[/-]pki|[( ]pki\/|var[/-]lib[/-]etcd/.test(line))).toEqual([]);
    expect(files['prod/runbooks/replace-master.sh']).toContain('mv /data/etcd/member "/data/etcd-old/');
    expect(files['prod/runbooks/replace-master.sh']).toContain('caCertPath: /etc/kubernetes/ssl/ca.crt');
    expect(files['prod/runbooks/renew-certificates.sh']).toContain('renew all --cert-dir=/etc/kubernetes/ssl');
  });

  it.each([
    ['10.0.0.10', 3, 1],
    ['0.0.0.0', 3, 0],
    ['10.0.0.10', 1, 0],
  ] as const)('with --bind-address=%s and %d masters has %d errors', (address, replicas, count) => {
    const app = ClusterApp.forTesting();
    byHand({ scheduler: { extraArgs: { 'bind-address': address } } }, { replicas })(app);
    expect(foundOf(app, 'KV6636')).toHaveLength(count);
  });
});

describe('its plan', () => {
  const planOf = (program: Program): ChangeResult => changed(program, adopted(byHand(), folder()));

  it('is empty for the same program', () => {
    expect(planOf(byHand()).code).toBe(0);
  });

  it.each([
    ['reconfigure-control-plane', byHand({}, { audit })],
    ['reconfigure-control-plane', byHand({ scheduler: SETTINGS.scheduler })],
    ['upgrade-kubernetes', byHand({ kubernetesVersion: KubernetesVersion.of('1.35.1') })],
    ['scale-masters', byHand({}, { replicas: 5 })],
  ])('leads to %s', (runbook, program) => {
    const { text, app } = planOf(program);
    expect(text).toContain(`needs a runbook: ${runbook}`);
    expect(outputOf(app, `prod/runbooks/${runbook}.sh`)).not.toContain('/etc/kvorum/patches');
  });

  it('has runbooks for the deployed folders until their change is accepted', () => {
    const { app } = changed(byHand(), adopted(byHand(FOLDERS), folder()));
    expect(outputOf(app, 'prod/runbooks/replace-master.sh')).toContain('/data/etcd/member');
  });

  it('reissues the certificate when its names change', () => {
    const { app } = planOf(byHand({ apiServer: { certSANs: ['api.example.org'] } }));
    expect(outputOf(app, 'prod/runbooks/reconfigure-control-plane.sh')).toContain('phase certs apiserver');
  });

  it.each(Object.entries(SETTINGS))('lists a change of %s', (name, value) => {
    expect(planOf(byHand({ [name]: value }))).toMatchObject({ code: 3, text: expect.stringContaining(name) });
  });

  it.each([{ networking: { serviceSubnet: '10.9.0.0/16' } }, { controlPlaneEndpoint: '10.0.0.6' }])(
    'refuses %j',
    (props) => {
      expect(planOf(byHand(props)).text).toContain('KV8511');
    },
  );
});
