# shellcheck shell=bash disable=SC2034,SC2154,SC2317 # ./dev has the lists of packages; `check` calls functions by name
# ./dev test toolchains: builds and tests with the current compilers and libraries of conda-forge. It is not part of the gate.

toolchain_packages=(gxx clangxx pkg-config libboost-devel nlohmann_json openssl libsodium libutf8proc libsqlite libpq cli11 spdlog
    libarchive zlib liburing mimalloc prometheus-cpp catch2)

# check_toolchain g++|clang++: without optimisation, which halves the time.
check_toolchain() {
    local conda=$PWD/build/conda/toolchains folder=build/toolchains/$1
    "$conda/bin/$1" --version | sed -n 1p
    grep 'define BOOST_LIB_VERSION' "$conda/include/boost/version.hpp"
    cmake -S . -B "$folder" -G Ninja --log-level=WARNING -DCMAKE_BUILD_TYPE=Debug -DCMAKE_CXX_FLAGS_DEBUG=-D_GLIBCXX_ASSERTIONS \
        -DSAWT_BATCH_SIZE=100 -DCMAKE_CXX_COMPILER="$conda/bin/$1" -DCMAKE_PREFIX_PATH="$conda;$PWD/build/dependencies/toolchains" \
        -DPKG_CONFIG_EXECUTABLE="$conda/bin/pkg-config" -DBoost_USE_STATIC_LIBS=OFF &&
        SAWT_FAST_PACK=1 cmake --build "$folder" --target sawt tests/unit/all tests/net/all -- -k 0 &&
        run_ctest "toolchains/$1" --label-regex '^(unit|net)$' &&
        node tests/kill/kill_run.mjs 10
}

# test_toolchains [g++|clang++]
test_toolchains() {
    local compiler compilers=("$@") failed_checks=()
    [ $# -gt 0 ] || compilers=(g++ clang++)
    install_build_tools
    install_missing "${source_packages[@]}"
    packaging/conda_environment build/conda/toolchains "${toolchain_packages[@]}"
    packaging/build_dependencies toolchains
    for compiler in "${compilers[@]}"; do
        SAWT_PROGRAM=$PWD/build/toolchains/$compiler/sawt check "$compiler" check_toolchain "$compiler"
    done
    report_checks
}
