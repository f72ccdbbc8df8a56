import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import { ClusterApp } from 'kvorum';
import { AuditPolicy } from 'kvorum/audit';

import { edit } from '../../cluster/changed-programs';
import { run } from '../../judges/run';
import { describeConformance, judge } from '../../judges/shared';
import { byHand, SETTINGS } from '../../kubeadm/existing-clusters';

describeConformance('the configuration of an existing kubeadm cluster', { judges: ['kubeadm-1.34'] }, () => {
  it('is valid with every setting, and kubeadm generates manifests from it', async () => {
    const app = ClusterApp.forTesting();
    byHand(SETTINGS, { audit: AuditPolicy.recommended() })(app);
    app.synth();
    const file = join(app.kvorumOutdir, 'prod/kubeadm/kubeadm-config.yaml');
    // Otherwise kubeadm looks for the address and the runtime of this machine.
    const host = {
      apiVersion: 'kubeadm.k8s.io/v1beta4',
      kind: 'InitConfiguration',
      localAPIEndpoint: { advertiseAddress: '10.0.0.10' },
      nodeRegistration: { name: 'cp0', criSocket: 'unix:///none' },
    };
    edit(file, (text) => `${text}---\n${JSON.stringify(host)}\n`);
    expect(await run(judge('kubeadm-1.34'), ['config', 'validate', '--config', file])).toMatchObject({ code: 0 });

    const phase = ['init', 'phase', 'control-plane', 'apiserver', '--dry-run', '--config', file];
    expect(await run('env', [`KUBEADM_INIT_DRYRUN_DIR=${app.outdir}`, judge('kubeadm-1.34'), ...phase])).toMatchObject({
      code: 0,
    });
    const manifest = readFileSync(join(app.outdir, 'kube-apiserver.yaml'), 'utf8');
    expect(manifest.match(/--service-account-issuer=/g)).toHaveLength(2);
    expect(manifest).toContain('mountPath: /etc/kubernetes/audit/policy.yaml');
  });
});
