import { spawnSync } from 'node:child_process';

import { fieldAt, itemsAt, stringAt } from '../../core/schema/fields-at';
import { isPlain } from '../../core/schema/type-guards';
import { waitBlocking } from './blocking-wait';
import { CommandError } from './errors';

/** An object as the API server returns it. */
export type ClusterObject = Readonly<Record<string, unknown>>;

/** Why a reachable API server did not return any objects. */
export type KubectlRefusal = 'forbidden' | 'unknown kind' | 'unreadable kind' | 'invalid';

/** The response of an API server. */
export interface KubectlAnswer {
  /** The objects. Names that do not exist are left out. */
  readonly objects: readonly ClusterObject[];
  /** Why there are none, if the server rejected the request. */
  readonly refusal?: KubectlRefusal;
  /** The server's error message. */
  readonly reason?: string;
  /** If objects were requested by name: those that the user may not read. The others are in `objects`, if they exist. */
  readonly forbiddenNames?: readonly string[];
}

/** The result of a dry run. */
export interface DryRunAnswer {
  readonly objects: readonly ClusterObject[];
  /** All that kubectl has printed about a failure. */
  readonly error?: string;
}

/** The body of a response, or the reason why there is none. */
export type RawAnswer =
  { readonly text: string; readonly reason?: undefined } | { readonly text?: undefined; readonly reason: string };

/** The result of one call of kubectl. */
interface Call {
  /** The exit code. Null if kubectl did not start or did not finish. */
  readonly status: number | null;
  readonly stdout: string;
  readonly stderr: string;
  /** Why the call failed, if it did. */
  readonly reason: string;
}

/** The objects to read. */
export interface ObjectQuery {
  /** The resource or kind, as kubectl takes it: `nodes`, `NodeGroup.v1.deckhouse.io`. */
  readonly resource: string;
  /** @default - all objects */
  readonly names?: readonly string[];
  /** @default - the namespace of the context */
  readonly namespace?: string | undefined;
  /** @default false */
  readonly allNamespaces?: boolean;
}

const REFUSALS: readonly (readonly [KubectlRefusal, RegExp])[] = [
  ['forbidden', /forbidden: User ".*" cannot /],
  ['unknown kind', /doesn't have a resource type|no matches for kind/],
  ['unreadable kind', /conversion webhook for .* failed/],
  ['invalid', / is invalid|^Error from server \((?:BadRequest|Invalid|Forbidden|NotFound)\)|denied the request/m],
];

/** The default time limit of one call, in seconds. */
export const CALL_SECONDS = 60;
const RAW_SECONDS = 10;
const FORBIDDEN_NAME = / "([^"\n]+)" is forbidden: User /g;
const MOST_BYTES = 2 ** 29;

/** The operator's command for kubectl. KVORUM_KUBECTL sets it, as for the runbooks. */
export function kubectlCommand(): readonly string[] {
  const setting = process.env.KVORUM_KUBECTL?.trim() ?? '';
  return setting === '' ? ['kubectl'] : setting.split(/\s+/);
}

/** A running cluster, seen through the user's kubectl. Only `write` changes it. */
export class Kubectl {
  /**
   * @param context The kubectl context. Undefined for the current one.
   * @param seconds The time that one call may take.
   * @param command The program, and the arguments that every call starts with.
   */
  public constructor(
    private readonly context: string | undefined,
    private readonly seconds = CALL_SECONDS,
    private readonly command: readonly string[] = kubectlCommand(),
  ) {}

  /**
   * Reads objects.
   *
   * @throws CommandError if kubectl is missing, or the cluster is unreachable.
   */
  public get({ resource, names = [], namespace, allNamespaces = false }: ObjectQuery): KubectlAnswer {
    const place = namespace === undefined ? [] : ['--namespace', namespace];
    const words = [
      ...place,
      'get',
      '--ignore-not-found',
      '--show-managed-fields',
      '--chunk-size=0',
      '--output',
      'json',
    ];
    const what = [...(allNamespaces ? ['--all-namespaces'] : []), '--', resource, ...names];
    return this.ask([...words, ...what], `read the ${[resource, ...names.slice(0, 1)].join(' ')}`);
  }

  /**
   * Whether the objects of a kind have a namespace. False if the cluster does not serve it.
   *
   * @throws CommandError as `get`.
   */
  public isNamespaced(apiVersion: string, kind: string): boolean {
    const path = `/${apiVersion.includes('/') ? 'apis' : 'api'}/${apiVersion}`;
    const [group] = this.ask(['get', '--raw', path], `read ${path}`).objects;
    return itemsAt(group, 'resources').some(
      (one) => fieldAt(one, 'kind') === kind && fieldAt(one, 'namespaced') === true,
    );
  }

  /**
   * The namespace that kubectl gives to objects without one. It may come from a context, a flag or a Pod.
   *
   * @throws CommandError as `get`.
   */
  public defaultNamespace(): string {
    const words = ['create', '--dry-run=client', '--validate=false', '--filename', '-', '--output', 'json'];
    const probe = JSON.stringify({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'probe' } });
    return stringAt(this.ask(words, 'find the namespace', probe).objects[0], 'metadata', 'namespace') ?? 'default';
  }

  /**
   * Sends a GET request for a path, such as `/version`. It never throws.
   *
   * @param seconds The time limit. It is short, because the server may pass the request on to a node that is down.
   */
  public getRaw(path: string, seconds = RAW_SECONDS): RawAnswer {
    const { status, stdout, reason } = this.call(['get', '--raw', path], '', seconds);
    return status === 0 ? { text: stdout } : { reason };
  }

  /**
   * The objects that `kubectl apply` would produce, from a server-side dry run. It requires write permission, and never throws.
   *
   * @param manager Applies on the server side under this name. Only then are the fields removed that it has set before.
   */
  public dryRun(objects: readonly ClusterObject[], manager?: string): DryRunAnswer {
    const mode = manager === undefined ? [] : ['--server-side', '--force-conflicts', `--field-manager=${manager}`];
    const words = ['apply', '--dry-run=server', ...mode, '--filename', '-', '--output', 'json'];
    const input = objects.map((object) => JSON.stringify(object)).join('\n');
    const { status, stdout, stderr, reason } = this.call(words, input, this.seconds);
    return status === 0 ? { objects: objectsIn(stdout) ?? [] } : { objects: [], error: stderr || reason };
  }

  /**
   * Creates or replaces an object. The answer has no objects.
   *
   * @throws CommandError as `get`, or on a conflict with another writer.
   */
  public write(verb: 'create' | 'replace', object: ClusterObject): KubectlAnswer {
    // Validation on the client would download the server's schemas first.
    const words = [verb, '--validate=false', '--filename', '-'];
    return this.ask(words, `write a ${String(object.kind)}`, JSON.stringify(object), () => []);
  }

  private call(words: readonly string[], input: string, seconds: number): Call {
    // With --request-timeout, kubectl would not use the service account of its Pod (kubernetes/kubernetes#93474).
    const common = this.context === undefined ? [] : ['--context', this.context];
    const timeout = Math.ceil(seconds * 1000);
    const options = { encoding: 'utf8', env: process.env, input, timeout, maxBuffer: MOST_BYTES } as const;
    const [program = '', ...args] = [...this.command, ...common, ...words];
    const { status, stdout, stderr, error } = waitBlocking('an answer from the Kubernetes API', () =>
      spawnSync(program, args, options),
    );
    const unfinished = (reason: string): Call => ({ status: null, stdout: '', stderr: '', reason });
    const failure: NodeJS.ErrnoException | undefined = error;
    if (failure?.code === 'ETIMEDOUT') return unfinished(`there was no answer within ${seconds} s`);
    if (status === null) return unfinished(error?.message ?? 'it was killed');
    return { status, stdout, stderr, reason: stderr.trim().split('\n').at(-1) ?? '' };
  }

  private ask(words: readonly string[], task: string, input = '', parse = objectsIn): KubectlAnswer {
    const { status, stdout, stderr, reason } = this.call(words, input, this.seconds);
    const problem = (why: string): CommandError =>
      new CommandError(`kubectl cannot ${task} of ${this.context ?? 'the current context'}: ${why}`);
    if (status === 0) {
      const objects = parse(stdout);
      if (objects === undefined) throw problem('it printed no JSON');
      return { objects };
    }
    const [refusal] = REFUSALS.find(([, pattern]) => pattern.test(stderr)) ?? [];
    if (refusal === undefined) throw problem(reason);
    // kubectl goes on after a forbidden name, and prints the others.
    const forbiddenNames = [...stderr.matchAll(FORBIDDEN_NAME)].map(([, name]) => name!);
    const errors = stderr.match(/^error/gim)?.length;
    if (errors !== forbiddenNames.length) return { objects: [], refusal, reason };
    return { objects: objectsIn(stdout) ?? [], refusal, reason, forbiddenNames };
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
