import * as exported from 'kvorum/app';
export type { ClusterApp, ClusterAppProps, OutputFiles, OutputFolder, OutputKind, RenderedFile, Drift, WantedDrift, SopsEncryption, SopsEncryptionProps } from 'kvorum/app';

console.log(["ClusterApp","Drift","OutputFiles","SopsEncryption"].filter((name) => !(name in exported)));
