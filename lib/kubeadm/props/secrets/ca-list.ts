import { SecretValue } from '../../../core/secrets/secret-value';
import { SIGNING_CA_FILE } from '../../facts/paths';
import type { ClusterSecrets } from './cluster-secrets';
import { AUTHORITIES } from './files';
import { withoutChainForm } from './forms';

/** The certificates of the CAs that a cluster uses, by their files in the secrets folder. An external etcd has its own CA. */
export function caCertificates(secrets: ClusterSecrets, hasEtcd: boolean): ReadonlyMap<string, SecretValue> {
  const names = ['kubernetesCa', 'frontProxyCa', ...(hasEtcd ? (['etcdCa'] as const) : [])] as const;
  return new Map(names.map((name) => [AUTHORITIES[name].certificate, secrets[name].certificate]));
}

/** The cluster's own CA, without the chain that may follow it. */
export function signingCertificate({ kubernetesCa }: ClusterSecrets): SecretValue {
  return SecretValue.combine([kubernetesCa.certificate], ([pem = '']) =>
    pem.replace(/(?<=-END CERTIFICATE-----)[^]*/, '\n'),
  );
}

/** Adds a check that the CAs of etcd and of the front proxy have no chain. Their whole files are trusted for clients. */
export function withSingleCas(secrets: ClusterSecrets): ClusterSecrets {
  const check = ({ certificate, key }: ClusterSecrets['etcdCa']): ClusterSecrets['etcdCa'] => ({
    certificate: certificate.checked(withoutChainForm),
    key,
  });
  return { ...secrets, etcdCa: check(secrets.etcdCa), frontProxyCa: check(secrets.frontProxyCa) };
}

/** What runbooks read: a line for each certificate, with its path in kubeadm's folder and its content in base64. */
export function listCaCertificates(secrets: ClusterSecrets, hasEtcd: boolean): SecretValue {
  const certificates = new Map([...caCertificates(secrets, hasEtcd), [SIGNING_CA_FILE, signingCertificate(secrets)]]);
  const names = [...certificates.keys()].map((file) => file.replace(/^.*pki\//, ''));
  const encoded = [...certificates.values()].map((certificate) => certificate.base64());
  return SecretValue.combine(encoded, (values) => values.map((value, i) => `${names[i]} ${value}\n`).join(''));
}
