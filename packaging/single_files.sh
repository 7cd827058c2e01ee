# shellcheck shell=bash disable=SC2154 # ./dev has the lists of packages
# The executables that need no installation: for Windows, for Linux on x86-64 and ARM64, and for macOS on Apple silicon.

source_packages=(dpkg-dev xz-utils make)
autotools_packages=(autoconf automake libtool tcl)
windows_packages=(mingw-w64-common libz-mingw-w64-dev lld llvm librsvg2-bin icoutils "${autotools_packages[@]}")
static_packages=(libacl1-dev libbz2-dev liblzma-dev libzstd-dev liblz4-dev nettle-dev)
macos_packages=(llvm "${autotools_packages[@]}")
single_file_bytes_max=32000000
windows_file_bytes_max=27000000

# record_libraries PRESET <LIBRARIES: checks them. The build reads trial.txt, and
# `sawt --version` repeats it. With `require_patched` set, an unpatched or outdated library is an error.
record_libraries() {
    local folder=build/$1 problems
    mkdir -p "$folder"
    sort -u >"$folder/libraries.tsv"
    problems=$(packaging/check_libraries <"$folder/libraries.tsv")
    [ -z "$problems" ] || [ -z "${require_patched:-}" ] || fail "the $1 build would contain unpatched or outdated libraries:
$problems
Upgrade this system's packages, remove build/dependencies and try again. For files that you will not publish, use ./dev package --trial."
    [ -z "$problems" ] || printf 'This is a trial build:\n%s\n' "$problems"
    if [ ! -f "$folder/trial.txt" ] || [ "$problems" != "$(cat "$folder/trial.txt")" ]; then printf %s "$problems" >"$folder/trial.txt"; fi
}

# prepare_single_file windows|static|arm64|macos: the tools and libraries, and build/PRESET/NOTICES.txt.
prepare_single_file() {
    local preset=$1 target=$1 packages compiler=''
    case $preset in
    windows) packages=("${windows_packages[@]}") compiler=gxx_impl_win-64=15 ;;
    static) target=linux-static packages=("${static_packages[@]}") ;;
    arm64) target=linux-arm64 packages=("${static_packages[@]}") compiler=gxx_impl_linux-aarch64=15 ;;
    macos) packages=("${macos_packages[@]}") compiler=zig=0.15 ;;
    *) fail "unknown single file $preset: use windows, static, arm64 or macos" ;;
    esac
    is_debian || fail "the single files are built on a Debian system"
    exact_packages=yes install_missing "${build_packages[@]}" "${source_packages[@]}" "${packages[@]}"
    [ -z "$compiler" ] || packaging/conda_environment "build/conda/$preset" "$compiler"
    title "Building the static libraries for $target"
    refresh_package_lists
    packaging/build_dependencies "$target"
    record_libraries "$preset" <"build/dependencies/$target/libraries.tsv"
    cp "build/dependencies/$target/NOTICES.txt" "build/$preset/"
}

single_file_of() { if [ "$1" = windows ]; then say "build/$1/sawt.exe"; else say "build/$1/sawt"; fi; }

# build_single_file PRESET
build_single_file() {
    local program bytes limit=$single_file_bytes_max
    [ "$1" != windows ] || limit=$windows_file_bytes_max
    program=$(single_file_of "$1")
    prepare_single_file "$1"
    npm_packages build
    compile "$1" sawt
    bytes=$(stat -c %s "$program")
    [ "$bytes" -le "$limit" ] || fail "$program has $bytes bytes; the limit is $limit"
    say "$program: $bytes bytes"
}
