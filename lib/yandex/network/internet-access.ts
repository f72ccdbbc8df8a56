import type { Diagnostic } from '../../core/errors/diagnostic';
import { problem } from '../../core/errors/diagnostic';
import type { ConfiguredHost } from '../../roles/plans';
import { CLOUD } from '../codes';
import type { YandexCloudProps } from '../yandex-cloud-props';
import type { IYandexNetwork } from './yandex-network';
import { YandexNetwork } from './yandex-network';

/** Reports machines that cannot download anything. The routes of a network that the program does not create are unknown. */
export function validateInternetAccess(
  { masters, workers }: YandexCloudProps,
  network: IYandexNetwork,
  machines: readonly ConfiguredHost[],
): readonly Diagnostic[] {
  if (!(network instanceof YandexNetwork) || network._hasNatGateway) return [];
  const isolated = machines.filter(({ host, config }) => {
    const { publicAddresses = false } = (host.role === 'master' ? masters : workers) ?? {};
    return publicAddresses === false && !/https_proxy/i.test(JSON.stringify(config.toButane()));
  });
  if (isolated.length === 0) return [];
  const hosts = isolated.map(({ host }) => host.name).join(', ');
  const message = `the network has no NAT gateway, and there is no public address or proxy for ${hosts}`;
  const details = { given: 'false', allowed: 'true, unless the machines have another way to their downloads' };
  return [problem(CLOUD.noInternet, 'infrastructure.network.natGateway', message, details)];
}
