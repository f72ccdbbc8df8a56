import { App } from 'cdk8s';
import { MultiMasterCluster } from 'kvorum';

const app = new App();
for (const replicas of [1, 3, 5, 7] as const) new MultiMasterCluster(app, 'prod', { replicas });

// @ts-expect-error 2 masters tolerate no loss
new MultiMasterCluster(app, 'prod', { replicas: 2 });
// @ts-expect-error 4 masters tolerate as many losses as 3
new MultiMasterCluster(app, 'prod', { replicas: 4 });
// @ts-expect-error the number of masters is required
new MultiMasterCluster(app, 'prod', {});
// @ts-expect-error a number that is not a literal may be even
new MultiMasterCluster(app, 'prod', { replicas: Number('3') });
// @ts-expect-error a string is not a number
new MultiMasterCluster(app, 'prod', { replicas: '3' });
// @ts-expect-error null is not a number
new MultiMasterCluster(app, 'prod', { replicas: null });
