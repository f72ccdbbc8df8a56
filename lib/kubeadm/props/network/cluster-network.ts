import type { Chart } from 'cdk8s';

import { CORE } from '../../../core/errors/codes';
import { problem, throwIfProblems } from '../../../core/errors/diagnostic';
import { typeName } from '../../../core/errors/type-name';
import { hasMark } from '../../../core/mark';
import { PLAIN_PATH_PATTERN } from '../../../core/schema/patterns';
import { checkProps } from '../../../core/schema/props';
import type { Schema } from '../../../core/schema/schema';
import { instance, object, optional, required, text } from '../../../core/schema/schema';
import { NETWORK_FORM } from '../../../core/values/ip';
import { CLUSTER } from '../../facts/codes/cluster';
import type { FlannelOptions } from './flannel';
import { FLANNEL_DEFAULTS, FLANNEL_OPTIONS, renderFlannel } from './flannel';
import { manifestProblem } from './manifest';
import { renderNetworkChart, withoutUnusedHooks } from './network-chart';

/** Options of `ClusterNetwork.manifest` and `ClusterNetwork.chart`. */
export interface ClusterNetworkOptions {
  /** The Pod network, for example 10.244.0.0/16. Each node gets a part of it. */
  readonly podSubnet: string;
}

/** Options of `ClusterNetwork.none`. */
export interface NoClusterNetworkOptions {
  /**
   * The Pod network, if the cluster assigns a part of it to each node.
   *
   * @default - the network that you install assigns the addresses itself
   */
  readonly podSubnet?: string;
}

const OPTIONS = object<ClusterNetworkOptions>({ podSubnet: required(text(NETWORK_FORM)) });
const NO_OPTIONS = object<NoClusterNetworkOptions>({ podSubnet: optional(text(NETWORK_FORM)) });
const MARK = Symbol.for('kvorum/ClusterNetwork');

/**
 * The Pod network. There is no default, because no choice fits all hosts. Without a Pod network no node becomes Ready.
 */
export class ClusterNetwork {
  /**
   * flannel, which the first master applies as soon as its API server answers. The hosts need the standard CNI plugins, and
   * flannel does not enforce NetworkPolicies.
   *
   * @throws KV12xx for invalid options.
   */
  public static flannel(options: FlannelOptions = {}): ClusterNetwork {
    const settings = { ...FLANNEL_DEFAULTS, ...checkProps('', FLANNEL_OPTIONS, options) };
    return new ClusterNetwork(settings.podSubnet, undefined, renderFlannel(settings));
  }

  /**
   * A manifest that the first master applies as soon as its API server answers. The synth reports a secret in it, and
   * rejects another subnet of Calico or Cilium (KV6611).
   *
   * @param manifest Its text, or its absolute path in the image of the first master, for example
   * /usr/share/k8s/flannel/kube-flannel.yml.
   * @throws KV12xx for invalid options, KV6610 for a string that is not a manifest, KV6611 if flannel has another
   * subnet in it.
   */
  public static manifest(manifest: string, options: ClusterNetworkOptions): ClusterNetwork {
    const { podSubnet } = checkProps('', OPTIONS, options);
    if (typeof manifest !== 'string') {
      throwIfProblems('', [
        problem(CORE.wrongType, 'manifest', `the manifest is ${typeName(manifest)}`, { allowed: 'a string' }),
      ]);
    }
    if (PLAIN_PATH_PATTERN.pattern.test(manifest)) return new ClusterNetwork(podSubnet, manifest, undefined);
    const reason = manifestProblem(manifest);
    if (reason !== undefined) {
      const more = { allowed: 'an absolute path, or the YAML of Kubernetes objects' };
      throwIfProblems('', [problem(CLUSTER.badNetwork, 'manifest', `kubectl would not apply it: ${reason}`, more)]);
    }
    const [, own] = /"Network"\s*:\s*"([^"]*)"/.exec(manifest) ?? [];
    if (own !== undefined && own !== podSubnet) {
      const more = { given: podSubnet, allowed: `${own}, as in the manifest` };
      throwIfProblems('', [
        problem(CLUSTER.otherPodSubnet, 'podSubnet', 'podSubnet differs from the Pod network in the manifest', more),
      ]);
    }
    return new ClusterNetwork(podSubnet, undefined, withoutUnusedHooks(manifest));
  }

  /**
   * The objects of a cdk8s chart, which the first master applies as soon as its API server answers. They are read in this call,
   * so complete the chart first.
   *
   * @throws KV12xx for invalid arguments, KV6610 for an empty chart, KV6611 if flannel, Calico or Cilium has another subnet in it,
   * KV6705 if it contains a secret.
   */
  public static chart(chart: Chart, options: ClusterNetworkOptions): ClusterNetwork {
    const { podSubnet } = checkProps('', OPTIONS, options);
    return new ClusterNetwork(podSubnet, undefined, renderNetworkChart(chart, podSubnet));
  }

  /**
   * No Pod network: you install one yourself. Until then all nodes stay NotReady.
   *
   * @throws KV12xx for invalid options.
   */
  public static none(options: NoClusterNetworkOptions = {}): ClusterNetwork {
    return new ClusterNetwork(checkProps('', NO_OPTIONS, options).podSubnet, undefined, undefined);
  }

  /** Whether `x` is a `ClusterNetwork`, including one from another copy of the library. */
  public static isClusterNetwork(x: unknown): x is ClusterNetwork {
    return hasMark(x, MARK);
  }

  private constructor(
    /** The Pod subnet; undefined if the cluster does not allocate it to nodes. */
    public readonly podSubnet: string | undefined,
    /** The path of the manifest in the image of the first master. */
    public readonly path: string | undefined,
    /** The text of the manifest. */
    public readonly text: string | undefined,
  ) {
    Object.defineProperty(this, MARK, { value: true });
  }

  /**
   * Whether it calls the standard CNI plugins. Calico and Cilium install all that they need.
   *
   * @internal
   */
  public get _needsStandardPlugins(): boolean {
    return this._isFlannel;
  }

  /** @internal */
  public get _isFlannel(): boolean {
    return this.path?.includes('flannel') ?? /"type\\?"\s*:\s*\\?"flannel\b/.test(this.text ?? '');
  }
}

/** The schema of a ClusterNetwork prop. */
export const CLUSTER_NETWORK: Schema<ClusterNetwork> = instance(
  "ClusterNetwork.flannel(), ClusterNetwork.manifest('...', { podSubnet: '10.244.0.0/16' }), ClusterNetwork.chart(...), or ClusterNetwork.none()",
  (value) => ClusterNetwork.isClusterNetwork(value),
);
