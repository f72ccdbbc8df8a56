import { CORE } from '../../core/errors/codes';
import type { Diagnostic } from '../../core/errors/diagnostic';
import { problem, throwIfProblems } from '../../core/errors/diagnostic';
import { findClosest, show } from '../../core/errors/format';
import { checkProps, OBJECT } from '../../core/schema/props';
import { either, flag, integer, list, map, object, optional, required, text } from '../../core/schema/schema';
import { LINE_PATTERN } from '../../systemd/directives';
import { renderSection } from '../../systemd/section-text';
import type { SystemdInstallSection, SystemdUnitSection } from '../../systemd/sections';
import type { SystemdServiceSection } from '../../systemd/service-section';
import { PARTS } from '../codes/parts';
import type { IMachine, IMachinePart } from '../config/machine';
import { QUADLET_TYPES } from '../syntax/quadlet-keys';

/** Props of `Quadlet`. */
export interface QuadletProps {
  /**
   * Name with the type: container, volume, network, kube, image, build or pod. podman generates `web.service` from
   * `web.container`, and `data-volume.service` from `data.volume`.
   */
  readonly name: string;
  /**
   * The section for the type, as described in podman-systemd.unit(5). A list becomes one line per entry. `%` begins a
   * systemd specifier, such as `%h`.
   */
  readonly options: Readonly<Record<string, string | number | boolean | readonly string[]>>;
  /**
   * The [Unit] section.
   *
   * @default - none
   */
  readonly unit?: SystemdUnitSection;
  /**
   * The [Service] section.
   *
   * @default - none
   */
  readonly service?: SystemdServiceSection;
  /**
   * The [Install] section.
   *
   * @default - none: another unit has to start it
   */
  readonly install?: SystemdInstallSection;
  /**
   * Whether each logged-in user runs an instance, instead of root.
   *
   * @default false
   */
  readonly rootless?: boolean;
}

const PROPS = object<QuadletProps>({
  name: required(
    text({
      pattern: new RegExp(`^[a-z0-9](?:[a-z0-9-]{0,40}[a-z0-9])?\\.(?:${Object.keys(QUADLET_TYPES).join('|')})$`),
      form: `lower-case letters, digits and hyphens, and a type: ${Object.keys(QUADLET_TYPES).join(', ')}`,
    }),
  ),
  options: required(
    map(either(either(text(LINE_PATTERN), integer()), either(flag(), list(text(LINE_PATTERN), { minItems: 1 })))),
  ),
  unit: OBJECT,
  service: OBJECT,
  install: OBJECT,
  rootless: optional(flag()),
});

/**
 * A file for which podman generates a unit at each boot: a container, a volume, a network. Requires podman 4.4 in the
 * image. On Debian and Ubuntu, add podman to `packages`: the installer starts, restarts and stops the unit, unless it is
 * rootless.
 */
export class Quadlet implements IMachinePart {
  /** Name of the part: `web-container` for `web.container`. */
  public readonly name: string;
  private readonly path: string;
  private readonly contents: string;

  /**
   * @throws KV12xx for invalid props, KV5794 for a file from which podman would not generate a unit, KV5662 for other
   * sections.
   */
  public constructor(props: QuadletProps) {
    const { name, options, unit, service, install, rootless = false } = checkProps('', PROPS, props, validateOption);
    this.name = name.replace('.', '-');
    this.path = `/etc/containers/systemd/${rootless ? 'users/' : ''}${name}`;
    const sections = Object.entries({ Unit: unit, Service: service, Install: install }).flatMap(([title, section]) =>
      section === undefined ? [] : [{ title, ...renderSection(title, { ...section }, title.toLowerCase()) }],
    );
    throwIfProblems(
      '',
      sections.flatMap(({ problems }) => problems),
    );
    const own = [
      `[${quadletType(name).section}]`,
      ...Object.entries(options).flatMap(([key, value]) => optionLines(key, value)),
    ];
    const isBefore = ({ title }: { readonly title: string }): boolean => title === 'Unit';
    const all = [
      ...sections.filter(isBefore).map(({ lines }) => lines),
      own,
      ...sections.filter((section) => !isBefore(section)).map(({ lines }) => lines),
    ];
    this.contents = all.map((lines) => `${lines.join('\n')}\n`).join('\n');
  }

  /** Adds the entries of the part to a machine. */
  public bind(machine: IMachine): void {
    machine.addFile({ path: this.path, contents: this.contents, mode: 0o644 });
  }
}

function quadletType(name: string): (typeof QUADLET_TYPES)[string] {
  return QUADLET_TYPES[name.slice(name.indexOf('.') + 1)]!;
}

function optionLines(key: string, value: QuadletProps['options'][string]): readonly string[] {
  const values = Array.isArray(value) ? (value as readonly string[]) : [String(value)];
  return values.map((one) => `${key}=${one}`);
}

function validateOption({ name, options }: QuadletProps): readonly Diagnostic[] {
  const { section, keys, needs } = quadletType(name);
  const unknown = Object.keys(options)
    .filter((key) => !keys.includes(key))
    .map((key) => {
      const guess = findClosest(key, keys);
      const more = guess === undefined ? {} : { fix: `did you mean ${guess}?` };
      return problem(CORE.unknownField, `options.${key}`, `the section ${section} has no ${show(key)}`, more);
    });
  if (needs.length === 0 || needs.some((key) => options[key] !== undefined)) return unknown;
  const message = `the section ${section} lacks ${needs.join(' or ')}`;
  return [...unknown, problem(PARTS.badQuadlet, 'options', message, { fix: `add ${needs.join(' or ')}` })];
}
