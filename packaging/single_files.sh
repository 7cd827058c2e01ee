# shellcheck shell=bash disable=SC2154 # ./dev has the lists of packages
# The executables that need no installation: sawt.exe for Windows, and a static one for Linux.

source_packages=(dpkg-dev xz-utils make)
windows_packages=(g++-mingw-w64-x86-64-posix libz-mingw-w64-dev lld llvm autoconf automake libtool tcl librsvg2-bin icoutils)
static_packages=(libacl1-dev libbz2-dev liblzma-dev libzstd-dev liblz4-dev nettle-dev)
single_file_bytes_max=25000000

# build_single_file windows|static: leaves build/windows/sawt.exe or build/static/sawt, and NOTICES.txt beside it.
build_single_file() {
    local preset=$1 target program packages bytes
    case $preset in
    windows) target=windows program=build/windows/sawt.exe packages=("${windows_packages[@]}") ;;
    static) target=linux-static program=build/static/sawt packages=("${static_packages[@]}") ;;
    *) fail "unknown single file $preset: use windows or static" ;;
    esac
    is_debian || fail "the single files are built on a Debian system"
    install_missing "${build_packages[@]}" "${source_packages[@]}" "${packages[@]}"
    npm_packages build
    ! wants_library || library
    title "Building the static libraries for $target"
    refresh_package_lists
    packaging/build_dependencies "$target"
    compile "$preset" sawt
    cp "build/dependencies/$target/NOTICES.txt" "build/$preset/"
    bytes=$(stat -c %s "$program")
    [ "$bytes" -le $single_file_bytes_max ] || fail "$program has $bytes bytes; the limit is $single_file_bytes_max"
    say "$program: $bytes bytes"
}
