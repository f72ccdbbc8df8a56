import { ApiObject } from 'cdk8s';

import type { ClusterContext } from '../roles/cluster-context';
import type { ClusterStep } from '../topology/cluster-step';
import type { ClusterPlan } from './cluster-plan';
import { applyScriptPath } from './installer/apply-script';
import { usesInstaller } from './installer/installed-hosts';

const READY = ['kubectl', 'wait', '--for=condition=Ready', '--timeout=30m'];

/** The steps that create the cluster: the hosts boot or are installed, and join. Then its objects are applied, if it has any. */
export function joinSteps(context: ClusterContext, plan: ClusterPlan): readonly ClusterStep[] {
  const { hosts, props } = plan;
  const folder = `files/${context.folder}`;
  const setUp: ClusterStep = usesInstaller(plan)
    ? {
        id: 'install',
        title: 'Install and join the hosts over SSH',
        where: 'workstation',
        run: [{ file: `${folder}/${applyScriptPath(plan)}` }],
      }
    : {
        id: 'boot',
        title: 'Boot each host with its own Ignition config, in any order',
        where: 'host',
        hosts: hosts.map(({ name }) => name),
        files: hosts.map(({ name }) => ({ file: `${folder}/hosts/${name}/${name}.ign` })),
        once: true,
      };
  return [
    {
      ...setUp,
      until:
        props.network.path === undefined && props.network.text === undefined
          ? { title: 'every host is a node; they become Ready once you have installed a Pod network' }
          : { title: 'every host is a node, and Ready', run: [...READY, ...hosts.map(({ name }) => `node/${name}`)] },
    },
    ...(context.chart.node.findAll().some((one) => ApiObject.isApiObject(one))
      ? [
          {
            id: 'apply',
            title: 'Apply the objects of the cluster',
            where: 'workstation' as const,
            applies: [context.chart.node.path],
          },
        ]
      : []),
  ];
}
