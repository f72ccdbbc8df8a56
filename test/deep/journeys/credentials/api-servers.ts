/** Changes that restart the API servers one at a time. */
import { join } from 'node:path';

import { OidcIssuer } from '../../../judges/oidc-issuer';
import { until } from '../../../judges/run';
import type { Step } from '../../../lab/describe-journey';
import { MASTERS } from '../../../lab/journey';
import type { Journey } from '../../../lab/journey';
import { inNamespace } from '../../../lab/network';
import { onCall } from '../../../lab/on-call';

/** What kubectl prints for each API server, without repetitions. */
export async function askEachApiServer(journey: Journey, args: string): Promise<readonly string[]> {
  const ask = (name: string) => journey.run(`kubectl --server https://${journey.lab.host(name).address}:6443 ${args}`);
  return [...new Set((await Promise.all(MASTERS.map(ask))).map(({ stdout }) => stdout.trim()))];
}

export function changeApiServers(journey: Journey, step: Step): void {
  const { lab } = journey;
  const askEach = (args: string) => askEachApiServer(journey, args);
  /** It ends with the lab's network. */
  let issuer: OidcIssuer;

  async function waitForLogins(): Promise<void> {
    const token = issuer.token({ aud: 'kubernetes', sub: 'reader' });
    const whoami = `--kubeconfig /dev/null --certificate-authority kvorum.out/prod/ca.crt --token ${token} auth whoami`;
    await until('all accept the token', async () =>
      (await askEach(whoami)).every((one) => one.includes('oidc:reader')),
    );
  }

  step('adds OIDC, certificate names and an audit policy, although apply is killed', async () => {
    const { gateway, namespace } = lab.network;
    issuer = await OidcIssuer.start(join(lab.folder, 'issuer'), gateway, ['ip', ...inNamespace(namespace)]);
    const byNewName = '--tls-server-name=tunnel.example.org get --raw /livez 2> /dev/null || echo refused';
    expect(await askEach(byNewName)).toEqual(['refused']);
    journey.addProps(`oidc: ${JSON.stringify({ issuerUrl: issuer.url, clientId: 'kubernetes', ca: issuer.ca })}`);
    journey.addProps("certSANs: ['tunnel.example.org', '203.0.113.7']");
    journey.edit(
      [/^/, "import { AuditPolicy, AuditRule } from 'kvorum/audit';\n"],
      ['distribution:', 'audit: AuditPolicy.of([AuditRule.metadata()]),\ndistribution:'],
    );
    await journey.killAt('reconfigure-control-plane', 'certificate-master-1');
    await journey.apply();
    expect(await askEach(byNewName)).toEqual(['ok']);
    expect(await lab.execOn(MASTERS, 'grep -c level /etc/kubernetes/audit/policy.yaml')).toEqual(['1', '1', '1']);
    await waitForLogins();
    await journey.expectWorking();
  });

  step.attached('rolls back an edit that stops the API server, before it reaches another master', async () => {
    const others = () => lab.execOn(MASTERS.slice(1), 'pgrep -x kube-apiserver');
    const before = await others();
    // The API server rejects the issuer of its own service accounts.
    journey.edit([issuer.url, 'https://kubernetes.default.svc.cluster.local']);
    const shown = await journey.reader.type('! npx kvorum apply');
    expect(shown).toMatch(/master-0 was not ready.*rolled back, and is ready again/);
    const log = await lab.host('master-0').exec('cat /var/lib/kvorum/failed-api-server.log');
    expect(log).toContain('disallowed issuers');
    expect(await others()).toEqual(before);
    await waitForLogins();
    // The kubelet uses its own host's API server, so the Node becomes Ready only after it.
    await onCall(journey).healthy();
  });

  step('matches the program once the edit is reverted', async () => {
    await journey.reader.type('git checkout cluster.ts\nnpx kvorum apply');
    await journey.expectWorking();
  });
}
