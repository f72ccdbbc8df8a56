import type { AppProps } from 'cdk8s';
import { YamlOutputType } from 'cdk8s';

import { joinErrors, KvorumError, raise } from '../core';
import { CORE } from '../core/errors/codes';
import { typeName } from '../core/errors/format';
import { ANY_TARGET, checkSchema } from '../core/schema/check-schema';
import { copyProps, OBJECT } from '../core/schema/props';
import type { AnyField, StringSchema } from '../core/schema/schema';
import { either, flag, instance, oneOf, optional, text } from '../core/schema/schema';
import { SopsEncryption } from './sops-encryption';

/** Props of `ClusterApp`: the props of cdk8s.App, and the folders of the other output. */
export interface ClusterAppProps extends AppProps {
  /**
   * Folder for the manifests. With `cdk8s synth`, it must be in the `output` of `cdk8s.yaml`. cdk8s empties that folder, so
   * journals and Terraform state must be outside it (KV1515).
   *
   * @default - the environment variable CDK8S_OUTDIR; otherwise `dist`
   */
  readonly outdir?: string;
  /**
   * Folder for everything that is neither a manifest nor a Terraform stack: dhctl configuration, files for hosts,
   * runbooks, the report. The app removes files that it wrote there earlier and no longer produces.
   *
   * Two programs with different `outdir` may share this folder, and the last one to run writes `report.json`. Two apps
   * of one program may not.
   *
   * @default - the environment variable KVORUM_OUTDIR; otherwise `kvorum.out` next to `outdir`, if that is set;
   * otherwise `kvorum.out` in the working folder
   */
  readonly kvorumOutdir?: string;
  /**
   * Folder of the Terraform stacks. If the cdktf command runs the program, its environment variable CDKTF_OUTDIR takes
   * precedence, because the command reads that folder afterwards. A stack without a backend keeps its state in the
   * parent of this folder, as `terraform.<stack>.tfstate`.
   *
   * @default - `cdktf.out` next to `outdir`, if that is set; otherwise `cdktf.out` in the working folder
   */
  readonly terraformOutdir?: string;
  /**
   * The lock file, which records how the clusters are deployed. `kvorum accept` writes it, and each synth compares the
   * program with it. `false` disables the comparison.
   *
   * @default - `kvorum.lock.json` in the working folder, if it exists; none in tests
   */
  readonly lock?: string | false;
  /**
   * Encrypts the manifests that hold secrets, so that GitOps can read them from the repository. Other files with secrets,
   * such as machine configs, are not encrypted.
   *
   * @default - they are written in plain text, with mode 0600
   */
  readonly encryption?: SopsEncryption;
  /**
   * Context values for all constructs, such as `cdktfRelativeModules` for local Terraform modules. The context that the cdktf
   * command passes takes precedence.
   *
   * @default - none
   */
  readonly context?: Readonly<Record<string, unknown>>;
}

const FOLDER: StringSchema = { type: 'string', pattern: /^[^\0]+$/, form: 'the path of a folder' };

const FIELDS: Readonly<Record<string, AnyField>> = {
  outdir: optional(FOLDER),
  kvorumOutdir: optional(FOLDER),
  terraformOutdir: optional(FOLDER),
  lock: optional(
    either(
      text({ pattern: /^[^\0]+$/, form: 'the path of a file' }),
      instance('false', (value) => value === false),
    ),
  ),
  encryption: optional(instance('a SopsEncryption', (value) => SopsEncryption.isSopsEncryption(value))),
  context: OBJECT,
  outputFileExtension: optional(text({ pattern: /^[^\0]*$/, form: 'the end of a file name' })),
  yamlOutputType: optional(oneOf(Object.values(YamlOutputType).filter((value) => typeof value === 'number'))),
  recordConstructMetadata: optional(flag()),
  resolvers: optional({ type: 'list', item: { type: 'json' } }),
};

/**
 * Validates the props of an app.
 *
 * @throws KV1201 for unknown props, KV1203 and similar codes for invalid ones.
 */
export function validateAppProps(props: ClusterAppProps | undefined): ClusterAppProps {
  const given = copyProps('', props);
  // Resolvers are objects of the user's own classes. They are used as they are, not copied.
  const { resolvers, ...rest } = given;
  const problems = checkSchema({ type: 'object', fields: FIELDS }, rest, '', ANY_TARGET);
  const errors = [...problems.map((f) => new KvorumError(f.type, undefined, f.details)), ...resolverErrors(resolvers)];
  if (errors.length > 0) raise(joinErrors(errors));
  return resolvers === undefined ? given : { ...rest, resolvers: props?.resolvers };
}

function resolverErrors(resolvers: unknown): KvorumError[] {
  const problem = (property: string, given: unknown, allowed: string): KvorumError =>
    new KvorumError(CORE.wrongType, undefined, { message: `the value is ${typeName(given)}`, property, allowed });
  if (resolvers === undefined) return [];
  if (!Array.isArray(resolvers)) return [problem('resolvers', resolvers, 'a list of resolvers')];
  return resolvers.flatMap((resolver: unknown, i) => {
    const { resolve } = (resolver ?? {}) as { readonly resolve?: unknown };
    return typeof resolve === 'function'
      ? []
      : [problem(`resolvers[${i}]`, resolver, 'an object with the function resolve')];
  });
}
