import { TerraformElement } from 'cdktf';
import { Construct } from 'constructs';

import { pathOf } from '../core/construct-path';
import { checkProps } from '../core/schema/props';
import { object, required } from '../core/schema/schema';
import { toStateId } from '../terraform/state-address';
import { ETCD, MACHINE_FIELDS } from './machine-props';

/** Props of `RetiredMasterInstance`. */
export interface RetiredMasterInstanceProps {
  /** The host name of the master. */
  readonly host: string;
}

const PROPS = object<RetiredMasterInstanceProps>({ host: required(MACHINE_FIELDS.host.shape) });

/**
 * Retires a master: it replaces the `MasterInstance` in the same stack. The next apply destroys the machine. The etcd
 * disk stays in the cloud, but is no longer managed by Terraform: delete it by hand when it is no longer needed. (An
 * empty stack would destroy both.)
 *
 * Remove the member from etcd first, and retire one master at a time.
 */
export class RetiredMasterInstance extends Construct {
  /** @throws KV12xx with all problems in one error. */
  public constructor(scope: Construct, id: string, props: RetiredMasterInstanceProps) {
    const { host } = checkProps(pathOf(scope, id), PROPS, props);
    super(scope, id);
    new Forgotten(this, 'EtcdDisk', `yandex_compute_disk.${toStateId(`${host}${ETCD}`)}`);
  }
}

/** A resource that Terraform removes from its state but leaves in the cloud. */
class Forgotten extends TerraformElement {
  public constructor(
    scope: Construct,
    id: string,
    private readonly address: string,
  ) {
    super(scope, id);
  }

  public override toTerraform(): object {
    return { removed: [{ from: this.address, lifecycle: { destroy: false } }] };
  }
}
