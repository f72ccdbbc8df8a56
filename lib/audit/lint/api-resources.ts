/** A resource of the Kubernetes API. */
export interface ApiResource {
  /** Whether its objects are in a namespace. */
  readonly namespaced: boolean;
  /** The verbs that the API server accepts for it. */
  readonly verbs: readonly string[];
  /** The verbs of its subresources, by their names. */
  readonly subresources: Readonly<Record<string, readonly string[]>>;
}

type Subresources = ApiResource['subresources'];

const FULL = ['get', 'list', 'watch', 'create', 'update', 'patch', 'delete', 'deletecollection'];
/** The verbs of most subresources. */
const PART = ['get', 'update', 'patch'];

function namespacedResource(subresources: Subresources = {}, verbs: readonly string[] = FULL): ApiResource {
  return { namespaced: true, verbs, subresources };
}

function clusterScoped(subresources: Subresources = {}, verbs: readonly string[] = FULL): ApiResource {
  return { namespaced: false, verbs, subresources };
}

/**
 * The resources that kube-apiserver itself serves, by group, as reported by Kubernetes 1.34. A conformance suite
 * compares them with the server's own list. Other groups belong to custom resources, which are not known here.
 */
export const API_RESOURCES: Readonly<Record<string, Readonly<Record<string, ApiResource>>>> = {
  '': {
    bindings: namespacedResource({}, ['create']),
    componentstatuses: clusterScoped({}, ['get', 'list']),
    configmaps: namespacedResource(),
    endpoints: namespacedResource(),
    events: namespacedResource(),
    limitranges: namespacedResource(),
    namespaces: clusterScoped({ finalize: ['update'], status: PART }, [
      'get',
      'list',
      'watch',
      'create',
      'update',
      'patch',
      'delete',
    ]),
    nodes: clusterScoped({ proxy: ['get', 'create', 'update', 'patch', 'delete'], status: PART }),
    persistentvolumeclaims: namespacedResource({ status: PART }),
    persistentvolumes: clusterScoped({ status: PART }),
    pods: namespacedResource({
      attach: ['get', 'create'],
      binding: ['create'],
      ephemeralcontainers: PART,
      eviction: ['create'],
      exec: ['get', 'create'],
      log: ['get'],
      portforward: ['get', 'create'],
      proxy: ['get', 'create', 'update', 'patch', 'delete'],
      resize: PART,
      status: PART,
    }),
    podtemplates: namespacedResource(),
    replicationcontrollers: namespacedResource({ scale: PART, status: PART }),
    resourcequotas: namespacedResource({ status: PART }),
    secrets: namespacedResource(),
    serviceaccounts: namespacedResource({ token: ['create'] }),
    services: namespacedResource({ proxy: ['get', 'create', 'update', 'patch', 'delete'], status: PART }),
  },
  'admissionregistration.k8s.io': {
    mutatingwebhookconfigurations: clusterScoped(),
    validatingadmissionpolicies: clusterScoped({ status: PART }),
    validatingadmissionpolicybindings: clusterScoped(),
    validatingwebhookconfigurations: clusterScoped(),
  },
  'apiextensions.k8s.io': {
    customresourcedefinitions: clusterScoped({ status: PART }),
  },
  'apiregistration.k8s.io': {
    apiservices: clusterScoped({ status: PART }),
  },
  apps: {
    controllerrevisions: namespacedResource(),
    daemonsets: namespacedResource({ status: PART }),
    deployments: namespacedResource({ scale: PART, status: PART }),
    replicasets: namespacedResource({ scale: PART, status: PART }),
    statefulsets: namespacedResource({ scale: PART, status: PART }),
  },
  'authentication.k8s.io': {
    selfsubjectreviews: clusterScoped({}, ['create']),
    tokenreviews: clusterScoped({}, ['create']),
  },
  'authorization.k8s.io': {
    localsubjectaccessreviews: namespacedResource({}, ['create']),
    selfsubjectaccessreviews: clusterScoped({}, ['create']),
    selfsubjectrulesreviews: clusterScoped({}, ['create']),
    subjectaccessreviews: clusterScoped({}, ['create']),
  },
  autoscaling: {
    horizontalpodautoscalers: namespacedResource({ status: PART }),
  },
  batch: {
    cronjobs: namespacedResource({ status: PART }),
    jobs: namespacedResource({ status: PART }),
  },
  'certificates.k8s.io': {
    certificatesigningrequests: clusterScoped({ approval: PART, status: PART }),
  },
  'coordination.k8s.io': {
    leases: namespacedResource(),
  },
  'discovery.k8s.io': {
    endpointslices: namespacedResource(),
  },
  'events.k8s.io': {
    events: namespacedResource(),
  },
  'flowcontrol.apiserver.k8s.io': {
    flowschemas: clusterScoped({ status: PART }),
    prioritylevelconfigurations: clusterScoped({ status: PART }),
  },
  'networking.k8s.io': {
    ingressclasses: clusterScoped(),
    ingresses: namespacedResource({ status: PART }),
    ipaddresses: clusterScoped(),
    networkpolicies: namespacedResource(),
    servicecidrs: clusterScoped({ status: PART }),
  },
  'node.k8s.io': {
    runtimeclasses: clusterScoped(),
  },
  policy: {
    poddisruptionbudgets: namespacedResource({ status: PART }),
  },
  'rbac.authorization.k8s.io': {
    clusterrolebindings: clusterScoped(),
    clusterroles: clusterScoped(),
    rolebindings: namespacedResource(),
    roles: namespacedResource(),
  },
  'resource.k8s.io': {
    deviceclasses: clusterScoped(),
    resourceclaims: namespacedResource({ status: PART }),
    resourceclaimtemplates: namespacedResource(),
    resourceslices: clusterScoped(),
  },
  'scheduling.k8s.io': {
    priorityclasses: clusterScoped(),
  },
  'storage.k8s.io': {
    csidrivers: clusterScoped(),
    csinodes: clusterScoped(),
    csistoragecapacities: namespacedResource(),
    storageclasses: clusterScoped(),
    volumeattachments: clusterScoped({ status: PART }),
    volumeattributesclasses: clusterScoped(),
  },
};

/** Verbs of requests for resources. */
export const RESOURCE_VERBS: readonly string[] = FULL;

/** Verbs of non-resource requests: the HTTP methods. */
export const PATH_VERBS: readonly string[] = [
  'get',
  'head',
  'post',
  'put',
  'patch',
  'delete',
  'options',
  'connect',
  'trace',
];
