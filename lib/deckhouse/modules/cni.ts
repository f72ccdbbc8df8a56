import { hasMark } from '../../core/mark';
import type { CniSettings } from '../settings/cni';
import type { CniCiliumSettings } from '../settings/cni-cilium';
import type { CniFlannelSettings } from '../settings/cni-flannel';

const CNI = Symbol.for('kvorum/Cni');

/**
 * The Pod network: the Deckhouse module that provides it, and its settings. In a cloud, dhctl chooses one. On static
 * hosts you must choose one, or the nodes stay NotReady.
 */
export class Cni {
  /**
   * Cilium, based on eBPF: the usual choice with Deckhouse. With `tunnelMode: 'VXLAN'` it works on any network; without
   * it, all nodes must be in one L2 network.
   *
   * @param settings Settings of the module cni-cilium.
   */
  public static cilium(settings: CniCiliumSettings = {}): Cni {
    return new Cni('cni-cilium', settings);
  }

  /**
   * Flannel.
   *
   * @param settings Settings of the module cni-flannel.
   */
  public static flannel(settings: CniFlannelSettings = {}): Cni {
    return new Cni('cni-flannel', settings);
  }

  /**
   * A plain bridge on each node. The network between the nodes must have routes to the Pods, as cloud networks do.
   *
   * @param settings Settings of the module cni-simple-bridge.
   */
  public static simpleBridge(settings: CniSettings = {}): Cni {
    return new Cni('cni-simple-bridge', settings);
  }

  /** Whether `x` is a `Cni`, including one from another copy of the library. */
  public static isCni(x: unknown): x is Cni {
    return hasMark(x, CNI);
  }

  private constructor(
    /** The module. */
    public readonly module: 'cni-cilium' | 'cni-flannel' | 'cni-simple-bridge',
    /** @internal */
    public readonly _settings: object,
  ) {
    Object.defineProperty(this, CNI, { value: true });
  }
}
