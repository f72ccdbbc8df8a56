/** The versions that the library knows are in many texts. A new one is in all of them, or this says where it is not. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

import { DeckhouseRelease } from 'kvorum/deckhouse';

import { KUBERNETES } from '../../lib/kubeadm/facts/kubernetes-facts';

const ROOT = join(__dirname, '../..');
const minors = Object.keys(KUBERNETES).map(Number);
const releases = DeckhouseRelease.all().map(({ version }) => Number(version.slice(2)));
const KNOWN = { Kubernetes: minors, Deckhouse: releases };

/** Ranges that begin with the oldest version or end with the newest, but do not do both. */
function staleRanges(text: string): readonly string[] {
  const ranges = text.matchAll(/\bV?1[._](\d\d)\b`? to `?V?1[._](\d\d)\b/g);
  return [...ranges].flatMap(([range, first, last]) => {
    const all = KNOWN[Number(first) < 60 ? 'Kubernetes' : 'Deckhouse'];
    const [oldest, newest] = [Math.min(...all), Math.max(...all)];
    return (Number(first) === oldest) !== (Number(last) === newest) ? [`${range}: 1.${oldest} to 1.${newest}`] : [];
  });
}

it("every version range matches the library's", () => {
  const files = ['README.md', 'CONTRIBUTING.md', ...['docs', 'lib'].flatMap(below)];
  const stale = files.flatMap((file) =>
    readFileSync(join(ROOT, file), 'utf8')
      .split('\n')
      .flatMap((line, i) => staleRanges(line).map((range) => `${file}:${i + 1}: ${range}`)),
  );
  expect(stale).toEqual([]);
});

it('detects a range that ends or begins too early', () => {
  const [oldest, newest] = [Math.min(...releases), Math.max(...releases)];
  expect(staleRanges(`Deckhouse 1.${oldest} to 1.${newest}, and \`V1_${oldest}\` to \`V1_${newest}\``)).toEqual([]);
  expect(staleRanges(`Deckhouse 1.${oldest} to 1.${newest - 1}`)).toHaveLength(1);
  expect(staleRanges(`Deckhouse 1.${oldest - 1} to 1.${newest}`)).toHaveLength(1);
  expect(staleRanges(`since 1.${oldest + 1} to 1.${newest - 1} it was otherwise`)).toEqual([]);
});

function below(folder: string): readonly string[] {
  return readdirSync(join(ROOT, folder), { recursive: true, encoding: 'utf8' })
    .filter((path) => /\.(md|ts)$/.test(path))
    .map((path) => `${folder}/${path}`);
}
