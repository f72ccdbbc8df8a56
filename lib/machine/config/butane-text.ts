import { escapeChar, INVISIBLE } from '../../core/errors/printable';
import { serializeDocument } from '../../core/output/yaml';
import { isPlain } from '../../core/schema/check-schema';
import type { ButaneConfig } from '../butane/config';

function ranks(keys: readonly string[]): ReadonlyMap<string, number> {
  return new Map(keys.map((key, i) => [key, i]));
}

/**
 * The keys of Butane's objects, in the order of its documentation. One list is enough, because no two objects order the
 * same keys differently.
 */
const ORDER = ranks([
  ...['variant', 'version', 'ignition', 'storage', 'systemd', 'passwd', 'kernel_arguments', 'boot_device', 'grub'],
  ...['config', 'timeouts', 'security', 'proxy', 'merge', 'replace'],
  ...['disks', 'raid', 'filesystems', 'files', 'directories', 'links', 'luks', 'trees'],
  ...['source', 'inline', 'local', 'compression', 'http_headers', 'verification'],
  ...['name', 'level', 'device', 'devices', 'wipe_table', 'partitions', 'key_file', 'format', 'path', 'overwrite'],
  ...['contents', 'append', 'mode', 'file_mode', 'dir_mode', 'user', 'group', 'target', 'hard', 'wipe_filesystem'],
  ...['label', 'number', 'uuid', 'size_mib', 'start_mib', 'type_guid', 'guid', 'wipe_partition_entry'],
  ...['spares', 'options', 'mount_options', 'with_mount_unit', 'discard', 'open_options', 'wipe_volume', 'clevis'],
  ...['enabled', 'mask', 'contents_local', 'dropins'],
  ...['password_hash', 'ssh_authorized_keys', 'ssh_authorized_keys_local', 'uid', 'gid', 'gecos', 'home_dir'],
  ...['no_create_home', 'primary_group', 'groups', 'no_user_group', 'no_log_init', 'shell', 'should_exist'],
  ...['should_not_exist', 'resize', 'system'],
]);
// In units, `contents` is the last key before the drop-ins. In files, it comes before the mode.
const UNIT_ORDER = ranks(['name', 'enabled', 'mask', 'contents', 'contents_local', 'dropins']);

const MODES = ['mode', 'file_mode', 'dir_mode'];

/**
 * Renders a readable Butane config: keys in the order of the documentation, modes in octal, and strings verbatim if
 * YAML allows it.
 *
 * @param config The config.
 * @param comment A line at the top.
 */
export function renderButane(config: ButaneConfig, comment: string): string {
  const flat = JSON.stringify(config);
  // The YAML writer does not support octal numbers, and writes a whole document as JSON if a single string needs it.
  // Such values are written as unique markers, which are replaced afterwards.
  let mark = 'mark-';
  while (flat.includes(mark)) mark += '-';
  const marker = new Marker(mark);
  const text = serializeDocument(marker.marked(config));
  return `# ${comment}\n${marker.written(text)}`;
}

// Three kinds of strings need quoting:
// - those with characters that YAML must escape;
// - those that the writer would put in a block, where parsers read a leading tab as indentation;
// - those that Go parses as numbers but the writer treats as strings.
const UNPRINTABLE = new RegExp(`[\\u007f-\\u009f\\u2028\\u2029\\ufdd0-\\ufdef\\ufeff\\ufffe\\uffff${INVISIBLE}]`, 'g');
const QUOTED = [new RegExp(UNPRINTABLE.source), /^[ \n]*\t/, /(?:^|[ ])[-+]?0o[0-7_]+(?::[ ]|:?$)/m];

class Marker {
  private readonly texts: string[] = [];

  public constructor(private readonly mark: string) {}

  /** Returns the value with ordered keys and with markers. */
  public marked(value: unknown): unknown {
    if (typeof value === 'string') return this.markedText(value);
    if (Array.isArray(value)) return value.map((item) => this.marked(item));
    if (!isPlain(value)) return value;
    const order = 'dropins' in value || 'enabled' in value ? UNIT_ORDER : ORDER;
    const rank = (key: string): number => order.get(key) ?? order.size;
    const keys = Object.keys(value).sort((a, b) => rank(a) - rank(b));
    return Object.fromEntries(
      keys.map((key) => [key, MODES.includes(key) ? this.markedMode(value[key]) : this.marked(value[key])]),
    );
  }

  /** Replaces the markers in the output. */
  public written(text: string): string {
    return text.replace(new RegExp(`${this.mark}(mode|text)-(\\d+)`, 'g'), (_, kind: string, digits: string) =>
      kind === 'mode' ? digits : quotedText(this.texts[Number(digits)] ?? ''),
    );
  }

  private markedText(text: string): string {
    if (!QUOTED.some((form) => form.test(text))) return text;
    return `${this.mark}text-${this.texts.push(text) - 1}`;
  }

  private markedMode(mode: unknown): unknown {
    return typeof mode === 'number' && Number.isInteger(mode) && mode >= 0
      ? `${this.mark}mode-0${mode.toString(8).padStart(3, '0')}`
      : mode;
  }
}

/**
 * Quotes a string as in JSON, which YAML accepts, but without escaping surrogate pairs: printable characters are
 * written as they are.
 */
function quotedText(text: string): string {
  return JSON.stringify(text).replace(UNPRINTABLE, escapeChar);
}
