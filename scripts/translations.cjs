// A Russian page begins with the digest of the English page that it translates.
//   node scripts/translations.cjs docs/ru/PAGE.md...   records that these pages are up to date
const { createHash } = require('node:crypto');
const { readFileSync, writeFileSync } = require('node:fs');

const STAMP = /^<!-- translates \w+ -->\n/;

function stampOf(english) {
  return `<!-- translates ${createHash('sha256').update(english).digest('hex').slice(0, 12)} -->\n`;
}

/** Whether the English text has changed since it was translated. Generated pages have no stamp, and never lag. */
function lags(russian, english) {
  return STAMP.test(russian) && !russian.startsWith(stampOf(english));
}

module.exports = { lags };

if (require.main === module) {
  for (const path of process.argv.slice(2)) {
    if (!path.startsWith('docs/ru/')) throw new Error(`${path} is not a page below docs/ru/`);
    const english = readFileSync(path.replace('docs/ru/', 'docs/'), 'utf8');
    writeFileSync(path, stampOf(english) + readFileSync(path, 'utf8').replace(STAMP, ''));
  }
}
