/** The ports on which API servers, and the balancers in front of them, usually listen. */
export const TLS_PORTS: readonly number[] = [443, 6443, 8443];

// API servers before Kubernetes 1.20 served plain HTTP here.
const INSECURE_PORT = 8080;

/**
 * Whether a backend forwards to Kubernetes API servers. Ports 443 and 8443 are also those of ingress controllers, so
 * they need a second sign.
 *
 * @param checks The paths or the lines of its health checks.
 */
export function isApiBackend(name: string, ports: readonly number[], checks: readonly string[]): boolean {
  if (ports.some((port) => port % 10_000 === 6443)) return true;
  if (/api[-_]?server/i.test(name)) return !ports.includes(INSECURE_PORT);
  if (/ingress|http/i.test(name) || !ports.some((port) => TLS_PORTS.includes(port))) return false;
  return /(?:kube|k8s)\S{0,9}api|master|control/i.test(name) || checks.some((one) => /\/(?:livez|readyz)\b/.test(one));
}
