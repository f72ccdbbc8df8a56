import { Construct } from 'constructs';

import { pathOf } from '../../core/construct-path';
import { CORE } from '../../core/errors/codes';
import type { Diagnostic } from '../../core/errors/diagnostic';
import { problem, throwIfProblems } from '../../core/errors/diagnostic';
import type { FindingDetails } from '../../core/errors/error';
import { KvorumError, raise } from '../../core/errors/error';
import type { Finding } from '../../core/errors/finding';
import type { FindingType } from '../../core/errors/finding-type';
import { Findings } from '../../core/errors/findings';
import { FileContent, OutputFile } from '../../core/output/output-file';
import { checkProps } from '../../core/schema/props';
import type { SecretValue } from '../../core/secrets/secret-value';
import type { SystemdDropIn, SystemdUnit } from '../../systemd/unit';
import type { ButaneConfig } from '../butane/config';
import { renderNetworkConfig } from '../cloud-init/netplan';
import { ACCESS } from '../codes/access';
import { INSTALLER } from '../codes/installer';
import { MACHINE } from '../codes/machine';
import type { MachineDisk, MachineFilesystem } from '../entries/disks';
import type { MachineDirectory, MachineFile, MachineLink } from '../entries/files';
import { NODE_NAME_PATTERN } from '../entries/patterns';
import { validateUrl } from '../entries/remote-content';
import type { MachineGroup, MachineUser } from '../entries/users';
import type { MachineLuks, MachineRaid } from '../entries/volumes';
import { listRestartableServices } from '../installer/installer-script';
import { validateForInstaller } from '../installer/validate';
import { LastTranspiled } from './last-transpiled';
import type { PartRecorder } from '../entries/recorder';
import { REBOOT_SETTING } from '../parts/update-reboots';
import type { IMachine, IMachinePart, MachineButane, MachineHostsEntry, MachineKernelArguments } from './machine';
import type { MachineFact } from './machine-facts';
import { checkMachineConfig } from './machine-checks';
import type { MachineConfigProps } from './machine-config-props';
import { MACHINE_CONFIG_PROPS, validateIgnitionOnly } from './machine-config-props';
import type { MachineOs } from './machine-os';
import { MachineOutput } from './machine-output';
import { PartCollection } from './part-collection';
import type { PlatformLimit } from './platform';
import { PLATFORM_LIMITS } from './platform';
import { checkVirtualAddresses } from './virtual-addresses';

export type { MachineConfigProps } from './machine-config-props';

/**
 * The config of a machine: its state after the first boot.
 *
 * It collects parts, rejects parts that conflict, and writes a Butane config for reviews (`HOST.bu`) and the Ignition
 * config that the machine boots with (`HOST.ign`). If they contain a secret, only the owner can read them. For Debian
 * and Ubuntu it writes an installer instead, `install.sh`.
 */
export class MachineConfig extends Construct implements IMachine {
  /** The operating system. */
  public readonly os: MachineOs;
  /**
   * Whether cloud-init creates the machine's first users from this config.
   *
   * @internal
   */
  public _hasOwnUserData = false;
  /** The host name. */
  public readonly host: string;
  /** The folder of the files below the output folder. */
  public readonly folder: string;
  /**
   * The user that scripts log in as. It needs sudo without a password, so that rule is not reported.
   *
   * @internal
   */
  public _loginUser: string | undefined;
  private readonly ignitionOutput: OutputFile | undefined;
  private readonly form: 'flat' | 'layered';
  private readonly pointer: string | undefined;
  private readonly limit: PlatformLimit | undefined;
  private readonly collection: PartCollection;
  private additions = 0;
  private takenAt: number | undefined;
  private readonly transpiled = new LastTranspiled();

  /**
   * @throws KV12xx for invalid props, KV5621 to KV5628 for conflicting parts, KV5652 for Ignition options on a system
   * with an installer.
   */
  public constructor(scope: Construct, id: string, props: MachineConfigProps) {
    const path = pathOf(scope, id);
    const given = checkProps(path, MACHINE_CONFIG_PROPS, props, ({ pointer }) =>
      pointer === undefined ? [] : validateUrl('pointer', pointer),
    );
    const host = given.host ?? id;
    if (!NODE_NAME_PATTERN.pattern.test(host)) {
      const more = { given: host, allowed: NODE_NAME_PATTERN.form, fix: 'give `host`' };
      throwIfProblems(path, [problem(CORE.wrongFormat, 'id', 'the id is not a host name', more)]);
    }
    throwIfProblems(path, validateIgnitionOnly(given));
    // A rejected construct must not be added to the tree.
    const collection = new PartCollection(path, given.os, host);
    const findings = (given.parts ?? []).flatMap((part) => collection.add(part));
    super(scope, id);
    this.collection = collection;
    this.os = given.os;
    this.host = host;
    this.folder = given.folder ?? [scope.node.path, 'hosts', host].filter((part) => part !== '').join('/');
    this.form = given.form ?? 'flat';
    this.pointer = given.pointer;
    this.limit = given.platform && PLATFORM_LIMITS[given.platform];
    if (this.os.setup === 'installer') {
      this.file('Installer', 'install.sh', (output) => output.installer(this._hasOwnUserData));
      Findings.of(this).addCheck(() =>
        validateForInstaller(this.toButane(), collection.entries, this.os).map(([type, details]) => ({
          type,
          scope: this,
          details,
        })),
      );
    } else {
      this.file('Butane', `${host}.bu`, (output) => output.butane());
      this.ignitionOutput = this.file('Ignition', `${host}.ign`, (output) => output.ignition());
    }
    if (this.pointer !== undefined) {
      this.file('PointerButane', `${host}.pointer.bu`, (output) => output.pointerButane());
      this.file('PointerIgnition', `${host}.pointer.ign`, (output) => output.pointerIgnition());
    }
    Findings.of(this).addCheck(() => [
      ...this.staleText(),
      ...checkVirtualAddresses(this, collection.entries),
      ...checkMachineConfig(this, collection.entries, this.output(), given.platform, given.pointer),
    ]);
    this.report(findings);
    for (const name of collection.parts) this.addLayer(name);
  }

  /**
   * The file with the Ignition config, `HOST.ign`. Its `path` is relative to the output folder.
   *
   * @throws KV5652 for a system with an installer.
   */
  public get ignitionFile(): OutputFile {
    return this.ignitionOutput ?? this.rejectIgnition();
  }

  /**
   * Adds a part.
   *
   * @throws KV5621 to KV5628 if it conflicts with another part, or is not a part. In that case none of its entries are
   * added.
   */
  public add(part: IMachinePart): void;
  /** Adds several parts, in order. */
  public add(part: IMachinePart, ...more: readonly IMachinePart[]): void;
  public add(part: IMachinePart, ...more: readonly IMachinePart[]): void {
    // When used as a forEach callback, this method also receives the index and the array.
    for (const one of typeof more[0] === 'number' ? [part] : [part, ...more]) {
      this.report(this.collection.add(one));
      this.additions++;
      this.addLayer(one.name);
    }
  }

  /** The Butane config as data, for tests and other programs. It contains placeholders for secrets. */
  public toButane(): ButaneConfig {
    return this.output().shownConfig();
  }

  /**
   * The services that the machine's installer restarts if their files change. Empty if it has no installer.
   *
   * @internal
   */
  public _listRestartableServices(): readonly string[] {
    return this.os.setup === 'installer' ? listRestartableServices(this.toButane()) : [];
  }

  /**
   * The Ignition config that the machine boots with, or the small pointer config if `pointer` is set. A SecretValue if
   * it contains a secret.
   *
   * You can add parts until the synth. Read the config in a lazy value, such as cdktf's `Lazy.string` or
   * `FileContent.lazy`: if a part is added after the config was read, the synth fails.
   *
   * @throws KV5652 for a system with an installer.
   */
  public ignition(): string | SecretValue {
    if (this.os.setup === 'installer') this.rejectIgnition();
    this.takenAt = this.additions;
    const output = this.output();
    return this.pointer === undefined ? output.ignition() : output.pointerIgnition();
  }

  /** Adds a file, or appends to one. */
  public addFile(file: MachineFile): void {
    this.own((machine) => machine.addFile(file));
  }

  /** Adds a directory. */
  public addDirectory(directory: MachineDirectory): void {
    this.own((machine) => machine.addDirectory(directory));
  }

  /** Adds a link. */
  public addLink(link: MachineLink): void {
    this.own((machine) => machine.addLink(link));
  }

  /** Adds a user. Keys and groups from several parts are combined. */
  public addUser(user: MachineUser): void {
    this.own((machine) => machine.addUser(user));
  }

  /** Adds a group. */
  public addGroup(group: MachineGroup): void {
    this.own((machine) => machine.addGroup(group));
  }

  /** Adds a unit, or enables or masks a unit from the image. */
  public addUnit(unit: SystemdUnit): void {
    this.own((machine) => machine.addUnit(unit));
  }

  /** Adds a drop-in for a unit. */
  public addDropIn(dropIn: SystemdDropIn): void {
    this.own((machine) => machine.addDropIn(dropIn));
  }

  /** Adds a disk with its partitions. */
  public addDisk(disk: MachineDisk): void {
    this.own((machine) => machine.addDisk(disk));
  }

  /** Adds a RAID array. */
  public addRaid(raid: MachineRaid): void {
    this.own((machine) => machine.addRaid(raid));
  }

  /** Adds an encrypted volume. */
  public addLuks(volume: MachineLuks): void {
    this.own((machine) => machine.addLuks(volume));
  }

  /** Adds a filesystem or swap space. */
  public addFilesystem(filesystem: MachineFilesystem): void {
    this.own((machine) => machine.addFilesystem(filesystem));
  }

  /** Adds kernel arguments. */
  public addKernelArguments(args: MachineKernelArguments): void {
    this.own((machine) => machine.addKernelArguments(args));
  }

  /** Adds entries to the hosts file, which is written as a whole. */
  public addHostsEntry(entry: MachineHostsEntry): void {
    this.own((machine) => machine.addHostsEntry(entry));
  }

  /**
   * Adds anything that the other methods do not cover, with Butane's field names. Strings in it must not contain
   * secrets: use a SecretValue where one is accepted.
   */
  public addButane(config: MachineButane): void {
    this.own((machine) => machine.addButane(config));
  }

  /** Declares the value of a setting, so that a part that sets another value is rejected. */
  public claimSetting(setting: string, value: string): void;
  /** @internal */
  public claimSetting(setting: string, fact: MachineFact): void;
  public claimSetting(setting: string, value: string | MachineFact): void {
    this.own((machine) => machine.claimSetting(setting, value));
  }

  /** Reports a warning, or an error that can be acknowledged, about the machine. */
  public addFinding(type: FindingType, details: FindingDetails): void {
    Findings.of(this).report(type, details);
  }

  /**
   * Whether a part has added the unit, or enabled the image's unit of that name.
   *
   * @internal
   */
  public _hasUnit(name: string): boolean {
    return this.collection.entries.has('units', name);
  }

  /**
   * The value that a part has claimed for a setting.
   *
   * @internal
   */
  public _setting(name: string): string | undefined {
    return this.collection.entries.ofKind('settings').find(({ key }) => key === name)?.value.value as
      string | undefined;
  }

  /**
   * Whether its automatic reboots for updates are turned off by `UpdateReboots`, or by default.
   *
   * @internal
   */
  public get _neverReboots(): boolean {
    this.collection.deriveDefaults();
    return this._setting(REBOOT_SETTING) === 'never';
  }

  /**
   * The `network-config` for cloud-init, on a system with an installer.
   *
   * @internal
   */
  public _networkConfig(): string {
    return renderNetworkConfig(this.collection.entries);
  }

  private rejectIgnition(): never {
    return raise(
      new KvorumError(INSTALLER.noIgnition, this, { message: `${this.os.toString()} has no Ignition config` }),
    );
  }

  private staleText(): readonly Finding[] {
    if (this.takenAt === undefined || this.takenAt === this.additions) return [];
    const message = 'parts were added after the Ignition config of the machine was read';
    return [{ type: MACHINE.takenTooEarly, scope: this, details: { message } }];
  }

  private own(action: (machine: PartRecorder) => void): void {
    this.report(this.collection.addOwn(action));
    this.additions++;
  }

  private report(findings: readonly Diagnostic[]): void {
    for (const { type, details } of findings) {
      if (type !== ACCESS.passwordlessRoot || details.given !== this._loginUser)
        Findings.of(this).report(type, details);
    }
  }

  private addLayer(name: string): void {
    const entries = this.collection.entries.layerOf(name);
    if (this.form === 'flat' || entries.isEmpty) return;
    this.file(`Layer-${name}-Butane`, `${name}.bu`, (output) => output.layerButane({ name, entries }));
    this.file(`Layer-${name}-Ignition`, `${name}.ign`, (output) => output.layerIgnition({ name, entries }));
  }

  private file(id: string, name: string, produce: (output: MachineOutput) => string | SecretValue): OutputFile {
    const content = FileContent.lazy(() => produce(this.output()));
    return new OutputFile(this, id, { path: `${this.folder}/${name}`, content });
  }

  private output(): MachineOutput {
    const { host, os, pointer, limit, collection, transpiled } = this;
    const { entries, parts } = collection;
    collection.deriveDefaults();
    const common = { host, os, pointer, limit, transpiled };
    if (this.form === 'flat') return new MachineOutput({ ...common, entries, layers: [] });
    const layers = parts
      .map((name) => ({ name, entries: entries.layerOf(name) }))
      .filter((layer) => !layer.entries.isEmpty);
    return new MachineOutput({ ...common, entries: entries.baseOf(this.node.path), layers });
  }
}
