/** Which failures of a dry run another object of the same change explains. */
import { findDependency, parseFailure } from '../../lib/tools/drift/server-trial';

const object = (kind: string, name: string, namespace = 'shop') => ({
  apiVersion: 'v1',
  kind,
  metadata: { name, namespace },
});
const DENIED = 'admission webhook "check.example.com" denied the request: ';
const WEBHOOK = { ...object('ValidatingWebhookConfiguration', 'a'), webhooks: [{ name: 'check.example.com' }] };
const POD = 'pods "web" is forbidden: ';

it.each([
  [`${DENIED}the 'web' module not found`, object('ModuleSource', 'own'), true],
  [`${DENIED}web.typo is a forbidden property`, object('ModuleSource', 'own'), false],
  [`${DENIED}the taint is not in ModuleConfig "global".`, object('ModuleConfig', 'global'), true],
  [`${DENIED}no`, object('ModuleConfig', 'check'), false],
  [`${DENIED}no`, WEBHOOK, true],
  [`${POD}serviceaccount "web" not found`, object('ServiceAccount', 'web'), true],
  [`${POD}violates PodSecurity`, object('ServiceAccount', 'web'), false],
  [`${POD}violates PodSecurity`, object('Namespace', 'shop'), true],
  [`${POD}violates PodSecurity`, object('Namespace', 'other'), false],
  [`${POD}maximum cpu usage is 1`, object('LimitRange', 'limits'), true],
  [`${POD}maximum cpu usage is 1`, object('LimitRange', 'limits', 'other'), false],
  ['The Pod "web" is invalid: spec.volumes: Invalid value: "shop"', object('Namespace', 'shop'), false],
])('%s, next to %j: %s', (reason, other, isExplained) => {
  const rejected = object('Pod', 'web');
  expect(findDependency(rejected, parseFailure(reason), [rejected, other])).toBe(isExplained ? other : undefined);
});

it("takes the cause from the server's reason, not from a warning or the object's own text", () => {
  const stderr = `Warning: failed calling webhook\nerror when applying patch:\n{"a":"failed calling webhook"}\nfor: "STDIN": ${DENIED}no\n`;
  expect(parseFailure(stderr)).toEqual({ cause: 'denied', reason: `${DENIED}no` });
  expect(parseFailure('there was no answer within 60 s').cause).toBe('no verdict');
});
