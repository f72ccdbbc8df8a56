// The command, as a hook or a pipeline starts it.
require('./manifest-folder.cjs')((folder) => {
  process.argv.push('check', folder);
  require('../../build/cli/main.js');
});
