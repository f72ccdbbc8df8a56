import type { TextPattern } from '../schema/patterns';

const HOST = '(?:[a-zA-Z0-9](?:[-a-zA-Z0-9.]*[a-zA-Z0-9])?(?::\\d{1,5})?/)?';
const PATH = '[a-z0-9]+(?:(?:\\.|_|__|-+)[a-z0-9]+)*';
const TAG = '[\\w][\\w.-]{0,127}';

/** The container image name format, for schemas. */
export const IMAGE_PATTERN: TextPattern = {
  pattern: new RegExp(`^${HOST}${PATH}(?:/${PATH})*(?::${TAG})?(?:@sha256:[0-9a-f]{64})?$`),
  form: 'the name of an image with a tag or a digest, for example registry.k8s.io/etcd:3.6.6-0',
  maxLength: 512,
};

/** The tag of an image; undefined if there is none. */
export function tagOf(image: string): string | undefined {
  return /:([^/:@]+)(?:@|$)/.exec(image.replace(/@sha256:[0-9a-f]+$/, ''))?.[1];
}

/** The reason why an image name may resolve to a different image later. Undefined if the name is pinned. */
export function whyFloating(image: string): string | undefined {
  if (image.includes('@sha256:')) return undefined;
  const tag = tagOf(image);
  if (tag === undefined) return 'the image lacks a tag, which means latest';
  return tag === 'latest' ? 'the tag of the image is latest' : undefined;
}

/** The name with its registry, as Docker completes it: `docker.io/library/haproxy:3.2.4` for `haproxy:3.2.4`. */
export function fullImageName(image: string): string {
  const [first = '', ...rest] = image.split('/');
  if (rest.length === 0) return `docker.io/library/${image}`;
  if (first === 'docker.io' && rest.length === 1) return `docker.io/library/${rest[0]}`;
  return /[.:]|^localhost$/.test(first) ? image : `docker.io/${image}`;
}
