import { LABEL_PATTERN, UNIT_NAME_PATTERN } from '../../core/schema/patterns';
import { checkProps } from '../../core/schema/props';
import { instance, list, object, optional, required, text } from '../../core/schema/schema';
import type { IMachine, IMachinePart } from '../../machine/config/machine';
import { claimListener } from '../../machine/config/virtual-addresses';
import type { PartDescription } from '../../roles/service-parts';
import { Haproxy } from '../haproxy/haproxy';
import { addProgramUnit, validateImage } from './program-unit';
import type { BalancerPrograms } from '../programs';
import { PROGRAMS } from '../programs';
import { HAPROXY_FILE, haproxyService } from './service-units';

/** Props of `HaproxyService`. */
export interface HaproxyServiceProps {
  /** The configuration: `new ApiServerBalancer({ ... }).haproxy`, or your own. */
  readonly haproxy: Haproxy;
  /** Where the haproxy binary comes from. */
  readonly programs: BalancerPrograms;
  /**
   * Units that reach the API through the load balancer. They start after it.
   *
   * @default ['kubelet.service']
   */
  readonly before?: readonly string[];
  /**
   * The name of the part.
   *
   * @default haproxy
   */
  readonly name?: string;
}

const PROPS = object<HaproxyServiceProps>({
  haproxy: required(instance('a Haproxy', (value) => Haproxy.isHaproxy(value))),
  programs: required(PROGRAMS),
  before: optional(list(text(UNIT_NAME_PATTERN), { unique: true })),
  name: optional(text(LABEL_PATTERN)),
});

/**
 * haproxy as a service of a machine: its configuration in /etc/haproxy, its unit and its user. It is a unit, not a
 * static Pod, because it must run before the kubelet.
 */
export class HaproxyService implements IMachinePart {
  /** The name of the part. */
  public readonly name: string;
  private readonly props: HaproxyServiceProps;
  private isQuiet = false;

  /** @throws KV12xx for invalid props, KV6203 if `programs` has no haproxy image. */
  public constructor(props: HaproxyServiceProps) {
    this.props = checkProps('', PROPS, props, ({ programs }) => validateImage(programs, 'haproxy'));
    this.name = this.props.name ?? 'haproxy';
  }

  /** The text of haproxy.cfg. */
  public get configuration(): string {
    return this.props.haproxy.toString();
  }

  /** The haproxy image; undefined if the machine image contains the binary. */
  public get image(): string | undefined {
    return this.props.programs.images?.haproxy;
  }

  /** @internal */
  public get _description(): PartDescription {
    const { configuration, image } = this;
    const { haproxy, programs } = this.props;
    return {
      service: {
        unit: 'haproxy.service',
        files: [HAPROXY_FILE],
        caFiles: haproxy._caFiles(),
        ...(image !== undefined && { image }),
        _balancer: { program: 'haproxy', source: programs._source, configuration },
      },
      listeners: haproxy._listeners(),
    };
  }

  /** Adds the entries of the part to a machine. */
  public bind(machine: IMachine): void {
    const { haproxy, programs, before = ['kubelet.service'] } = this.props;
    machine.addFile({ path: HAPROXY_FILE, overwrite: true, contents: this.configuration, mode: 0o644 });
    for (const bind of haproxy._binds()) claimListener(machine, bind.slice(0, bind.lastIndexOf(':')));
    const advice = this.isQuiet ? [] : haproxy._advice();
    for (const { type, details } of advice) machine.addFinding(type, details);
    addProgramUnit(machine, programs, {
      program: 'haproxy',
      description: 'HAProxy in front of the API servers',
      sections: haproxyService(before),
      user: 'haproxy',
      command: ['haproxy', '-W', '-db', '-f', HAPROXY_FILE],
      files: [HAPROXY_FILE, ...haproxy._caFiles()],
      capabilities: [],
      openFiles: haproxy._openFiles(),
    });
  }

  /**
   * The part without advice about its configuration: an endpoint reports that once for all hosts.
   *
   * @internal
   */
  public _quiet(): this {
    this.isQuiet = true;
    return this;
  }
}
