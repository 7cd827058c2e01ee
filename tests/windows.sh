# shellcheck shell=bash disable=SC2034,SC2154,SC2317 # ./dev has the lists of packages; `check` calls functions by name
# ./dev test windows: builds sawt.exe and tests it under Wine. It is not part of the gate.

# Wine's own processes start first and stay, or they would inherit a test's pipes and keep them open.
start_wine() {
    export WINEPREFIX=$PWD/build/wine WINEDEBUG=-all WINEDLLOVERRIDES='mscoree,mshtml,winemenubuilder.exe,winedbg.exe='
    mkdir -p "$WINEPREFIX"
    wineserver --kill 2>/dev/null || true # only that of this prefix
    {
        wineserver --wait
        wineserver --persistent
        wineboot --init
        wine winecfg -v win10
    } </dev/null >build/wine.log 2>&1
    trap 'wineserver --kill' EXIT
}

# With the programs that are there. The Linux ones are those of the release build.
check_under_wine() {
    local failed_checks=() linux=$PWD/build/release tests=$PWD/build/windows/tests/windows
    start_wine
    export SAWT_PROGRAM=$PWD/tests/windows/under_wine SAWT_EXE=$PWD/build/windows/sawt.exe
    export SAWT_LINUX_PROGRAM=$linux/sawt SAWT_LOAD=$linux/sawt-load SAWT_PROCESS_PROBE=$tests/process_probe.exe
    check "platform and network" setarch -R wine "$tests/windows_tests.exe"
    check "WebSocket conformance" env SAWT_ECHO="$SAWT_PROGRAM" SAWT_EXE="$tests/sawt-echo.exe" "$linux/tests/net/conformance_tests"
    check "counting, folders and exports" node_tests "Windows program" tests/windows/program.test.mjs
    check "the desktop app" node_tests "Windows desktop app" tests/windows/desktop.test.mjs
    check "a whole day in the browser" tests/run_test.sh sample node --test-reporter=spec tests/browser/sample.test.mjs
    # With Wine's own errors, which tell its failures from the program's.
    check "200 kills" env WINEDEBUG=-all,err+all node tests/kill/kill_run.mjs 200
    check "1,000 phones" node tests/windows/phones.mjs
    report_checks
}

test_windows() {
    install_build_tools
    install_missing "${test_packages[@]}" "${browser_packages[@]}" wine wine64
    build_single_file windows
    compile windows tests/windows/all
    compile release sawt sawt-load conformance_tests
    check_under_wine
}
