import { CONTROL_PLANE, MASTER } from '../../kinds/master-traits';
import { clusterConfiguration } from '../cluster-documents';
import type { ObjectView } from '../engine/object-view';
import { propertyAt } from '../engine/rendered-object';
import type { NodeGroupFields } from '../engine/rendered-tree';
import type { Report } from '../engine/rule';
import { objectRule, treeRule } from '../engine/rule';
import { mastersOf } from './quorum';

const KINDS = ['NodeGroup'];

function isMaster({ name }: ObjectView<NodeGroupFields>): boolean {
  return name === 'master';
}

export const MASTERS_ARE_DISRUPTED_BY_HAND = objectRule<NodeGroupFields>(
  {
    code: 'KV3311',
    level: 'error',
    advice: true,
    title: 'disruptions of the masters are not approved manually',
    explanation:
      'An update that disrupts two masters at once loses the quorum of etcd. With Manual, an operator ' +
      'approves them one by one. Without `disruptions` Deckhouse approves them automatically.',
    fix: 'set disruptions.approvalMode: Manual',
    source: "Deckhouse's documentation of NodeGroup; no webhook checks it",
  },
  KINDS,
  (view, report) => {
    const mode = view.fields.spec.disruptions?.approvalMode;
    if (!isMaster(view) || mode === 'Manual') return;
    report('spec.disruptions.approvalMode', {
      message: 'disruptions of the masters are not approved manually',
      given: mode ?? 'nothing, which means Automatic',
      allowed: 'Manual',
    });
  },
);

export const MASTERS_HAVE_THEIR_LABELS = objectRule<NodeGroupFields>(
  {
    code: 'KV3312',
    level: 'error',
    advice: true,
    title: 'the master group lacks the label of the control plane',
    explanation:
      'Deckhouse creates the group once and never corrects it. Without ' +
      'node-role.kubernetes.io/control-plane a new node does not get a control plane.',
    fix: 'add the label to nodeTemplate.labels',
    source: "Deckhouse's hook that creates the group",
  },
  KINDS,
  (view, report) => {
    if (isMaster(view)) reportLabel(view, CONTROL_PLANE, report);
  },
);

export const MASTERS_HAVE_THEIR_OLD_LABEL = objectRule<NodeGroupFields>(
  {
    code: 'KV3316',
    level: 'warning',
    title: 'the master group lacks the old label of the control plane',
    explanation:
      'Software that looks for masters by node-role.kubernetes.io/master does not find new ones. Deckhouse ' +
      'itself does not need the label, but writes it for such software.',
    fix: 'add the label to nodeTemplate.labels, or acknowledge this if nothing in the cluster looks for it',
    source: "Deckhouse's hook that creates the group",
  },
  KINDS,
  (view, report) => {
    if (isMaster(view)) reportLabel(view, MASTER, report);
  },
);

function reportLabel(view: ObjectView<NodeGroupFields>, key: string, report: Report): void {
  const value = view.fields.spec.nodeTemplate?.labels?.[key];
  if (value === '') return;
  const message = value === undefined ? `the label ${key} is missing` : `the label ${key} is not empty`;
  report('spec.nodeTemplate.labels', { message, fix: `add ${key}: ""` });
}

export const TYPE_FITS_THE_CLUSTER = treeRule(
  {
    code: 'KV3317',
    level: 'error',
    advice: true,
    title: 'a node group has a type that it cannot have in this cluster',
    explanation:
      'Masters are Static or CloudPermanent: machines that come and go cannot hold etcd. dhctl creates ' +
      'CloudPermanent machines from the configuration of a cloud, which a cluster of type Static does not have.',
    fix: 'make the group Static, or CloudPermanent in a cluster of type Cloud',
    source: "Deckhouse's hook that creates the group; the CRD accepts it",
  },
  (tree, report) => {
    const isStatic = clusterConfiguration(tree)?.fields.clusterType === 'Static';
    for (const group of tree.nodeGroups) {
      const { nodeType } = group.fields.spec;
      const property = propertyAt(group, 'spec.nodeType');
      if (isMaster(group) && nodeType === 'CloudEphemeral') {
        const message = 'the master group is CloudEphemeral, but short-lived machines cannot run etcd';
        report(group.scope, property, {
          message,
          given: nodeType,
          allowed: isStatic ? 'Static' : 'Static, CloudPermanent',
        });
      } else if (isStatic && nodeType === 'CloudPermanent') {
        report(group.scope, property, {
          message: `the group ${group.name} is CloudPermanent, but clusterType is Static`,
          given: nodeType,
          allowed: 'Static',
        });
      }
    }
  },
);

export const MASTERS_ARE_TAINTED = treeRule(
  {
    code: 'KV3313',
    level: 'warning',
    title: 'the master group lacks a NoSchedule taint',
    explanation:
      'Ordinary Pods then compete with etcd and the API server. With a single master there is no warning: Pods have ' +
      'nowhere else to run.',
    fix: 'add the taint node-role.kubernetes.io/control-plane with effect NoSchedule',
    source: "Deckhouse's hook that creates the group",
  },
  (tree, report) => {
    if (mastersOf(tree)?.count === 1) return;
    for (const { scope, fields } of tree.nodeGroups.filter((g) => g.own && isMaster(g))) {
      const taints = fields.spec.nodeTemplate?.taints ?? [];
      if (taints.some((t) => t.key === CONTROL_PLANE && t.effect === 'NoSchedule')) continue;
      report(scope, 'spec.nodeTemplate.taints', {
        message: 'ordinary Pods can run on the masters',
        fix: `add the taint ${CONTROL_PLANE} with effect NoSchedule`,
      });
    }
  },
);
