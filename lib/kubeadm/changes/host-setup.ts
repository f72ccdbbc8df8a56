/** Machine parts as plain files, for runbooks. Running hosts that boot from Ignition get new files in no other way. */
import type { IMachine, IMachinePart } from '../../machine/config/machine';
import { SIGNING_CA_FILE } from '../facts/paths';
import { CertificateRenewal } from '../hosts/certificate-renewal';
import { KUBELET_CLIENT_CA } from '../hosts/kubelet-parts';
import type { ClusterPlan } from '../props/cluster-plan';
import type { HostChanges, HostSetup } from '../runbooks/steps/host-files';
import { SIGNING_CA_FIELD } from './describe-cluster';

const UNITS = '/etc/systemd/system';

/**
 * What the hosts need before their control plane is reconfigured. Undefined if they need nothing.
 *
 * @param changed The keys of the fields that differ from the lock.
 */
export function hostChangesOf(plan: ClusterPlan, changed: readonly string[]): HostChanges | undefined {
  const { certificateRenewal, clientCa } = plan.props;
  const changesRenewal = changed.includes('kubeadm certificateRenewal');
  const changesClientCa = changed.includes('kubeadm clientCa');
  if (!changesRenewal && !changesClientCa && !changed.includes(SIGNING_CA_FIELD)) return undefined;
  const ofKubelet = changesClientCa ? [addOrRemove(KUBELET_CLIENT_CA, clientCa === 'signing')] : [];
  const ofMaster = (name: string): readonly HostSetup[] => [
    ...ofKubelet,
    ...(changesRenewal ? [addOrRemove(new CertificateRenewal(plan, name), certificateRenewal === true)] : []),
  ];
  const unusedCa = changesClientCa && clientCa !== 'signing' ? [{ files: [{ path: SIGNING_CA_FILE }], units: [] }] : [];
  return {
    masters: new Map(plan.masters.map(({ name }) => [name, mergeSetups(ofMaster(name))])),
    workers: mergeSetups([...ofKubelet, ...unusedCa]),
    workersNeedSigningCa: changesClientCa && clientCa === 'signing',
    restartsKubelets: changesClientCa,
  };
}

function addOrRemove(part: IMachinePart, isWanted: boolean): HostSetup {
  const setup = recordSetup([part]);
  return isWanted ? setup : { files: setup.files.map(({ path }) => ({ path })), units: [] };
}

function mergeSetups(setups: readonly HostSetup[]): HostSetup {
  return { files: setups.flatMap(({ files }) => files), units: setups.flatMap(({ units }) => units) };
}

/** Records what the parts add to a machine, so that running hosts get the same files as new ones. */
export function recordSetup(parts: readonly IMachinePart[]): HostSetup {
  const files: HostSetup['files'][number][] = [];
  const units: string[] = [];
  const add = (path: string, content: unknown, mode = 0o644): void => {
    if (typeof content !== 'string') throw new Error(`a runbook cannot deliver ${path}: it is not plain text`);
    files.push({ path, content, mode });
  };
  const recorder: Pick<IMachine, 'addFile' | 'addUnit' | 'addDropIn'> & { readonly os: { readonly setup: string } } = {
    // Requests to an installer are left to apply.sh.
    os: { setup: 'ignition' },
    addFile: ({ path, contents, mode }) => add(path, contents, mode),
    addDropIn: ({ of, name, contents }) => add(`${UNITS}/${of}.d/${name}`, contents),
    addUnit: ({ name, contents, enabled }) => {
      add(`${UNITS}/${name}`, contents);
      if (enabled === true) units.push(name);
    },
  };
  for (const part of parts) part.bind(recorder as IMachine);
  return { files, units };
}
