# shellcheck shell=bash disable=SC2154 # ./dev has the helper functions
# ./dev package: the release files, with licence notices and checksums.

package_dir=build/package

# What every build of Sawt contains, whatever it links: notices_of_build BUILD-FOLDER
notices_of_build() {
    cat LICENSE
    printf '\n======== The web pages ========\n\n'
    cat "$1/pages/m_licences.txt"
    printf '\n======== The runtime of the WebAssembly library ========\n\n'
    cat /usr/share/doc/emscripten/copyright
}

# package_single_file TARGET PROGRAM SYSTEM
package_single_file() {
    build_single_file "$1"
    install -m 755 "build/$1/$2" "$package_dir/$2"
    { notices_of_build "build/$1" && printf '\n' && cat "build/$1/NOTICES.txt"; } >"$package_dir/NOTICES-$3.txt"
}

package_debian() {
    local package
    install_missing dpkg-dev tzdata
    build release sawt
    {
        notices_of_build build/release
        # These are compiled into the program. Shared libraries are packages with their own notices.
        for package in $(dpkg-query --search /usr/include/{boost/version.hpp,nlohmann/json.hpp,CLI/CLI.hpp,spdlog/spdlog.h,fmt/core.h} | cut -d : -f 1); do
            printf '\n======== %s ========\n\n' "$package"
            cat "/usr/share/doc/$package/copyright"
        done
    } >build/release/NOTICES.txt
    packaging/debian/package build/release/sawt build/release/NOTICES.txt "$package_dir"
}

# package [windows|linux|debian ...]
package() {
    local kind kinds=("$@")
    is_debian || fail "packages are made on a Debian system"
    wants_library || fail "packages contain the WebAssembly library, so SAWT_LIBRARY must not be no"
    if [ $# -eq 0 ]; then
        kinds=(windows linux debian)
        rm -rf "$package_dir"
    fi
    mkdir -p "$package_dir"
    for kind in "${kinds[@]}"; do
        case $kind in
        windows) package_single_file windows sawt.exe windows ;;
        linux) package_single_file static sawt linux ;;
        debian) package_debian ;;
        *) fail "unknown package $kind: use windows, linux or debian" ;;
        esac
    done
    title "Packages in $package_dir"
    (cd "$package_dir" && rm -f SHA256SUMS && sha256sum -- * >../SHA256SUMS && mv ../SHA256SUMS . && du -h -- *)
}
