import type { IncomingMessage } from 'node:http';

interface Comment {
  readonly id: number;
  /** Whether the pipeline's user has written it. */
  readonly isBot: boolean;
  body: string;
}

interface Answer {
  readonly status: number;
  readonly body: unknown;
}

const SERVICES = {
  github: {
    request: '/repos/team/clusters/pulls/7',
    comments: '/repos/team/clusters/issues/7/comments',
    update: /^PATCH \/repos\/team\/clusters\/issues\/comments\/(\d+)$/,
    ...{ longest: 65_536, pageSize: 30 },
  },
  gitlab: {
    request: '/api/v4/projects/12/merge_requests/7',
    comments: '/api/v4/projects/12/merge_requests/7/notes',
    update: /^PUT \/api\/v4\/projects\/12\/merge_requests\/7\/notes\/(\d+)$/,
    ...{ longest: 1_000_000, pageSize: 20 },
  },
} as const;

/** The comments of one request, behind the REST API of GitHub or GitLab. It knows the tokens `writer` and `reader`. */
export class RequestApi {
  public readonly comments: Comment[] = [];

  /** @param head The request's newest commit. */
  public constructor(
    private readonly service: keyof typeof SERVICES,
    public head: string,
  ) {}

  public add(body: string, isBot: boolean): Comment {
    this.comments.push({ id: 1000 + this.comments.length, isBot, body });
    return this.comments.at(-1)!;
  }

  public answer({ method, url, headers }: IncomingMessage, text: string): Answer {
    const { request, comments, update, longest, pageSize } = SERVICES[this.service];
    const isGitHub = this.service === 'github';
    const { pathname, searchParams } = new URL(url!, 'http://127.0.0.1');
    const route = `${method} ${pathname}`;
    const token = /^Bearer (writer|reader)$/.exec(headers.authorization ?? '')?.[1];
    if (token === undefined) return refusal(401);
    if (isGitHub && headers['user-agent'] === undefined) return refusal(403);
    if (route === `GET ${request}`)
      return { status: 200, body: isGitHub ? { head: { sha: this.head } } : { sha: this.head } };
    if (route === 'GET /api/v4/user' && !isGitHub) return { status: 200, body: { id: 1 } };
    if (route === `GET ${comments}`) {
      const size = Math.min(100, Number(searchParams.get('per_page') ?? pageSize));
      const start = (Number(searchParams.get('page') ?? 1) - 1) * size;
      const ordered = isGitHub ? this.comments : this.comments.toReversed();
      return { status: 200, body: ordered.slice(start, start + size).map((one) => this.show(one)) };
    }
    const known = this.comments.find(({ id }) => id === Number(update.exec(route)?.[1]));
    if (known === undefined && route !== `POST ${comments}`) return refusal(404);
    // On GitHub, a token that may write can edit anybody's comment.
    if (token !== 'writer' || (!isGitHub && known?.isBot === false)) return refusal(403);
    if (headers['content-type'] !== 'application/json') return refusal(415);
    const { body, ...rest } = JSON.parse(text) as { body?: unknown };
    if (typeof body !== 'string' || !body.isWellFormed() || body.length > longest || Object.keys(rest).length > 0)
      return refusal(isGitHub ? 422 : 400);
    const comment = known ?? this.add('', true);
    comment.body = body.trimEnd();
    return { status: known === undefined ? 201 : 200, body: this.show(comment) };
  }

  private show({ id, isBot, body }: Comment): object {
    // GitHub shows no user for a deleted account.
    const user = isBot ? { login: 'github-actions[bot]' } : id % 2 === 0 ? { login: 'person' } : null;
    return this.service === 'github' ? { id, body, user } : { id, body, author: { id: isBot ? 1 : 2 } };
  }
}

function refusal(status: number): Answer {
  return { status, body: { message: String(status) } };
}
