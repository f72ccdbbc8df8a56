/** The tables of Kubernetes versions, compared with the binaries that CI has. test/deep covers the other versions. */
import { KUBERNETES } from '../../../lib/kubeadm/facts/kubernetes-facts';
import { CI_MINOR, RELEASES } from '../../judges/kubernetes/releases';
import { describeComponents, describeKubeadm } from './kubernetes-tables';

test('every supported minor version has a pinned release', () => {
  expect(Object.keys(RELEASES)).toEqual(Object.keys(KUBERNETES));
});

describeComponents(CI_MINOR);
describeKubeadm(CI_MINOR);
describeKubeadm(37);
