import { findClosest } from '../../core/errors/format';
import type { ModuleConfigSpec } from '../kinds/module-config';
import { MODULE_NAMES } from '../modules/module-names';
import type { ObjectView } from './engine/object-view';
import { objectRule, treeRule } from './engine/rule';

interface OwnModuleConfig {
  readonly spec: ModuleConfigSpec;
}

const KIND = ['ModuleConfig'];
const ALLOW_DISABLING = 'modules.deckhouse.io/allow-disabling';
const FORMER_ANNOTATION = 'modules.deckhouse.io/allow-disable';

/** What is lost with each module that Deckhouse disables only after a confirmation. */
const CONFIRMED: ReadonlyMap<string, string> = new Map([
  ['node-manager', 'it deletes all nodes of CloudEphemeral groups, and no group gets nodes any more'],
]);

/** What is lost if a disabled module needs a confirmation; undefined for all other modules. */
function lossOf({ name, fields: { spec } }: ObjectView<OwnModuleConfig>): string | undefined {
  return spec.enabled === false ? CONFIRMED.get(name) : undefined;
}

function isConfirmed({ annotations }: ObjectView<OwnModuleConfig>): boolean {
  return annotations[ALLOW_DISABLING] === 'true' || annotations[FORMER_ANNOTATION] === 'true';
}

export const SWITCHING_OFF_IS_CONFIRMED = objectRule<OwnModuleConfig>(
  {
    code: 'KV3414',
    level: 'error',
    title: 'a module is disabled without the confirmation that Deckhouse requires',
    explanation:
      'Without the annotation modules.deckhouse.io/allow-disabling: "true" Deckhouse refuses to disable a module ' +
      'if that destroys something. In 1.66 its name ends in allow-disable.',
    fix: `leave the module on; only if you intend this, add the annotation ${ALLOW_DISABLING}: "true"`,
    source: "Deckhouse's ModuleConfig webhook",
  },
  KIND,
  (view, report) => {
    const loss = lossOf(view);
    if (loss === undefined || isConfirmed(view)) return;
    report('spec.enabled', {
      message: `if ${view.name} is disabled, the cluster loses nodes: ${loss}`,
      given: 'false',
    });
  },
);

export const CONFIRMATION_FITS_THE_RELEASE = objectRule<OwnModuleConfig>(
  {
    code: 'KV3436',
    level: 'error',
    advice: true,
    title: 'the annotation that confirms disabling a module has another name in this release',
    explanation:
      'A patch of December 2024 renamed allow-disable to allow-disabling. With the wrong name, Deckhouse rejects the change.',
    fix: 'rename the annotation, or set both',
    source: "Deckhouse's ModuleConfig webhook",
  },
  KIND,
  (view, report) => {
    const { fields, annotations, release } = view;
    const [allowed, given] = release.has('allowDisablingAnnotation')
      ? [ALLOW_DISABLING, FORMER_ANNOTATION]
      : [FORMER_ANNOTATION, ALLOW_DISABLING];
    if (fields.spec.enabled !== false || !isConfirmed(view) || annotations[allowed] === 'true') return;
    report('metadata.annotations', { message: `${release.name} ignores the annotation ${given}`, given, allowed });
  },
);

export const LOSS_IS_MEANT = objectRule<OwnModuleConfig>(
  {
    code: 'KV3415',
    level: 'warning',
    title: 'disabling this module destroys something',
    explanation: 'With the annotation, Deckhouse disables the module and destroys what belongs to it.',
    fix: 'leave the module enabled, or acknowledge this warning if it is intended',
    source: "Deckhouse's module.yaml of node-manager",
  },
  KIND,
  (view, report) => {
    const loss = lossOf(view);
    if (loss === undefined || !isConfirmed(view)) return;
    report('spec.enabled', { message: `${view.name} is disabled: ${loss}`, given: 'false' });
  },
);

export const CONTROL_PLANE_IS_MANAGED = objectRule<OwnModuleConfig>(
  {
    code: 'KV3416',
    level: 'warning',
    title: 'the control plane is no longer managed',
    explanation:
      'Without control-plane-manager nothing renews certificates, updates the components of the control plane, adds masters ' +
      'to etcd or backs it up. Deckhouse counts it among its critical modules.',
    fix: 'leave the module on',
    source: "Deckhouse's module.yaml of control-plane-manager",
  },
  KIND,
  ({ name, fields: { spec } }, report) => {
    if (name !== 'control-plane-manager' || spec.enabled !== false) return;
    report('spec.enabled', { message: 'control-plane-manager is disabled', given: 'false' });
  },
);

export const MODULE_NAME_IS_MEANT = objectRule<OwnModuleConfig>(
  {
    code: 'KV3417',
    level: 'warning',
    title: 'a module name looks misspelled',
    explanation:
      'Settings of a module that does not exist have no effect. From 1.77 Deckhouse refuses to switch on an unknown ' +
      'module. Modules of your own are fine: acknowledge it, or name their `source`.',
    fix: 'correct the name; for a module of your own, name its source',
    source: "our own; Deckhouse's ModuleConfig webhook",
  },
  KIND,
  ({ name, fields: { spec } }, report) => {
    if (MODULE_NAMES.includes(name) || spec.source !== undefined) return;
    const guess = findClosest(name, MODULE_NAMES);
    if (guess === undefined) return;
    report('metadata.name', {
      message: `no known module is named ${name}`,
      given: name,
      fix: `did you mean ${guess}?`,
    });
  },
);

export const ONE_CNI = treeRule(
  {
    code: 'KV3426',
    level: 'error',
    advice: true,
    title: 'two CNI modules are switched on',
    explanation: 'Both set up the network of the same Pods. Nodes then have the interfaces and routes of either.',
    fix: 'switch on one of cni-cilium, cni-flannel and cni-simple-bridge',
    source: 'our own; newer releases refuse it',
  },
  (tree, report) => {
    const on = tree
      .of<OwnModuleConfig>('ModuleConfig')
      .filter(({ name, fields }) => name.startsWith('cni-') && fields.spec?.enabled === true);
    const [first] = on;
    const second = on.find(({ name }) => name !== first?.name);
    if (first === undefined || second === undefined) return;
    const details = {
      message: `two CNIs are enabled: ${first.name} and ${second.name}`,
      given: second.name,
      allowed: 'one CNI',
    };
    report(second.scope, 'spec.enabled', details, { scope: first.scope, property: 'spec.enabled' });
  },
);
