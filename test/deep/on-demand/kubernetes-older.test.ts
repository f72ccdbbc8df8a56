/** The tables of Kubernetes versions, compared with the binaries of the versions that are older than the one in CI. */
import { describeComponents, describeKubeadm } from '../../conformance/kubeadm/kubernetes-tables';
import { CI_MINOR, MINORS } from '../../judges/kubernetes/releases';

for (const minor of MINORS.filter((other) => other < CI_MINOR)) {
  describeComponents(minor);
  describeKubeadm(minor);
}
