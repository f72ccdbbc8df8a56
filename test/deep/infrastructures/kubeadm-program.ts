import { SSH_KEY } from '../../machine/cloud-clusters';
import type { Project } from './project';

const LOCAL_STATE =
  "for (const code of ['KV7112', 'KV7124']) Findings.of(app).acknowledge(code, 'the state and the keys are those of the test');";
const SYSTEMS = {
  debian: {
    os: "MachineOs.debian({ release: '13' })",
    software: 'programs: KubernetesPrograms.release(), runtime: ContainerRuntime.containerdPackage()',
    balancers: 'BalancerPrograms.packages()',
  },
  ignition: {
    os: 'MachineOs.altContainer({ contains: { kubernetes: true, haproxy: true, keepalived: true } })',
    software: 'programs: KubernetesPrograms.inImage(), runtime: ContainerRuntime.crio()',
    balancers: 'BalancerPrograms.inImage()',
  },
};

/**
 * Writes the program of a kubeadm cluster without `phase`.
 *
 * @param type The class of the infrastructure.
 * @param props Its props, except for the system and the parts.
 */
export function writeKubeadmProgram(
  project: Project,
  system: keyof typeof SYSTEMS,
  type: 'LibvirtHosts' | 'YandexCloud',
  props: object,
): void {
  const { os, software, balancers } = SYSTEMS[system];
  project.writeProgram(
    ['kubeadm', 'machine', 'balancer', type === 'LibvirtHosts' ? 'libvirt' : 'yandex'],
    `const parts = [
      new TimeSync({ servers: ['ntp.example.org'] }),
      new LoginUser({ name: 'ops', admin: true, sshAuthorizedKeys: ['${SSH_KEY}'] }),
      new SudoRules({ name: 'ops', rules: [{ user: 'ops', commands: 'ALL', noPassword: true }] }),
    ];
    new MultiMasterCluster(app, 'lab', {
      replicas: 3,
      distribution: new Kubeadm({
        kubernetesVersion: KubernetesVersion.of('1.34.3'),
        secrets: ClusterSecrets.fromDirectory('secrets'),
        network: ClusterNetwork.flannel(),
        drainWatches: false,
        ${software},
      }),
      infrastructure: new ${type}({ ...${JSON.stringify(props)}, os: ${os}, parts }),
      endpoint: new NodeLocalEndpoint({ name: 'api.lab.internal', port: 8443, ca: Kubeadm.CA_FILE, programs: ${balancers} }),
    });
    ${type === 'YandexCloud' ? LOCAL_STATE : ''}`,
  );
}

/** A stand-in for ssh: the machines of these tests have no system that could answer. */
export const NO_ANSWER = '#!/bin/sh\necho "ssh: Connection refused" >&2\nexit 255\n';
