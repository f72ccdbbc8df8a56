import { ANY_TARGET, checkSchema } from '../../core/schema/check-schema';
import { fieldsAt, itemsAt } from '../../core/schema/fields-at';
import type { AnySchema } from '../../core/schema/schema';
import { PROPS } from '../haproxy/tables';
import { TIME_PATTERN } from '../patterns';
import type { ConfigLine, ConfigNotes } from './config-notes';

/** The sections that the model has. */
export type SectionType = 'global' | 'defaults' | 'frontends' | 'backends';

type Draft = Record<string, unknown>;

/** The schema at a path of fields. For a list, the schema of its items. */
export function schemaAt(...path: readonly string[]): AnySchema | undefined {
  return path.reduce<AnySchema | undefined>((at, key) => {
    const shape = at?.type === 'object' && Object.hasOwn(at.fields, key) ? at.fields[key]!.shape : undefined;
    return shape?.type === 'list' ? shape.item : shape;
  }, PROPS);
}

// Model fields that are not haproxy keywords.
const OWN_FIELDS = ['name', 'extra', 'httpchk', 'monitor-fail'];

/** Turns the lines of one section of haproxy.cfg into the fields of the model. */
export class SectionReader {
  public readonly fields: Draft = {};
  /** The `server` and `default-server` lines with `check-ssl`. */
  public readonly checkedByTls: ConfigLine[] = [];

  /** @param at The property of the section, such as `backends[0]`. */
  public constructor(
    public readonly type: SectionType,
    public readonly at: string,
    private readonly notes: ConfigNotes,
  ) {}

  /** Reads all lines below the header. */
  public read(lines: readonly ConfigLine[]): void {
    const isOfCheck = ({ words }: ConfigLine): boolean =>
      words[0] === 'http-check' || (words[0] === 'option' && words[1] === 'httpchk');
    const requests = checkRequests(lines.filter(isOfCheck));
    const hasCheck = requests?.every((request) => fitsSchema(schemaAt(this.type, 'httpchk'), request)) === true;
    if (hasCheck) this.fields.httpchk = requests;
    for (const line of lines) {
      if (!(hasCheck && isOfCheck(line)) && !this.readLine(line)) this.notes.unfit.push(line);
    }
  }

  /** @returns Whether the model fully represents the line. */
  private readLine(line: ConfigLine): boolean {
    const isOff = line.words[0] === 'no';
    const [keyword = '', ...rest] = line.words.slice(isOff ? 1 : 0);
    const [first = '', ...more] = rest;
    const path = keyword === 'option' || keyword === 'timeout' ? [keyword, first] : [keyword];
    const watched = /^monitor fail if \{ nbsrv\(([\w.-]+)\) lt (\d+) \}$/.exec(line.words.join(' '));
    if (watched !== null) return this.set(['monitor-fail'], { nbsrv: watched[1], lt: Number(watched[2]) }, line);
    const shape = OWN_FIELDS.includes(keyword) ? undefined : schemaAt(this.type, ...path);
    if (shape === undefined) return this.add('extra', line.words.join(' '), line);
    if (isOff) return keyword === 'option' && this.set(path, false, line);
    switch (keyword) {
      case 'option':
        return this.set(
          path,
          more.length === 0
            ? true
            : more[0] === 'except'
              ? { except: more.slice(1).join(' ') }
              : Number(more.join(' ')),
          line,
        );
      case 'timeout':
        return this.set(path, parseWord(shape, more.join(' ')), line);
      case 'log':
        return this.readLog(rest, line);
      case 'bind':
        return this.add(keyword, first, line) && more.length === 0;
      case 'server':
        return this.readServer(rest, line);
      case 'default-server':
        // `default-server` applies only to the servers below it, but the model writes it above all servers.
        return (
          this.set(path, { ...fieldsAt(this.fields, keyword), ...this.serverOptions(rest, line) }, line) &&
          this.fields.server === undefined
        );
      default:
        return this.set(path, rest.length === 0 ? true : parseWord(shape, rest.join(' ')), line);
    }
  }

  private readLog([target, ...rest]: readonly string[], line: ConfigLine): boolean {
    if (target === 'global' || this.fields.log === 'global')
      return this.fields.log === undefined && this.set(['log'], target, line);
    const format = rest[0] === 'format' ? rest[1] : undefined;
    const [facility, level, more] = rest.slice(format === undefined ? 0 : 2);
    const log = { target, format, facility, level };
    if (!fitsSchema(schemaAt('global', 'log'), log)) return false;
    this.fields.log = [...itemsAt(this.fields, 'log'), log];
    return more === undefined;
  }

  private readServer([name, place = '', ...options]: readonly string[], line: ConfigLine): boolean {
    const [address, port, more] = place.split(':');
    return (
      more === undefined &&
      /^\d+$/.test(port ?? '') &&
      this.add('server', { name, address, port: Number(port), ...this.serverOptions(options, line) }, line)
    );
  }

  private serverOptions(words: readonly string[], line: ConfigLine): Draft {
    const options: Draft = {};
    for (let i = 0; i < words.length; i++) {
      const word = words[i]!;
      const key = word.replace(/^no-/, '');
      const shape = schemaAt('backends', 'default-server', key);
      const value = shape === undefined || shape.type === 'boolean' ? key === word : parseWord(shape, words[++i] ?? '');
      if (word === 'check-ssl' || word === 'ssl') this.checkedByTls.push(line);
      if (fitsSchema(shape, value)) options[key] = value;
      else if (word !== 'check-ssl') this.notes.unfit.push(line);
    }
    return options;
  }

  private set(path: readonly string[], value: unknown, line: ConfigLine): boolean {
    if (!fitsSchema(schemaAt(this.type, ...path), value)) return false;
    const [key = '', inner] = path;
    this.fields[key] = inner === undefined ? value : { ...fieldsAt(this.fields, key), [inner]: value };
    this.notes.places.set([this.at, ...path].join('.'), line);
    return true;
  }

  private add(key: string, item: unknown, line: ConfigLine): boolean {
    if (!fitsSchema(schemaAt(this.type, key), item)) return false;
    const items = (this.fields[key] ??= []) as unknown[];
    this.notes.places.set(`${this.at}.${key}[${items.push(item) - 1}]`, line);
    return true;
  }
}

function fitsSchema(shape: AnySchema | undefined, value: unknown): boolean {
  return shape !== undefined && checkSchema(shape, value, '', ANY_TARGET).length === 0;
}

function parseWord(shape: AnySchema, word: string): string | number {
  if (!/^\d+$/.test(word)) return word;
  if (shape.type === 'number') return Number(word);
  return shape.type === 'string' && shape.pattern === TIME_PATTERN.pattern ? `${word}ms` : word;
}

/**
 * The requests of `option httpchk` and `http-check`. Undefined if the model cannot express the same requests and
 * expected responses.
 */
export function checkRequests(lines: readonly ConfigLine[]): readonly Draft[] | undefined {
  const options = lines.filter(({ words }) => words[0] === 'option');
  const given = options[0]?.words.slice(2) ?? [];
  if (options.length !== 1 || options[0]!.words[1] !== 'httpchk' || given.length > 2) return undefined;
  // The option would overwrite the request of a `send` rule above it.
  const above = lines.slice(0, lines.indexOf(options[0]!));
  if (above.some(({ words }) => words[1] === 'send') || lines.some(({ words }) => words[0] === 'tcp-check'))
    return undefined;
  const usual = { meth: given.length === 2 ? given[0] : 'OPTIONS', uri: given.at(-1) ?? '/' };
  const requests: Draft[] = [];
  let request: Draft | undefined;
  for (const { words } of lines.filter((line) => line !== options[0])) {
    const line = words.slice(1).join(' ');
    const connect = /^connect( ssl)?(?: sni (\S+))?$/.exec(line);
    const send = /^send meth (\S+) uri (\S+)(?: ver HTTP\/1\.1 hdr (\S+) (\S+))?$/.exec(line);
    const expect = /^expect status ([\d,]+)(?: error-status (\S+))?$/.exec(line);
    if (connect !== null && request === undefined)
      request = { ...(connect[1] !== undefined && { ssl: true }), sni: connect[2] };
    else if (send !== null && (request !== undefined || requests.length === 0))
      request = {
        ...request,
        meth: send[1],
        uri: send[2],
        ...(send[3] !== undefined && { hdr: { [send[3]]: send[4] } }),
      };
    else if (expect === null || (request?.uri === undefined && requests.length > 0)) return undefined;
    else {
      const status = expect[1]!.split(',').map(Number);
      requests.push({
        ...usual,
        ...request,
        status: status.length === 1 ? status[0] : status,
        'error-status': expect[2],
      });
      request = undefined;
    }
  }
  // Without an expectation, haproxy accepts every status from 200 to 399.
  return request === undefined && requests.length > 0 ? requests : undefined;
}
