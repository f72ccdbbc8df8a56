# --- ranks

# Findings are printed in this order: a cause comes before its possible effects. Each name becomes a constant with its position.
ranks=(
  # Whether the other findings can be trusted.
  RANK_OTHER_CLUSTER       # kubectl points to another cluster
  RANK_UNFINISHED_RUNBOOK  # the cluster is between two states
  RANK_SPLIT_BRAIN         # several etcd clusters, or an empty one
  RANK_OTHER_HOST          # a host belongs to another cluster
  RANK_UNCHECKED           # a check could not run

  # Causes on a host. They precede etcd, so that no master is replaced for a problem that can be fixed in place.
  RANK_DISK                # full or read-only
  RANK_CLOCK
  RANK_EXPIRED_CERTIFICATE
  RANK_MASTER_FILES        # files and services differ from what was delivered
  RANK_MASTER_KUBELET
  RANK_REQUIRED_FILE       # a flag names a missing file
  RANK_SHARED_FILE         # keys differ between the masters
  RANK_PKI_SECRET          # keys differ from Deckhouse's Secret
  RANK_STRAY_MANIFEST
  RANK_BLOCKED_PORT

  # etcd.
  RANK_DAMAGED_STATE       # etcd data differs, or an edit broke a manifest
  RANK_ETCD_BLOCKED        # an alarm or a wrong flag
  RANK_ETCD_PEER_URL
  RANK_ETCD_STALLED        # so slow that a member does not answer
  RANK_UNPLANNED_MEMBER
  RANK_JOINING_MASTER
  RANK_LOST_MASTER         # also a lost quorum

  # The control plane.
  RANK_COMPONENT_STATE     # starting, hung or edited
  RANK_ADMISSION           # a webhook, policy or quota rejects writes
  RANK_ADMIN_ACCESS
  RANK_API_SERVER
  RANK_BETWEEN_MASTERS     # important flags differ, or a peer is unreachable
  RANK_API_REQUESTS
  RANK_PERMISSIONS
  RANK_CONTROLLERS         # also the API extensions that block them
  RANK_MASTER_SERVICES     # load balancer, virtual IP, scheduler, controller manager

  # Nodes and workloads.
  RANK_NODE_PREREQUISITES  # the API endpoint, and a worker's files and services
  RANK_NODE                # not Ready, or unable to run Pods
  RANK_CLUSTER_SERVICES    # DNS, the Pod network, a slow etcd
  RANK_SYMPTOM             # usually follows from a problem above
  RANK_DEGRADED            # partial connectivity, or a change that is incomplete
  RANK_SCHEDULING          # labels, taints and cordons
  RANK_KUBELET_API         # kubectl logs and exec

  # Problems that do not affect the cluster yet.
  RANK_LATENT              # fails at the next reboot, join or renewal
  RANK_CLIENTS_UNCHECKED
  RANK_RUNNING_OUT         # disk space, etcd quota, certificate lifetime
  RANK_RETRIED             # failures that are retried automatically

  # Notes.
  RANK_POSSIBLE_CAUSE
  RANK_DIFFERENCE
  RANK_RISK
  RANK_OBSERVATION
  RANK_HOUSEKEEPING
  RANK_CORDONED
  RANK_BOOTSTRAP_FLAG
  RANK_ADDON_UNCHECKED
  RANK_WORKER_UNCHECKED
  RANK_FILES_UNCHECKED
)
for rank in "${!ranks[@]}"; do readonly "${ranks[rank]}=$rank"; done
