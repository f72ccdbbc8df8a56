import { copyFileSync, mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { initSecrets } from '../../lib/tools/keygen/generate-secrets';
import { SSH_KEY } from '../machine/cloud-clusters';
import { textsBelow } from '../support/folders';
import type { Outcome } from './built';
import { checkout, run } from './built';

/** A project with the program `programs/environments.cjs`. It has no secrets at first. */
export class EnvironmentsProject {
  public constructor(public readonly folder: string) {
    mkdirSync(this.at('node_modules'));
    symlinkSync(checkout, this.at('node_modules/kvorum'));
    for (const name of ['cdk8s', 'constructs']) {
      symlinkSync(join(checkout, 'node_modules', name), this.at(`node_modules/${name}`));
    }
    writeFileSync(this.at('cdk8s.yaml'), 'language: typescript\napp: node main.cjs\n');
    copyFileSync(join(__dirname, 'programs/environments.cjs'), this.at('main.cjs'));
    this.set({});
  }

  public at(path: string): string {
    return join(this.folder, path);
  }

  public set(settings: object): void {
    const all = { sshKey: SSH_KEY, environments: { prod: {}, dev: {} }, ...settings };
    writeFileSync(this.at('settings.json'), JSON.stringify(all));
  }

  public addSecrets(...names: readonly string[]): void {
    for (const name of names) {
      initSecrets(this.at(`secrets/${name}`), 'ECDSA-P256', 1);
      writeFileSync(this.at(`secrets/${name}.token`), `token-of-${name}`);
    }
  }

  public synth(env: NodeJS.ProcessEnv = {}): Outcome {
    return run(process.execPath, ['main.cjs'], this.folder, env);
  }

  public kvorum(words: string, env: NodeJS.ProcessEnv = {}): Outcome {
    const command = [join(checkout, 'build/cli/main.js'), ...words.split(' ')];
    return run(process.execPath, command, this.folder, { HOME: this.at('home'), KVORUM_SSH: 'false', ...env });
  }

  /** The files of some folders, by their paths in the project. */
  public files(folders: readonly string[] = ['dist', 'kvorum.out', 'cdktf.out', 'out']): Record<string, string> {
    return Object.fromEntries(
      folders.flatMap((folder) =>
        Object.entries(textsBelow(this.at(folder))).map(([path, text]) => [`${folder}/${path}`, text]),
      ),
    );
  }
}
