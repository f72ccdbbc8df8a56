import { propertyPath } from '../../core/errors/format';
import { isPlain } from '../../core/schema/type-guards';

/** The entries of a machine config: files and directories by their paths, units and users by their names. */
export function entriesOf(value: unknown, at = ''): readonly (readonly [name: string, entry: unknown])[] {
  if (Array.isArray(value)) {
    return value.map((entry: unknown, i) => {
      const { path, name, device } = isPlain(entry) ? entry : {};
      const own = path ?? name ?? device;
      const sort = at.startsWith('passwd.') ? `${at.slice('passwd.'.length, -1)} ` : '';
      return [typeof own === 'string' ? `${sort}${own}` : `${at}[${i}]`, entry] as const;
    });
  }
  if (!isPlain(value)) return [[at, value]];
  return Object.entries(value).flatMap(([key, inner]) => entriesOf(inner, propertyPath(at, key)));
}
