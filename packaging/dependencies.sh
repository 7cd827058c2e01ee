# shellcheck shell=bash disable=SC2034 # ./dev and the Dockerfile read the lists
# Finds what a build or a test needs, and installs what is missing. Source it from the top of the checkout.

# These are Debian's names, except boost and browser; see package_of. Its g++, cmake and nodejs are too old; see is_tool.
build_packages=(g++ cmake nodejs libc6-dev binutils ccache ninja-build pkg-config ca-certificates boost
    nlohmann-json3-dev libsqlite3-dev libssl-dev libsodium-dev libcli11-dev libspdlog-dev libfmt-dev
    libqrcodegencpp-dev libutf8proc-dev libxlsxwriter-dev libminizip-dev zlib1g-dev libarchive-dev liburing-dev
    libpq-dev libmimalloc-dev prometheus-cpp-dev catch2)
basic_packages=(browser tzdata fonts-noto-core fonts-noto-color-emoji) # all that ./dev test adds
test_packages=("${basic_packages[@]}" chromium-headless-shell chromium fonts-wqy-microhei
    postgresql openssl openssh-client curl iproute2 poppler-utils zbar-tools libxml2-utils python3-translate)
browser_packages=(firefox-esr webkit2gtk-driver xvfb python3-gi gir1.2-webkit2-4.1)
lint_packages=(shellcheck clang-22 clang-tidy-22 clang-format)

os_release=/etc/os-release
system_prefixes=/usr/local:/usr
tools_folder=$PWD/build/tools
PATH=$tools_folder/bin:$PATH

say() { printf '%s\n' "$*"; }
title() { printf '\n== %s\n' "$*"; }
fail() {
    printf './dev: %s\n' "$*" >&2
    exit 1
}

# --- the system -----------------------------------------------------------------------------------------------------

# Prints debian, ubuntu or other. A derivative counts as the system that it is based on.
system_family() {
    local ID='' ID_LIKE=''
    # shellcheck source=/dev/null
    [ ! -r "$os_release" ] || . "$os_release"
    case " $ID $ID_LIKE " in
    *" ubuntu "*) say ubuntu ;;
    *" debian "*) say debian ;;
    *) say other ;;
    esac
}

is_debian() { [ "$(system_family)" = debian ]; }
uses_apt() { [ "$(system_family)" != other ]; }

as_root() {
    if [ "$(id -u)" -eq 0 ]; then
        "$@"
    elif command -v sudo >/dev/null; then
        sudo "$@"
    else
        fail "needs root, and sudo is not installed. Run this as root, then try again: $*"
    fi
}

apt() { as_root env DEBIAN_FRONTEND=noninteractive apt-get -o DPkg::Lock::Timeout=300 -qq "$@"; }

# Lists older than a day may name files that the archive no longer has.
refresh_package_lists() {
    if [ -z "$(find /var/lib/apt/lists -maxdepth 1 -name '*Packages*' -mtime -1 -print -quit 2>/dev/null)" ]; then
        apt update
    fi
}

# --- what is already there ------------------------------------------------------------------------------------------

has_command() { command -v "$1" >/dev/null; }

# has_version MAJOR MINOR COMMAND...: whether the command prints that version or a later one.
has_version() { [[ $("${@:3}" 2>/dev/null) =~ ([0-9]+)\.([0-9]+) ]] && ((BASH_REMATCH[1] * 100 + BASH_REMATCH[2] >= $1 * 100 + $2)); }

has_node() { has_command npm && has_version 26 0 node --version; }

# has_file PATTERN...: whether one of them matches under a prefix that CMake searches.
has_file() {
    local prefix prefixes pattern
    IFS=: read -ra prefixes <<<"${CMAKE_PREFIX_PATH:-}:$system_prefixes"
    for prefix in "${prefixes[@]}"; do
        for pattern in "$@"; do
            if [ -n "$prefix" ] && compgen -G "$prefix/$pattern" >/dev/null; then return 0; fi
        done
    done
    return 1
}

has_cmake_package() { has_file {'lib*','lib/*',share}/{cmake/,}"$1/*onfig.cmake"; }
has_module() { has_file {'lib*','lib/*',share}/"pkgconfig/$1.pc" || pkg-config --exists "$1"; }
has_font() { [ -n "$(fc-list "$1")" ]; }

# Boost.URL first came with Boost 1.81, so it also shows that the version is new enough.
has_boost() { CMAKE_PREFIX_PATH=${Boost_ROOT:-}:${CMAKE_PREFIX_PATH:-} has_cmake_package 'boost_url-*'; }

# find_browser PACKAGE: prints the program that serves in its place, or says on standard error what to do.
find_browser() {
    case $1 in
    firefox-esr) tests/browser/engines/find_browser firefox ;;
    chromium) tests/browser/engines/find_browser full-chromium ;;
    *) tests/browser/engines/find_browser chromium ;;
    esac
}

# is_present PACKAGE: whether its contents are there, however they were installed.
is_present() {
    case $1 in
    nodejs) has_node ;;
    boost) has_boost ;;
    cmake) has_version 4 4 cmake --version ;;
    g++) [ -n "${CXX:-}" ] || has_version 16 0 c++ -dumpfullversion ;; # CMake checks a compiler that is named
    pkg-config | openssl | curl | shellcheck | clang-*) has_command "$1" ;;
    binutils) has_command ar ;;
    libc6-dev) has_file include/stdio.h ;;
    ninja-build) has_command ninja ;;
    openssh-client) has_command ssh ;;
    iproute2) has_command ip ;;
    poppler-utils) has_command pdftotext ;;
    zbar-tools) has_command zbarimg ;;
    libxml2-utils) has_command xmllint ;;
    webkit2gtk-driver) has_command WebKitWebDriver ;;
    xvfb) has_command Xvfb ;;
    postgresql) compgen -G "${SAWT_POSTGRES:-/usr/lib/postgresql/*/bin}/initdb" ;;
    python3-translate) /usr/bin/python3 -c 'import translate.storage' ;;
    python3-gi) /usr/bin/python3 -c 'import gi' ;;
    gir1.2-webkit2-4.1) has_file {'lib*','lib/*'}/girepository-1.0/WebKit2-4.1.typelib ;;
    nlohmann-json3-dev) has_cmake_package nlohmann_json ;;
    libcli11-dev) has_cmake_package CLI11 ;;
    libspdlog-dev) has_cmake_package spdlog ;;
    libfmt-dev) has_cmake_package fmt ;;
    catch2) has_cmake_package Catch2 ;;
    libsodium-dev | libutf8proc-dev | libarchive-dev | liburing-dev | libpq-dev) has_module "${1%-dev}" ;;
    libxlsxwriter-dev) has_module xlsxwriter ;;
    prometheus-cpp-dev) has_module prometheus-cpp-core ;;
    libssl-dev) has_module openssl ;;
    libsqlite3-dev) has_file include/sqlite3.h ;;
    zlib1g-dev) has_file include/zlib.h ;;
    libqrcodegencpp-dev) has_file include/{,'qrcodegen*/'}qrcodegen.hpp ;;
    libmimalloc-dev) has_file {'lib*','lib/*'}/libmimalloc.{so,a} ;;
    tzdata) has_file share/zoneinfo/Asia ;;
    fonts-noto-core) has_font 'Noto Sans Arabic' ;;
    fonts-noto-color-emoji) has_font 'Noto Color Emoji' ;;
    fonts-wqy-microhei) has_font :lang=zh-cn ;;
    browser | chromium | firefox-esr) find_browser "$1" ;;
    # Where this faster browser can be installed, the long tiers get it.
    chromium-headless-shell) { [ -n "${SAWT_CHROMIUM:-}" ] || ! is_debian; } && find_browser "$1" ;;
    ccache) has_command ccache || ! uses_apt ;;
    libminizip-dev) has_module minizip || ! uses_apt ;; # Debian's libxlsxwriter needs it
    *) ! uses_apt ;;                                    # only dpkg can tell
    esac >/dev/null 2>&1
}

# Whether it comes from conda-forge when the system's own is too old.
is_tool() { [[ $1 =~ ^(g\+\+|cmake|nodejs)$ ]]; }

# missing_of PACKAGE...: one on each line. With `exact_packages` set, a library must come from Debian's package.
missing_of() {
    local package known=''
    ! uses_apt || known=$(dpkg-query -W -f ' ${Package}=${db:Status-Status} ' "$@" 2>/dev/null) || true
    for package in "$@"; do
        [[ $known != *" $package=installed "* ]] || is_tool "$package" || continue
        if [[ -n ${exact_packages:-} && $package =~ -dev$|^catch2$ ]] || ! is_present "$package"; then say "$package"; fi
    done
}

# --- installing -----------------------------------------------------------------------------------------------------

# Boost.URL, which brings the other Boost headers. Debian 12 keeps 1.81 beside its older default; later releases have a newer default.
boost_package() {
    local default
    default=$(apt-cache policy libboost-dev | awk '/Candidate:/ { print $2 }')
    if [[ $default =~ ^1\.([0-9]+) ]] && ((BASH_REMATCH[1] >= 81)); then
        say "libboost-url${BASH_REMATCH[0]}-dev"
    else
        say libboost-url1.81-dev
    fi
}

package_of() {
    case $1 in
    boost) boost_package ;;
    browser) say chromium-headless-shell ;;
    *) say "$1" ;;
    esac
}

is_browser() { [[ $1 =~ ^(browser|chromium|chromium-headless-shell|firefox-esr)$ ]]; }

describe() {
    if is_browser "$1"; then
        find_browser "$1" 2>&1 || true
        return
    fi
    case $1 in
    g++) say "GCC 16 or newer (or micromamba, to fetch it)" ;;
    cmake) say "CMake 4.4 or newer (or micromamba, to fetch it)" ;;
    nodejs) say "Node.js 26 or newer, with npm (or micromamba, to fetch it)" ;;
    boost) say "Boost 1.81 or newer, with Boost.URL" ;;
    *) say "$1 (its package name on Debian)" ;;
    esac
}

# report_missing PACKAGE...: fails if there is any.
report_missing() {
    local package
    [ $# -eq 0 ] || fail "install these yourself, then try again:
$(for package in "$@"; do say "  $(describe "$package")"; done | sort -u)
For libraries outside /usr and /usr/local, set CMAKE_PREFIX_PATH. See docs/install.md."
}

apt_install() {
    local package names=()
    title "Installing dependencies"
    refresh_package_lists
    for package in "$@"; do names+=("$(package_of "$package")"); done
    say "${names[*]}"
    say "(this takes a few minutes the first time; the output is in build/packages.log)"
    mkdir -p build
    # --no-remove: nothing that someone has installed goes away for this.
    if ! apt install -y --no-install-recommends --no-remove "${names[@]}" >build/packages.log 2>&1; then
        apt update
        apt install -y --no-install-recommends --no-remove "${names[@]}" >build/packages.log 2>&1 || {
            tail -n 20 build/packages.log
            fail "apt-get could not install: ${names[*]}"
        }
    fi
}

# install_missing PACKAGE...: installs what apt and micromamba can, and fails with the names of the rest.
install_missing() {
    local package missing installable=() unsure=() tools=()
    mapfile -t missing < <(missing_of "$@")
    for package in "${missing[@]}"; do
        if is_tool "$package"; then
            tools+=("$package")
            continue
        fi
        # Ubuntu has browsers only as snaps.
        if is_debian || { uses_apt && ! is_browser "$package"; }; then installable+=("$package"); fi
        if ! uses_apt || is_browser "$package"; then unsure+=("$package"); fi
    done
    [ ${#installable[@]} -eq 0 ] || apt_install "${installable[@]}"
    if [ ${#tools[@]} -gt 0 ] && has_command micromamba; then packaging/install_tools "$tools_folder"; fi
    unsure+=("${tools[@]}")
    [ ${#unsure[@]} -gt 0 ] || return 0
    hash -r
    mapfile -t missing < <(missing_of "${unsure[@]}")
    report_missing "${missing[@]}"
}

# unpack FOLDER PACKAGE...: servers that, installed, would start at once as services of this machine; unpacked, they only run when called.
unpack() {
    local package folder=$1 libraries
    shift
    [ ! -s "$folder/versions" ] || return 0
    title "Fetching $*"
    refresh_package_lists
    mapfile -t libraries < <(apt-cache depends "$@" | awk '$1 == "Depends:" && $2 ~ /^lib/ && $2 !~ /nginx/ { print $2 }' | sort -u)
    install_missing "${libraries[@]}"
    mkdir -p "$folder"
    (cd "$folder" && apt-get download -qq -o APT::Sandbox::User=root "$@")
    for package in "$folder"/*.deb; do dpkg -x "$package" "$folder"; done
    for package in "$folder"/*.deb; do say "$(dpkg-deb -f "$package" Package) $(dpkg-deb -f "$package" Version)"; done >"$folder/versions"
}

# npm_packages build|all [FOLDER]: what runs, or the test tools too. A stamp with the lock file's hash says what is there.
npm_packages() {
    local wanted=$1 folder=${2:-web} stamp lock
    stamp=$folder/node_modules/.stamp
    lock=$(sha256sum <"$folder/package-lock.json" | cut -d ' ' -f 1)
    case "$wanted $(cat "$stamp" 2>/dev/null)" in
    "build build $lock" | "build all $lock" | "all all $lock") return ;;
    "build all "*) wanted=all ;; # the test tools were there, so they stay
    esac
    title "Fetching npm packages"
    local omit=()
    [ "$wanted" = all ] || omit=(--omit=dev)
    (cd "$folder" && npm ci --loglevel=error "${omit[@]}")
    say "$wanted $lock" >"$stamp"
}
