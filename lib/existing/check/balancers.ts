import type { ConfigNotes } from '../../balancer/existing/config-notes';
import { validateFileForm } from '../../balancer/existing/file-form';
import type { Proxy } from '../../balancer/existing/haproxy-proxies';
import { readProxies, splitSections } from '../../balancer/existing/haproxy-proxies';
import { readHaproxy } from '../../balancer/existing/read-haproxy';
import type { KeepalivedReading } from '../../balancer/existing/read-keepalived';
import { readKeepalived } from '../../balancer/existing/read-keepalived';
import { backendNames } from '../../balancer/existing/validate-proxies';
import { routerOf } from '../../balancer/existing/vrrp-router';
import type { Diagnostic } from '../../core/errors/diagnostic';
import { onceFor } from '../../core/once-for';
import { EXISTING } from '../codes';
import type { Inventory } from '../inventory';
import { secretsInText } from '../secrets/secret-text';
import type { FilePlace, SourceText } from '../source-text';
import type { ApiBackend, Balancers, VrrpHost } from './cluster-model';
import { API_PORT, proxyAddress } from './cluster-model';
import type { Unchecked } from './unchecked';
import { validateRouters } from './vrrp-rules';

interface HaproxyFile {
  readonly file: SourceText;
  readonly notes: ConfigNotes;
  readonly proxies: readonly Proxy[];
  /** The files that the same haproxy may read, itself included. */
  readonly together: readonly SourceText[];
}

/** The problems in the haproxy and keepalived configurations, what was not checked, and their part of the cluster model. */
export function balancerVerdict(inventory: Inventory): {
  readonly problems: readonly Diagnostic<FilePlace>[];
  readonly unchecked: readonly Unchecked[];
  readonly balancers: Balancers;
} {
  const haproxy = readHaproxyFiles(inventory.filesOf('haproxy'));
  const keepalived = inventory.filesOf('keepalived').map((file) => ({ file, ...readKeepalived(file.text) }));
  const balancers = {
    backends: haproxy.flatMap((one) => apiBackendsOf(one, haproxy)),
    routers: keepalived.flatMap((one) => (one.isSound ? vrrpHostsOf(one.file, one) : [])),
  };
  const all = [...haproxy, ...keepalived];
  return {
    problems: [
      ...(['haproxy', 'keepalived'] as const).flatMap((program) =>
        inventory
          .filesOf(program)
          .flatMap((file) =>
            validateFileForm(program, Buffer.from(file.input.content), file.text).map((one) => ({ ...one, file })),
          ),
      ),
      ...all.flatMap(({ file, notes }) => [
        ...notes.problems.map((one) => ({ ...one, file })),
        ...validatePassword(file),
      ]),
      ...validateRouters(balancers),
    ],
    unchecked: [
      {
        what: 'lines of haproxy and keepalived',
        names: all.flatMap(({ file, notes }) =>
          notes.unknown.toSorted((a, b) => a.start - b.start).map((line) => file.placeOf(line)),
        ),
      },
      { what: 'scripts that keepalived runs', names: keepalived.flatMap(({ scripts }) => scripts) },
    ],
    balancers,
  };
}

/** A file without `global` and `defaults` may be a part of another one. Two complete files belong to different hosts. */
function readHaproxyFiles(files: readonly SourceText[]): readonly HaproxyFile[] {
  const outlines = files.map((file) => {
    const { sections } = splitSections(file.text);
    const isPart = !sections.some(({ header }) => ['global', 'defaults'].includes(header.words[0]!));
    return { file, isPart, backends: backendNames(readProxies(sections)) };
  });
  return outlines.map(({ file, isPart }) => {
    const related = outlines.filter((other) => other.file !== file && (isPart || other.isPart));
    const others = { backends: related.flatMap(({ backends }) => backends), hasDefaults: isPart && related.length > 0 };
    return { file, ...readHaproxy(file.text, others), together: [file, ...related.map((other) => other.file)] };
  });
}

function apiBackendsOf({ file, proxies, together }: HaproxyFile, all: readonly HaproxyFile[]): readonly ApiBackend[] {
  const related = all.filter((other) => together.includes(other.file));
  const likely = proxies.filter(({ isApi }) => isApi);
  // Next to a backend on the usual port, one that only has a telling name may be an ingress controller on the masters.
  const usual = likely.filter(({ servers }) => servers.some(({ port }) => port === API_PORT));
  return (usual.length > 0 ? usual : likely).map((backend) => ({
    name: backend.name,
    place: { file, span: backend.header },
    binds: related.flatMap((other) => {
      const byTarget = frontendsByTarget(other);
      const frontends = [...(byTarget.get(backend.name) ?? []), ...(byTarget.get(ANY_BACKEND) ?? [])];
      return [...new Set([...(other.file === file ? [backend] : []), ...frontends.map(({ proxy }) => proxy)])]
        .sort((a, b) => a.header.start - b.header.start)
        .flatMap(({ binds }) => binds.map((bind) => proxyAddress(other.file, bind)));
    }),
    servers: backend.servers.map((server) => proxyAddress(file, server)),
  }));
}

/** A computed name may be that of any backend. */
const ANY_BACKEND = '%';

const frontendsByTarget = onceFor(({ proxies }: HaproxyFile) =>
  Map.groupBy(
    proxies.flatMap((proxy) => proxy.targets.map(({ name }) => ({ proxy, name }))),
    ({ name }) => (name.includes('%') ? ANY_BACKEND : name),
  ),
);

function vrrpHostsOf(file: SourceText, { props, notes }: KeepalivedReading): readonly VrrpHost[] {
  return props.vrrp_instance.map((vrrp, i) => ({
    ...routerOf(props, vrrp),
    fileName: file.name,
    placeOf: (keyword) => ({ file, span: notes.lineOf(`vrrp_instance[${i}].${keyword}`) }),
  }));
}

function validatePassword(file: SourceText): readonly Diagnostic<FilePlace>[] {
  const details = {
    message: 'the file holds a password in plain text',
    fix: 'rotate it, and keep it out of Git: encrypt the file, or fill in the value when the file is deployed',
  };
  return secretsInText(file.text).map((span) => ({ type: EXISTING.plainSecret, details, file, span }));
}
