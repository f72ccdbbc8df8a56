import { Construct } from 'constructs';

import { pathOf } from '../core/construct-path';
import { orRollback } from '../core/errors/rollback';
import { checkProps } from '../core/schema/props';
import { atMostOneOf, object } from '../core/schema/schema';
import type { ComputeInstance } from './bindings/compute/compute-instance';
import type { YandexZone } from './facts/zones';
import { makeMachine } from './machine';
import type { YandexMachineProps, YandexSavings } from './machine-props';
import { MACHINE_FIELDS, SAVINGS_FIELDS, validateMachine } from './machine-props';

/** Props of `WorkerInstance`. */
export interface WorkerInstanceProps extends YandexMachineProps, YandexSavings {}

const PROPS = object<WorkerInstanceProps>({ ...MACHINE_FIELDS, ...SAVINGS_FIELDS }, [
  atMostOneOf('userData', 'userDataFile'),
]);

/**
 * A worker in Yandex Cloud: a ComputeInstance in the stack of its scope. A newer image or other user data does not
 * affect it; only `replacing` rebuilds it. Workers can share a stack. If you remove one from the program, it is
 * destroyed: drain its node first.
 */
export class WorkerInstance extends Construct {
  /** Host name. */
  public readonly host: string;
  /** Address of the machine. */
  public readonly address: string;
  /** Zone of the machine. */
  public readonly zone: YandexZone;
  private readonly instance: ComputeInstance;

  /** @throws KV12xx, KV7002, KV7003, KV7102, KV7110, KV7111 with all problems in one error. */
  public constructor(scope: Construct, id: string, props: WorkerInstanceProps) {
    const given = checkProps(pathOf(scope, id), PROPS, props, validateMachine);
    super(scope, id);
    this.host = given.host;
    this.address = given.address;
    this.zone = given.subnet.zone;
    this.instance = orRollback(this, () => makeMachine(this, given));
  }

  /** ID of the machine in the cloud. */
  public get instanceId(): string {
    return this.instance.id;
  }
}
