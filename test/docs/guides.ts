import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

const DOCS = join(__dirname, '../../docs');

/** The pages about tasks, by their paths below docs/. */
export const GUIDES: readonly string[] = ['start', 'how-to', 'broken'].flatMap((folder) =>
  readdirSync(join(DOCS, folder)).map((name) => `${folder}/${name}`),
);

/** The text of a page below docs/. */
export function textOf(page: string): string {
  return readFileSync(join(DOCS, page), 'utf8');
}
