# shellcheck shell=bash disable=SC2154,SC2317 # packaging/dependencies.sh has the lists of packages; `check` and `run-phase` call functions by name
# ./dev test: the checks, their order and the summary.

test_preset=${SAWT_TEST_PRESET:-test} # the build for the tiers basic and extended

# --- the checks ---------------------------------------------------------------------------------------------------

# check NAME COMMAND...: goes on after a failure, so that one run lists them all.
check() {
    local name=$1 began=$SECONDS
    shift
    say "-- $name"
    "$@" || failed_checks+=("$name")
    say "   $((SECONDS - began)) s"
}

report_checks() {
    [ ${#failed_checks[@]} -gt 0 ] || return 0
    printf 'failed: %s\n' "${failed_checks[@]}"
    return 1
}

# Each version of clang-format breaks lines a little differently, so only the one that the sources were put in order with may judge.
cpp_look() {
    if ! clang-format --version 2>/dev/null | grep -q ' version 14\.'; then
        tests/run_test.sh "C++ formatting" echo "skipped: clang-format 14 is not installed"
        return
    fi
    find include server tests -name '*.[ch]pp' -not -path '*/build/*' -not -path '*/node_modules/*' -print0 |
        xargs -0 clang-format --dry-run --Werror
}

node_tests() { tests/run_test.sh "$1" node --test --test-reporter=spec "${@:2}"; }

lint_scripts() {
    local failed_checks=() bin=node_modules/.bin
    check "types" env -C web $bin/tsc --project .
    check "types of the build scripts" env -C web $bin/tsc --project tsconfig.tools.json
    check "JavaScript formatting" web/$bin/prettier --log-level warn --check 'web/**/*.{js,jsx,mjs}' '{packaging,tests}/**/*.mjs'
    check "scripts" node web/$bin/eslint --config web/eslint.config.js --max-warnings 0 web tests packaging
    check "style sheets" env -C web $bin/stylelint --max-warnings 0 '{phone,stage,desk,records,check,shared}/**/*.css'
    check "pages" env -C web $bin/html-validate '{phone,stage,desk,records,check}/**/*.html'
    check "shell" shellcheck dev tests/*.sh tests/install/*.sh tests/package/*.sh tests/screen_reader/*.sh .ci/run packaging/*.sh tests/windows/under_wine \
        tests/browser/engines/find_browser \
        packaging/{build_dependencies,check_libraries,conda_environment,install_tools,macos/cc,move_data_folder} packaging/debian/{package,man_page,completion.bash} server/service/sawt-public
    report_checks
}

fuzz_sources() {
    cmake --preset fuzz --log-level=WARNING >/dev/null &&
        cmake --build build/fuzz --target sawt_words &&
        node tests/lint/fuzz_sources.mjs build/fuzz
}

# lint_cpp PRESET: needs that build's compile commands and generated headers.
lint_cpp() {
    local failed_checks=()
    check "layers" node tests/lint/layers.mjs
    check "C++ formatting" cpp_look
    if [ "${SAWT_FULL:-}" = 1 ]; then # they take ten minutes of processor time
        check "each header alone" node tests/lint/includes.mjs "build/$1"
        check "fuzz targets" fuzz_sources
    fi
    check "C++ lint" node tests/lint/tidy.mjs "build/$1"
    report_checks
}

# run_ctest PRESET [CTEST ARG ...]: one test more than there are cores, since about a third of them mostly wait.
run_ctest() {
    ctest --test-dir "build/$1" --output-on-failure --no-tests=error --no-label-summary --parallel $(($(nproc) + 1)) "${@:2}"
}

install_build_tools() {
    if has_node; then # npm need not wait for apt
        npm_packages all &
        local npm=$! # install_missing changes $!
        install_missing "${build_packages[@]}"
        wait "$npm"
    else
        install_missing "${build_packages[@]}"
        npm_packages all
    fi
}

# install_test_tools NEED...: the needs are basic, suites, browsers and lint.
install_test_tools() {
    local packages=()
    [[ " $* " != *" basic "* ]] || packages+=("${basic_packages[@]}")
    [[ " $* " != *" suites "* ]] || packages+=("${test_packages[@]}")
    [[ " $* " != *" browsers "* ]] || packages+=("${test_packages[@]}" "${browser_packages[@]}")
    [[ " $* " != *" lint "* ]] || packages+=("${lint_packages[@]}")
    install_missing "${packages[@]}"
    if uses_apt && [[ " $* " == *" suites "* ]]; then
        unpack build/balancers nginx haproxy
        unpack build/public_host openssh-server caddy pebble
    fi
}

# --- phases -------------------------------------------------------------------------------------------------------

# phase NAME FUNCTION [ARG ...]: runs it, and records its status and times. It gets a shell of its own, because set -e
# does not hold in a function that is called in a condition. `launcher` is a command to start that shell with.
phase() {
    local name=$1 status=passed times TIMEFORMAT='%R %U %S'
    shift
    title "Phase: $name"
    { times=$({ time "${launcher[@]}" "$BASH" ./dev run-phase "$@" >&3 2>&4 3>&- 4>&-; } 2>&1) || status=FAILED; } 3>&1 4>&2
    printf '%s\t%s\t%s\n' "$name" "$status" "${times##*$'\n'}" >>"$gate_dir/phases"
    [ $status = passed ]
}

# start_phase NICENESS NAME FUNCTION [ARG ...]: in the background, until finish_phase NAME.
start_phase() {
    local launcher=(env --default-signal=INT nice -n "$1") log=$gate_dir/${2// /-}.log # a background job would ignore Ctrl-C
    say "(in the background: $2; its output is in $log)"
    phase "${@:2}" >"$log" 2>&1 &
    background[$2]=$!
}

finish_phase() {
    local status=0
    wait "${background[$1]}" || status=$?
    unset 'background[$1]'
    cat "$gate_dir/${1// /-}.log"
    return $status
}

summary() {
    local log=$gate_dir/ctest.log
    if [ -f "$log" ]; then
        awk '/ Test +#[0-9]+: .* sec$/ { sub(/.*#[0-9]+: /, ""); printf "%6.0f s  %s\n", $(NF - 1), $1 }' "$log" | sort -rn >"$gate_dir/times"
        title "Slowest tests; $gate_dir/times has all"
        head -n 10 "$gate_dir/times"
        # Repeated here, because a CI service may keep only the end of the output.
        ! grep -q '\*\*\*' "$log" || title "Output of the failed tests"
        awk '/ Test +#[0-9]+: |^ +Start +[0-9]+: / { left = /\*\*\*/ ? 80 : 0 } left > 0 { left--; print }' "$log"
    fi
    if [ -s "$SAWT_SKIP_LOG" ]; then
        title "Skipped"
        cat "$SAWT_SKIP_LOG"
    fi
    title "Summary (phases overlap, and the processor times leave out the browsers)"
    awk -F '\t' '{ split($3, t, " "); printf "%-20s %-8s %5.0f s, %5.0f s of CPU\n", $1, $2, t[1], t[2] + t[3] }' "$gate_dir/phases"
    printf '%s in %d min %d s\n' "$1" $((SECONDS / 60)) $((SECONDS % 60))
}

# --- tiers --------------------------------------------------------------------------------------------------------

# Gives the tests' servers a fixed date. A full run does without.
use_preload() { export SAWT_PRELOAD=$PWD/build/$test_preset/tests/libtest_preload.so; }

# tests_phase PRESET [CTEST ARG ...]
tests_phase() { phase "tests" run_ctest "$@" --output-log "$PWD/$gate_dir/ctest.log"; }

# start_lint PRESET: the linters run beside the build, and use the core that its last steps leave idle.
start_lint() {
    phase "generate" compile "$1" sawt_words || return 1
    start_phase 5 "script lint" lint_scripts
    start_phase 5 "C++ lint" lint_cpp "$1"
}

basic_tier() {
    local selection=(--label-regex '^basic$')
    # A test with long cases has both labels.
    [ "${SAWT_EXTENDED_FOLLOWS:-}" != 1 ] || selection+=(--label-exclude '^extended$')
    start_phase 0 "test tools" install_test_tools basic
    phase "build" compile "$test_preset" basic_programs || return 1
    finish_phase "test tools" || return 1
    use_preload
    SAWT_SHORT=1 tests_phase "$test_preset" "${selection[@]}"
}

extended_tier() {
    use_preload
    phase "test tools" install_test_tools suites browsers lint &&
        start_lint "$test_preset" &&
        phase "build" compile "$test_preset" all &&
        tests_phase "$test_preset" --label-regex '^extended$'
}

# full_tier PRESET [CTEST ARG ...]: the browser tests run once, against the optimised program.
full_tier() {
    local selection=(--label-exclude '^(browser|script)$')
    export SAWT_FULL=1
    phase "test tools" install_test_tools suites browsers lint || return 1
    if [ "$1" = release ]; then
        selection=()
        [ $# -gt 1 ] || start_lint release || return 1
    fi
    phase "build" compile "$1" all && tests_phase "$1" "${selection[@]}" "${@:2}"
}

# run_tier NAME FUNCTION [ARG ...]: keeps the logs and times in build/gate/NAME, and ends with a summary.
run_tier() {
    local name gate_dir=build/gate/$1 launcher=() result=passed
    local -A background=()
    rm -rf "$gate_dir"
    mkdir -p "$gate_dir"
    export SAWT_SKIP_LOG=$PWD/$gate_dir/skips
    # Recording a long stack trace for every allocation is slow. A test that is run by itself has the defaults.
    local -x ASAN_OPTIONS=malloc_context_size=4:quarantine_size_mb=32:${ASAN_OPTIONS:-}

    phase "build tools" install_build_tools && "${@:2}" || result=FAILED
    for name in "${!background[@]}"; do finish_phase "$name" || result=FAILED; done
    summary $result
    [ $result = passed ]
}

test_default() {
    local status=0
    run_tier basic basic_tier || status=$?
    cat <<'TEXT'

Longer runs add:
  ./dev test changed    the suites and browser tests that belong to your changes
  ./dev test extended   the linters, the long cases and every other test file
  .ci/run               both tiers with sanitizers; a change must pass it
  ./dev test full       more seeds, and every browser test in Firefox and WebKit too
TEXT
    return $status
}

# test_full [BUILD [CTEST ARG ...]]
test_full() {
    local preset presets=("${1:-}") failed_checks=()
    [ $# -gt 0 ] || presets=(asan-full release tsan)
    for preset in "${presets[@]}"; do
        [[ $preset =~ ^(asan-full|release|tsan)$ ]] || fail "unknown build $preset: use asan-full, release or tsan"
        check "$preset" run_tier "full-$preset" full_tier "$preset" "${@:2}"
    done
    report_checks
}

# documents [check | record NAME ...]
documents() {
    [[ $* =~ ^(|check|record\ .+)$ ]] || fail "use ./dev documents, ./dev documents check or ./dev documents record NAME"
    build "$test_preset" sawt fault_shim
    export SAWT_PROGRAM=$PWD/build/$test_preset/sawt
    [ "$*" != check ] || exec node --test-reporter=spec tests/documents/stored.test.mjs
    [ "${1:-}" != record ] || node tests/documents/record.mjs "${@:2}"
    title "Renewing the stored documents"
    SAWT_RENEW_DOCUMENTS=1 node --test-reporter=spec tests/documents/stored.test.mjs "${@:2}"
    title "Changed since the last commit. Read the new files (??), and: git diff tests/documents/stored"
    git status --short tests/documents
}

# --- one area -----------------------------------------------------------------------------------------------------

page_areas=(phone stage desk records check)

quick_areas() {
    local list
    say "./dev test quick AREA"
    printf '  C++ and server:'
    for list in tests/*/CMakeLists.txt; do
        ! grep -q add_test "$list" || printf ' %s' "$(basename "${list%/*}")"
    done
    say ""
    say "  page modules:   ${page_areas[*]} shared (all the others)"
    say "  in a browser:   browser NAME, for tests/browser/NAME.test.mjs"
    say "  the linters:    lint"
}

quick_pages() {
    local area=$1 file files=() pages
    pages=$(IFS='|' && say "${page_areas[*]}")
    for file in web/test/unit/*.test.js; do
        if [[ ${file##*/} =~ ^($pages) ]]; then
            [ "${BASH_REMATCH[1]}" = "$area" ] || continue
        else
            [ "$area" = shared ] || continue
        fi
        files+=("$file")
    done
    node_tests "$area" "${files[@]}"
}

# The targets of the area's folder, and the programs from elsewhere that its tests name.
area_targets() {
    say "tests/$1/all"
    grep -oP '(?<=TARGET_FILE:)[\w-]+' "tests/$1/CMakeLists.txt" | sort -u
}

quick_ctest() {
    local area=$1 targets
    mapfile -t targets < <(area_targets "$area")
    if [ "$area" = nodes ] || [ "$area" = online ]; then install_test_tools suites; fi
    compile quick sawt_record "${targets[@]}"
    run_ctest quick --label-regex "^$area\$"
}

quick_lint() { phase "test tools" install_test_tools lint && start_lint "$test_preset"; }

test_quick() {
    local area=${1:-}
    if [ -z "$area" ]; then
        quick_areas
    elif [[ " ${page_areas[*]} shared " == *" $area "* ]]; then
        install_build_tools
        quick_pages "$area"
    elif [ "$area" = browser ] && [ -f "tests/browser/${2:-}.test.mjs" ]; then
        install_build_tools
        install_test_tools browsers
        compile quick sawt fault_shim
        run_ctest quick --verbose --label-regex "^browser_$2\$"
    elif [ "$area" = lint ]; then
        run_tier lint quick_lint
    elif grep -qs add_test "tests/$area/CMakeLists.txt"; then
        install_build_tools
        quick_ctest "$area"
    else
        quick_areas >&2
        fail "unknown area: $*"
    fi
}

# --- what changed -------------------------------------------------------------------------------------------------

# test_changed [--list] [COMMIT]
test_changed() {
    local chosen area suites files labels needs=() targets=(sawt_words) failed_checks=()
    install_missing nodejs
    chosen=$(node tests/changed/choose.mjs "$@")
    say "$chosen"
    [[ " $* " != *" --list "* && $chosen == Changed* ]] || return 0
    read -ra suites <<<"$(sed -n 's/^Suites: //p' <<<"$chosen")"
    read -ra files <<<"$(sed -n 's/^Browser tests: //p' <<<"$chosen")"
    labels=$(IFS='|' && set -- "${suites[@]}" "${files[@]/#/browser_}" && say "$*")

    install_build_tools
    [ ${#suites[@]} -eq 0 ] || needs+=(suites)
    [ ${#files[@]} -eq 0 ] || needs+=(browsers)
    if [ -n "$labels" ]; then
        install_test_tools "${needs[@]}"
        targets=(sawt fault_shim test_preload)
        for area in "${suites[@]}"; do mapfile -t -O ${#targets[@]} targets < <(area_targets "$area"); done
    fi
    compile "$test_preset" "${targets[@]}"
    SAWT_SHORT=1 check "scripts" run_ctest "$test_preset" --label-regex '^script$'
    use_preload
    [ -z "$labels" ] || check "suites and browser tests" run_ctest "$test_preset" --label-regex "^($labels)\$"
    report_checks
}

run_tests() {
    case "$*" in
    "") test_default ;;
    extended) run_tier extended extended_tier ;;
    full | "full "*) test_full "${@:2}" ;;
    windows) test_windows ;;
    macos | "macos "*) test_macos ;;
    toolchains | "toolchains "*) test_toolchains "${@:2}" ;;
    package) test_package ;;
    screen-reader) test_screen_reader ;;
    changed | "changed "*) test_changed "${@:2}" ;;
    quick | "quick "*) test_quick "${@:2}" ;;
    *) fail "unknown tests: $*; ./dev help lists them" ;;
    esac
}
