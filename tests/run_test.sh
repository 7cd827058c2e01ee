#!/usr/bin/env bash
# Runs one test: run_test.sh NAME COMMAND [ARG ...]
#
# - A sanitizer report from any process that the test starts fails it, whatever the test makes of that process.
# - A skip (exit status 77, a line that starts with "skipped:", a skip in node:test or Catch2, or a file without a test) is added to
#   the file $SAWT_SKIP_LOG, and fails the test when SAWT_STRICT_SKIPS=1.
# - SAWT_TEST_NEEDS names a variable that points to optional data. Without that variable the skip is expected.
# - SAWT_TEST_TOOLS lists the tools that the test needs. If one is missing, the test reports a skip that names it.
# - The argument {seed} becomes $SAWT_SEED, which defaults to 1. An argument such as {20/100} becomes 20, or 100 when
#   SAWT_FULL=1.
set -uo pipefail
name=$1
shift

log_skip() { printf '%s: %s\n' "$name" "$1" >>"${SAWT_SKIP_LOG:-/dev/null}"; }

if [ -n "${SAWT_TEST_NEEDS:-}" ] && [ -z "${!SAWT_TEST_NEEDS:-}" ]; then
    echo "skipped: $SAWT_TEST_NEEDS is not set"
    log_skip "expected, $SAWT_TEST_NEEDS is not set"
    exit 77
fi

export SAWT_SEED=${SAWT_SEED:-1}

command=()
for word in "$@"; do
    if [ "$word" = '{seed}' ]; then
        word=$SAWT_SEED
    elif [[ $word =~ ^\{([0-9]+)/([0-9]+)\}$ ]]; then
        if [ "${SAWT_FULL:-}" = 1 ]; then word=${BASH_REMATCH[2]}; else word=${BASH_REMATCH[1]}; fi
    fi
    command+=("$word")
done

top=$(dirname "${BASH_SOURCE[0]}")/..

# No test needs these certificates, and loading them slows the start of every Node.js process.
unset NODE_EXTRA_CA_CERTS

has_tool() {
    case $1 in
    postgresql) compgen -G "${SAWT_POSTGRES:-/usr/lib/postgresql/*/bin}/initdb" ;;
    translate-toolkit) /usr/bin/python3 -c 'import translate.storage' ;;
    npm-packages) [ -d "$top/web/node_modules/ajv" ] ;; # a build installs only those that it needs
    chromium) "$top/tests/browser/engines/find_browser" chromium ;;
    sshd | caddy | pebble) compgen -G "$top/build/public_host/usr/*bin/$1" ;; # ./dev unpacks these
    *) PATH=$PATH:/usr/sbin:$top/build/balancers/usr/sbin command -v "$1" ;;
    esac >/dev/null 2>&1
}
missing=()
for tool in ${SAWT_TEST_TOOLS:-}; do has_tool "$tool" || missing+=("$tool"); done
[ ${#missing[@]} -eq 0 ] || command=(sh -c "echo 'skipped: needs ${missing[*]}'; exit 77")

scratch=$(mktemp -d) || exit 1
trap 'rm -rf "$scratch"' EXIT
export XDG_DATA_HOME=$scratch/data # a command without --data must not find the user's own workshops
unset SAWT_DATA
export ASAN_OPTIONS=${ASAN_OPTIONS:-}:log_path=$scratch/report
export TSAN_OPTIONS=${TSAN_OPTIONS:-}:log_path=$scratch/report
export UBSAN_OPTIONS=${UBSAN_OPTIONS:-}:log_path=$scratch/report:print_stacktrace=1

"${command[@]}" 2>&1 | tee "$scratch/output"
status=${PIPESTATUS[0]}

sed -i 's/\x1b\[[0-9;]*m//g' "$scratch/output"

# node:test can exit with 0 although a hook failed.
if [ "$status" -eq 0 ] && grep -qaE '^ *✖ ' "$scratch/output"; then
    echo "$name: a test or hook failed"
    status=1
fi

# A browser test reports the checks that an engine cannot make.
while read -r line; do log_skip "expected, $line"; done < <(sed -n 's/^check skipped: //p' "$scratch/output")

skip_pattern='^ *skipped:|^(#|ℹ) (skipped|todo) [1-9]|^ℹ pass 0$|\) # (SKIP|TODO)|^test cases:.* skipped'
skip=$(grep -aE "$skip_pattern" "$scratch/output" | head -n 1)
if [ -n "$skip" ] || [ "$status" -eq 77 ]; then
    log_skip "unexpected, ${skip:-exit status 77}"
    if [ "${SAWT_STRICT_SKIPS:-}" = 1 ]; then
        echo "$name: a skip is a failure with SAWT_STRICT_SKIPS=1"
        status=1
    fi
fi

# A process that is killed during its leak check can leave a file with notes but no report.
for report in "$scratch"/report.*; do
    grep -qsE 'runtime error:|(ERROR|WARNING|FATAL|SUMMARY): [A-Za-z]*Sanitizer|Sanitizer.*(CHECK failed|fatal error)' "$report" || continue
    echo "$name: sanitizer report from process ${report##*.}"
    cat "$report"
    status=1
done

if [ "$status" -ne 0 ] && [ "$status" -ne 77 ]; then
    echo "$name failed with SAWT_SEED=$SAWT_SEED SAWT_FULL=${SAWT_FULL:-0}"
fi
exit "$status"
