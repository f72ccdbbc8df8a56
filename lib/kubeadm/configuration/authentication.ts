import type { Diagnostic } from '../../core/errors/diagnostic';
import { problem } from '../../core/errors/diagnostic';
import { toYaml } from '../../core/output/yaml';
import { extractCertificates } from '../../core/values/certificate';
import { CLUSTER } from '../facts/codes/cluster';
import { LIMITED_ANONYMOUS } from '../facts/kubernetes-facts';
import type { KubeadmProps } from '../props/kubeadm-props';
import type { OidcOptions } from '../props/oidc';

/** The API server's flag for an AuthenticationConfiguration. */
export const AUTHENTICATION_FLAG = 'authentication-config';

const FILE = '/etc/kubernetes/authentication/config.yaml';
/** Earlier versions have their own path, so that an upgrade adds a file and edits none that a running API server uses. */
const BETA_FILE = '/etc/kubernetes/authentication/oidc.yaml';
const HEALTH_PAGES = ['/livez', '/readyz', '/healthz'];

type AuthenticationProps = Pick<KubeadmProps, 'files' | 'kubernetesVersion' | 'oidc'>;

/** Whether the library gives the API servers a file that limits anonymous requests. */
export function limitsAnonymous(props: AuthenticationProps): boolean {
  return props.kubernetesVersion.isAtLeast(LIMITED_ANONYMOUS) && !hasOwnFile(props);
}

function hasOwnFile({ files = [] }: AuthenticationProps): boolean {
  return files.some(({ flag }) => flag === AUTHENTICATION_FLAG);
}

/** The AuthenticationConfiguration that the library writes. Undefined if none is needed, or the program has its own. */
export function authenticationFile(
  props: AuthenticationProps,
): { readonly path: string; readonly content: string } | undefined {
  const kind = 'AuthenticationConfiguration';
  const jwt = props.oidc && { jwt: [jwtAuthenticator(props.oidc)] };
  if (limitsAnonymous(props)) {
    // Load balancers and joining hosts check health without credentials. All other anonymous requests are rejected.
    const anonymous = { enabled: true, conditions: HEALTH_PAGES.map((path) => ({ path })) };
    return { path: FILE, content: toYaml({ apiVersion: 'apiserver.config.k8s.io/v1', kind, anonymous, ...jwt }) };
  }
  if (jwt === undefined || hasOwnFile(props)) return undefined;
  return { path: BETA_FILE, content: toYaml({ apiVersion: 'apiserver.config.k8s.io/v1beta1', kind, ...jwt }) };
}

function jwtAuthenticator(oidc: OidcOptions): object {
  const { issuerUrl, clientId, audiences = [clientId], ca, requiredClaims = {} } = oidc;
  const { usernameClaim = 'sub', usernamePrefix = 'oidc:', groupsClaim = 'groups', groupsPrefix = 'oidc:' } = oidc;
  const rules = Object.keys(requiredClaims)
    .sort()
    .map((claim) => ({ claim, requiredValue: requiredClaims[claim] }));
  return {
    issuer: {
      url: issuerUrl,
      audiences,
      ...(audiences.length > 1 && { audienceMatchPolicy: 'MatchAny' }),
      ...(ca !== undefined && { certificateAuthority: extractCertificates(ca).join('') }),
    },
    ...(rules.length > 0 && { claimValidationRules: rules }),
    claimMappings: {
      username: { claim: usernameClaim, prefix: usernamePrefix },
      groups: { claim: groupsClaim, prefix: groupsPrefix },
    },
  };
}

/** Reports `oidc` next to the program's own AuthenticationConfiguration. */
export function validateOidc(props: AuthenticationProps): readonly Diagnostic[] {
  if (props.oidc === undefined || !hasOwnFile(props)) return [];
  return [problem(CLUSTER.oidcWithOwnFile, 'distribution.oidc', `\`files\` has an entry for ${AUTHENTICATION_FLAG}`)];
}
