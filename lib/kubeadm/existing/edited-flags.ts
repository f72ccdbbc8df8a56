import type { Fields } from '../../core/schema/fields-at';
import { fieldAt, fieldsAt, itemsAt, scalarText, stringAt } from '../../core/schema/fields-at';
import { DNS_DOMAIN } from '../configuration/cluster-configuration';
import type { Flag } from '../configuration/component';
import type { COMPONENT_OF } from './documents';
import { componentOfPod, flagsAt } from './documents';
import type { KubeadmComponent, KubeadmVolume } from './props';

type Component = (typeof COMPONENT_OF)[string];

const KUBECONFIGS = ['kubeconfig', 'authentication-kubeconfig', 'authorization-kubeconfig'];
const ON_LOOPBACK = ['bind-address=127.0.0.1', 'leader-elect=true'];

// The flags that kubeadm writes itself. A name without a value means that the value depends on the host or the
// configuration.
const OF_KUBEADM: Readonly<Record<Component, readonly string[]>> = {
  apiServer: [
    ...['advertise-address', 'secure-port', 'service-cluster-ip-range', 'client-ca-file', 'tls-cert-file'],
    ...['tls-private-key-file', 'etcd-cafile', 'etcd-certfile', 'etcd-keyfile', 'etcd-servers'],
    ...['kubelet-client-certificate', 'kubelet-client-key', 'proxy-client-cert-file', 'proxy-client-key-file'],
    ...['service-account-key-file', 'service-account-signing-key-file', 'requestheader-client-ca-file'],
    ...['allow-privileged=true', 'authorization-mode=Node,RBAC', 'enable-admission-plugins=NodeRestriction'],
    ...['enable-bootstrap-token-auth=true', 'kubelet-preferred-address-types=InternalIP,ExternalIP,Hostname'],
    ...['requestheader-allowed-names=front-proxy-client', 'requestheader-extra-headers-prefix=X-Remote-Extra-'],
    ...['requestheader-group-headers=X-Remote-Group', 'requestheader-username-headers=X-Remote-User'],
  ],
  controllerManager: [
    ...KUBECONFIGS,
    ...ON_LOOPBACK,
    ...['allocate-node-cidrs=true', 'cluster-cidr', 'cluster-name', 'service-cluster-ip-range', 'client-ca-file'],
    ...['cluster-signing-cert-file', 'cluster-signing-key-file', 'requestheader-client-ca-file', 'root-ca-file'],
    ...['service-account-private-key-file', 'use-service-account-credentials=true'],
    'controllers=*,bootstrapsigner,tokencleaner',
  ],
  scheduler: [...KUBECONFIGS, ...ON_LOOPBACK],
};
const OWN_VOLUME = /^(?:k8s-certs|ca-certs|kubeconfig|flexvolume-dir|etcd-certs-\d+|etc-pki.*|.*-ca-certificates)$/;

/** Flags as `ExistingKubeadm` takes them: a repeated one has a list of values. */
export function flagMap(flags: readonly Flag[]): Readonly<Record<string, string | readonly string[]>> {
  const values = new Map<string, string | readonly string[]>();
  for (const { name, value } of flags) values.set(name, values.has(name) ? [values.get(name)!, value].flat() : value);
  return Object.fromEntries(values);
}

/** The manual edits to a static Pod, which the next `kubeadm upgrade` would drop. */
export function findManualEdits(
  pod: Fields,
  configuration: Fields,
): Required<Pick<KubeadmComponent, 'extraArgs' | 'extraVolumes'>> {
  const { component, flags } = componentOfPod(pod)!;
  const configured = flagMap(flagsAt(configuration, `${component}.extraArgs`));
  const domain = stringAt(configuration, 'networking', 'dnsDomain') ?? DNS_DOMAIN;
  const usual = [...OF_KUBEADM[component], `service-account-issuer=https://kubernetes.default.svc.${domain}`];
  const edited = Object.entries(flagMap(flags)).filter(([name, value]) =>
    Object.hasOwn(configured, name)
      ? String(configured[name]) !== String(value)
      : !usual.includes(name) && !usual.includes(`${name}=${String(value)}`),
  );
  const known = itemsAt(configuration, component, 'extraVolumes').map((volume) => fieldAt(volume, 'name'));
  const extraVolumes = itemsAt(itemsAt(pod, 'spec', 'containers')[0], 'volumeMounts').flatMap((mount) => {
    const { name, mountPath, readOnly } = fieldsAt(mount);
    const { path, type } = fieldsAt(
      itemsAt(pod, 'spec', 'volumes').find((volume) => fieldAt(volume, 'name') === name),
      'hostPath',
    );
    if (path === undefined || known.includes(name) || OWN_VOLUME.test(scalarText(name))) return [];
    return [{ name, hostPath: path, mountPath, readOnly, pathType: type } as KubeadmVolume];
  });
  return { extraArgs: Object.fromEntries(edited), extraVolumes };
}
