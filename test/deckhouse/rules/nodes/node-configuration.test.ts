import { ExistingObjects, NodeGroup, NodeGroupConfiguration } from '../../../../lib/deckhouse';
import type { Program } from '../outcome';
import { outcome } from '../outcome';

const SCRIPT = '#!/bin/bash\necho "{{ .nodeGroup.name }} ${A:-${B}}"\n';

const step =
  (fields: object = {}): Program =>
  (chart) => {
    new NodeGroup(chart, 'worker', { metadata: { name: 'worker' }, spec: { nodeType: 'Static' } });
    new NodeGroupConfiguration(chart, 'step', {
      metadata: { name: 'step.sh' },
      spec: { content: SCRIPT, nodeGroups: ['worker'], bundles: ['*'], ...fields },
    });
  };

describe('node configuration rules', () => {
  it.each<[string, Program, string]>([
    [
      'KV3821',
      step({ nodeGroups: ['worker', 'front'] }),
      'KV3821 spec.nodeGroups[1]: the node group "front" does not exist (front)',
    ],
    [
      'KV3822 for groups',
      step({ nodeGroups: ['*', 'worker'] }),
      'KV3822 spec.nodeGroups: `*` is listed together with names (*, worker)',
    ],
    [
      'KV3822 for families',
      step({ bundles: ['debian', '*'] }),
      'KV3822 spec.bundles: `*` is listed together with names (debian, *)',
    ],
    ['KV3823', step({ content: ' \n' }), 'KV3823 spec.content: the script is empty'],
    [
      'KV3826 for another interpreter',
      step({ content: '#!/usr/bin/python3\n' }),
      'KV3826 spec.content: the content is a script for another interpreter, but it is run as a bash script ("#!/usr/bin/python3")',
    ],
    [
      'KV3825',
      step({ content: '#!/bin/bash\n{{ if .a }\necho {{ end }}\n' }),
      'KV3825 spec.content: a template has no `}}` ("{{ if .a }")',
    ],
  ])('%s fires', (_what, program, expected) => {
    expect(outcome('KV38', program)).toEqual([expected]);
  });

  it.each<[string, Program]>([
    ['a bash script for one group', step()],
    ['all groups', step({ nodeGroups: ['*'], bundles: ['debian', 'astra'] })],
    ['the masters, whose group the platform makes', step({ nodeGroups: ['master'] })],
    ['another way to bash', step({ content: '#!/usr/bin/env bash\n' })],
    ['another shell', step({ content: '#!/bin/sh -e\n' })],
    ['commands alone', step({ content: 'sysctl -w vm.max_map_count=262144\n' })],
    ['a test', step({ content: '[ -f /etc/a ] && echo a\n' })],
    ['a test of bash', step({ content: '[[ -f /etc/a ]] && echo a\n' })],
    ['a group of commands', step({ content: '{\n  echo a\n}\n' })],
    ['a variable', step({ content: 'A=b\n' })],
    ['the command that does nothing', step({ content: ': > /tmp/a\n' })],
    ['a template', step({ content: '{{- if eq .runType "Normal" }}\necho a\n{{- end }}\n' })],
    [
      'a group that exists elsewhere',
      (chart) => {
        ExistingObjects.of(chart).addNodeGroup('front');
        step({ nodeGroups: ['front'] })(chart);
      },
    ],
  ])('%s passes', (_what, program) => {
    expect(outcome('KV38', program)).toEqual([]);
  });
});

describe('KV3826: a settings file in place of a script', () => {
  it.each([
    ['a TOML file', '[plugins]\n  [plugins."io.containerd.grpc.v1.cri".registry]\n'],
    ['a TOML file', '# containerd\n\nversion = 2\n'],
    ['a YAML file', 'apiVersion: v1\nkind: ConfigMap\n'],
    ['a YAML file', '---\na: b\n'],
    ['a YAML file', '- name: a\n'],
    ['a JSON file', '{\n  "a": 1\n}\n'],
    ['a JSON file', '["a"]\n'],
  ])('is found by its first line: %s', (language, content) => {
    expect(outcome('KV3826', step({ content }))).toEqual([
      expect.stringContaining(`KV3826 spec.content: the content is ${language}, but it is run as a bash script (`),
    ]);
  });

  it.each([
    ['registry-settings.yaml', 1],
    ['registry.toml', 1],
    ['registry.sh', 0],
    ['registry-yaml', 0],
  ])('is found by its name: %s', (name, findings) => {
    const program: Program = (chart) =>
      new NodeGroupConfiguration(chart, 'step', {
        metadata: { name },
        spec: { content: SCRIPT, nodeGroups: ['*'], bundles: ['*'] },
      });
    expect(outcome('KV3829', program).length).toBe(findings);
  });
});
