// fails
import { ClusterApp } from 'kvorum';
import { MachineConfig, MachineOs } from 'kvorum/machine';

const machine = new MachineConfig(new ClusterApp(), 'master01', { os: MachineOs.altContainer() });
machine.addKernelArguments({ shouldExist: ['quiet'] });
