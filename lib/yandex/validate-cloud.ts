import { CORE } from '../core/errors/codes';
import type { Diagnostic } from '../core/errors/diagnostic';
import { problem } from '../core/errors/diagnostic';
import { CLOUD } from './codes';
import { validateBalancer } from './network/workers-balancer';
import type { PlannedMachine } from './planned-machines';
import type { YandexCloudProps } from './yandex-cloud-props';

/** Runs the checks of several props that need no cluster. */
export function validateCloud({ workers, publicApi, publicApiAddress }: YandexCloudProps): readonly Diagnostic[] {
  const problems = [...validateBalancer(workers?.balancer)];
  if (publicApiAddress !== undefined && publicApi !== true) {
    const message = 'publicApiAddress is set, but the API has no load balancer';
    const details = { given: String(publicApi ?? 'nothing'), allowed: 'true', fix: 'add publicApi: true' };
    problems.push(problem(CORE.requiredField, 'publicApi', message, details));
  }
  return problems;
}

/** Reports lists of public addresses that are too short. */
export function validateAddress(props: YandexCloudProps, masters: number): readonly Diagnostic[] {
  const counts = { masters, workers: props.workers?.count ?? 0 };
  return (['masters', 'workers'] as const).flatMap((role) => {
    const addresses = props[role]?.publicAddresses;
    if (typeof addresses !== 'object' || addresses.length >= counts[role]) return [];
    const property = `infrastructure.${role}.publicAddresses`;
    return [
      problem(CLOUD.fewAddresses, property, `there are fewer public addresses than the ${counts[role]} ${role}`, {
        given: addresses.join(', '),
      }),
    ];
  });
}

/** Reports a `replacing` or `retired` that names the wrong host. */
export function validateHost(
  { replacing, retired = [] }: YandexCloudProps,
  machines: readonly PlannedMachine[],
): readonly Diagnostic[] {
  const names = machines.map(({ host }) => host.name);
  const left = retired.filter((name) => names.includes(name));
  return [
    ...(replacing === undefined || names.includes(replacing)
      ? []
      : [
          problem(CLOUD.noSuchHost, 'infrastructure.replacing', 'the cluster does not have this host', {
            given: replacing,
            allowed: names.join(', '),
          }),
        ]),
    ...left.map((given) =>
      problem(CLOUD.noSuchHost, 'infrastructure.retired', 'the host is retired, but is still in the cluster', {
        given,
      }),
    ),
  ];
}
