import { writeFileSync } from 'node:fs';

import { Butane } from 'kvorum/machine';

const { json, report } = Butane.transpile(
  `variant: fcos
version: 1.5.0
storage:
  files:
    - path: /etc/hostname
      mode: 644
      contents:
        inline: node-1
`,
  { compress: 'never', pretty: true },
);
if (json !== undefined) writeFileSync('node-1.ign', json);
process.stderr.write(report.pretty({ file: 'node-1.bu' }));
