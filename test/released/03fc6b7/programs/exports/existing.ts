import * as exported from 'kvorum/existing';
export type { existingFile, findObject, Manifests, ManifestsOptions } from 'kvorum/existing';

console.log(["Manifests","existingFile","findObject"].filter((name) => !(name in exported)));
