import type { AnySchema } from '../../core/schema/schema';
import type { TypedModule } from '../release';
import { CERT_MANAGER } from './cert-manager';
import { CNI_SIMPLE_BRIDGE } from './cni';
import { CNI_CILIUM } from './cni-cilium';
import { CNI_FLANNEL } from './cni-flannel';
import { CONTROL_PLANE_MANAGER } from './control-plane-manager';
import { DECKHOUSE_MODULE } from './deckhouse';
import { GLOBAL } from './global';
import { NODE_MANAGER } from './node-manager';
import { USER_AUTHN } from './user-authn';

/** The schemas of the modules' settings, in the format of the newest release. */
export const MODULES: Readonly<Record<TypedModule, AnySchema>> = {
  'cert-manager': CERT_MANAGER,
  'cni-cilium': CNI_CILIUM,
  'cni-flannel': CNI_FLANNEL,
  'cni-simple-bridge': CNI_SIMPLE_BRIDGE,
  'control-plane-manager': CONTROL_PLANE_MANAGER,
  deckhouse: DECKHOUSE_MODULE,
  global: GLOBAL,
  'node-manager': NODE_MANAGER,
  'user-authn': USER_AUTHN,
};
