import { execFileSync } from 'node:child_process';
import { readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { ClusterApp } from 'kvorum';
import type { ExistingHostsProps } from 'kvorum';
import type { KeepalivedEndpointProps } from 'kvorum/balancer';
import { ClusterSecrets, ContainerRuntime, KubernetesPrograms } from 'kvorum/kubeadm';
import type { ContainerRuntimeOptions, KubeadmProps, RegistryMirror } from 'kvorum/kubeadm';

import { initSecrets } from '../../../../lib/tools/keygen/generate-secrets';
import type { Outcome } from '../../../judges/run';
import { run } from '../../../judges/run';
import { judge } from '../../../judges/shared';
import { debianCluster } from '../../../kubeadm/debian-cluster';
import { newFolder, removeFolder } from '../../../support/folders';

/** Mirrors of the registries that the cluster needs, on the server of the mock hosts. */
export function mirrors(mirror: Partial<RegistryMirror> = {}): Required<Pick<ContainerRuntimeOptions, 'mirrors'>> {
  const registries = ['registry.k8s.io', 'ghcr.io'];
  return { mirrors: registries.map((registry) => ({ registry, mirror: '10.77.0.1', plainHttp: true, ...mirror })) };
}

/** The hosts of mock-hosts.sh, with a program for them. Each run has new hosts. */
export class MockHosts {
  public readonly folder = newFolder();
  private runs = 0;

  public constructor() {
    initSecrets(this.path('secrets'), 'ECDSA-P256');
    const subject = ['-subj', '/CN=mirror', '-addext', 'subjectAltName=IP:10.77.0.1'];
    const key = ['-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:P-256', '-nodes', '-keyout', this.path('tls.key')];
    execFileSync(judge('openssl'), ['req', '-x509', ...key, ...subject, '-out', this.path('tls.crt')], {
      stdio: 'pipe',
    });
  }

  public path(name: string): string {
    return join(this.folder, name);
  }

  public read(name: string): string {
    return readFileSync(this.path(name), 'utf8');
  }

  /** Synthesizes the program, and runs bash with the functions of mock-hosts.sh. */
  public run(
    script: string,
    props: Partial<KubeadmProps> = {},
    hosts: Partial<ExistingHostsProps> = {},
    place: Partial<KeepalivedEndpointProps> = {},
  ): Promise<Outcome> {
    const output = this.path(`synth-${++this.runs}`);
    writeFileSync(this.path('requests'), '');
    const app = new ClusterApp({ outdir: join(output, 'dist'), kvorumOutdir: join(output, 'out'), lock: false });
    const usual = {
      secrets: ClusterSecrets.fromDirectory(this.path('secrets')),
      programs: KubernetesPrograms.release({ mirror: 'http://10.77.0.1/release' }),
      runtime: ContainerRuntime.containerdPackage(mirrors()),
    };
    debianCluster(app, { ...usual, ...props }, hosts, 3, place);
    app.synth();
    rmSync(this.path('out'), { force: true });
    symlinkSync(join(output, 'out'), this.path('out'));
    const namespaces = ['--net', '--mount', '--pid', '--fork', '--kill-child', '--mount-proc'];
    const env = { NODE: process.execPath, NFT: judge('nft') };
    return run('unshare', [...namespaces, 'bash', join(__dirname, 'mock-hosts.sh'), this.folder, script], { env });
  }

  public remove(): void {
    removeFolder(this.folder);
  }
}
