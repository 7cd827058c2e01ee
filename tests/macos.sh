# shellcheck shell=bash disable=SC2034,SC2154,SC2317 # ./dev has the lists of packages; `check` calls functions by name
# ./dev test macos: checks the syntax of the server's sources with clang, libc++ and the macOS headers, all of which zig
# brings. Nothing is linked or run. It is not part of the gate.

macos_dir=build/macos

# This machine's library headers, without its system headers.
link_library_headers() {
    local name
    mkdir -p $macos_dir/include/openssl
    for name in boost nlohmann spdlog fmt CLI prometheus sodium sodium.h sqlite3.h utf8proc.h xlsxwriter xlsxwriter.h \
        archive.h archive_entry.h zlib.h zconf.h postgresql/{libpq-fe,postgres_ext,pg_config_ext}.h; do
        ln -sfn "/usr/include/$name" $macos_dir/include/"${name##*/}"
    done
    ln -sf /usr/include/qrcodegen*/qrcodegen.hpp $macos_dir/include/
    ln -sf /usr/include/openssl/* /usr/include/*/openssl/* $macos_dir/include/openssl/
}

# check_for_macos SOURCE...: as one batch. In two steps, because `zig c++` knows the headers but has no -fsyntax-only.
check_for_macos() {
    local zig=${ZIG:-zig}
    printf '#include "%s"\n' "$@" >$macos_dir/batch.cpp
    "$zig" c++ -target aarch64-macos.13.3 -std=c++20 -E $macos_dir/batch.cpp -I. -Iinclude -I$macos_dir/words \
        -isystem $macos_dir/include -DSPDLOG_FMT_EXTERNAL -DSAWT_POSTGRES -DSAWT_VERSION='""' \
        -DBOOST_ASIO_SEPARATE_COMPILATION -DBOOST_BEAST_SEPARATE_COMPILATION >$macos_dir/batch.ii &&
        "$zig" clang -target arm64-apple-macos13.3 -std=c++20 -fsyntax-only -w $macos_dir/batch.ii
}

# check_batches_for_macos [FOLDER...]
check_batches_for_macos() {
    local folder file folders=("$@") failed_checks=()
    [ $# -gt 0 ] || mapfile -t folders < <(find server -name '*.cpp' -printf '%h\n' | sort -u | grep -vE '/(wasm|linux|windows)')
    link_library_headers
    mkdir -p $macos_dir/words
    node web/build/tables.mjs $macos_dir/words
    for folder in "${folders[@]}"; do
        case $folder in
        server/platform*) for file in "$folder"/*.cpp; do check "$file" check_for_macos "$file"; done ;;
        *) check "$folder" check_for_macos "$folder"/*.cpp ;;
        esac
    done
    report_checks
}

test_macos() {
    command -v "${ZIG:-zig}" >/dev/null || fail "needs zig 0.15 on the PATH or in ZIG, for example conda-forge's package zig"
    install_build_tools
    check_batches_for_macos "$@"
}
