/** A real API server with the first master of a `ToyProject`, and the checkouts of its operators. */
import { existsSync } from 'node:fs';

import { ApiServer } from '../../judges/kubernetes/apiserver';
import { kubectl } from '../../judges/kubernetes/kubectl';
import { ToyProject } from './toy-project';

export const LOCK = 'kvorum.lock.json';

/** Runs kubectl, and kills the command that has called it before or after the call that matches a pattern. */
const KILLING_KUBECTL = `#!/bin/bash
if [[ "before $*" =~ $KILL_AT ]]; then kill -KILL $PPID; exit 1; fi
kubectl "$@" || exit
if [[ "after $*" =~ $KILL_AT ]]; then kill -KILL $PPID; fi
`;

/** The variables with which a run is killed at a call of kubectl, such as `before replace`. */
export function killedAt(project: ToyProject, pattern: string): object {
  project.write('killing-kubectl', KILLING_KUBECTL);
  return {
    KVORUM_KUBECTL: project.at('killing-kubectl'),
    KILL_AT: `^${pattern}`,
    KUBECONFIG: project.at('home/.kvorum/toy.conf'),
  };
}

export class ToyCluster {
  public static async start(...options: Parameters<typeof ApiServer.start>): Promise<ToyCluster> {
    const cluster = new ToyCluster(await ApiServer.start(...options));
    await cluster.addMaster(0);
    await cluster.admin('-n kube-system create configmap kube-root-ca.crt --from-literal=ca.crt=OUR-CA');
    return cluster;
  }

  private readonly projects: ToyProject[] = [];

  private constructor(public readonly server: ApiServer) {}

  /** Runs kubectl, which must succeed. */
  public async admin(line: string, input?: object): Promise<string> {
    const verdict = await kubectl(this.server.kubeconfig, line.split(' '), JSON.stringify(input));
    expect(verdict).toMatchObject({ accepted: true });
    return verdict.stdout;
  }

  public async addMaster(index: number): Promise<void> {
    const metadata = { name: `m${index}`, labels: { 'node-role.kubernetes.io/control-plane': '' } };
    const spec = { taints: [{ key: 'node-role.kubernetes.io/control-plane', effect: 'NoSchedule' }] };
    const status = { addresses: [{ type: 'InternalIP', address: `192.0.2.${index + 1}` }] };
    await this.admin('create -f -', { apiVersion: 'v1', kind: 'Node', metadata, spec, status });
  }

  /** The values of the program's ConfigMaps. */
  public async maps(): Promise<Record<string, string>> {
    const { items } = JSON.parse(await this.admin('get configmaps -o json'));
    return Object.fromEntries(items.map(({ metadata, data }: any) => [metadata.name, data.value]));
  }

  /** A new project. After the first, it is on another machine, and has the program and the lock of the first. */
  public checkout(): ToyProject {
    const [first] = this.projects;
    const project = new ToyProject(this.server.kubeconfig, first?.at('masters'));
    if (first !== undefined) pull(project, first);
    this.projects.push(project);
    return project;
  }

  /** Removes the projects, and what they have applied. */
  public async reset(): Promise<void> {
    this.projects.splice(0).forEach((project) => project.remove());
    await Promise.all([this.admin('delete configmaps --all'), this.admin('delete secrets --all --all-namespaces')]);
  }

  public async stop(): Promise<void> {
    this.projects.splice(0).forEach((project) => project.remove());
    await this.server.stop();
  }
}

/** Gives a project the program and the lock of another. */
export function pull(project: ToyProject, from: ToyProject): void {
  project.edit(JSON.parse(from.read('wish.json')));
  if (existsSync(from.at(LOCK))) project.write(LOCK, from.read(LOCK));
}
