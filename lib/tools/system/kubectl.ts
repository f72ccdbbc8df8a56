import { spawnSync } from 'node:child_process';

import { isPlain } from '../../core/schema/type-guards';
import { CommandError } from './errors';

/** An object as the API server returns it. */
export type ClusterObject = Readonly<Record<string, unknown>>;

/** Why a reachable API server did not return any objects. */
export type KubectlRefusal = 'forbidden' | 'unknown kind' | 'invalid';

/** The response of an API server. */
export interface KubectlAnswer {
  /** The objects. Names that do not exist are left out. */
  readonly objects: readonly ClusterObject[];
  /** Why there are none, if the server rejected the request. */
  readonly refusal?: KubectlRefusal;
  /** The server's error message. */
  readonly reason?: string;
}

/** The objects to read. */
export interface ObjectQuery {
  /** The resource or kind, as kubectl takes it: `nodes`, `NodeGroup.v1.deckhouse.io`. */
  readonly resource: string;
  /** @default - all objects */
  readonly names?: readonly string[];
  /** @default - the namespace of the context */
  readonly namespace?: string | undefined;
}

const REFUSALS: readonly (readonly [KubectlRefusal, RegExp])[] = [
  ['forbidden', /forbidden: User ".*" cannot /],
  ['unknown kind', /doesn't have a resource type|no matches for kind/],
  ['invalid', / is invalid|^Error from server \((?:BadRequest|Invalid|Forbidden|NotFound)\)|denied the request/m],
];

const LIMIT_MS = 300_000;
const MOST_BYTES = 2 ** 29;

/** A running cluster, seen through the user's kubectl. No method changes it. */
export class Kubectl {
  /** @param context The kubectl context. Undefined for the current one. */
  public constructor(private readonly context: string | undefined) {}

  /**
   * Reads objects.
   *
   * @throws CommandError if kubectl is missing, or the cluster is unreachable.
   */
  public get({ resource, names = [], namespace }: ObjectQuery): KubectlAnswer {
    const place = namespace === undefined ? [] : ['--namespace', namespace];
    const words = [...place, 'get', '--ignore-not-found', '--show-managed-fields', '--output', 'json'];
    return this.ask([...words, '--', resource, ...names], `read the ${[resource, ...names.slice(0, 1)].join(' ')}`);
  }

  /**
   * The object that `kubectl apply` would produce, from a server-side dry run. It requires write permission.
   *
   * @throws CommandError as `get`.
   */
  public dryRun(object: ClusterObject): KubectlAnswer {
    const words = ['apply', '--dry-run=server', '--filename', '-', '--output', 'json'];
    return this.ask(words, `try a ${String(object.kind)}`, JSON.stringify(object));
  }

  private ask(words: readonly string[], task: string, input = ''): KubectlAnswer {
    const { context } = this;
    const common = [...(context === undefined ? [] : ['--context', context]), '--request-timeout', '15s'];
    const options = { encoding: 'utf8', env: process.env, input, timeout: LIMIT_MS, maxBuffer: MOST_BYTES } as const;
    const { status, stdout, stderr, error } = spawnSync('kubectl', [...common, ...words], options);
    const problem = (reason: string): CommandError =>
      new CommandError(`kubectl cannot ${task} of ${context ?? 'the current context'}: ${reason}`);
    if (status === null) throw problem(error?.message ?? 'it was killed');
    if (status === 0) {
      const objects = objectsIn(stdout);
      if (objects === undefined) throw problem('it printed no JSON');
      return { objects };
    }
    const reason = stderr.trim().split('\n').at(-1) ?? '';
    const [refusal] = REFUSALS.find(([, pattern]) => pattern.test(stderr)) ?? [];
    if (refusal === undefined) throw problem(reason);
    return { objects: [], refusal, reason };
  }
}

function objectsIn(printed: string): readonly ClusterObject[] | undefined {
  if (printed.trim() === '') return [];
  try {
    const answer: unknown = JSON.parse(printed);
    if (!isPlain(answer)) return undefined;
    return answer.kind === 'List' && Array.isArray(answer.items) ? answer.items.filter(isPlain) : [answer];
  } catch {
    return undefined;
  }
}
