#!/bin/sh
# The lab's command line. Run it without arguments for its usage.
here=$(dirname "$(realpath "$0")")
exec node --require "$here/../../scripts/run-typescript.cjs" "$here/cli.ts" "$@"
