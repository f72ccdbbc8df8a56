import { readHaproxy } from '../../balancer/existing/read-haproxy';
import { readKeepalived } from '../../balancer/existing/read-keepalived';
import { validatePeer } from '../../balancer/existing/validate-keepalived';
import type { Diagnostic } from '../../core/errors/diagnostic';
import { EXISTING } from '../codes';
import type { Inventory } from '../inventory';
import { secretsInText } from '../secret-text';
import type { FilePlace, SourceText } from '../source-text';
import type { Unchecked } from './unchecked';

/** The problems in the haproxy and keepalived configurations, and the lines that the library cannot check. */
export function balancerVerdict(inventory: Inventory): {
  readonly problems: readonly Diagnostic<FilePlace>[];
  readonly unchecked: readonly Unchecked[];
} {
  const haproxy = inventory.filesOf('haproxy').map((file) => ({ file, read: readHaproxy(file.text) }));
  const keepalived = inventory.filesOf('keepalived').map((file) => ({ file, read: readKeepalived(file.text) }));
  const hosts = keepalived.filter(({ read }) => read.isSound);
  const between = hosts.flatMap(({ file, read }, i) =>
    hosts
      .slice(0, i)
      .flatMap((other) => validatePeer(read.props, other.read.props, other.file.name))
      .map((one) => ({ ...read.notes.placed(one), file })),
  );
  const all = [...haproxy, ...keepalived];
  return {
    problems: [
      ...all.flatMap(({ file, read }) => [
        ...read.notes.problems.map((one) => ({ ...one, file })),
        ...validatePassword(file),
      ]),
      ...between,
    ],
    unchecked: all.map(({ file, read: { notes } }) => {
      const lines = [...notes.unknown, ...notes.unfit].map(({ start }) => file.lineOf(start));
      return { what: `lines of ${file.name}`, names: lines.sort((a, b) => a - b).map(String) };
    }),
  };
}

function validatePassword(file: SourceText): readonly Diagnostic<FilePlace>[] {
  const details = {
    message: 'the file holds a password in plain text',
    fix: 'rotate it, and keep it out of Git: encrypt the file, or fill in the value when the file is deployed',
  };
  return secretsInText(file.text).map((span) => ({ type: EXISTING.plainSecret, details, file, span }));
}
