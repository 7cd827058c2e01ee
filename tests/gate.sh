# shellcheck shell=bash disable=SC2154,SC2317 # packaging/dependencies.sh has the lists of packages; `check` and `run-phase` call functions by name
# ./dev test: the checks, their order and the summary.

gate_dir=build/gate # logs and timings of the last run
test_preset=${SAWT_TEST_PRESET:-test} # the build for the tiers basic, extended, suites, workshops, pages and lint
workshops_file=tests/browser/whole_workshop.test.mjs
main_job_file=tests/browser/main_job.test.mjs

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

lint() {
    local failed_checks=() bin=node_modules/.bin
    check "layers" node tests/lint/layers.mjs
    check "types" env -C web $bin/tsc --project .
    check "types of the build scripts" env -C web $bin/tsc --project tsconfig.tools.json
    check "JavaScript formatting" web/$bin/prettier --log-level warn --check 'web/**/*.{js,jsx,mjs}' '{packaging,tests}/**/*.mjs'
    check "C++ formatting" cpp_look
    check "scripts" node web/$bin/eslint --config web/eslint.config.js --max-warnings 0 web tests packaging
    check "style sheets" env -C web $bin/stylelint --max-warnings 0 '{phone,stage,desk,records,check,shared}/**/*.css'
    check "pages" env -C web $bin/html-validate '{phone,stage,desk,records,check}/**/*.html'
    check "shell" shellcheck dev tests/*.sh tests/install/*.sh tests/package/*.sh tests/screen_reader/*.sh .ci/run packaging/*.sh tests/windows/under_wine \
        tests/browser/engines/find_browser \
        packaging/{build_dependencies,check_libraries,conda_environment,macos/cc} packaging/debian/{package,man_page,completion.bash} server/service/sawt-public
    check "C++ lint" node tests/lint/tidy.mjs "build/$test_preset"
    report_checks
}

script_tests() {
    local failed_checks=() files
    mapfile -t files < <(find web/test/unit -maxdepth 1 -name '*.test.js' -not -name check_library.test.js) # CTest runs that one
    SAWT_SHORT=1 check "page modules" node_tests "page modules" "${files[@]}"
    check "rules of counting" node_tests "rules of counting" tests/counting/recount/{rules,vocabulary}.test.mjs
    check "test tools" node_tests "test tools" tests/{lint,changed}/*.test.mjs
    report_checks
}

# run_ctest PRESET [CTEST ARG ...]: one test more than there are cores, since about a third of them mostly wait.
run_ctest() {
    ctest --test-dir "build/$1" --output-on-failure --no-tests=error --parallel $(($(nproc) + 1)) "${@:2}"
}

# run_browsers PRESET [ARG ...]
run_browsers() (
    . tests/node_options.sh
    SAWT_PROGRAM=$PWD/build/$1/sawt node tests/browser/run.mjs "${@:2}"
)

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

# are_light TIER...: whether all of them do without PostgreSQL, proxies, other browsers and the WebAssembly library.
are_light() { [[ "$* " =~ ^((scripts|basic|lint)\ )+$ ]]; }

# install_test_tools TIER...: what those tiers need.
install_test_tools() {
    local packages=()
    [[ " $* " != *" basic "* ]] || packages+=("${basic_packages[@]}")
    [[ ! " $* " =~ \ (pages|browser|everywhere)\  ]] || packages+=("${browser_packages[@]}")
    [[ " $* " != *" lint "* ]] || packages+=("${lint_packages[@]}" "$(tidy_package)")
    are_light "$@" || packages+=("${test_packages[@]}")
    ! wants_library || packages+=("${library_packages[@]}")
    install_missing "${packages[@]}"
    if uses_apt && ! are_light "$@"; then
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
    printf '%s\t%s\t%s\n' "$name" "$status" "${times##*$'\n'}" >>$gate_dir/phases
    [ $status = passed ]
}

not_run() { printf '%s\tnot run\t0 0 0\n' "$1" >>$gate_dir/phases; }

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
    local log
    for log in "$gate_dir"/ctest-*.log; do
        [ -f "$log" ] || continue
        title "Slowest tests in $log"
        awk '/ Test +#[0-9]+: .* sec$/ { sub(/.*#[0-9]+: /, ""); printf "%6.0f s  %s\n", $(NF - 1), $1 }' "$log" | sort -rn | sed -n 1,10p
    done
    # Repeated here, because a CI service may keep only the end of the output.
    for log in "$gate_dir"/ctest-*.log; do
        ! grep -qs '\*\*\*' "$log" || title "Output of the failed tests in $log"
        [ ! -f "$log" ] || awk '/ Test +#[0-9]+: |^ +Start +[0-9]+: / { left = /\*\*\*/ ? 80 : 0 } left > 0 { left--; print }' "$log"
    done
    if [ -s "$SAWT_SKIP_LOG" ]; then
        title "Skipped"
        cat "$SAWT_SKIP_LOG"
    fi
    title "Summary (phases overlap)"
    awk -F '\t' '{ split($3, t, " "); printf "%-20s %-8s %5.0f s, %5.0f s of CPU\n", $1, $2, t[1], t[2] + t[3] }' $gate_dir/phases
    printf '%s in %d min %d s\n' "$1" $((SECONDS / 60)) $((SECONDS % 60))
}

preset_of() {
    case $1 in
    unit) say release ;;
    basic | extended | suites | workshops | pages) say "$test_preset" ;;
    asan) say "${asan_preset:-asan}" ;;
    tsan) say tsan ;;
    browser | everywhere) say "${browser_preset:-asan}" ;;
    esac
}

# targets_of TIER: a tier builds only what it runs.
targets_of() {
    case $1 in
    basic) say basic_programs ;;
    workshops | pages | browser | everywhere) say sawt fault_shim key_cache ;;
    *) say all ;;
    esac
}

# build_for TIER: `built` remembers whether it succeeded.
build_for() {
    local preset targets
    preset=$(preset_of "$1")
    read -ra targets < <(targets_of "$1")
    local key="$preset ${targets[*]}"
    if [ -z "${built[$key]:-}" ]; then
        built[$key]=yes
        phase "build $preset" compile "$preset" "${targets[@]}" || built[$key]=no
    fi
    [ "${built[$key]}" = yes ]
}

# prepare TIER...: installs what is missing, and builds the WebAssembly library, which the pages contain. Fails if no tier can run.
prepare() {
    phase "build tools" install_build_tools || return 1
    start_phase 0 "test tools" install_test_tools "$@"
    # A build that fails is reported by the tiers that need it.
    if wants_library; then
        [ -z "$first_build" ] || phase "build the library" compile "$(preset_of "$first_build")" sawt_record || true
        finish_phase "test tools" && phase "WebAssembly" library || return 1
    fi
    # These tests keep only one core busy, so they run beside the build.
    [[ " $* " != *" scripts "* ]] || start_phase 0 "JavaScript tests" script_tests
    [ -z "$first_build" ] || build_for "$first_build" || true
    [ -z "${background[test tools]:-}" ] || finish_phase "test tools"
}

# clang-tidy needs the compile commands and the generated headers. At the lowest priority the linters use the time that
# later tiers spend waiting, and do not slow them.
start_lint() {
    [ -z "${background[lint]:-}" ] || return 0 # the tier was named twice
    phase "generate" compile "$test_preset" sawt_words && start_phase 19 "lint" lint
}

# ctest_phase PRESET [LABEL]
ctest_phase() {
    local selection=(${2:+--label-regex "^$2\$"})
    [ "${SAWT_EXTENDED_FOLLOWS:-}" != 1 ] || selection+=(--label-exclude '^extended$')
    phase "CTest ${2:-$1}" run_ctest "$1" "${selection[@]}" --output-log "$PWD/$gate_dir/ctest-${2:-$1}.log"
}

# with_workshops SEEDS PRESET LABEL [BROWSER FILE ...]: a whole workshop spends half of its time waiting, so the suites run beside it.
with_workshops() {
    local status=0 name="workshop $1"
    SAWT_WORKSHOPS=$1 SAWT_JOBS=1 start_phase 0 "$name" run_browsers "$2" "$workshops_file" "${@:4}"
    ctest_phase "$2" "$3" || status=1
    finish_phase "$name" || status=1
    return $status
}

run_tier() {
    local tier=$1 preset
    if [ "$tier" = lint ]; then
        start_lint
        return
    elif [ "$tier" = scripts ]; then
        [ -z "${background[JavaScript tests]:-}" ] || finish_phase "JavaScript tests"
        return
    fi
    preset=$(preset_of "$tier")
    if ! build_for "$tier"; then
        not_run "$tier"
        return 1
    fi
    # Servers reuse their RSA keys in the build for everyday tests. The tiers of a full run generate them as usual.
    local -x SAWT_KEY_CACHE=''
    [ "$preset" != "$test_preset" ] || SAWT_KEY_CACHE=$PWD/build/$preset/tests/libkey_cache.so
    case $tier in
    basic) SAWT_SHORT=1 with_workshops 0 "$preset" basic "$main_job_file" ;;
    extended) with_workshops 1,2,25 "$preset" extended ;;
    browser) phase browser run_browsers "$preset" ${full:+--full} ;;
    workshops) phase "whole workshops" run_browsers "$preset" "$workshops_file" ;;
    pages) phase "other browser tests" run_browsers "$preset" --except "$workshops_file" --except "$main_job_file" ;;
    everywhere) SAWT_EVERYWHERE=1 phase everywhere run_browsers "$preset" --full ;;
    *) ctest_phase "$preset" ;;
    esac
}

test_tiers() {
    local tier name first_build='' full='' launcher=() tiers=() result=passed
    local -A built=() background=()
    for tier in "$@"; do
        case $tier in
        static) tiers+=(lint scripts) ;;
        scripts | basic | extended | suites | workshops | lint | pages | unit | asan | tsan | browser | everywhere) tiers+=("$tier") ;;
        *) fail "unknown tier $tier: use scripts, basic, extended, suites, workshops, lint, pages, static, unit, asan, tsan, browser or everywhere; or full, or quick AREA" ;;
        esac
        [ -z "$(preset_of "$tier")" ] || first_build=${first_build:-$tier}
    done
    set -- "${tiers[@]}"
    [ "${SAWT_FULL:-}" != 1 ] || full=yes
    ! are_light "$@" || skip_unbuilt_library
    rm -rf $gate_dir
    mkdir -p $gate_dir
    export SAWT_SKIP_LOG=$PWD/$gate_dir/skips
    # Recording a long stack trace for every allocation is slow. A test that is run by itself has the defaults.
    export ASAN_OPTIONS=malloc_context_size=4:quarantine_size_mb=32:${ASAN_OPTIONS:-}

    if prepare "$@"; then
        for tier in "$@"; do run_tier "$tier" || result=FAILED; done
    else
        for tier in "$@"; do not_run "$tier"; done
        result=FAILED
    fi
    for name in "${!background[@]}"; do finish_phase "$name" || result=FAILED; done
    summary $result
    [ $result = passed ]
}

test_default() {
    local status=0
    test_tiers scripts basic || status=$?
    cat <<'TEXT'

Longer runs add:
  ./dev test changed    the suites and browser tests that belong to your changes
  ./dev test extended   the server's C++ tests, simulations, disk faults, clusters, WebAssembly and three more workshops
  ./dev test pages      the browser tests of each page
  .ci/run               all of these, with sanitizers and linters; a change must pass it
  ./dev test full       more seeds, and every browser test in Firefox and WebKit too
TEXT
    return $status
}

# documents [check | record NAME ...]
documents() {
    [[ $* =~ ^(|check|record\ .+)$ ]] || fail "use ./dev documents, ./dev documents check or ./dev documents record NAME"
    skip_unbuilt_library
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
    [ "$area" != check ] || ! wants_library || library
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

test_quick() {
    local area=${1:-}
    if [ -z "$area" ]; then
        quick_areas
    elif [[ " ${page_areas[*]} shared " == *" $area "* ]]; then
        install_build_tools
        quick_pages "$area"
    elif [ "$area" = browser ] && [ -f "tests/browser/${2:-}.test.mjs" ]; then
        install_build_tools
        install_missing "${test_packages[@]}" "${browser_packages[@]}"
        compile quick sawt
        run_browsers quick "tests/browser/$2.test.mjs"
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
    local chosen scripts suites files failed_checks=() tiers=()
    install_missing nodejs npm
    chosen=$(node tests/changed/choose.mjs "$@")
    say "$chosen"
    [[ " $* " != *" --list "* ]] || return 0
    scripts=$(sed -n 's/^Tiers: //p' <<<"$chosen")
    suites=$(sed -n 's/^Suites: //p' <<<"$chosen")
    read -ra files <<<"$(sed -n 's/^Browser tests: //p' <<<"$chosen")"
    [ -n "$scripts" ] || return 0

    install_build_tools
    [ -z "$suites" ] || tiers+=(suites)
    [ ${#files[@]} -eq 0 ] || tiers+=(pages)
    if [ ${#tiers[@]} -gt 0 ]; then
        install_test_tools "${tiers[@]}"
        local area targets=(sawt fault_shim key_cache)
        for area in $suites; do mapfile -t -O ${#targets[@]} targets < <(area_targets "$area"); done
        build "$test_preset" "${targets[@]}"
    fi
    check "scripts" script_tests
    local -x SAWT_KEY_CACHE=$PWD/build/$test_preset/tests/libkey_cache.so
    [ -z "$suites" ] || check "suites" run_ctest "$test_preset" --label-regex "^(${suites// /|})\$"
    files=("${files[@]/#/tests/browser/}")
    [ ${#files[@]} -eq 0 ] || check "browser tests" run_browsers "$test_preset" "${files[@]/%/.test.mjs}"
    report_checks
}

run_tests() {
    case "$*" in
    "") test_default ;;
    full) SAWT_FULL=1 asan_preset=asan-full browser_preset=release test_tiers static asan browser unit tsan ;;
    windows) test_windows ;;
    macos | "macos "*) test_macos ;;
    toolchains | "toolchains "*) test_toolchains "${@:2}" ;;
    package) test_package ;;
    screen-reader) test_screen_reader ;;
    changed | "changed "*) test_changed "${@:2}" ;;
    quick | "quick "*) test_quick "${@:2}" ;;
    *) test_tiers "$@" ;;
    esac
}
