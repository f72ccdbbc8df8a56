/** The lab itself: what hangs or is cut short must fail, and leave no process behind. */
import { existsSync, rmSync } from 'node:fs';
import { join } from 'node:path';

import { describeConformance } from '../../judges/shared';
import { Lab } from '../../lab/lab';
import { labJudges } from '../../lab/releases';
import { runOnTerminal } from '../../lab/terminal';

describeConformance('the lab', { judges: labJudges() }, () => {
  const lab = Lab.forSuite('lab');

  beforeAll(() => lab.up());
  afterAll(() => lab.down());

  it('returns what a command has shown on the terminal', async () => {
    expect(await runOnTerminal(lab, 'echo done', [])).toContain('done');
  });

  it('fails a command that hangs on the terminal', async () => {
    await expect(runOnTerminal(lab, 'sleep 600', [], { silence: 1000 })).rejects.toThrow('no output for 1 s');
  });

  it('cuts the power of a host that is still booting', async () => {
    await lab.addStockHosts({ m1: 11 });
    const host = lab.host('m1');
    const folder = `/proc/${host.pid}`;
    // The lab records the ID only when the boot is over.
    rmSync(join(host.folder, 'pid'));
    expect(existsSync(join(folder, 'root'))).toBe(true);
    await host.powerOff();
    expect(existsSync(join(folder, 'root'))).toBe(false);
  });
});
