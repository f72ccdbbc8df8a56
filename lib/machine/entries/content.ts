import { FileContent } from '../../core/output/output-file';
import type { Schema } from '../../core/schema/schema';
import { instance } from '../../core/schema/schema';
import { SecretValue } from '../../core/secrets/secret-value';
import type { ButaneResource } from '../butane/config';
import { RemoteContent } from './remote-content';

/** The contents of a file: a string, bytes, a secret, or something that the machine downloads. */
export type MachineFileContent = string | FileContent | SecretValue | RemoteContent;

/** The schema of a prop that holds file contents. */
export const CONTENT: Schema<MachineFileContent> = instance(
  'a string, a FileContent, a SecretValue or a RemoteContent',
  isContent,
);

/** Whether a value can be the contents of a file. */
function isContent(value: unknown): boolean {
  return (
    typeof value === 'string' ||
    value instanceof FileContent ||
    SecretValue.isSecretValue(value) ||
    RemoteContent.isRemoteContent(value)
  );
}

/** Returns the value of a secret while a config is rendered. */
export type Reveal = (secret: SecretValue) => string;

/**
 * Converts contents to the form that Butane expects. Bytes become a data URL, because YAML holds only text. Anything
 * else is left to the transpiler.
 */
export function toResource(content: unknown, reveal: Reveal): ButaneResource {
  if (RemoteContent.isRemoteContent(content)) return toRemoteResource(content, reveal);
  const produced = content instanceof FileContent ? content._produce() : content;
  if (typeof produced === 'string') return { inline: produced };
  if (SecretValue.isSecretValue(produced)) return { inline: reveal(produced) };
  if (produced instanceof Uint8Array) return { source: `data:;base64,${Buffer.from(produced).toString('base64')}` };
  return produced as ButaneResource;
}

function toRemoteResource({ _resource, _headers = [] }: RemoteContent, reveal: Reveal): ButaneResource {
  if (_headers.length === 0) return _resource;
  const headers = _headers.map(([name, value]) => ({ name, value: typeof value === 'string' ? value : reveal(value) }));
  return { ..._resource, http_headers: headers };
}

/** Whether two contents are the same, as far as that is known before the synth. */
export function isSameContent(a: unknown, b: unknown): boolean {
  if (a === b || !SecretValue.isSecretValue(a) || !SecretValue.isSecretValue(b)) return a === b;
  // All plain-text secrets have the same placeholder.
  return a.placeholder === b.placeholder && !a.source.includes('plain-text');
}
