import { templateOfQuadlet } from '../../syntax/quadlet-name';
import { cleanPath } from '../../syntax/node-path';
import type { Path } from '../../report/path';
import type { ConfigObject } from '../../value';
import { isTrue, objectOf, objectsOf, stringValueOf } from '../../value';
import * as rules from '../rules';
import type { Translation } from '../translation';
import { addAt } from '../translation';
import { encode, read } from './contents';
import type { ConfigNodes } from './nodes';
import { withNodes } from './nodes';

const OF_ROOT = '/etc/containers/systemd';
const OF_USERS = `${OF_ROOT}/users`;

/** Adds the files of quadlets, and links for instances of templates. */
export function addQuadlets(root: ConfigObject, translation: Translation): ConfigObject {
  const quadlets = objectsOf(objectOf(root, 'systemd'), 'quadlets');
  if (quadlets.length === 0) return root;
  return withNodes(root, translation, (nodes) => {
    const writer = new QuadletWriter(nodes, translation);
    quadlets.forEach((quadlet, i) => writer.write(quadlet, ['systemd', 'quadlets', i]));
  });
}

class QuadletWriter {
  public constructor(
    private readonly nodes: ConfigNodes,
    private readonly translation: Translation,
  ) {}

  public write(quadlet: ConfigObject, from: Path): void {
    const name = stringValueOf(quadlet, 'name') ?? '';
    const path = cleanPath(`${isTrue(quadlet, 'rootful') ? OF_ROOT : OF_USERS}/${name}`);
    const target = templateOfQuadlet(name);
    if (target === undefined) this.file(quadlet, path, from);
    else this.node('links', { path, target }, from);
    objectsOf(quadlet, 'dropins').forEach((dropin, i) => {
      this.file(dropin, `${path}.d/${stringValueOf(dropin, 'name') ?? ''}`, [...from, 'dropins', i]);
    });
  }

  private file(source: ConfigObject, path: string, from: Path): void {
    const file = this.node('files', { path, mode: 0o644 }, from);
    if (file === undefined) return;
    const local = stringValueOf(source, 'contents_local') ?? '';
    const text =
      local === '' ? stringValueOf(source, 'contents') : read(local, [...from, 'contents_local'], this.translation);
    const contents: ConfigObject = {};
    encode(contents, text ?? '', this.translation);
    file.contents = contents;
  }

  private node(list: 'files' | 'links', object: ConfigObject, from: Path): ConfigObject | undefined {
    if (this.nodes.at(stringValueOf(object, 'path')!) !== undefined) {
      addAt(this.translation, rules.NODE_EXISTS, from);
      return undefined;
    }
    this.nodes.add(list, object, from);
    this.translation.origins.setField(object, 'path', [...from, 'name']);
    return object;
  }
}
