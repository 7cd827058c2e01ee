# shellcheck shell=bash
# Reads Debian's archive through package lists of our own, for source and ARM64 packages. Source it from the top of the checkout.

debian_lists=$PWD/build/dependencies/apt

# debian apt-get|apt-cache ARG...
debian() {
    "$1" -qq -o APT::Sandbox::User="$(id -un)" -o Dir::Etc::SourceList="$debian_lists/sources.list" -o Dir::Etc::SourceParts=/dev/null \
        -o Dir::State::Lists="$debian_lists/lists" -o Dir::Cache="$debian_lists/cache" -o APT::Architectures::=arm64 "${@:2}"
}

update_debian_lists() {
    [ -z "$(find "$debian_lists/refreshed" -mtime -1 2>/dev/null)" ] || return 0
    mkdir -p "$debian_lists"/{lists/partial,cache}
    # The main archive comes first, because it keeps its files longer.
    # shellcheck disable=SC2016 # apt expands these
    apt-get indextargets --format '$(REPO_URI) $(RELEASE) main' 'Origin: Debian' 'Component: main' |
        LC_ALL=C sort -ru | sed 's/.*/deb-src &\ndeb [arch=arm64] &/' >"$debian_lists/sources.list"
    if [ ! -s "$debian_lists/sources.list" ]; then
        echo "apt knows no Debian archive: run apt-get update" >&2
        return 1
    fi
    debian apt-get update --error-on=any
    touch "$debian_lists/refreshed"
}

# The installed packages that every build compiles in from their headers.
header_packages() {
    dpkg-query --search /usr/include/{boost/version.hpp,nlohmann/json.hpp,CLI/CLI.hpp,spdlog/spdlog.h,fmt/core.h} | cut -d : -f 1
}

# installed_libraries PACKAGE...: their rows for check_libraries.
installed_libraries() { dpkg-query -W -f 'debian\t${source:Package}\t${source:Version}\n' "$@"; }
