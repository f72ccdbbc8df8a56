import { Chart } from 'cdk8s';
import type { ClusterApp } from 'kvorum';
import { DeckhouseRelease } from 'kvorum/deckhouse';
import type { IMachinePart } from 'kvorum/machine';
import { MachineConfig, MachineOs } from 'kvorum/machine';

/** A program around one public class, of which a test changes the props. */
export interface Program {
  /** The class, and what is special when there are several programs for it. */
  readonly name: string;
  /** Props that are accepted, recreated each time. */
  readonly props: () => any;
  /** What the class needs to be there. */
  readonly around: (app: ClusterApp) => any;
  /** Makes it. */
  readonly make: (around: any, props: any) => unknown;
  /** Whether `make` takes the props apart, so that nothing else can are in place of all of them. */
  readonly isTakenApart?: boolean;
}

/** A program of which `make` takes the props apart. */
export function takenApart(program: Program): Program {
  return { ...program, isTakenApart: true };
}

export const RELEASE = DeckhouseRelease.V1_76;

/** A program around something that is in the app itself. */
export function inApp(name: string, props: () => unknown, make: (app: ClusterApp, props: any) => unknown): Program {
  return { name, props, around: (app) => app, make };
}

/** A program around an object of a chart, in which others may be before it. */
export function inChart(
  name: string,
  props: () => unknown,
  make: (chart: Chart, props: any) => unknown,
  others: (chart: Chart) => unknown = () => undefined,
): Program {
  const around = (app: ClusterApp): Chart => {
    const chart = new Chart(app, 'chart');
    RELEASE.setFor(chart);
    others(chart);
    return chart;
  };
  return { name, props, around, make };
}

/** A program around machine configs of three operating systems. */
export function onMachines(
  name: string,
  props: () => unknown,
  make: (config: MachineConfig, props: any) => unknown,
): Program {
  const around = (app: ClusterApp): readonly MachineConfig[] =>
    [MachineOs.altContainer(), MachineOs.fedoraCoreOs({ butane: '1.5.0' }), MachineOs.flatcar({ butane: '1.1.0' })].map(
      (os, i) => new MachineConfig(app, `host${i}`, { os }),
    );
  return {
    name,
    props,
    around,
    make: (configs: readonly MachineConfig[], given) => configs.forEach((config) => make(config, given)),
  };
}

/** A program around a part of a machine. */
export function part(Part: new (props: any) => IMachinePart, props: () => unknown): Program {
  return onMachines(Part.name, props, (config, given) => config.add(new Part(given)));
}

/** A program around a part that only images like Fedora CoreOS can have. */
export function onFedoraCoreOs(Part: new (props: any) => IMachinePart, props: () => unknown): Program {
  return inApp(Part.name, props, (app, given) => {
    const os = MachineOs.fedoraCoreOs({ butane: '1.5.0' });
    return new MachineConfig(app, 'host0', { os, parts: [new Part(given)] });
  });
}
