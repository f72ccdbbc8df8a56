import { Lazy } from 'cdk8s';

import { CORE } from '../../../lib/core/errors/codes';
import { problem } from '../../../lib/core/errors/diagnostic';
import { ANYTHING, checkProps, copyProps, FLAG, LIST, OBJECT, TEXT } from '../../../lib/core/schema/props';
import { instance, list, object, optional, required, text } from '../../../lib/core/schema/schema';
import { codesOf, errorsOf, refusals } from '../../support/errors';

interface Known {
  readonly labels?: object;
  readonly hosts?: readonly string[];
  readonly path: string;
  readonly enabled?: boolean;
  readonly release?: Date;
}
const KNOWN = object<Partial<Known>>({ labels: OBJECT, hosts: LIST, path: TEXT, enabled: FLAG, release: ANYTHING });
const read = (props: unknown): Known => copyProps('c/x', props as Known, KNOWN);
const said = (props: object): string[] => refusals(() => read(props));

it('unknown props are rejected, all at once, with a suggestion', () => {
  expect(said({ lables: 1, 'a b': 1, constructor: 1, labels: {} })).toEqual([
    'KV1201 lables',
    'KV1201 "a b"',
    'KV1201 constructor',
  ]);
  const [error] = errorsOf(() => read({ lables: {} }));
  expect(error).toMatchObject({
    path: 'c/x',
    allowed: 'labels, hosts, path, enabled, release',
    fix: 'did you mean labels?',
  });
});

it('props of the wrong type are rejected, and their value is not shown', () => {
  expect(said({ labels: [], hosts: {}, path: 1, enabled: 'yes' })).toEqual([
    'KV1203 labels',
    'KV1203 hosts',
    'KV1203 path',
    'KV1203 enabled',
  ]);
  const [error] = errorsOf(() => read({ labels: 'hunter2' }));
  expect([error?.given, error?.allowed]).toEqual(['a string', 'an object']);
  expect(error?.message).not.toContain('hunter2');
});

it('valid and omitted props are accepted', () => {
  const fits = { labels: {}, hosts: [], path: 'a', enabled: false, release: new Date(0) };
  expect(read(fits)).toEqual(fits);
  expect([read({ labels: undefined, hosts: null }), read(undefined), read(null)]).toEqual([{}, {}, {}]);
});

it('lazy values are rejected if a construct reads its props immediately', () => {
  const late = Lazy.any({ produce: () => true });
  expect(said({ path: late, enabled: late })).toEqual(['KV1203 path', 'KV1203 enabled']);
  expect(said({ release: late })).toEqual([]);
});

describe('props that are checked only by their schema', () => {
  interface Props {
    readonly name: string;
    readonly created?: Date;
    readonly dates?: readonly Date[];
  }
  const DATE = instance<Date>('a Date', (value) => value instanceof Date);
  const TABLE = object<Props>({
    name: required(text({ maxLength: 5 })),
    created: optional(DATE),
    dates: optional(list(DATE)),
  });
  const refused = (props: unknown): string[] => refusals(() => checkProps('c/x', TABLE, props as Props));

  it('are rejected with all problems in one error, including instances', () => {
    const wrong = { name: 'too long', created: 'hunter2', dates: [new Date(0), 1], creatd: 1 };
    expect(refused(wrong)).toEqual(['KV1205 name', 'KV1203 created', 'KV1203 dates[1]', 'KV1201 creatd']);
    const errors = errorsOf(() => checkProps('c/x', TABLE, wrong as unknown as Props));
    expect(errors.map((e) => e.message).join()).not.toContain('hunter2');
    expect(errors[1]).toMatchObject({ path: 'c/x', given: 'a string', allowed: 'a Date' });
    expect(errors[3]).toMatchObject({ allowed: 'name, created, dates', fix: 'did you mean created?' });
  });

  it('are rejected if missing or of the wrong type', () => {
    expect([undefined, null, 'x', new Date(0)].flatMap(refused)).toEqual(Array(4).fill('KV1203'));
  });

  it('are read once, and keep their instances', () => {
    const created = new Date(0);
    let reads = 0;
    const props = {
      created,
      get name(): string {
        return `n${reads++}`;
      },
    };
    const given = checkProps('', TABLE, props);
    expect(given).toEqual({ name: 'n0', created });
    expect(given.created).toBe(created);
    expect(reads).toBe(1);
  });

  it('are validated further only if the schema check passes', () => {
    const validate = jest.fn(() => [problem(CORE.wrongFormat, 'name', 'not this one')]);
    expect(codesOf(() => checkProps('', TABLE, { name: 'too long' }, validate))).toEqual(['KV1205']);
    expect(validate).not.toHaveBeenCalled();
    expect(codesOf(() => checkProps('', TABLE, { name: 'a' }, validate))).toEqual(['KV1206']);
  });
});
