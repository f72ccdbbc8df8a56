import { ClusterApp } from 'kvorum';

import { Environment } from './environment.js';
import { requireProductionBaseline } from './policy.js';

const app = new ClusterApp();

new Environment(app, 'dev', {
  replicas: 1,
  kubernetesVersion: '1.35',
  folderID: 'b1g0example0dev00000',
  networkID: 'enp0example0dev00000',
  maxWorkersPerZone: 1,
  costCenter: '4100',
});

const prod = new Environment(app, 'prod', {
  replicas: 3,
  kubernetesVersion: '1.34',
  folderID: 'b1g0example0prod0000',
  networkID: 'enp0example0prod0000',
  maxWorkersPerZone: 4,
  costCenter: '4200',
});
requireProductionBaseline(prod.cluster);

app.synth();
