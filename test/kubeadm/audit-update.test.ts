/** The recommended audit policy has changed since 0.5.0. Running clusters get it, but never in place of another runbook. */
import { AuditPolicy, AuditRule } from 'kvorum/audit';
import { KubernetesVersion } from 'kvorum/kubeadm';
import type { KubeadmProps } from 'kvorum/kubeadm';

import { recordedAudit } from '../../lib/kubeadm/changes/describe-cluster';
import type { Program } from '../cluster/changed-programs';
import { adopted, changed, outputOf } from '../cluster/changed-programs';
import { freshFolder } from '../support/folders';
import { silentStderr } from '../support/stderr';
import { hosts, kubeadm, lab } from './clusters';

const folder = freshFolder();
silentStderr();

const CURRENT = AuditPolicy.recommended();
const FORMER = CURRENT._formerly();
const DEBUG = { verb: 'patch', resource: 'pods', subresource: 'ephemeralcontainers', namespace: 'shop' };

function program(audit: AuditPolicy, props: Partial<KubeadmProps> = {}, infrastructure = {}): Program {
  return (app) =>
    void lab(app, kubeadm({ phase: 'steady', ...props }), { audit, infrastructure: hosts(infrastructure) });
}

function update(to: Program, from = FORMER) {
  const { app } = changed(to, adopted(program(from), folder()));
  const runbooks = Object.keys(JSON.parse(outputOf(app, 'lab/plan.json')).runbooks);
  const recorded = JSON.parse(outputOf(app, 'lab/shape.json')).clusters.lab.fields['kubeadm audit'].value;
  return { app, runbooks, recorded };
}

it('the body of a debug container is no longer logged', () => {
  expect([FORMER, CURRENT].map((policy) => policy.evaluate(DEBUG).level)).toEqual(['Request', 'Metadata']);
  expect(CURRENT.evaluate({ ...DEBUG, verb: 'create', subresource: 'exec' }).level).toBe('Request');
});

it('the former policy is the one in the locks of 0.5.0', () => {
  expect(recordedAudit(FORMER)).toBe('6135dcebfe08');
});

it.each([
  ['alone', {}],
  ['with other settings', { certSANs: ['api.example.org'] }],
])('is delivered %s', (_, props) => {
  const { app, runbooks, recorded } = update(program(CURRENT, props));
  expect([runbooks, recorded]).toEqual([['reconfigure-control-plane'], recordedAudit(CURRENT)]);
  expect(outputOf(app, 'lab/runbooks/reconfigure-control-plane.sh')).toContain(CURRENT.toYaml().trimEnd());
});

it.each([
  ['remove-nodes', {}, { workers: [] }],
  ['upgrade-kubernetes', { kubernetesVersion: KubernetesVersion.of('1.36.4') }, {}],
  ['harden-cluster', { hardening: true }, {}],
])('waits for %s, and is not recorded with it', (runbook, props, infrastructure) => {
  const { runbooks, recorded } = update(program(CURRENT, props, infrastructure));
  expect([runbooks, recorded]).toEqual([[runbook], recordedAudit(FORMER)]);
});

describe('with rules of the program', () => {
  const own = ({ rules }: AuditPolicy): AuditPolicy => AuditPolicy.of([AuditRule.none({ users: ['probe'] }), ...rules]);

  it('also waits', () => {
    expect(update(program(own(CURRENT), {}, { workers: [] }), own(FORMER)).runbooks).toEqual(['remove-nodes']);
  });

  it('does not wait if the program has changed them', () => {
    expect(update(program(own(CURRENT), {}, { workers: [] })).runbooks).toContain('reconfigure-control-plane');
  });
});
