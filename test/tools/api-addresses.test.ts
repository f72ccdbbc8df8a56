import { apiAddresses } from '../../lib/tools/kubeconfig/api-addresses';
import { parseMachineList } from '../../lib/topology/machine-list';

const MACHINES = `# KIND HOST ID ADDRESS PUBLIC_ADDRESS STATUS STACK
api - - - 198.51.100.1 - prod-network
master master-0 id-0 10.0.0.10 198.51.100.2 running prod-master-0
master master-1 id-1 10.0.0.11 - stopped prod-master-1
worker worker-0 id-2 10.0.0.20 198.51.100.3 running prod-workers
bastion of a later release
`;
const servers = (list: string) =>
  apiAddresses({}, ['10.0.0.10', '10.0.0.11'], parseMachineList(list)).map(({ server }) => new URL(server).hostname);

test("in a cloud, the load balancer is tried first, and the masters' changing addresses last", () => {
  expect(servers(MACHINES)).toEqual(['198.51.100.1', '10.0.0.10', '10.0.0.11', '198.51.100.2']);
});

test.each(['', 'api - - - $(reboot) - x\nmaster a b 10.0.0.10 evil.example running x\n'])(
  'a list of machines such as %j adds no address',
  (list) => expect(servers(list)).toEqual(['10.0.0.10', '10.0.0.11']),
);
