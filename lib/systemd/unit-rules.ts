import type { Diagnostic } from '../core/errors/diagnostic';
import { problem } from '../core/errors/diagnostic';
import { UNITS } from './codes';
import { escapePath } from './escape';
import type { SystemdServiceSection } from './service-section';
import type { SystemdUnitProps } from './unit-props';

// The types of units that have a section of their own.
const TYPED = ['service', 'mount', 'swap', 'timer', 'path', 'socket'] as const;
// The unit types whose own section systemd requires.
const NEEDED: readonly string[] = ['service', 'mount', 'swap', 'timer', 'path', 'socket'];

/** Validates a unit as a whole: reports what systemd or Ignition would reject or silently ignore. */
export function validateUnit(props: SystemdUnitProps, contents: string | undefined): readonly Diagnostic[] {
  return [
    ...validateMask(props, contents),
    ...(contents === undefined ? [] : [...validateSection(props), ...validateInstall(props)]),
    ...(props.service === undefined ? [] : validateService(props.service)),
    ...validateName(props),
    ...validateTimer(props),
  ];
}

function validateMask(
  { name, masked, enabled }: SystemdUnitProps,
  contents: string | undefined,
): readonly Diagnostic[] {
  if (masked !== true || (contents === undefined && enabled !== true)) return [];
  const given = contents === undefined ? 'masked and enabled' : 'masked, with sections';
  return [problem(UNITS.maskedUnit, 'masked', `${name} is masked, but other fields are set`, { given })];
}

function validateSection(props: SystemdUnitProps): readonly Diagnostic[] {
  const type = props.name.slice(props.name.lastIndexOf('.') + 1);
  const problems = TYPED.filter((section) => section !== type && props[section] !== undefined).map((section) =>
    problem(UNITS.wrongSection, section, `a .${type} does not have this section`, {
      allowed: `a unit whose name ends in .${section}`,
    }),
  );
  if (NEEDED.includes(type) && props[type as (typeof TYPED)[number]] === undefined) {
    problems.push(problem(UNITS.wrongSection, type, `${props.name} lacks the section of its type`));
  }
  return problems;
}

function validateInstall({ name, enabled, install }: SystemdUnitProps): readonly Diagnostic[] {
  if (enabled !== true) return [];
  const { WantedBy = [], RequiredBy = [], Also = [], Alias = [], more = [] } = install ?? {};
  if ([...WantedBy, ...RequiredBy, ...Also, ...Alias, ...more].length > 0) return [];
  return [
    problem(UNITS.notInstalled, 'install', `nothing would start ${name}: it is enabled, but has no Install section`),
  ];
}

function validateService(service: SystemdServiceSection): readonly Diagnostic[] {
  const { Type = 'simple', ExecStart = [], ExecStop = [], Restart = 'no', RemainAfterExit, more = [] } = service;
  const isOneshot = Type === 'oneshot';
  const problems: Diagnostic[] = [];
  const add = (property: string, message: string, fix: string): unknown =>
    problems.push(problem(UNITS.badService, `service.${property}`, message, { fix }));
  const startsByMore = more.some(({ name }) => name === 'ExecStart');
  if (ExecStart.length === 0 && !startsByMore && !(ExecStop.length > 0 && RemainAfterExit === true)) {
    add('ExecStart', 'the service has no command to start', 'give ExecStart');
  }
  if (ExecStart.length > 1 && !isOneshot) {
    add(
      'ExecStart',
      `${ExecStart.length} commands need Type oneshot, but the service has another type`,
      'set Type to oneshot, or give one command',
    );
  }
  if (isOneshot && (Restart === 'always' || Restart === 'on-success')) {
    add(
      'Restart',
      `a oneshot cannot restart ${Restart === 'always' ? 'always' : 'when it succeeds'}`,
      'use on-failure',
    );
  }
  return problems;
}

function validateName({ name, mount, swap }: SystemdUnitProps): readonly Diagnostic[] {
  const [at, path, type] =
    mount === undefined
      ? (['swap.What', swap?.What, 'swap'] as const)
      : (['mount.Where', mount.Where, 'mount'] as const);
  if (path === undefined) return [];
  const allowed = `${escapePath(path)}.${type}`;
  if (name === allowed) return [];
  return [problem(UNITS.mountName, at, `the name of the unit does not match ${path}`, { given: name, allowed })];
}

function validateTimer({ timer }: SystemdUnitProps): readonly Diagnostic[] {
  if (timer === undefined) return [];
  const { OnCalendar = [], OnBootSec, OnUnitActiveSec, OnUnitInactiveSec, more = [] } = timer;
  const times = [...OnCalendar, OnBootSec, OnUnitActiveSec, OnUnitInactiveSec, ...more];
  return times.some((time) => time !== undefined)
    ? []
    : [problem(UNITS.emptyTimer, 'timer', 'the timer has no time set')];
}
