import * as nodeModule from 'node:module';

// Node 22 and later can keep compiled code for the next run, which then starts sooner.
const { enableCompileCache } = nodeModule as { enableCompileCache?: (folder: string) => void };
enableCompileCache?.('node_modules/.cache/compiled');
