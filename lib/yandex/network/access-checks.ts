import type { Diagnostic } from '../../core/errors/diagnostic';
import { problem } from '../../core/errors/diagnostic';
import { asWarning } from '../../core/errors/finding-type';
import { SecretValue } from '../../core/secrets/secret-value';
import { validateLogins } from '../../machine/cloud-init/user-data';
import type { ClusterContext } from '../../roles/cluster-context';
import type { ConfiguredHost, DistributionPlan } from '../../roles/plans';
import { CLOUD } from '../codes';
import type { YandexCloudProps } from '../yandex-cloud-props';
import type { SecurityGroups } from './security-groups';
import { SSH_PORT } from './security-groups';

/** Reports machines that the operator cannot log in to, and keys that others can read. It runs at synth, when all parts are known. */
export function validateAccess(
  context: ClusterContext,
  { os, backend }: YandexCloudProps,
  machines: readonly ConfiguredHost[],
  groups: SecurityGroups,
): readonly Diagnostic[] {
  const configs = machines.map(({ config }) => config);
  const problems = [...validateLogins(configs)];
  // The workers allow all traffic from the masters, so a master can be their jump host.
  if ((os.setup === 'installer' || context._hasRunbooks === true) && !groups.masters._isOpen('TCP', SSH_PORT)) {
    const blocked = os.setup === 'installer' ? 'hosts/apply.sh cannot install them' : 'no runbook can work';
    const type = context.deployed === undefined ? CLOUD.noSsh : asWarning(CLOUD.noSsh);
    problems.push(problem(type, 'infrastructure.sshClients', `the masters allow no SSH, so ${blocked}`));
  }
  if (os.setup === 'ignition' && configs.some((config) => SecretValue.isSecretValue(config.ignition()))) {
    const message = 'every Pod can read the Ignition config of its host, with keys of the cluster, from the metadata';
    problems.push(problem(CLOUD.keysInMetadata, 'infrastructure.os', message, { given: os.name }));
    if (backend === undefined)
      problems.push(
        problem(
          CLOUD.localState,
          'infrastructure.backend',
          'the stacks have no backend, so their state, with the keys of the cluster, is a local file',
        ),
      );
  }
  return problems;
}

/** Warns about a Pod network whose packets do not get from the workers to the masters. */
export function validatePodTraffic(
  { workers }: YandexCloudProps,
  { _podTransport: transport }: DistributionPlan,
  { masters }: SecurityGroups,
): readonly Diagnostic[] {
  if (transport === undefined) return [];
  const { network, tunnel, port } = transport;
  const warn = (message: string): readonly Diagnostic[] => [
    problem(CLOUD.blockedPodNetwork, 'infrastructure.podNetworkPorts', message),
  ];
  if (tunnel === 'none') return warn(`${network} sends packets without a tunnel, and the cloud has no routes for them`);
  if (workers === undefined || masters._isOpen(port === undefined ? 'ANY' : 'UDP', port)) return [];
  const where = port === undefined ? '' : ` on UDP port ${port}`;
  return warn(`${network} uses ${tunnel}${where}, which the masters do not admit from workers`);
}
