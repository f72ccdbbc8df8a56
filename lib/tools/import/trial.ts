import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { ClusterApp } from '../../app/cluster-app';
import type { RenderedFile } from '../../app/synth/rendered-file';
import { policyFileOf } from '../../existing/check/audit';
import { Inventory } from '../../existing/inventory';
import type { SourceObject } from '../../existing/source-object';
import { writeProject } from '../scaffold/write-project';
import { requireTemporarySpace } from '../system/files';
import type { Difference } from './compare-objects';
import { diffImportedObject } from './compare-objects';
import type { Draft } from './draft';

/** The output of a program, compared with what was read. */
export class Trial {
  public readonly files: readonly RenderedFile[];
  /** The differences of each object that the program includes. Undefined if the object is missing from the output. */
  public readonly differences = new Map<SourceObject, readonly Difference[] | undefined>();
  /** The objects that only the output has. */
  public readonly added: readonly SourceObject[];
  /** The documents for dhctl or kubeadm that only the output has. */
  public readonly addedConfigurations: readonly SourceObject[];

  /**
   * Synthesizes a program in memory, with placeholders for its secrets.
   *
   * @throws The errors of the synth.
   */
  public constructor(draft: Draft) {
    this.files = renderDraft(draft);
    const documents = this.files.filter(
      ({ path }) => !path.includes('/runbooks/') && (/\.ya?ml$/.test(path) || path.includes('/masters/')),
    );
    const { objects } = new Inventory(documents.map(({ path, text }) => ({ name: path, content: text })));
    const policies = new Inventory(
      objects.flatMap((object) => (object.kind === 'Secret' ? (policyFileOf(object)?.input ?? []) : [])),
    );
    const written = new Map<string, SourceObject[]>();
    for (const object of [...objects, ...policies.objects])
      written.set(sourceObjectKey(object), [...(written.get(sourceObjectKey(object)) ?? []), object]);
    for (const source of draft.taken.keys()) {
      const candidates = (written.get(sourceObjectKey(source)) ?? []).map((output) =>
        diffImportedObject(source, draft.redacted(source), output),
      );
      this.differences.set(source, candidates.sort((a, b) => a.length - b.length)[0]);
    }
    for (const source of draft.taken.keys()) written.delete(sourceObjectKey(source));
    const added = [...written.values()].map(([first]) => first!);
    this.added = added.filter(({ isConfiguration }) => !isConfiguration);
    // An audit policy is reported as the Secret that holds it.
    this.addedConfigurations = added.filter(
      ({ isConfiguration, group }) => isConfiguration && group !== 'audit.k8s.io',
    );
  }

  /** The text of an output file. */
  public text(path: string): string | undefined {
    return this.files.find((file) => file.folder === 'files' && file.path === path)?.text;
  }
}

function sourceObjectKey({ group, identity }: SourceObject): string {
  return group === 'audit.k8s.io' ? group : `${group} ${identity}`;
}

function renderDraft({ files, paragraphs }: Draft): readonly RenderedFile[] {
  requireTemporarySpace();
  const folder = mkdtempSync(join(tmpdir(), 'kvorum-import-'));
  try {
    writeProject(folder, Object.fromEntries(files));
    const app = ClusterApp.forTesting();
    const environment = { variables: new Map([['app', app]]), folder };
    for (const statement of paragraphs.flatMap(({ statements }) => statements)) statement.evaluate(environment);
    return app.render();
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
