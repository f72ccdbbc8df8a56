import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { TerraformStack } from 'cdktf';
import { Construct } from 'constructs';

import { FileContent, OutputFile } from '../core/output/output-file';
import { OWNER_ONLY } from '../core/output/owner-only';
import { bindUserData } from '../machine/cloud-init/user-data';
import type { MachineSetup } from '../machine/config/machine-os';
import type { ConfiguredHost } from '../roles/plans';
import { TerraformExpression } from './terraform-expression';

/**
 * The attribute that reads user data from a file next to the stack.
 *
 * This way nothing has to be escaped, cdk.tf.json contains no secret, and a plan does not print the data.
 *
 * @param path Path of the file in the folder of the stack.
 */
export function readFromFile(path: string): string {
  return TerraformExpression.of(`sensitive(file("\${path.module}/${path}"))`);
}

/** The hook through which cdktf constructs write their own files, such as assets. */
const SYNTHESIS = Symbol.for('cdktf/customSynthesis');

interface Session {
  readonly outdir: string;
  readonly manifest: { forStack(stack: TerraformStack): { readonly workingDirectory: string } };
}

/** A file next to a stack that only its owner can read. */
export class UserDataFile extends Construct {
  public constructor(scope: Construct, id: string, path: string, text: string) {
    super(scope, id);
    const onSynthesize = ({ outdir, manifest }: Session): void => {
      const file = join(outdir, manifest.forStack(TerraformStack.of(this)).workingDirectory, path);
      // The mode applies only to new files.
      rmSync(file, { force: true });
      writeFileSync(file, text, { mode: 0o600 });
    };
    Object.defineProperty(this, SYNTHESIS, { value: { onSynthesize } });
    Object.defineProperty(this, OWNER_ONLY, { value: path });
  }
}

/** The extension of a config file, and an empty config. */
const FORMATS = {
  ignition: { extension: 'ign', empty: '{"ignition":{"version":"3.4.0"}}\n' },
  installer: { extension: 'user-data', empty: '#cloud-config\n{}\n' },
} as const;

/**
 * Writes an empty config for a host that is leaving the cluster, so that its stack does not change. Its machine has
 * already read the real config.
 *
 * @param setup How the machines of the cluster are set up.
 * @returns The path of the file in the folder of the stack.
 */
export function writeEmptyConfig(stack: TerraformStack, host: string, setup: MachineSetup): string {
  const path = `${host}.${FORMATS[setup].extension}`;
  new OutputFile(stack, path, { path, place: 'stack', content: FORMATS[setup].empty, mode: 0o600 });
  return path;
}

/**
 * Writes a host's config next to its stack. Terraform reads it from there when it runs, so it can contain secrets. The
 * user data of a system with an installer contains none.
 *
 * @returns The path of the file in the folder of the stack; undefined if the host has no config.
 */
export function writeConfigOf(
  stack: TerraformStack,
  host: string,
  machines: readonly ConfiguredHost[],
): string | undefined {
  const config = machines.find((machine) => machine.host.name === host)?.config;
  if (config === undefined) return undefined;
  const { setup } = config.os;
  const path = `${host}.${FORMATS[setup].extension}`;
  new OutputFile(stack, path, {
    path,
    place: 'stack',
    content: setup === 'ignition' ? FileContent.lazy(() => config.ignition()) : bindUserData(config),
    mode: 0o600,
  });
  return path;
}
