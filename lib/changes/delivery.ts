/**
 * What makes a change happen in a running cluster.
 *
 * - `manifest`: `kubectl apply` of the cluster's manifests.
 * - `network`: `kubectl apply` of the Pod network's manifest, which is not among the manifests that GitOps applies.
 * - `deletion`: deleting a Kubernetes object that the program no longer has. `kvorum apply` never does that.
 * - `host update`: the hosts' `apply.sh`, booting a new host, or whatever else joins a new node without a manifest.
 * - `node`: setting the labels and taints of a Node through the API.
 * - `stack`: the infrastructure's `apply.sh`, for Terraform stacks and libvirt machines.
 * - `interactive`: a step whose prompts the operator answers. Without a terminal, the change stays in the plan.
 * - `runbook`: the runbook that the change names.
 * - `person`: nothing automatic. The note and the command of the change say what to do.
 * - `none`: nothing has to happen, for example because the change only affects future machines.
 */
export type Delivery =
  | 'manifest'
  | 'network'
  | 'deletion'
  | 'host update'
  | 'node'
  | 'stack'
  | 'interactive'
  | 'runbook'
  | 'person'
  | 'none';
