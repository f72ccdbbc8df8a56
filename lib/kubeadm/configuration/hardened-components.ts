import { toYaml } from '../../core/output/yaml';
import { CA_FILE } from '../facts/paths';
import type { ClusterPlan } from '../props/cluster-plan';
import type { Hardening } from '../props/hardening';
import type { KubeadmProps } from '../props/kubeadm-props';
import type { ComponentSettings } from './component';
import { fileFlag, mergeSettings, plainFlags } from './component';

/** The flag with the configuration of admission plugins. */
export const ADMISSION_FLAG = 'admission-control-config-file';
/** The file with the defaults of Pod Security. */
export const POD_SECURITY_FILE = '/etc/kubernetes/pod-security/config.yaml';

/** The flags that the CIS Kubernetes Benchmark requires in addition to kubeadm's. */
export const HARDENED_FLAGS = {
  apiServer: {
    profiling: 'false',
    'service-account-extend-token-expiration': 'false',
    'kubelet-certificate-authority': CA_FILE,
  },
  controllerManager: { profiling: 'false' },
  scheduler: { profiling: 'false' },
} as const;

/** A component of the control plane. */
export type Component = keyof typeof HARDENED_FLAGS;

/** What hardening adds to a component. The program's own flags take precedence. */
export function hardenedSettings({ hardening, props }: ClusterPlan, component: Component): ComponentSettings {
  if (hardening === undefined) return mergeSettings([]);
  const flags = Object.entries(HARDENED_FLAGS[component]).filter(([name]) => !hasOwnFlag(props, component, name));
  const hasPodSecurity = component === 'apiServer' && !hasOwnFlag(props, component, ADMISSION_FLAG);
  return mergeSettings([
    plainFlags(Object.fromEntries(flags)),
    ...(hasPodSecurity
      ? [fileFlag(ADMISSION_FLAG, 'pod-security', POD_SECURITY_FILE, renderPodSecurity(hardening, 'enforce'))]
      : []),
  ]);
}

/** Whether the program sets a flag, in `extraArgs` or for one of its `files`. */
export function hasOwnFlag({ extraArgs, files = [] }: KubeadmProps, component: Component, name: string): boolean {
  const isOfFile = component === 'apiServer' && files.some(({ flag }) => flag === name);
  return isOfFile || extraArgs?.[component]?.[name] !== undefined;
}

/** Renders the defaults for namespaces without Pod Security labels. With `warn`, no Pod is rejected. */
export function renderPodSecurity({ exemptNamespaces }: Hardening, mode: 'warn' | 'enforce'): string {
  return toYaml({
    apiVersion: 'apiserver.config.k8s.io/v1',
    kind: 'AdmissionConfiguration',
    plugins: [
      {
        name: 'PodSecurity',
        configuration: {
          apiVersion: 'pod-security.admission.config.k8s.io/v1',
          kind: 'PodSecurityConfiguration',
          defaults: { enforce: mode === 'enforce' ? 'baseline' : 'privileged', warn: 'baseline', audit: 'baseline' },
          exemptions: { namespaces: exemptNamespaces },
        },
      },
    ],
  });
}
