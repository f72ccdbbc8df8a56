// fails
import { App, TerraformStack } from 'cdktf';
import { ComputeInstance } from 'kvorum/yandex';

new ComputeInstance(new TerraformStack(new App(), 'lab'), 'machine', {
  name: 'Machine',
  resources: { cores: 2, memory: 4 },
  bootDisk: { diskId: 'epd1', initializeParams: { imageId: 'fd81' } },
  networkInterface: [{ subnetId: 'e9b1', ipAddress: '10.0.0' }],
});
