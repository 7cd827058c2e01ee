# shellcheck shell=bash
# Source this before running a test.

# No test needs these certificates, and loading them slows the start of every Node.js process.
unset NODE_EXTRA_CA_CERTS

# On Node.js 18, every process preloads support/node_18.mjs.
if [[ $(node --version 2>/dev/null) == v18.* ]]; then
    node_18_support=$(realpath "$(dirname "${BASH_SOURCE[0]}")")/support/node_18.mjs
    export NODE_OPTIONS="--import=\"$node_18_support\" ${NODE_OPTIONS:-}"
fi
