/** The step of apply.sh with which an upgrade loads image archives. It needs root. */
import { describeConformance } from '../../../judges/shared';
import { silentStderr } from '../../../support/stderr';
import { MockHosts } from './mock-hosts';

silentStderr();

describeConformance('the image archives of an upgrade', { judges: ['nft', 'openssl'] }, () => {
  let hosts: MockHosts;
  beforeAll(() => void (hosts = new MockHosts()));
  afterAll(() => hosts.remove());

  it('are loaded once they exist, and nothing else is delivered or restarted', async () => {
    const { stdout } = await hosts.run(
      `make_member w1; stub w1 ctr 'echo "$*" >> /calls'
      stub w1 systemctl 'echo "$*" >> /calls' '[ "$1" != show ] || echo UnitFileState=enabled ActiveState=active'
      step() { PATH=$folder/bin:$PATH $folder/out/lab/apply.sh "$@" --runbook-step images w1; }
      step >&2 || step --check
      put w1 /var/lib/new.tar; step >&2; step --check
      on w1 'grep -E "start |new.tar" /calls; ls /etc/kvorum'`,
      { imageArchives: ['/var/lib/new.tar'] },
    );
    expect(stdout.trimEnd().split('\n')).toEqual([
      'w1: /etc/systemd/system/kvorum-images.service',
      'w1: unit kvorum-images.service',
      'start containerd.service',
      '--namespace k8s.io images import /var/lib/new.tar',
      'start kvorum-images.service',
      'pki',
    ]);
  });
});
