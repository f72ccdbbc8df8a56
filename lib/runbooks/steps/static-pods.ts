/** The shell functions with which a host stops and starts the static Pods of its control plane. */
import { BashFile } from '../bash-file';
import type { EtcdPlaces } from '../cluster';
import { dataDirPattern } from '../cluster';
import source from './static-pods.sh';

const BASH = new BashFile(source);

/** Defines `put_back_manifests`, for a step whose check waits for the Pods. */
export const PUT_BACK_MANIFESTS: string = BASH.definition('put_back_manifests');

/** Defines `set_manifest`, for a restart with another manifest. */
export const SET_MANIFEST: string = BASH.definition('set_manifest');

/** Defines `require_kubelet_certificate`, for a step that stops Pods which a later step starts. */
export const REQUIRE_KUBELET_CERTIFICATE: string = BASH.definition('require_kubelet_certificate');

/** Defines `stop_static_pods`, for Pods that must stay stopped even if the step fails. */
export function stopFunctions({ dataDir }: EtcdPlaces): string {
  const pids = BASH.definition('static_pod_pids', { data_dir: dataDirPattern(dataDir) });
  return `${pids}\n${BASH.definition('stop_static_pods')}`;
}

/** Defines `stop_for_restart`, which sets the shell's EXIT trap, and `start_static_pods`. */
export function restartFunctions(places: EtcdPlaces): string {
  const own = ['stop_for_restart', 'start_static_pods'].map((name) => BASH.definition(name));
  return [stopFunctions(places), REQUIRE_KUBELET_CERTIFICATE, PUT_BACK_MANIFESTS, ...own].join('\n');
}
