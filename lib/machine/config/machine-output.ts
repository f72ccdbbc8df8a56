import { createHash } from 'node:crypto';

import { hasPlaceholder, SecretValue } from '../../core/secrets/secret-value';
import type { ButaneConfig } from '../butane/config';
import type { Transpiled } from '../butane/transpiled';
import type { Reveal } from '../entries/content';
import type { MachineEntries } from '../entries/entries';
import { buildConfig } from '../entries/entries-config';
import { withoutMountPoints } from '../installer/disks';
import { renderInstaller } from '../installer/installer-script';
import { renderSecretEntries } from '../installer/secret-entries';
import { renderButane } from './butane-text';
import type { LastTranspiled } from './last-transpiled';
import type { MachineOs } from './machine-os';
import type { PlatformLimit } from './platform';
import { sizeFor } from './platform';

/** A layer of a config: the entries of one part, in files named after the part. */
export interface Layer {
  readonly name: string;
  readonly entries: MachineEntries;
}

/** The source of a machine's files. */
export interface MachineSource {
  readonly host: string;
  readonly os: MachineOs;
  /** The entries of the config itself. */
  readonly entries: MachineEntries;
  /** The layers that it merges, in order; empty for a flat config. */
  readonly layers: readonly Layer[];
  /** The URL of the config; undefined if the machine gets it directly. */
  readonly pointer: string | undefined;
  /** The size limit of the platform; undefined if there is none. */
  readonly limit: PlatformLimit | undefined;
  /** The results of transpiling its configs so far. */
  readonly transpiled: LastTranspiled;
}

/** Names of a machine's configs. Those of layers have a prefix. */
const WHOLE = 'whole';
const FLAT = 'flat';
const POINTER = 'pointer';
const layerName = ({ name }: Layer): string => `layer ${name}`;

/** A config with placeholders for secrets. */
export interface Shown {
  /** The entries of the config. */
  readonly entries: MachineEntries;
  /** The result of transpiling it. */
  readonly transpiled: Transpiled;
}

/** Renders the contents of a machine's files. */
export class MachineOutput {
  public constructor(private readonly source: MachineSource) {}

  /** The Butane text of the config. */
  public butane(): string | SecretValue {
    const { os, entries, layers } = this.source;
    const merge = layers.map(({ name }) => ({ local: `${name}.ign` }));
    return withSecrets(
      (reveal) => buildConfig(entries, os, reveal, merge),
      (config) => renderButane(config, this.comment()),
    );
  }

  /** The Ignition text of the config. */
  public ignition(): string | SecretValue {
    const text = withSecrets(
      (reveal, isShown) => this.config(reveal, isShown),
      (config, isShown) => this.ignitionText(config, isShown, WHOLE),
    );
    return this.source.pointer === undefined ? this.limited(text) : text;
  }

  /** The installer script of the config. */
  public installer(hasOwnUserData: boolean): string | SecretValue {
    const { os, entries } = this.source;
    const shown = (): ButaneConfig => buildConfig(entries, os, ({ placeholder }) => placeholder);
    return withSecrets(
      (reveal) => buildConfig(entries, os, reveal),
      (config, isShown) => {
        const notes = isShown ? [] : renderSecretEntries(config, shown());
        return renderInstaller(withoutMountPoints(config), this.comment(), hasOwnUserData, notes);
      },
    );
  }

  /** The Butane text of a layer. */
  public layerButane({ name, entries }: Layer): string | SecretValue {
    return withSecrets(
      (reveal) => buildConfig(entries, this.source.os, reveal),
      (config) => renderButane(config, this.comment(name)),
    );
  }

  /** The Ignition text of a layer. */
  public layerIgnition(layer: Layer): string | SecretValue {
    return withSecrets(
      (reveal) => buildConfig(layer.entries, this.source.os, reveal),
      (config, isShown) => this.ignitionText(config, isShown, layerName(layer)),
    );
  }

  /** The Butane text of the pointer config. */
  public pointerButane(): string | SecretValue {
    return withSecrets(
      (reveal, isShown) => this.config(reveal, isShown),
      (config, isShown) => renderButane(this.pointerTo(config, isShown), this.comment('pointer')),
    );
  }

  /** The Ignition text of the pointer config. */
  public pointerIgnition(): string | SecretValue {
    const text = withSecrets(
      (reveal, isShown) => this.config(reveal, isShown),
      (config, isShown) => this.ignitionText(this.pointerTo(config, isShown), isShown, POINTER),
    );
    return this.limited(text);
  }

  /** The config with placeholders for secrets. */
  public shownConfig(): ButaneConfig {
    return this.config(({ placeholder }) => placeholder, true);
  }

  /** The results of transpiling the layers and then the config, with the transpiler's findings. */
  public shown(): readonly Shown[] {
    const { os, entries, layers, transpiled } = this.source;
    const shown = ({ placeholder }: SecretValue): string => placeholder;
    return [
      ...layers.map((layer) => {
        const config = buildConfig(layer.entries, os, shown);
        return { entries: layer.entries, transpiled: transpiled.of(layerName(layer), config) };
      }),
      { entries, transpiled: transpiled.of(WHOLE, this.shownConfig()) },
    ];
  }

  /** Like `shown`, but with all entries in one config, regardless of `form`. */
  public shownFlat(entries: MachineEntries): Shown {
    const config = buildConfig(entries, this.source.os, ({ placeholder }) => placeholder);
    return { entries, transpiled: this.source.transpiled.of(FLAT, config) };
  }

  /** The result of transpiling the pointer config. */
  public shownPointer(): Transpiled {
    return this.source.transpiled.of(POINTER, this.pointerTo(this.shownConfig(), true));
  }

  /** The length of a secret, and therefore of the text, is unknown until the secret is resolved. */
  private limited(text: string | SecretValue): string | SecretValue {
    const { limit } = this.source;
    if (limit?.hard !== true || !SecretValue.isSecretValue(text)) return text;
    return text.checked((value) =>
      sizeFor(limit, value) > limit.bytes
        ? `at most ${limit.bytes} bytes of config; \`pointer\` passes on larger configs`
        : undefined,
    );
  }

  private config(reveal: Reveal, isShown: boolean): ButaneConfig {
    const { os, entries, layers } = this.source;
    const merge = layers.map((layer) => ({
      inline: this.ignitionText(buildConfig(layer.entries, os, reveal), isShown, layerName(layer)),
    }));
    return buildConfig(entries, os, reveal, merge);
  }

  /**
   * The Ignition text of a config. Empty if the config is rejected: the machine's validation reports why, and nothing
   * is written.
   *
   * @param isShown Whether the config has placeholders instead of secrets.
   */
  private ignitionText(config: ButaneConfig, isShown: boolean, name: string): string {
    const { transpiled } = this.source;
    return (isShown ? transpiled.of(name, config).json : transpiled.jsonWithSecrets(name, config)) ?? '';
  }

  private pointerTo(config: ButaneConfig, isShown: boolean): ButaneConfig {
    const { os, pointer = '' } = this.source;
    const hash = createHash('sha512')
      .update(this.ignitionText(config, isShown, WHOLE))
      .digest('hex');
    const replace = { source: pointer, verification: { hash: `sha512-${hash}` } };
    return { variant: os.variant, version: os.butane, ignition: { config: { replace } } } as ButaneConfig;
  }

  private comment(what?: string): string {
    const { host, os } = this.source;
    return `${what === undefined ? host : `${host}, ${what}`}: ${os.toString()}. Written by kvorum: change the program.`;
  }
}

/**
 * Renders text that may contain secrets. If it does, the result is itself a secret, whose placeholder shows the rest of
 * the text.
 *
 * Secrets are identified by the order in which they are requested, which is always the same. Placeholders cannot be
 * used for that, because two plain-text secrets look alike.
 *
 * @param make Builds the config. Its argument tells whether to use placeholders instead of secrets.
 * @param write Renders the config as text.
 */
function withSecrets(
  make: (reveal: Reveal, isShown: boolean) => ButaneConfig,
  write: (config: ButaneConfig, isShown: boolean) => string,
): string | SecretValue {
  const secrets: SecretValue[] = [];
  const config = make((secret) => {
    secrets.push(secret);
    return secret.placeholder;
  }, true);
  if (secrets.length === 0) return write(config, true);
  return SecretValue.combine(secrets, (values) => {
    if (values.every((value, i) => value === secrets[i]?.placeholder))
      return unescapePlaceholders(write(config, true), values);
    let next = 0;
    return unescapePlaceholders(
      write(
        make(() => values[next++] ?? '', false),
        false,
      ),
      values,
    );
  });
}

/** Unescapes placeholders. In JSON and in data URLs they are escaped, which makes them hard to tell from other text. */
function unescapePlaceholders(text: string, values: readonly string[]): string {
  return values.filter(hasPlaceholder).reduce((result, value) => {
    // The placeholder of a whole file has line breaks and quotes, and ends up inside a JSON string.
    const readable = JSON.stringify(value).slice(1, -1);
    const inJson = readable.replace(/</g, '\\u003c').replace(/>/g, '\\u003e');
    const inUrl = encodeURIComponent(value);
    return result.split(inJson).join(readable).split(inUrl).join(readable);
  }, text);
}
