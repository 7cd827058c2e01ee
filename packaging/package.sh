# shellcheck shell=bash disable=SC2034,SC2154 # ./dev has the helper functions; single_files.sh reads require_patched
# ./dev package: the release files, with licence notices, bills of materials and checksums.

package_dir=build/package

# What every build of Sawt contains, whatever it links: notices_of_build BUILD-FOLDER
notices_of_build() {
    cat LICENSE
    printf '\n======== The web pages ========\n\n'
    cat "$1/pages/m_licences.txt"
}

# bill_of_materials PRESET FILE...: of files in the package folder.
bill_of_materials() {
    local file
    for file in "${@:2}"; do node packaging/bill_of_materials.mjs "build/$1" "$file" >"$file.cdx.json"; done
}

# package_single_file PRESET FILE KIND
package_single_file() {
    build_single_file "$1"
    install -m 755 "$(single_file_of "$1")" "$package_dir/$2"
    { notices_of_build "build/$1" && printf '\n' && cat "build/$1/NOTICES.txt"; } >"$package_dir/NOTICES-$3.txt"
    bill_of_materials "$1" "$package_dir/$2"
}

# Debian's copies of the shared libraries that a program loads. This system may prefer those of a newer compiler.
shared_libraries() { LD_LIBRARY_PATH=/lib/$(uname -m)-linux-gnu ldd "$1" | grep -o '/[^ ]*'; }

# The packages of those libraries. A package may list a file under /lib or under /usr/lib.
shared_packages() {
    shared_libraries "$1" | xargs realpath | sed 's|^/usr||; s|^|*|' | xargs dpkg-query --search | sed 's/: .*//' | sort -u
}

# Shared libraries bring their own notices, so these cover only what is compiled in.
release_notices() {
    local package
    notices_of_build build/release
    for package in $(header_packages) libstdc++6; do
        printf '\n======== %s ========\n\n' "$package"
        cat "/usr/share/doc/$package/copyright"
    done
}

# What the Dockerfile's image needs: the program, its licence notices, and the names of its libraries' packages.
image_files() {
    build release sawt
    install -D -s build/release/sawt build/image/sawt
    release_notices >build/image/copyright
    shared_packages build/release/sawt >build/image/packages
}

package_debian() {
    local compiled shared
    install_missing dpkg-dev tzdata
    build release sawt
    mapfile -t compiled < <(header_packages)
    mapfile -t shared < <(shared_packages build/release/sawt)
    # The image contains the shared libraries, and the Debian package only depends on them.
    record_libraries release < <(installed_libraries "${compiled[@]}" "${shared[@]}" tzdata)
    compile release sawt
    release_notices >build/release/NOTICES.txt
    shared_libraries build/release/sawt >build/release/shared_libraries.txt
    packaging/debian/package build/release/{sawt,NOTICES.txt,shared_libraries.txt} "$package_dir" "${shared[@]}"
    bill_of_materials release "$package_dir"/sawt_*.{deb,oci.tar}
}

# package [--trial] [KIND ...]
package() {
    local kind kinds require_patched=yes exact_packages=yes
    local -A presets=([windows]=windows [linux]=static [arm64]=arm64 [macos]=macos)
    local -A files=([windows]=sawt.exe [linux]=sawt [arm64]=sawt-linux-arm64 [macos]=sawt-macos-arm64)
    is_debian || fail "packages are made on a Debian system"
    if [ "${1:-}" = --trial ]; then require_patched='' && shift; fi
    kinds=("$@")
    for kind in "$@"; do
        [[ $kind =~ ^(windows|linux|arm64|macos|debian)$ ]] || fail "unknown package $kind: use windows, linux, arm64, macos or debian"
    done
    if [ $# -eq 0 ]; then
        kinds=(windows linux arm64 macos debian)
        rm -rf "$package_dir"
    fi
    mkdir -p "$package_dir"
    # The libraries are checked before the long builds.
    for kind in "${kinds[@]}"; do [ "$kind" = debian ] || prepare_single_file "${presets[$kind]}"; done
    for kind in "${kinds[@]}"; do
        if [ "$kind" = debian ]; then package_debian; else package_single_file "${presets[$kind]}" "${files[$kind]}" "$kind"; fi
    done
    title "Packages in $package_dir"
    (cd "$package_dir" && rm -f SHA256SUMS && sha256sum -- * >../SHA256SUMS && mv ../SHA256SUMS . && du -h -- *)
}
