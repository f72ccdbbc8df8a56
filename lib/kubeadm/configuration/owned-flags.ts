import type { Diagnostic } from '../../core/errors/diagnostic';
import { problem } from '../../core/errors/diagnostic';
import { CLUSTER } from '../facts/codes/cluster';
import type { KubeadmExtraArgs } from '../props/kubeadm-props';
import type { ControlPlane } from './cluster-configuration';

/** Flags that are derived from cluster options, with the option to set instead. */
const FLAGS_OF_OPTIONS: Readonly<Record<keyof KubeadmExtraArgs, Readonly<Record<string, string>>>> = {
  apiServer: {
    'advertise-address': 'the address of the host',
    'audit-log-path': 'audit of the cluster',
    'audit-policy-file': 'audit of the cluster',
    'authentication-config': 'files',
    'encryption-provider-config': 'encryption',
    'etcd-cafile': 'etcdClient',
    'etcd-certfile': 'etcdClient',
    'etcd-keyfile': 'etcdClient',
    'etcd-servers': 'etcd.external of the cluster',
    'secure-port': 'nothing: it is 6443 on every master',
    'service-cluster-ip-range': 'serviceSubnet',
  },
  controllerManager: {
    'allocate-node-cidrs': 'network',
    'cluster-cidr': 'network',
    'cluster-name': 'the id of the cluster',
    'node-monitor-grace-period': 'nodeFailure.grace',
    'service-cluster-ip-range': 'serviceSubnet',
  },
  scheduler: { config: 'scheduler of the cluster' },
  etcd: {
    'advertise-client-urls': 'the address of the host',
    'data-dir': 'nothing: it is /var/lib/etcd; mount a disk there',
    'initial-advertise-peer-urls': 'the address of the host',
    'initial-cluster': 'the masters',
    'initial-cluster-state': 'phase',
    'listen-client-urls': 'the address of the host',
    'listen-peer-urls': 'the address of the host',
    name: 'the name of the host',
  },
  kubelet: {
    'bootstrap-kubeconfig': 'nothing: kubeadm writes it',
    'cgroup-driver': 'nothing: it is systemd, as that of the runtime',
    config: 'nothing: kubeadm writes it',
    'container-runtime-endpoint': 'runtime',
    'fail-swap-on': 'SwapSpace of the machine',
    'hostname-override': 'the name of the host',
    kubeconfig: 'nothing: kubeadm writes it',
    'node-ip': 'the address of the host',
    'node-labels': 'labels of the host',
    'volume-plugin-dir': 'nothing: /usr cannot be written to',
  },
};

/** Reports the program's flags that would be written twice, or that block health checks. */
export function validateFlag(extraArgs: KubeadmExtraArgs, controlPlane: ControlPlane): readonly Diagnostic[] {
  const limitsAnonymous = controlPlane.apiServer.flags.some(({ name }) => name === 'authentication-config');
  return (Object.keys(FLAGS_OF_OPTIONS) as (keyof KubeadmExtraArgs)[]).flatMap((component) => {
    const own = FLAGS_OF_OPTIONS[component];
    const written = component in controlPlane ? controlPlane[component as keyof ControlPlane].flags : [];
    return Object.entries(extraArgs[component] ?? {}).flatMap(([name, value]) => {
      const property = `extraArgs.${component}.${name}`;
      // The kubelet also has a flag with this name, but its health endpoint does not depend on it.
      if (component === 'apiServer' && name === 'anonymous-auth' && !/^(?:1|t|true)$/i.test(value)) {
        return [
          problem(CLUSTER.anonymous, property, 'the API server would reject anonymous health checks', { given: value }),
        ];
      }
      if (component === 'apiServer' && limitsAnonymous && /^(?:anonymous-auth$|oidc-)/.test(name)) {
        const fix = 'leave the flag out, and set `oidc` or add your own file for authentication-config in files';
        return [
          problem(
            CLUSTER.ownedFlag,
            property,
            'the API server does not start if this flag is combined with authentication-config',
            {
              fix,
            },
          ),
        ];
      }
      const option = Object.hasOwn(own, name) ? own[name] : undefined;
      if (option === undefined && !written.some((flag) => flag.name === name)) return [];
      const retention = name.startsWith('audit-log-max') ? ', and set auditLog: { maxAge, maxBackups, maxSize }' : '';
      const fix =
        option === undefined ? `leave the flag out${retention}` : `leave the flag out; it follows from ${option}`;
      return [problem(CLUSTER.ownedFlag, property, `--${name} is already set by kvorum`, { given: value, fix })];
    });
  });
}
