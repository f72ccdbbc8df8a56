#!/usr/bin/env python3
"""Prints the minimal objects that flannel needs in a cluster."""
import json

meta = {'name': 'flannel', 'namespace': 'kube-system'}
image = 'ghcr.io/flannel-io/flannel:v0.28.9'
cni = {'name': 'cbr0', 'cniVersion': '0.3.1', 'plugins': [
    {'type': 'flannel', 'delegate': {'hairpinMode': True, 'isDefaultGateway': True}}, {'type': 'portmap', 'capabilities': {'portMappings': True}}]}
host_paths = {'run': '/run/flannel', 'plugins': '/opt/cni/bin', 'networks': '/etc/cni/net.d'}
paths = {**host_paths, 'config': '/etc/kube-flannel'}


def container(name: str, image: str, command: list[str], mounts: list[str], **more: object) -> dict:
    return {'name': name, 'image': image, 'command': command, 'volumeMounts': [{'name': one, 'mountPath': paths[one]} for one in mounts], **more}


def field(name: str, path: str) -> dict:
    return {'name': name, 'valueFrom': {'fieldRef': {'fieldPath': path}}}


pod = {
    'hostNetwork': True, 'priorityClassName': 'system-node-critical', 'serviceAccountName': 'flannel', 'tolerations': [{'operator': 'Exists'}],
    'initContainers': [
        container('plugin', 'ghcr.io/flannel-io/flannel-cni-plugin:v1.9.1-flannel3', ['cp', '-f', '/flannel', '/opt/cni/bin/flannel'], ['plugins']),
        container('network', image, ['/opt/bin/install-conf', '/etc/kube-flannel/cni-conf.json', '/etc/cni/net.d/10-flannel.conflist'], ['networks', 'config'])],
    # --iface with the node's address: by default flannel takes the interface of the default route, and one of its addresses.
    'containers': [container('flannel', image, ['/opt/bin/flanneld', '--ip-masq', '--kube-subnet-mgr', '--iface=$(NODE_IP)'], ['run', 'config'],
                             securityContext={'capabilities': {'add': ['NET_ADMIN', 'NET_RAW']}},
                             env=[field('POD_NAME', 'metadata.name'), field('POD_NAMESPACE', 'metadata.namespace'), field('NODE_IP', 'status.hostIP')])],
    'volumes': [{'name': name, 'hostPath': {'path': path}} for name, path in host_paths.items()] + [{'name': 'config', 'configMap': {'name': 'flannel'}}],
}
rbac = 'rbac.authorization.k8s.io'
rules = {'pods': ['get'], 'nodes': ['get', 'list', 'watch'], 'nodes/status': ['patch']}
print(json.dumps({'apiVersion': 'v1', 'kind': 'List', 'items': [
    {'apiVersion': 'v1', 'kind': 'ServiceAccount', 'metadata': meta},
    {'apiVersion': rbac + '/v1', 'kind': 'ClusterRole', 'metadata': {'name': 'flannel'},
     'rules': [{'apiGroups': [''], 'resources': [resource], 'verbs': verbs} for resource, verbs in rules.items()]},
    {'apiVersion': rbac + '/v1', 'kind': 'ClusterRoleBinding', 'metadata': {'name': 'flannel'},
     'roleRef': {'apiGroup': rbac, 'kind': 'ClusterRole', 'name': 'flannel'}, 'subjects': [{'kind': 'ServiceAccount', **meta}]},
    {'apiVersion': 'v1', 'kind': 'ConfigMap', 'metadata': meta,
     'data': {'cni-conf.json': json.dumps(cni), 'net-conf.json': json.dumps({'Network': '10.244.0.0/16', 'Backend': {'Type': 'vxlan'}})}},
    {'apiVersion': 'apps/v1', 'kind': 'DaemonSet', 'metadata': meta,
     'spec': {'selector': {'matchLabels': {'app': 'flannel'}}, 'template': {'metadata': {'labels': {'app': 'flannel'}}, 'spec': pod}}},
]}))
