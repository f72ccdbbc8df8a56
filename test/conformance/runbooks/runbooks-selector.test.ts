import { join } from 'node:path';

import { ApiServer, apiServerJudges } from '../../judges/kubernetes/apiserver';
import { must } from '../../judges/run';
import { describeConformance, judge } from '../../judges/shared';
import { crdsOf, schemaNeeds } from '../deckhouse/settings';

describeConformance(
  'a group that is scaled up for a new machine',
  { shared: schemaNeeds, judges: apiServerJudges },
  () => {
    let server: ApiServer;
    beforeAll(async () => {
      server = await ApiServer.start({ crds: crdsOf('v1.76') });
    });
    afterAll(() => server.stop());

    const OWN = { staticInstances: { labelSelector: { matchLabels: { role: 'new' } } } };

    it.each([
      ['master', {}, 'lost-machines.sh', 'do_group_has_room'],
      ['master', OWN, 'lost-machines.sh', 'do_group_has_room'],
      ['arbiter', {}, 'arbiter.sh', 'do_arbiter_has_room'],
    ])('%s with %j selects that machine, and no spare worker', async (group, spec, file, step) => {
      const items = [
        {
          apiVersion: 'deckhouse.io/v1',
          kind: 'NodeGroup',
          metadata: { name: group },
          spec: { nodeType: 'Static', ...spec },
        },
        ...['new', 'spare'].map((name, i) => ({
          apiVersion: 'deckhouse.io/v1alpha2',
          kind: 'StaticInstance',
          metadata: { name, labels: { role: name } },
          spec: { address: `10.0.0.1${i}`, credentialsRef: { kind: 'SSHCredentials', name: 'caps' } },
        })),
      ];
      const script = `kube() { '${judge('kubectl')}' --kubeconfig='${server.kubeconfig}' --cache-dir='${server.folder}' "$@"; }
source '${join(__dirname, '../../../lib/deckhouse/runbooks/steps', file)}'
managed=(old new) dead=new
{ kube delete nodegroups,staticinstances --all; kube create -f - <<< "$0"; ${step}; } >&2
labels=$(kube get nodegroup ${group} -o 'jsonpath={.spec.staticInstances.labelSelector.matchLabels}' | tr -d '{}"' | tr : =)
kube get staticinstances --selector="$labels" -o 'jsonpath={.items[*].metadata.name}'`;
      expect(await must('bash', ['-ec', script, JSON.stringify({ apiVersion: 'v1', kind: 'List', items })])).toBe(
        'new',
      );
    });
  },
);
