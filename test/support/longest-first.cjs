// Without times of earlier runs, jest begins with the largest files. A long suite in a small file would begin last, and then run alone.
const { dirname } = require('node:path');

const ofJest = { paths: [dirname(require.resolve('@jest/core', { paths: [require.resolve('jest')] }))] };
const { default: Sequencer } = require(require.resolve('@jest/test-sequencer', ofJest));

const LONGEST =
  /\/(?:runbooks-(?:etcd|deckhouse|life|refused)|scripts\/walk|etcd-backup|terraform-apply|install|readme)\.test\.ts$/;

module.exports = class LongestFirst extends Sequencer {
  sort(tests) {
    const sorted = [...super.sort(tests)];
    const isLong = ({ path }) => LONGEST.test(path);
    return [...sorted.filter(isLong), ...sorted.filter((test) => !isLong(test))];
  }
};
