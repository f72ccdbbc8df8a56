import { Construct } from 'constructs';

import { pathOf } from '../../core/construct-path';
import { ErrorCollector } from '../../core/errors/error-collector';
import { orRollback } from '../../core/errors/rollback';
import { FileContent, OutputFile } from '../../core/output/output-file';
import { toYaml } from '../../core/output/yaml';
import { isPlain } from '../../core/schema/check-schema';
import { ANYTHING, copyProps, LIST, OBJECT, TEXT } from '../../core/schema/props';
import { atMostOneOf, object } from '../../core/schema/schema';
import { SecretValue } from '../../core/secrets/secret-value';
import { clusterNameOf } from '../cluster-scope';
import type { DeckhouseRelease } from '../release';
import { targetOf } from '../release';
import type {
  CloudConfigurationProps,
  ClusterConfigurationProps,
  InitConfigurationProps,
  SSHConfigProps,
  SSHHostProps,
  StaticClusterConfigurationProps,
  YandexClusterConfigurationProps,
} from '../resources/dhctl-documents';
import {
  CloudConfiguration,
  ClusterConfiguration,
  InitConfiguration,
  SSHConfig,
  SSHHost,
  StaticClusterConfiguration,
  YandexClusterConfiguration,
} from '../resources/dhctl-documents';
import type { DhctlDocument, DhctlDocumentProps } from './dhctl-document';
import { modulesForDhctl } from './dhctl-modules';
import type { WrittenDocument } from './written-document';

/** Props of `DhctlConfiguration`. */
export interface DhctlConfigurationProps {
  /** The cluster as a whole. */
  readonly cluster: ClusterConfigurationProps;
  /**
   * How to download Deckhouse when the cluster is created.
   *
   * @default - no such document
   */
  readonly init?: InitConfigurationProps;
  /**
   * Networks of existing hosts. For type Static.
   *
   * @default - no such document
   */
  readonly static?: StaticClusterConfigurationProps;
  /**
   * Masters and networks in Yandex Cloud. For type Cloud with that provider.
   *
   * @default - no such document
   */
  readonly yandex?: YandexClusterConfigurationProps;
  /**
   * Masters and networks in any cloud, in place of `yandex`. For type Cloud with that provider.
   *
   * @default - no such document
   */
  readonly cloud?: CloudConfigurationProps;
  /**
   * How dhctl reaches the hosts.
   *
   * @default - no connection file: you pass arguments to dhctl
   */
  readonly sshConfig?: SSHConfigProps;
  /**
   * The hosts that dhctl reaches: only the first master when a cluster is created.
   *
   * @default - none
   */
  readonly sshHosts?: readonly SSHHostProps[];
  /**
   * The path of the file below the output folder. The connection file is next to it, as `connection.yml`.
   *
   * @default - `NAME/dhctl/config.yml`, with the name of the cluster, otherwise the id of the chart or of this
   * construct
   */
  readonly path?: string;
  /**
   * The release for which the documents are written.
   *
   * @default - the release of the nearest scope that has one
   */
  readonly release?: DeckhouseRelease;
}

const PROPS = object<Partial<DhctlConfigurationProps>>(
  {
    cluster: OBJECT,
    init: OBJECT,
    static: OBJECT,
    yandex: OBJECT,
    cloud: OBJECT,
    sshConfig: OBJECT,
    sshHosts: LIST,
    path: TEXT,
    release: ANYTHING,
  },
  [atMostOneOf('yandex', 'cloud')],
);

/**
 * The files with which dhctl creates a cluster.
 *
 * `config.yml` contains the configuration (`dhctl bootstrap --config`), `connection.yml` the SSH access
 * (`--connection-config`). They are separate because dhctl creates an object in the cluster for every unknown document
 * in `config.yml`. Both have mode 0600, because they may contain keys and passwords.
 *
 * The ModuleConfigs that the installation needs are also in `config.yml`: without that of a CNI, the first node of a
 * static cluster never becomes ready. The others are only in the manifests.
 */
export class DhctlConfiguration extends Construct {
  /** The cluster as a whole. */
  public readonly cluster: ClusterConfiguration;
  /** How to download Deckhouse. */
  public readonly init: InitConfiguration | undefined;
  /** Networks of existing hosts. */
  public readonly static: StaticClusterConfiguration | undefined;
  /** Masters and networks in Yandex Cloud. */
  public readonly yandex: YandexClusterConfiguration | undefined;
  /** Masters and networks in any cloud, if they were given as `cloud`. */
  public readonly cloud: CloudConfiguration | undefined;
  /** `config.yml`: the configuration for `dhctl bootstrap --config`. */
  public readonly configFile: OutputFile;
  /** `connection.yml`: SSH access for dhctl. */
  public readonly connectionFile: OutputFile | undefined;

  /**
   * @throws KV12xx for fields that the release does not support, KV36xx and KV37xx for values that dhctl rejects,
   * KV1401 for a path outside the output folder.
   */
  public constructor(scope: Construct, id: string, props: DhctlConfigurationProps) {
    const where = pathOf(scope, id);
    const given = copyProps(where, props, PROPS);
    const release = targetOf(scope, given.release);
    super(scope, id);
    const errors = new ErrorCollector();
    const add = <P extends DhctlDocumentProps, D>(
      child: string,
      Document: DocumentClass<P, D>,
      fields: P | undefined,
    ): D | undefined => {
      if (fields === undefined) return undefined;
      const own: P = isPlain(fields) ? { ...fields, release: fields.release ?? release } : fields;
      return errors.attempt(() => new Document(this, child, own));
    };
    this.cluster = add('ClusterConfiguration', ClusterConfiguration, given.cluster ?? {})!;
    this.yandex = add('YandexClusterConfiguration', YandexClusterConfiguration, given.yandex);
    this.cloud = add('CloudConfiguration', CloudConfiguration, given.cloud);
    this.static = add('StaticClusterConfiguration', StaticClusterConfiguration, given.static);
    this.init = add('InitConfiguration', InitConfiguration, given.init);
    const ssh = add('SSHConfig', SSHConfig, given.sshConfig);
    const hosts = (given.sshHosts ?? []).map((host, i) => add(`SSHHost${i}`, SSHHost, host));
    // A program that catches the error must not be left with a half-built construct.
    orRollback(this, () => errors.throwAll());
    const path = given.path ?? `${clusterNameOf(this)}/dhctl/config.yml`;
    this.configFile = this.addFile(
      'Config',
      path,
      [this.cluster, this.yandex, this.cloud, this.static, this.init],
      () => modulesForDhctl(this),
    );
    if (ssh !== undefined || hosts.length > 0) {
      this.connectionFile = this.addFile('Connection', `${path.slice(0, path.lastIndexOf('/') + 1)}connection.yml`, [
        ssh,
        ...hosts,
      ]);
    }
  }

  private addFile(
    id: string,
    path: string,
    documents: readonly (DhctlDocument | undefined)[],
    more: () => readonly WrittenDocument[] = () => [],
  ): OutputFile {
    const present = documents.filter((document) => document !== undefined);
    const content = FileContent.lazy(() =>
      renderDhctlFile([...present.map((document) => document._written()), ...more()]),
    );
    return new OutputFile(this, id, { path, mode: 0o600, content });
  }
}

type DocumentClass<P, D> = new (scope: Construct, id: string, props: P) => D;

/**
 * Renders a dhctl file: its documents separated by `---`, the line on which dhctl splits them.
 *
 * @param documents The documents, in file order.
 * @returns A secret if any document contains one. The values are filled in when the app resolves all secrets.
 */
export function renderDhctlFile(documents: readonly WrittenDocument[]): string | SecretValue {
  const secrets = [...new Set(documents.flatMap((document) => document.secrets))];
  const render = (values: readonly string[]): string =>
    documents
      .map((document) => toYaml(document.render((secret) => values[secrets.indexOf(secret)] ?? '')))
      .join('---\n');
  return secrets.length === 0 ? render([]) : SecretValue.combine(secrets, render);
}
