import { basename } from 'node:path/posix';

import type { RecordedFields } from '../../changes/compare/recorded-fields';
import type { ClusterRecord, RecordedField } from '../../changes/lock/cluster-record';
import type { UnknownPart } from '../../changes/lock/unknown-parts';
import { isUnknown } from '../../changes/lock/unknown-parts';
import { entryDigest } from '../../changes/rows/machine-configs';
import { digestOf } from '../../core/digest';
import { propertyPath } from '../../core/errors/format';
import type { SecretValue } from '../../core/secrets/secret-value';
import { checkedContent } from '../configuration/api-server-files';
import { authenticationFile } from '../configuration/authentication';
import { KubernetesVersion } from '../facts/kubernetes-version';
import { componentFileMode } from '../hosts/node-files';
import type { ClusterPlan } from '../props/cluster-plan';
import type { ApiServerFile, KubeadmExtraArgs, KubeadmProps } from '../props/kubeadm-props';
import type { NewFile } from '../runbooks/steps/new-files';
import { recordedFiles, recordedProp } from './recorded-props';

/**
 * The flags for keys and for the CAs of the cluster's own components. An API server with other ones still becomes ready,
 * so no rollback would notice that data is unreadable or that credentials are invalid.
 */
const KEY_FLAG =
  /^(?:encryption-provider-config|(?:requestheader-)?client-ca-file|kubelet-c(?:ertificate|lient)-.+|(?:etcd|tls|proxy-client|service-account)-.*file)$/;
const KEY_PATH = /^\/etc\/(?:kubernetes|kvorum)\/pki\/(?:ca|sa|front-proxy-ca|etcd\/ca)\.\w+$/;

function holdsKeys(
  { flag = '', path }: ApiServerFile,
  { props }: { readonly props: Pick<KubeadmProps, 'extraArgs'> },
): boolean {
  const flags = Object.entries(props.extraArgs?.apiServer ?? {}).flatMap(([name, value]) =>
    value === path ? name : [],
  );
  return KEY_PATH.test(path) || [flag, ...flags].some((name) => KEY_FLAG.test(name));
}

/** The paths of the files with keys that are added, changed or removed. That is left to the operator. */
export function changedKeyFiles(before: RecordedFields, after: RecordedFields): readonly string[] {
  const leaving = (from: RecordedFields, to: RecordedFields): readonly string[] => {
    const props = { extraArgs: recordedProp(from, 'extraArgs') as KubeadmExtraArgs | undefined };
    return recordedFiles(from).flatMap((file) =>
      holdsKeys(file, { props }) && !isSameEntry(file, to) ? file.path : [],
    );
  };
  return [...leaving(before, after), ...leaving(after, before)];
}

/** Whether `files` of a plan are those of the lock, without their contents. */
function hasRecordedFiles({ props, programProps = props }: ClusterPlan): boolean {
  return props.files !== programProps.files;
}

/** The string is stored in locks. */
function contentKey({ path }: ApiServerFile): UnknownPart {
  return `kubeadm ${propertyPath('fileContents', path)}`;
}

/** A plan reads no secrets, so it sees only where a secret comes from. */
function contentDigest({ content }: ApiServerFile): string {
  return digestOf(typeof content === 'string' ? content : content.placeholder, 12);
}

/** The fields with which a plan notices an edited entry of `files`. */
export function fileContentFields(
  plan: ClusterPlan,
  deployed: ClusterRecord | undefined,
): Record<string, RecordedField> {
  if (deployed !== undefined && hasRecordedFiles(plan)) {
    return Object.fromEntries(
      Object.entries(deployed.fields).filter(([key]) => key.startsWith('kubeadm fileContents')),
    );
  }
  const isRecorded = (file: ApiServerFile): boolean =>
    !holdsKeys(file, plan) && (deployed === undefined || !isUnchangedWithoutField(file, plan, deployed));
  return Object.fromEntries(
    (plan.props.files ?? [])
      .filter(isRecorded)
      .map((file) => [contentKey(file), { value: contentDigest(file), change: 'is set when the cluster is made' }]),
  );
}

/** The keys of the fields that `fileContentFields` leaves out, because they stay unknown. */
export function unknownFileContents(plan: ClusterPlan, deployed: ClusterRecord | undefined): readonly UnknownPart[] {
  if (deployed === undefined) return [];
  const files = plan.props.files ?? [];
  return files
    .filter((file) => !holdsKeys(file, plan) && isUnchangedWithoutField(file, plan, deployed))
    .map(contentKey);
}

/**
 * A file whose content is unknown is compared by the digest of its machine config entry. It gets its field with its
 * first change, because a new field asks for the runbook.
 */
function isUnchangedWithoutField(file: ApiServerFile, { masters }: ClusterPlan, deployed: ClusterRecord): boolean {
  if (!isUnknown(deployed, contentKey(file)) || !isSameEntry(file, deployed)) return false;
  const { path, content } = file;
  if (typeof content !== 'string') return true;
  // The digest depends on the order of these keys.
  const entry = { path, mode: componentFileMode(content), overwrite: true, contents: { inline: content } };
  const recorded = masters.flatMap(({ name }) => entryDigest(deployed.machines?.[path], name) ?? []);
  return recorded.length === 0 || recorded.includes(digestOf(JSON.stringify(entry), 8));
}

function isSameEntry({ path, flag, revision }: ApiServerFile, deployed: RecordedFields): boolean {
  return recordedFiles(deployed).some((one) => one.path === path && one.flag === flag && one.revision === revision);
}

/** A file that running masters may lack, or have with other content. */
export interface DeliveredFile extends NewFile {
  readonly content: string | SecretValue;
}

/**
 * The files that `reconfigure-control-plane` delivers, the changed ones first. A reverted change may have replaced the others.
 *
 * @param plan The result of `withoutManualChanges`.
 */
export function deliveredFiles(plan: ClusterPlan, deployed: ClusterRecord): readonly DeliveredFile[] {
  const { kubernetesVersion } = plan.props;
  const files = hasRecordedFiles(plan) ? [] : (plan.props.files ?? []).filter((file) => !holdsKeys(file, plan));
  const digests = fileContentFields(plan, deployed);
  const isEdited = (file: ApiServerFile): boolean =>
    digests[contentKey(file)]?.value !== deployed.fields[contentKey(file)]?.value;
  const changed = files.filter((file) => !isSameEntry(file, deployed) || isEdited(file));
  const unchanged = files.filter((file) => !changed.includes(file));
  const running = KubernetesVersion.of(deployed.version ?? kubernetesVersion.version);
  const authentication = authenticationFile({ ...plan.props, kubernetesVersion: running });
  return [...changed, ...(authentication === undefined ? [] : [authentication]), ...unchanged].map(
    (file: ApiServerFile) => {
      const name = `${digestOf(`${file.path} ${contentDigest(file)} ${file.revision}`, 8)}-${basename(file.path)}`;
      return {
        path: file.path,
        content: checkedContent(file),
        mode: componentFileMode(file.content),
        source: `hosts/${plan.firstMaster.name}/api-server-files/${name}`,
      };
    },
  );
}
