import { join } from 'node:path';

import { setting } from '../core/settings';
import type { ClusterAppProps } from './app-props';
import type { OutputPlaces } from './writer/output';

/** The output folders that follow from an app's props and from the environment, which a test ignores. */
export function resolvePlaces(props: ClusterAppProps, isTesting: boolean): OutputPlaces {
  const variable = (name: string): string | undefined => (isTesting ? undefined : setting(name));
  const beside = props.outdir === undefined ? '.' : join(props.outdir, '..');
  return {
    manifests: props.outdir ?? variable('CDK8S_OUTDIR') ?? 'dist',
    files: props.kvorumOutdir ?? variable('KVORUM_OUTDIR') ?? join(beside, 'kvorum.out'),
    terraform: variable('CDKTF_OUTDIR') ?? props.terraformOutdir ?? join(beside, 'cdktf.out'),
  };
}
