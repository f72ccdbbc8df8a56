import { Chart } from 'cdk8s';

import { CORE } from '../../../core/errors/codes';
import type { Diagnostic } from '../../../core/errors/diagnostic';
import { problem, throwIfProblems } from '../../../core/errors/diagnostic';
import { typeName } from '../../../core/errors/type-name';
import { serializeStream } from '../../../core/output/yaml';
import { hasPlaceholder, withPlaceholders } from '../../../core/secrets/secret-value';
import { CLUSTER } from '../../facts/codes/cluster';
import { HOST } from '../../facts/codes/hosts';

interface ChartObject {
  readonly kind: string;
  readonly metadata?: { readonly name?: string };
  readonly data?: object;
  readonly stringData?: object;
}

// Where each Pod network sets its own subnet, in the JSON of an object.
const SUBNET_SETTINGS: Readonly<Record<string, RegExp>> = {
  "flannel's Network": /\\"Network\\"\s*:\s*\\"([\d./]+)/,
  "Calico's CALICO_IPV4POOL_CIDR": /"name":"CALICO_IPV4POOL_CIDR","value":"([\d./]+)/,
  "Cilium's cluster-pool-ipv4-cidr": /"cluster-pool-ipv4-cidr":"([\d./]+)/,
};

/**
 * Renders the chart of a Pod network as one manifest.
 *
 * @throws KV1203 for a value that is not a chart, KV6610 for an empty chart, KV6611 for a different subnet, KV6705 for
 * a secret.
 */
export function renderNetworkChart(chart: Chart, podSubnet: string): string {
  if (!Chart.isChart(chart)) {
    throwIfProblems('', [
      problem(CORE.wrongType, 'chart', `the chart is ${typeName(chart)}`, { allowed: 'a cdk8s Chart' }),
    ]);
  }
  const objects = withPlaceholders(() => JSON.parse(JSON.stringify(chart.toJson())) as readonly ChartObject[]);
  if (objects.length === 0) {
    const more = { given: chart.node.path, fix: 'add its objects before you call ClusterNetwork.chart()' };
    throwIfProblems('', [problem(CLUSTER.badNetwork, 'chart', 'the chart is empty', more)]);
  }
  throwIfProblems(
    '',
    objects.flatMap((object) => validateObject(object, podSubnet)),
  );
  return serializeStream(objects);
}

function validateObject(object: ChartObject, podSubnet: string): readonly Diagnostic[] {
  const json = JSON.stringify(object);
  const name = `${object.kind} ${object.metadata?.name ?? ''}`;
  const hasData = Object.keys({ ...object.data, ...object.stringData }).length > 0;
  if ((object.kind === 'Secret' && hasData) || hasPlaceholder(json)) {
    return [problem(HOST.secretInNetwork, 'chart', `${name} contains a secret`, { given: name })];
  }
  return Object.entries(SUBNET_SETTINGS).flatMap(([setting, pattern]) => {
    const [, subnet = podSubnet] = pattern.exec(json) ?? [];
    const more = { given: podSubnet, allowed: `${subnet}, as in ${name}` };
    return subnet === podSubnet ? [] : [problem(CLUSTER.otherPodSubnet, 'podSubnet', `${setting} is ${subnet}`, more)];
  });
}
