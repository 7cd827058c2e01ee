# shellcheck shell=bash disable=SC2034,SC2154,SC2317 # ./dev has the helper functions; `check` calls functions by name
# ./dev test package: what ./dev package has built works outside the checkout, for a user who is not root.

# workshop_in ROOT PROGRAM: the tests' files go to ROOT/var/tmp, and a wrapper runs the program inside ROOT as nobody.
workshop_in() {
    local root=$1 wrapper=$1.wrapper
    install -d -m 1777 "$root/var/tmp"
    cat >"$wrapper" <<TEXT
#!/usr/bin/env bash
chown -R 65534:65534 '$root/var/tmp'
exec env -i SAWT_PRINT_KEYS="\${SAWT_PRINT_KEYS:-}" "\$(type -P chroot)" --userspec=65534:65534 '$root' '$2' "\${@/#'$root'/}"
TEXT
    chmod 755 "$wrapper"
    TMPDIR=$root/var/tmp SAWT_PROGRAM=$wrapper node_tests "workshop in $root" tests/package/workshop.test.mjs
}

static_in_empty_root() {
    install -D -m 755 "$package_dir/sawt" "$1/static/sawt"
    workshop_in "$1/static" /sawt
}

image_in_empty_root() {
    local image layer
    image=$(echo "$package_dir"/sawt_*.oci.tar)
    layer=$(tar -xOf "$image" manifest.json | node -p 'JSON.parse(fs.readFileSync(0))[0].Layers[0]')
    mkdir "$1/image"
    tar -xOf "$image" "$layer" | tar -xz -C "$1/image" && workshop_in "$1/image" /usr/bin/sawt
}

debian_in_fresh_root() {
    local root=$1/debian mirror release
    # shellcheck disable=SC2016 # apt expands these
    read -r mirror release < <(apt-get indextargets --format '$(REPO_URI) $(RELEASE)' 'Label: Debian' 'Component: main' | sort -u)
    debootstrap --variant=minbase "$release" "$root" "$mirror" >"$1/debootstrap.log" || { tail "$1/debootstrap.log" && return 1; }
    cp "$package_dir"/sawt_*.deb "$root/sawt.deb"
    chroot "$root" sh -ec 'apt-get update -qq
        DEBIAN_FRONTEND=noninteractive apt-get install -qq -y --no-install-recommends /sawt.deb >/dev/null 2>&1
        id sawt' || return 1
    desktop-file-validate "$root/usr/share/applications/sawt.desktop" &&
        zcat "$root/usr/share/man/man1/sawt.1.gz" | groff -k -man -Tutf8 -ww -P-cbu | grep -e '--public-url' >/dev/null &&
        test -f "$root/usr/share/doc/sawt/docs/running-a-workshop.ar.md" &&
        completes "$root" && workshop_in "$root" /usr/bin/sawt
}

completes() {
    # shellcheck disable=SC2016 # the inner shell expands these
    chroot "$1" bash -ec '. /usr/share/bash-completion/completions/sawt
        try() { COMP_WORDS=(sawt "${@:2}") COMP_CWORD=$(($# - 1)); _sawt sawt "${@: -1}" "${@: -2:1}"; [ "${COMPREPLY[*]}" = "$1" ]; }
        try verify ver
        try --listen serve --lis
        try xlsx export --format xl'
}

single_files_are_small() {
    [ "$(find "$package_dir"/sawt{,-linux-arm64,-macos-arm64} -size -$((single_file_bytes_max + 1))c | wc -l)" -eq 3 ] &&
        [ "$(stat -c %s "$package_dir/sawt.exe")" -le "$windows_file_bytes_max" ]
}

# Threads on macOS have stacks of 512 KB. On Linux, this limit gives them the same.
with_small_stacks() {
    # shellcheck disable=SC2016 # the wrapper expands it
    printf '#!/bin/sh\nulimit -s 512\nexec "%s" "$@"\n' "$PWD/$package_dir/sawt" >"$1/small-stacks"
    node tests/package/check_program.mjs "$1/small-stacks"
}

arm64_under_qemu() {
    # shellcheck disable=SC2016 # the wrapper expands it
    printf '#!/bin/sh\nexec qemu-aarch64 "%s" "$@"\n' "$PWD/$package_dir/sawt-linux-arm64" >"$1/arm64"
    node tests/package/check_program.mjs "$1/arm64"
}

check_workflows() {
    packaging/conda_environment build/conda/actionlint actionlint && build/conda/actionlint/bin/actionlint .github/workflows/*.yml &&
        ! grep -E '^[ -]*uses:' .github/workflows/*.yml | grep -vE '@[0-9a-f]{40} '
}

test_package() {
    local scratch failed_checks=()
    [ "$(id -u)" -eq 0 ] || fail "needs root, for chroot"
    [ -f "$package_dir/SHA256SUMS" ] || fail "run ./dev package first"
    install_missing debootstrap desktop-file-utils groff-base qemu-user llvm shellcheck
    npm_packages all
    scratch=$(mktemp -d -p /var/tmp)
    check "checksums" env -C "$package_dir" sha256sum --check --quiet SHA256SUMS
    check "the single files are within their size limits" single_files_are_small
    check "libraries and bills of materials" node_tests "libraries" tests/package/libraries.test.mjs
    check "the GitHub workflows" check_workflows
    check "the macOS executable, without running it" inspect_macos_program "$package_dir/sawt-macos-arm64"
    check "the static executable with small stacks" with_small_stacks "$scratch"
    check "the ARM64 executable under QEMU" arm64_under_qemu "$scratch"
    check "the static executable in an empty root" static_in_empty_root "$scratch"
    check "the container image in an empty root" image_in_empty_root "$scratch"
    check "the Debian package in a fresh root" debian_in_fresh_root "$scratch"
    rm -rf --one-file-system "$scratch"
    report_checks
}
