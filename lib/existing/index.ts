export { existingFile } from './existing-file';
export { findObject } from './find-object';
export { Manifests } from './manifests';
export type { ManifestsOptions } from './manifests';
