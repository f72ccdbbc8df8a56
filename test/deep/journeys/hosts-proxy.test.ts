/** A master with Debian 12 that reaches packages, downloads and images only through a proxy, as in how-to/air-gap.md. */
import { appendFileSync } from 'node:fs';
import { join } from 'node:path';

import { CI_RELEASE } from '../../judges/kubernetes/releases';
import { until } from '../../judges/run';
import {
  COMPANY_JUDGES,
  CompanyNetwork,
  FILE_SERVER,
  MIRROR,
  MIRROR_LOGIN,
  PARTNER_REGISTRY,
  PROXY_LOGIN,
} from '../../lab/company-network';
import { describeJourney } from '../../lab/describe-journey';
import { write } from '../../lab/files';
import { NUMBERS } from '../../lab/journey';

/** What Ubuntu's sudo has, so that it reads /etc/environment. */
const PAM_ENVIRONMENT = 'session required pam_env.so readenv=1 user_readenv=0\n';
const APT_UPDATE = 'rm -r /var/lib/apt/lists && apt-get update --error-on=any';

describeJourney('hosts-proxy', { judges: COMPANY_JUDGES }, (journey, { attached: step }) => {
  const { lab } = journey;
  const company = new CompanyNetwork(lab);
  const master = lab.host('master-0');

  const loginOf = (name: string, { username, password }: typeof PROXY_LOGIN): string => {
    write(join(journey.reader.project, 'secrets', name), `${password}\n`, 0o600);
    return `{ username: '${username}', password: SecretValue.fromFile('secrets/${name}') }`;
  };
  const trust = (name: string, certificates: string): void =>
    journey.edit(['parts: [', `parts: [new TrustedCa(${JSON.stringify({ name, certificates })}), `]);
  const apply = () => journey.reader.type("npx kvorum apply\ngit commit -am 'Change the cluster'");
  const startPod = (name: string, registry: string): Promise<string> => {
    const overrides = JSON.stringify({ spec: { tolerations: [{ operator: 'Exists' }] } });
    const image = `--image ${registry}/library/busybox:lab --image-pull-policy Always`;
    return journey.kubectl(`-n default run ${name} ${image} --overrides '${overrides}' -- sleep 3600`);
  };
  const runPod = async (name: string, registry: string): Promise<void> => {
    await startPod(name, registry);
    await journey.kubectl(`-n default wait pod/${name} --for=condition=Ready --timeout=3m`);
  };
  const openFilesOf = async (pod: string) =>
    Number(await journey.kubectl(`-n default exec ${pod} -- sh -c 'ulimit -Sn'`));
  const manifestsWithProxy = async () =>
    (await master.exec('grep -il _proxy /etc/kubernetes/manifests/* || true')).trim();

  step('installs a master whose login has the proxy too, without exempting the cluster', async () => {
    await company.start();
    await lab.addStockHosts({ 'master-0': NUMBERS['master-0'] }, { debian: '12' });
    const url = `http://${PROXY_LOGIN.username}:${PROXY_LOGIN.password}@${company.proxy}`;
    write(join(master.disk, 'etc/environment'), `http_proxy=${url}\nhttps_proxy=${url}\nHTTPS_PROXY=${url}\n`);
    appendFileSync(join(master.disk, 'etc/pam.d/sudo'), PAM_ENVIRONMENT);
    write(join(master.disk, 'etc/apt/sources.list'), `deb [trusted=yes] https://${FILE_SERVER}/debian/bookworm ./\n`);
    expect(await master.exec('sudo printenv https_proxy')).toBe(`${url}\n`);

    await journey.init(`--masters 1 --release ${CI_RELEASE}`);
    journey.edit(
      [/^/, "import { SecretValue } from 'kvorum';\nimport { TrustedCa } from 'kvorum/machine';\n"],
      ["debian({ release: '13' }),", "debian({ release: '12' }), parts: [],"],
      [/workers: \[.*\],/, ''],
    );
    trust('company', company.caOf(FILE_SERVER));
    journey.useSoftware(
      `release({ mirror: 'https://${FILE_SERVER}/release' })`,
      `containerdPackage({
        mirrors: ['registry.k8s.io', 'ghcr.io', 'docker.io'].map((registry) => ({
          registry,
          mirror: '${MIRROR}/' + registry,
          ca: ${JSON.stringify(company.caOf(MIRROR))},
          login: ${loginOf('mirror', MIRROR_LOGIN)},
          useProxy: true,
        })),
        proxy: { url: 'http://${company.proxy}', login: ${loginOf('proxy', PROXY_LOGIN)} },
      })`,
    );
    await journey.install();
    await journey.expectWorking(['master-0']);
    expect(await manifestsWithProxy()).toBe('');
  });

  step('runs an image that names the mirror', () => runPod('direct', MIRROR));

  step('lets apt use the proxy without the variables, and keeps its password from other users', async () => {
    expect(await master.exec(`env -i sh -c '${APT_UPDATE}'`)).toContain(FILE_SERVER);
    const read = `grep -rls ${PROXY_LOGIN.password} /etc /var/lib/kvorum; systemctl show containerd | grep ${PROXY_LOGIN.password}`;
    expect(await master.exec(`runuser -u ops -- sh -c '${read}' || true`)).toBe('/etc/environment\n');
  });

  step("keeps the package's higher limit for open files, and raises a lower one", async () => {
    const limit = () => master.exec('systemctl show -P LimitNOFILESoft containerd');
    expect(await limit()).toBe('infinity\n');
    // The units of containerd 2 have no such line.
    await master.exec('sed -i /^LimitNOFILE/d /lib/systemd/system/containerd.service && systemctl daemon-reload');
    expect(await limit()).toBe('1024\n');
    await master.exec('systemctl restart containerd');
    expect(await limit()).toBe('1048576\n');
    await runPod('limits', MIRROR);
    // The lab's hosts may be unable to exceed the hard limit of this machine.
    expect([1_048_576, Number(await master.exec('ulimit -Hn'))]).toContain(await openFilesOf('limits'));
  });

  step('delivers a later CA to the runtime', async () => {
    await startPod('untrusted', PARTNER_REGISTRY);
    await until('the pull fails', async () =>
      (await journey.kubectl('-n default describe pod untrusted')).includes('unknown authority'),
    );
    trust('partner', company.caOf(PARTNER_REGISTRY));
    await apply();
    await runPod('trusted', PARTNER_REGISTRY);
  });

  step('delivers a changed secret, but neither a stale one nor over an edit on the host', async () => {
    const PATH = '/etc/app-token';
    const file = `{ path: '${PATH}', contents: SecretValue.fromFile('secrets/token'), mode: 0o600 }`;
    const deliver = async (value: string, options = '') => {
      write(join(journey.reader.project, 'secrets/token'), `secret-${value}`, 0o600);
      const { code, stdout, stderr } = await journey.run(`npx kvorum apply --yes ${options}`);
      expect(stdout).toContain(PATH);
      expect(stdout + stderr).not.toMatch(/secret-(?:first|second|third|edited)/);
      return [code, (await master.exec(`cat ${PATH}`)).trim()];
    };
    journey.edit(['parts: [', `parts: [{ name: 'token', bind: (machine) => machine.addFile(${file}) }, `]);
    expect(await deliver('first')).toEqual([0, 'secret-first']);
    expect(await deliver('second')).toEqual([0, 'secret-second']);
    expect(await deliver('first')).toEqual([2, 'secret-second']);
    await master.exec(`echo secret-edited > ${PATH}`);
    // The final status check reports the edit.
    expect(await deliver('third')).toEqual([4, 'secret-edited']);
    expect(await deliver('third', '--overwrite-edits')).toEqual([0, 'secret-third']);
  });

  step('gives only the API server a proxy, in a runbook', async () => {
    journey.addProps(`apiServerProxy: { url: 'http://${company.proxy}' }`);
    await apply();
    expect(await manifestsWithProxy()).toBe('/etc/kubernetes/manifests/kube-apiserver.yaml');
    expect(await master.exec('cat /etc/kubernetes/manifests/*')).not.toContain(PROXY_LOGIN.password);
    expect(await openFilesOf('trusted')).toBeGreaterThan(1024);
  });

  step("installs a package through the login's proxy once the program has none", async () => {
    journey.edit([/proxy: \{ url.*\n/, ''], ["name: 'master-0',", "name: 'master-0', packages: ['ethtool'],"]);
    await apply();
    expect(await master.exec('command -v ethtool; apt-config dump Acquire::http::Proxy')).toBe('/usr/sbin/ethtool\n');
  });

  step('has sent no request for the cluster to the proxy', () => {
    expect(company.requestedHosts).toEqual([FILE_SERVER, MIRROR, PARTNER_REGISTRY]);
  });
});
