import { ClusterApp } from 'kvorum';
import { FileText, MachineConfig, MachineOs, SystemdCommand, SystemdUnit } from 'kvorum/machine';
import type { IMachine, IMachinePart } from 'kvorum/machine';

class Exporter implements IMachinePart {
  public readonly name = 'exporter';

  public bind(machine: IMachine): void {
    machine.addFile({
      path: '/etc/exporter.toml',
      mode: 0o600,
      contents: FileText.toml({ listen: `${machine.host}:9100`, collectors: ['cpu', 'disk'] }),
    });
    machine.addUnit(
      new SystemdUnit({
        name: 'exporter.service',
        enabled: true,
        unit: { After: ['network-online.target'], conditions: [{ test: 'PathExists', value: '/etc/exporter.toml' }] },
        service: {
          ExecStart: [SystemdCommand.of(['/opt/bin/exporter', '--title', '100% $HOME'])],
          Restart: 'always',
        },
        install: { WantedBy: ['multi-user.target'] },
      }),
    );
  }
}

const app = new ClusterApp();
const os = MachineOs.fedoraCoreOs({ ignition: '2.20.0' });
for (const host of ['a', 'b']) new MachineConfig(app, host, { os, parts: [new Exporter()] });
app.synth();
