# shellcheck shell=bash disable=SC2317 # `check` calls functions by name
# ./dev test macos: builds the macOS executable and inspects it. It cannot run here, and this is not part of the gate.

# inspect_macos_program FILE: it is for Apple silicon, has a signature, and loads only what every Mac has.
inspect_macos_program() {
    local commands
    commands=$(llvm-objdump --macho --private-headers "$1") &&
        grep -E 'MH_MAGIC_64 +ARM64 .* EXECUTE' <<<"$commands" &&
        grep 'minos 13\.3' <<<"$commands" &&
        grep LC_CODE_SIGNATURE <<<"$commands" &&
        [ "$(llvm-objdump --macho --dylibs-used "$1" | awk 'NR > 1 { print $1 }')" = /usr/lib/libSystem.B.dylib ]
}

test_macos() {
    build_single_file macos
    inspect_macos_program build/macos/sawt
}
