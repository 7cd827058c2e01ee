# shellcheck shell=bash disable=SC2154 # ./dev has the lists of packages
# The commands of ./dev that take longer than a change can wait: fuzzing, kills, faults, power cuts, many nodes, benchmarks.

peer_packages=(nginx libnginx-mod-nchan nats-server) # unpacked for ./dev bench, never installed

# fuzz_target PROGRAM CORPUS SECONDS [OPTION ...]: fuzzes, then replaces the archive with the minimised corpus.
fuzz_target() {
    local program=build/fuzz/tests/fuzz/$1 corpus=build/fuzz/corpus/$2 archive=tests/fuzz/corpus/$2.tar.gz
    local limits=(-max_len=4096 -timeout=60 -rss_limit_mb=2048 -artifact_prefix=build/fuzz/)
    mkdir -p "$corpus"
    tar -xzf "$archive" --no-same-owner -C "$corpus"
    title "Fuzzing $2 for $3 s; what fails is left in build/fuzz"
    "$program" -fork="$(nproc)" "${limits[@]}" -max_total_time="$3" "${@:4}" "$corpus"

    title "Minimising $archive"
    rm -rf "$corpus.min"
    mkdir "$corpus.min"
    "$program" -merge=1 "${limits[@]}" "$corpus.min" "$corpus"
    find "$corpus.min" -type f -printf '%f\n' | sort |
        tar -c -C "$corpus.min" --format=ustar --mtime=@0 --owner=0 --group=0 --numeric-owner --mode=644 -T - | gzip -9n >"$corpus.tar.gz"
    mv "$corpus.tar.gz" "$archive"
}

fuzz() {
    local seconds=${1:-3600} only=${2:-}
    [ "$only" != sockets ] || only=requests
    [[ $seconds =~ ^[0-9]+$ ]] || fail "for how long? ./dev fuzz 600"
    [[ $only =~ ^(count|formats|jpeg|requests|channel|files|rooms)?$ ]] || fail "there is no target $only: count, formats, jpeg, requests, channel, files or rooms"
    install_missing "${build_packages[@]}" clang-22 libclang-rt-22-dev
    cmake --preset fuzz
    cmake --build build/fuzz --target count_fuzz formats_fuzz jpeg_fuzz request_fuzz channel_fuzz file_fuzz room_fuzz
    if [ "${only:-count}" = count ]; then
        mkdir -p build/fuzz/corpus/count
        find tests/counting/cases -type f -size -5k -exec cp -t build/fuzz/corpus/count {} +
        fuzz_target count_fuzz count "$seconds" -dict=tests/fuzz/case.dict
    fi
    [ "${only:-formats}" != formats ] || fuzz_target formats_fuzz formats "$seconds"
    [ "${only:-jpeg}" != jpeg ] || fuzz_target jpeg_fuzz jpeg "$seconds"
    [ "${only:-requests}" != requests ] || fuzz_target request_fuzz requests "$seconds"
    [ "${only:-channel}" != channel ] || fuzz_target channel_fuzz channel "$seconds"
    [ "${only:-files}" != files ] || fuzz_target file_fuzz files "$seconds"
    [ "${only:-rooms}" != rooms ] || fuzz_target room_fuzz rooms "$seconds"
}

# What is acknowledged is never lost: the program as people run it, in three kinds of trouble. The suite has a short run of the first two. Each
# ends by itself after some hours at most, prints its figures in the last line, and takes its scratch folders away.
kill_run() {
    build release sawt
    title "Killing the program while a room votes"
    exec node tests/kill/kill_run.mjs "${1:-10000}" "${2:-$RANDOM}" "${3:-14400}"
}

faults() {
    build release sawt fault_shim
    title "Failing each write and sync in turn"
    node tests/faults/each_call.mjs 1 7200
    title "Troubles that last"
    node tests/faults/troubles.mjs
}

power() {
    [ "$(id -u)" -eq 0 ] || fail "cutting the power needs root, for a file system of its own: sudo ./dev power"
    install_missing e2fsprogs mount
    build release sawt fault_shim cut_power
    title "Cutting the power while a room votes"
    node tests/faults/full_disk.mjs
    exec node tests/faults/power.mjs "${1:-200}" "${2:-$RANDOM}" "${3:-14400}"
}

nodes() {
    install_missing postgresql
    build release sawt sawt-load
    [ "${1:-}" != bench ] || exec node tests/nodes/bench.mjs
    [ "${1:-}" != scale ] || exec node tests/nodes/scale.mjs "${@:2}"
    exec node tests/nodes/fault_run.mjs "${1:-500}" "${2:-$RANDOM}"
}

# The servers that Sawt is compared with.
unpack_peers() {
    # It stays empty, but nchan ends without it whatever its settings say.
    [ -d /var/lib/nginx/body ] || as_root install -d /var/lib/nginx/body
    uses_apt || fail "the comparison takes nginx, nchan and nats-server from Debian's packages, and this is another system"
    unpack build/peers "${peer_packages[@]}"
}

install_chromium() {
    install_missing "${build_packages[@]}" chromium chromium-headless-shell fonts-noto-core
    npm_packages all
}

test_screen_reader() {
    install_chromium
    install_missing orca at-spi2-core dbus-daemon xvfb xauth xdotool
    build release sawt
    exec tests/screen_reader/run.sh
}

gallery() {
    local script=run
    install_chromium
    if [ "${1:-}" = meaning ]; then
        script=meaning
        shift
        install_missing libreoffice-impress poppler-utils
    elif [ "${1:-}" = phone ]; then
        script=phone
        shift
    fi
    build release sawt
    exec node "tests/gallery/$script.mjs" "$@"
}

pictures() {
    install_chromium
    install_missing libreoffice-writer libreoffice-impress poppler-utils
    build release sawt
    exec node tests/pictures/run.mjs "$@"
}

bench() {
    local word parts='' programs=(sawt sawt-load raw-server)
    for word; do
        [[ $word != --* ]] || break
        parts+=" $word"
    done
    install_missing "${build_packages[@]}"
    npm_packages all
    if [[ ! $parts =~ ^(\ (compare|headline|servers))+$ ]]; then
        install_chromium
        install_missing postgresql
        programs+=(generate_workshops)
    fi
    if [[ -z $parts || $* =~ servers|quick ]]; then
        unpack_peers
        npm_packages build tests/load/compare
        programs+=(beast-server)
    fi
    build release "${programs[@]}"
    exec node tests/load/compare/run.mjs "$@"
}
