import type { Diagnostic } from '../../core/errors/diagnostic';
import { problem, throwIfProblems } from '../../core/errors/diagnostic';
import { joinErrors, KvorumError, raise } from '../../core/errors/error';
import { typeName } from '../../core/errors/format';
import { LABEL_PATTERN } from '../../core/schema/patterns';
import { MACHINE } from '../codes/machine';
import { MachineEntries } from '../entries/entries';
import { PartRecorder } from '../entries/recorder';
import { UpdateReboots } from '../parts/update-reboots';
import { defaultReboots } from './default-reboots';
import type { IMachinePart } from './machine';
import type { MachineOs } from './machine-os';
import { recordedPart } from './shared-parts';

/** The parts of a machine, and everything that they have added to it. */
export class PartCollection {
  /** The entries that were added. */
  public readonly entries = new MachineEntries();
  private readonly names: string[] = [];

  /**
   * @param path The construct path of the machine, for errors. It also names entries that the machine adds itself.
   */
  public constructor(
    private readonly path: string,
    private readonly os: MachineOs,
    private readonly host: string,
  ) {}

  /** The names of the parts, in the order in which they were added. */
  public get parts(): readonly string[] {
    return this.names;
  }

  /**
   * Adds a part completely or not at all.
   *
   * @returns The findings that it reported.
   */
  public add(part: IMachinePart): readonly Diagnostic[] {
    const { name, bind } = (part ?? {}) as Partial<IMachinePart>;
    if (typeof bind !== 'function' || typeof name !== 'string' || !LABEL_PATTERN.pattern.test(name)) {
      const more = { given: typeName(part), allowed: `an object with bind and a name: ${LABEL_PATTERN.form}` };
      throwIfProblems(this.path, [problem(MACHINE.badPart, 'part', 'the value is not a part', more)]);
      return [];
    }
    if (this.names.includes(name)) {
      throwIfProblems(this.path, [
        problem(MACHINE.partName, 'part.name', 'a part with this name has already been added', { given: name }),
      ]);
    }
    const recorder = recordedPart(part, this.os, () => this.record(name, (machine) => part.bind(machine)));
    const findings = this.take(recorder);
    this.names.push(name);
    return findings;
  }

  /** Like `add`, for entries of the machine itself. */
  public addOwn(action: (recorder: PartRecorder) => void): readonly Diagnostic[] {
    return this.take(this.record(this.path, action));
  }

  /** Adds the default for reboots, or removes it if a part has chosen since. Call it before the entries are written. */
  public deriveDefaults(): void {
    this.entries.derived = [];
    const window = defaultReboots(this.os, this.entries);
    if (window === undefined) return;
    this.entries.derived = this.record(this.path, (machine) => new UpdateReboots({ window }).bind(machine)).entries;
  }

  private record(part: string, action: (recorder: PartRecorder) => void): PartRecorder {
    const recorder = new PartRecorder(this.os, this.host, this.path, part);
    try {
      action(recorder);
    } catch (e) {
      // Values such as units have no reference to their machine, so its path is added to their errors here.
      if (!KvorumError.isKvorumError(e)) throw e;
      raise(joinErrors(e.all.map((error) => error.locatedAt(this.path))));
    }
    return recorder;
  }

  private take({ entries, findings }: PartRecorder): readonly Diagnostic[] {
    throwIfProblems(this.path, this.entries.add(entries));
    return findings;
  }
}
