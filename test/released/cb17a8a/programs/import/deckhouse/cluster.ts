import type { App } from 'cdk8s';
import { readFileSync } from 'node:fs';
import { ExistingHosts, MultiMasterCluster, SecretValue } from 'kvorum';
import { AuditPolicy } from 'kvorum/audit';
import { ExistingKeepalived, Haproxy } from 'kvorum/balancer';
import {
  ClusterAuthorizationRule,
  Cni,
  Deckhouse,
  DeckhouseRelease,
  ExistingObjects,
  IngressNginxController,
  ModuleConfig,
  NodeGroup,
  NodeGroupConfiguration,
} from 'kvorum/deckhouse';
import { Manifests } from 'kvorum/existing';

export function cluster(app: App): void {
  const scope = new MultiMasterCluster(app, 'deckhouse', {
    replicas: 3,
    audit: AuditPolicy.fromFile('audit-policy.yaml'),
    distribution: new Deckhouse({
      release: DeckhouseRelease.of('1.76'),
      existingCredentials: 'caps',
      cni: Cni.cilium({ tunnelMode: 'VXLAN' }),
      global: {
        modules: {
          publicDomainTemplate: '%s.k8s.shop.example.com',
          https: { mode: 'CertManager', certManager: { clusterIssuerName: 'letsencrypt' } },
          placement: { customTolerationKeys: ['dedicated.shop.example.com', 'dedicated.gpu'] },
        },
        defaultClusterStorageClass: 'ceph-ssd',
      },
      controlPlaneManager: {
        apiserver: {
          auditPolicyEnabled: true,
          certSANs: ['api.shop.example.com', '10.20.0.5'],
          admissionPlugins: ['AlwaysPullImages'],
        },
        nodeMonitorGracePeriodSeconds: 20,
        failedNodePodEvictionTimeoutSeconds: 60,
        etcd: { maxDbSize: 4294967296 },
      },
      deckhouse: {
        bundle: 'Default',
        releaseChannel: 'Stable',
        logLevel: 'Info',
        update: { mode: 'Auto', windows: [{ days: ['Tue', 'Thu'], from: '22:00', to: '23:30' }] },
      },
      userAuthn: {
        publishAPI: { enabled: true, https: { mode: 'Global', global: { kubeconfigGeneratorMasterCA: '' } } },
      },
      certManager: { email: 'platform@shop.example.com' },
      masters: {
        disruptions: { approvalMode: 'Manual' },
        kubelet: { containerLogMaxFiles: 4, containerLogMaxSize: '50Mi', resourceReservation: { mode: 'Auto' } },
      },
    }),
    infrastructure: new ExistingHosts({
      masters: [
        { name: 'master-0', address: '10.0.0.10', bootstrapped: true },
        { name: 'master-1', address: '10.0.0.11', bootstrapped: true },
        { name: 'master-2', address: '10.0.0.12', bootstrapped: true },
      ],
      workers: [
        { name: 'system-1', address: '10.20.0.21', group: 'system' },
        { name: 'system-2', address: '10.20.0.22', group: 'system' },
        { name: 'front-1', address: '10.20.0.31', group: 'frontend' },
        { name: 'front-2', address: '10.20.0.32', group: 'frontend' },
        { name: 'worker-1', address: '10.20.0.41', group: 'worker' },
        { name: 'worker-2', address: '10.20.0.42', group: 'worker' },
        { name: 'worker-3', address: '10.20.0.43', group: 'worker' },
        { name: 'worker-4', address: '10.20.0.44', group: 'worker' },
      ],
      groups: {
        system: {
          labels: { 'node-role.deckhouse.io/system': '' },
          taints: [{ effect: 'NoExecute', key: 'dedicated.deckhouse.io', value: 'system' }],
          labelSelector: { matchLabels: { role: 'system' } },
        },
        frontend: {
          labels: { 'node-role.deckhouse.io/frontend': '' },
          taints: [{ effect: 'NoExecute', key: 'dedicated.deckhouse.io', value: 'frontend' }],
          disruptions: { approvalMode: 'Manual' },
          labelSelector: { matchLabels: { role: 'frontend' } },
        },
        worker: {
          disruptions: {
            approvalMode: 'Automatic',
            automatic: { windows: [{ from: '1:00', to: '4:00', days: ['Sat', 'Sun'] }] },
          },
          kubelet: { maxPods: 200 },
          labelSelector: { matchLabels: { role: 'worker' } },
        },
      },
    }),
  });

  // These are in the cluster, but not in this program.
  ExistingObjects.of(scope).addSshCredentials('caps');

  // Modules that are only switched on or off.
  const modules = {
    'log-shipper': true,
    descheduler: false,
    'ceph-csi': true,
  };
  for (const [name, enabled] of Object.entries(modules))
    new ModuleConfig(scope, `ModuleConfig-${name}`, { metadata: { name: name }, spec: { enabled: enabled } });

  new ModuleConfig(scope, 'ModuleConfig-prometheus', {
    metadata: { name: 'prometheus' },
    spec: {
      enabled: true,
      version: 2,
      settings: {
        auth: { allowedUserGroups: ['platform', 'oncall'] },
        retentionDays: 30,
        longtermRetentionDays: 365,
        storageClass: 'ceph-ssd',
      },
    },
  });
  new ModuleConfig(scope, 'ModuleConfig-metallb', {
    metadata: { name: 'metallb' },
    spec: {
      enabled: true,
      version: 2,
      settings: {
        speaker: {
          nodeSelector: { 'node-role.deckhouse.io/frontend': '' },
          tolerations: [{ key: 'dedicated.deckhouse.io', operator: 'Equal', value: 'frontend' }],
        },
      },
    },
  });
  new NodeGroup(scope, 'NodeGroup-gpu', {
    metadata: { name: 'gpu' },
    spec: {
      nodeType: 'Static',
      nodeTemplate: {
        labels: { 'shop.example.com/gpu': 'a100' },
        taints: [{ effect: 'NoSchedule', key: 'dedicated.gpu', value: 'true' }],
      },
    },
  });
  new NodeGroupConfiguration(scope, 'NodeGroupConfiguration-sysctl-tune.sh', {
    metadata: { name: 'sysctl-tune.sh' },
    spec: {
      weight: 100,
      bundles: ['*'],
      nodeGroups: ['*'],
      content: [
        'sysctl -w vm.max_map_count=262144',
        'sysctl -w fs.inotify.max_user_instances=8192',
        '',
      ].join('\n'),
    },
  });
  new NodeGroupConfiguration(scope, 'NodeGroupConfiguration-containerd-additional-config.sh', {
    metadata: { name: 'containerd-additional-config.sh' },
    spec: {
      weight: 31,
      bundles: ['*'],
      nodeGroups: ['worker', 'gpu'],
      content: readFileSync('scripts/containerd-additional-config.sh', 'utf8'),
    },
  });
  new IngressNginxController(scope, 'IngressNginxController-nginx', {
    metadata: { name: 'nginx' },
    spec: {
      ingressClass: 'nginx',
      inlet: 'HostPort',
      controllerVersion: '1.10',
      hostPort: { httpPort: 80, httpsPort: 443, behindL7Proxy: true },
      config: { 'proxy-body-size': '64m', 'use-gzip': 'true' },
      nodeSelector: { 'node-role.deckhouse.io/frontend': '' },
      tolerations: [{ key: 'dedicated.deckhouse.io', operator: 'Equal', value: 'frontend' }],
      minReplicas: 2,
      maxReplicas: 2,
    },
  });
  new ClusterAuthorizationRule(scope, 'ClusterAuthorizationRule-platform', {
    metadata: { name: 'platform' },
    spec: { subjects: [{ kind: 'Group', name: 'platform' }], accessLevel: 'SuperAdmin', portForwarding: true },
  });
  new ClusterAuthorizationRule(scope, 'ClusterAuthorizationRule-developers', {
    metadata: { name: 'developers' },
    spec: {
      subjects: [{ kind: 'Group', name: 'developers' }],
      accessLevel: 'Editor',
      allowScale: true,
      namespaceSelector: { labelSelector: { matchLabels: { team: 'shop' } } },
    },
  });

  Manifests.fromFiles(scope, 'Manifests', ['manifests'], { strictSecrets: true });

  new Haproxy({
    global: {
      log: [{ target: '/dev/log', facility: 'local0' }],
      maxconn: 20000,
      user: 'haproxy',
      group: 'haproxy',
      daemon: true,
    },
    defaults: {
      log: 'global',
      mode: 'tcp',
      option: { tcplog: true, dontlognull: true },
      retries: 3,
      timeout: { connect: '5s', client: '4h', server: '4h' },
    },
    frontends: [
      { name: 'kube-api', bind: ['*:6443'], default_backend: 'kube-api' },
      { name: 'stats', bind: ['*:9000'], mode: 'http', extra: ['stats enable', 'stats uri /'] },
    ],
    backends: [
      {
        name: 'kube-api',
        httpchk: [{ meth: 'GET', uri: '/healthz', status: 200, ssl: true }],
        balance: 'roundrobin',
        'default-server': { inter: '3s', fall: 3, rise: 2, verify: 'none' },
        server: [
          { name: 'master-1', address: '10.20.0.11', port: 6443, check: true },
          { name: 'master-2', address: '10.20.0.12', port: 6443, check: true },
          { name: 'master-3', address: '10.20.0.13', port: 6443, check: true },
        ],
      },
    ],
  }).writeTo(scope, 'file-haproxy.cfg', 'deckhouse/files/haproxy.cfg');

  new ExistingKeepalived({
    vrrp_script: [{ name: 'chk_haproxy', script: '"/usr/bin/killall -0 haproxy"', interval: 2, weight: 2 }],
    vrrp_instance: [
      {
        name: 'VI_1',
        interface: 'ens192',
        state: 'MASTER',
        virtual_router_id: 51,
        priority: 101,
        authentication: { auth_type: 'PASS', auth_pass: SecretValue.fromEnv('KEEPALIVED_CONF_PASSWORD') },
        virtual_ipaddress: ['10.20.0.5'],
        track_script: ['chk_haproxy'],
      },
    ],
  }).writeTo(scope, 'file-keepalived.conf', 'deckhouse/files/keepalived.conf');
}
