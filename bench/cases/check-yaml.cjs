// What js-yaml alone takes to read the same folder.
const { readdirSync, readFileSync } = require('node:fs');

require('./manifest-folder.cjs')((folder) => {
  const { loadAll } = require('js-yaml');
  const objects = readdirSync(folder).flatMap((name) => loadAll(readFileSync(`${folder}/${name}`, 'utf8')));
  if (objects.length !== 1000) throw new Error('the folder is not read');
});
