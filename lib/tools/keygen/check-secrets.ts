import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';

import { tidyPem } from '../../core/values/saved-text';
import { AUTHORITIES, BOOTSTRAP_TOKEN, ENCRYPTION_KEY, SERVICE_ACCOUNT } from '../../kubeadm/props/secrets/files';
import {
  authorityForm,
  chainForm,
  encryptionKeyForm,
  keyOfCertificateForm,
  keyOfPublicKeyForm,
  parseCertificate,
  publicKeyForm,
  tokenForm,
} from '../../kubeadm/props/secrets/forms';
import { decodeLoosely } from '../../yaml/bytes';

/** A CA that expires in fewer days than this is a problem, because all its clients need the renewed certificate. */
const FEWEST_DAYS = 90;
const RENEWAL = 'sign its certificate again with the same key and subject, and run `kvorum apply`';
const DAY = 86_400_000;

/** The result for a file. */
export interface SecretFileReport {
  readonly file: string;
  /** A description of its content; never a secret. */
  readonly says: string;
  /** Its problems. */
  readonly faults: readonly string[];
  /** A problem that affects only some clusters. */
  readonly warning?: string;
}

/** Checks every file in a secrets folder. */
export function checkSecrets(folder: string): readonly SecretFileReport[] {
  const texts = new Map<string, string | undefined>();
  const read = (file: string): string | undefined => {
    if (!texts.has(file)) texts.set(file, readPemFile(join(folder, file)));
    return texts.get(file);
  };
  const report = (file: string, form: (text: string) => string | undefined, says: string): SecretFileReport => {
    const text = read(file);
    if (text === undefined) return { file, says: '', faults: ['it is missing, or cannot be read'] };
    const expected = form(text);
    const faults = [
      ...(expected === undefined ? [] : [`expected ${expected}`]),
      ...findPermissionProblems(join(folder, file)),
    ];
    return { file, says, faults };
  };

  const owners = new Map<string, string>();
  const authorities = Object.values(AUTHORITIES).flatMap(({ certificate, key }) => {
    const text = read(certificate) ?? '';
    const { says, faults } = describeCertificate(text);
    const twin = claimPublicKey(owners, text, certificate);
    const shared =
      twin === undefined
        ? []
        : [`it has the same key as ${twin}: a certificate signed by one would be trusted by both`];
    const first = report(certificate, authorityForm, says);
    const chain = certificate === AUTHORITIES.kubernetesCa.certificate ? chainForm(text) : undefined;
    return [
      {
        ...first,
        ...(chain !== undefined && { warning: `expected ${chain}` }),
        faults: [...first.faults, ...faults, ...shared],
      },
      report(key, (value) => keyOfCertificateForm(value, text), `the key of ${certificate}`),
    ];
  });
  const { publicKey, privateKey } = SERVICE_ACCOUNT;
  return [
    ...authorities,
    report(publicKey, publicKeyForm, 'verifies tokens of service accounts'),
    report(privateKey, (value) => keyOfPublicKeyForm(value, read(publicKey) ?? ''), `the key of ${publicKey}`),
    report(BOOTSTRAP_TOKEN, (value) => tokenForm(value.trim()), 'lets machines join'),
    ...[ENCRYPTION_KEY, ...laterKeys(folder)].map((file) =>
      report(file, (value) => encryptionKeyForm(value.trim()), 'encrypts Secrets in etcd'),
    ),
  ];
}

/** The keys that rotations have added. */
function laterKeys(folder: string): readonly string[] {
  try {
    return readdirSync(folder)
      .filter((name) => /^encryption-key-\d+$/.test(name))
      .sort();
  } catch {
    // If the folder cannot be read, each file reports its own problem.
    return [];
  }
}

/** Describes the subject and the validity period of a certificate. */
function describeCertificate(pem: string): Pick<SecretFileReport, 'says' | 'faults'> {
  const certificate = parseCertificate(pem);
  if (certificate === undefined) return { says: '', faults: [] };
  const end = new Date(certificate.validTo);
  const days = Math.floor((end.getTime() - Date.now()) / DAY);
  const until = `until ${end.toISOString().slice(0, 10)}`;
  const problem = days < 0 ? 'this CA has expired' : `this CA expires in ${days} days`;
  return {
    says: `${certificate.subject.replace(/\n/g, ', ')}, ${until}`,
    faults: days < FEWEST_DAYS ? [`${problem}: ${RENEWAL}`] : [],
  };
}

/** The file of a previously checked certificate that has the same key. */
function claimPublicKey(owners: Map<string, string>, pem: string, file: string): string | undefined {
  const certificate = parseCertificate(pem);
  if (certificate === undefined) return undefined;
  const key = certificate.publicKey.export({ type: 'spki', format: 'pem' });
  const twin = owners.get(key);
  owners.set(key, twin ?? file);
  return twin;
}

function findPermissionProblems(path: string): readonly string[] {
  // Windows does not have these modes.
  if (process.platform === 'win32') return [];
  return (statSync(path).mode & 0o077) === 0 ? [] : ['others can read it: chmod 600'];
}

function readPemFile(path: string): string | undefined {
  try {
    return statSync(path).isFile() ? tidyPem(decodeLoosely(readFileSync(path))) : undefined;
  } catch {
    return undefined;
  }
}
