import type { RecordedFields } from '../../changes/compare/recorded-fields';
import type { ApiServerFile } from '../props/kubeadm-props';

/** The value of a `Kubeadm` prop in the lock, which has one field for it, or one for each of its properties. */
export function recordedProp({ fields }: RecordedFields, name: string): unknown {
  const prefix = `kubeadm ${name}.`;
  const properties = Object.entries(fields)
    .filter(([key]) => key.startsWith(prefix))
    .map(([key, { value }]) => [key.slice(prefix.length), value] as const);
  return properties.length > 0 ? Object.fromEntries(properties) : fields[`kubeadm ${name}`]?.value;
}

/** The `files` of a deployed cluster, without their contents. */
export function recordedFiles(deployed: RecordedFields): readonly ApiServerFile[] {
  const files: ApiServerFile[] = [];
  for (;;) {
    const file = recordedProp(deployed, `files[${files.length}]`) as Omit<ApiServerFile, 'content'> | undefined;
    if (file === undefined) return files;
    files.push({ ...file, content: '' });
  }
}
