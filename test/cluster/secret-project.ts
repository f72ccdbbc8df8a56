import { join } from 'node:path';

import type { Chart } from 'cdk8s';
import { ClusterApp, Findings, KvorumError, SecretValue } from 'kvorum';
import type { ClusterAppProps } from 'kvorum';

import { kvorum } from '../cli/kvorum';
import { PEM } from '../deckhouse/keys';
import { stderrOf } from '../support/stderr';
import { onHosts } from './deployed-programs';

/** Adds objects to a cluster. */
export type Addition = (cluster: Chart) => unknown;

/** A Deckhouse cluster in a folder, with real synths and a lock. */
export class SecretProject {
  /** Everything that was printed or thrown so far. */
  public readonly messages: string[] = [];
  /** The statements from an error that the program has pasted. */
  public pasted: readonly string[] = [];

  public constructor(public readonly folder: string) {}

  public get lock(): string {
    return join(this.folder, 'kvorum.lock.json');
  }

  /** @returns The codes of the errors, each once. */
  public synth(add: Addition = () => undefined, props: ClusterAppProps = {}): readonly string[] {
    const app = new ClusterApp({ outdir: join(this.folder, 'dist'), lock: this.lock, ...props });
    for (const line of this.pasted) new Function('Findings', 'app', line)(Findings, app);
    try {
      onHosts({ privateKey: SecretValue.unsafePlainText(PEM) })(app);
      add(app.node.findChild('prod') as Chart);
      this.messages.push(stderrOf(() => app.synth()));
      return [];
    } catch (e) {
      if (!KvorumError.isKvorumError(e)) throw e;
      this.messages.push(e.all.map(({ message }) => message).join('\n'));
      return [...new Set(e.all.map(({ code }) => code))];
    }
  }

  /** Pastes the statements of the last message that acknowledge a code. */
  public paste(code: string): void {
    this.pasted = this.messages.at(-1)!.match(new RegExp(`Findings\\.of\\(app\\)\\.acknowledge\\('${code}:.*`, 'g'))!;
  }

  /** Runs a command on the output of the last synth, and returns what it has printed. */
  public run(...args: readonly string[]): string {
    const { code, out, err } = kvorum(...args, '--lock', this.lock, '--output', join(this.folder, 'kvorum.out'));
    if (code === 1) throw new Error(out + err);
    this.messages.push(out + err);
    return out + err;
  }
}
