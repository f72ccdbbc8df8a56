import { isDeepStrictEqual } from 'node:util';

import type { ButaneConfig, ButaneFile } from '../butane/config';
import { encodeJsonString } from '../ignition/write';
import { encodeDataUrl } from '../syntax/data-url';

/**
 * Derives a config's Ignition JSON from that of an already transpiled config. The two may differ only in file contents:
 * secret values instead of placeholders. This avoids transpiling every config of a large cluster twice.
 *
 * @param json The JSON of the transpiled config, with uncompressed contents.
 * @param before The transpiled config.
 * @param after The other config.
 * @returns Undefined if the configs differ in anything else.
 */
export function withOtherContents(json: string, before: ButaneConfig, after: ButaneConfig): string | undefined {
  const old = before.storage?.files ?? [];
  const fresh = after.storage?.files ?? [];
  if (hasNoBase64(json) || !isDeepStrictEqual(withoutTexts(before, old), withoutTexts(after, fresh))) return undefined;
  // Files keep their order in the JSON. The search starts at `storage`, because the contents of merged configs come
  // before it.
  let read = json.indexOf('"storage":{');
  let result = json.slice(0, read);
  for (const [i, file] of old.entries()) {
    const text = inlineText(file);
    const other = inlineText(fresh[i]);
    if (text === undefined || other === undefined || text === other) continue;
    const source = sourceJson(text);
    const at = json.indexOf(source, read);
    if (at < 0) return undefined;
    result += json.slice(read, at) + sourceJson(other);
    read = at + source.length;
  }
  return result + json.slice(read);
}

/** The first specification supports only one form of data URL. */
function hasNoBase64(json: string): boolean {
  return json.includes('"version":"3.0.0"');
}

function sourceJson(text: string): string {
  return `"source":${encodeJsonString(encodeDataUrl(text, { compress: 'never' }).source)}`;
}

function inlineText(file: ButaneFile | undefined): string | undefined {
  const contents = file?.contents;
  return contents !== undefined && 'inline' in contents ? contents.inline : undefined;
}

function withoutTexts(config: ButaneConfig, files: readonly ButaneFile[]): unknown {
  const rest = files.map((file) =>
    inlineText(file) === undefined ? file : { ...file, contents: { ...file.contents, inline: '' } },
  );
  return { ...config, storage: { ...config.storage, files: rest } };
}
