// Jest compiles every module again for each test file. This runtime does that once for each worker. Every test file
// still runs the modules in a context of its own, so no state is shared.
const { dirname } = require('node:path');
const { setFlagsFromString } = require('node:v8');
const { Script } = require('node:vm');

const ofJest = { paths: [dirname(require.resolve('@jest/core', { paths: [require.resolve('jest')] }))] };
const { default: Runtime } = require(require.resolve('jest-runtime', ofJest));

// V8 would drop the bytecode of functions that the last few files did not call.
setFlagsFromString('--no-flush-bytecode');

// In a context, each use of a global calls into Node, while a constant costs nothing. Tests replace Date and RegExp, so those stay.
const CONSTANT_GLOBALS = new Script(
  'const { Array, BigInt, Boolean, Error, JSON, Map, Math, Number, Object, Reflect, Set, String, Symbol, WeakMap, WeakSet } = globalThis;',
);

/** @type {Map<string, { source: string, script: Script }>} */
const compiled = new Map();

module.exports = class CachingRuntime extends Runtime {
  constructor(config, environment, ...rest) {
    super(config, environment, ...rest);
    CONSTANT_GLOBALS.runInContext(environment.getVmContext());
    // Jest has no option for this, so it depends on the version in package-lock.json.
    const parameters = this.executor.injectedModuleParameters.join(', ');
    /** @type {(source: string, filename: string) => Function | null} */
    this.executor.compile = (source, filename) => {
      if (compiled.get(filename)?.source !== source) {
        const script = new Script(`(function (${parameters}) {\n${source}\n})`, { filename, lineOffset: -1 });
        compiled.set(filename, { source, script });
      }
      const context = environment.getVmContext();
      return context === null ? null : compiled.get(filename).script.runInContext(context);
    };
  }
};
