export { ClusterApp } from './cluster-app';
export type { ClusterAppProps } from './app-props';
export { OutputFiles } from './synth/output-files';
export type { OutputFolder, OutputKind, RenderedFile } from './synth/rendered-file';
export { Drift } from './drift';
export type { WantedDrift } from './drift';
export { SopsEncryption } from './sops-encryption';
export type { SopsEncryptionProps } from './sops-encryption';
