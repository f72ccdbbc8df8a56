import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';

import { loadAll } from 'js-yaml';
import { ClusterApp } from 'kvorum';

import { outputOf } from '../../cluster/changed-programs';
import { CLOUDS, inCloud, SECRET } from '../../deckhouse/clouds';
import { base64 } from '../../deckhouse/keys';
import { describeConformance } from '../../judges/shared';
import { freshFolder } from '../../support/folders';
import { silentStderr } from '../../support/stderr';
import { judgeCloud, judgeDhctl } from './settings';

describeConformance(
  "DhctlCloud's config.yml",
  { shared: ['upstream/deckhouse/providers/clouds', 'upstream/deckhouse/v1.76'] },
  () => {
    const folder = freshFolder();
    silentStderr();

    it.each(Object.entries(CLOUDS))('matches the schema of %s', (name, configuration) => {
      const app = new ClusterApp({ outdir: join(mkdtempSync(join(folder(), 'synth-')), 'dist') });
      inCloud(configuration)(app);
      app.synth();
      const [cluster, cloud] = loadAll(outputOf(app, 'prod/dhctl/config.yml')) as [object, { provider: object }];
      expect([judgeDhctl('v1.76', 'ClusterConfiguration', cluster), judgeCloud(name, cloud)]).toEqual([[], []]);
      expect(Object.values(cloud.provider)).toContain(name === 'dvp' ? base64(SECRET) : SECRET);
      expect(judgeCloud(name, { ...cloud, masterNodeGroup: {} })).not.toEqual([]);
    });
  },
);
