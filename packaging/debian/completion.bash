# shellcheck shell=bash
# Completes sawt's commands, options and choices. They come from --help, so they are always current.

_sawt() {
    local program=$1 current=$2 previous=$3 help words=''
    if [ "$COMP_CWORD" -eq 1 ]; then
        words="--help --version $("$program" --help | awk '/^Subcommands:/ { on = 1 } on && /^  [a-z]/ { print $1 }')"
    else
        help=$("$program" "${COMP_WORDS[1]}" --help 2>/dev/null)
        if [[ $current == -* ]]; then
            words=$(sed -n 's/^  \(-.,\)\?\(--[a-z0-9-]*\).*/\2/p' <<<"$help")
        elif [[ $previous =~ ^--[a-z0-9-]+$ ]]; then
            words=$(sed -n "s/^  $previous [^ ]*{\([^}]*\)}.*/\1/p" <<<"$help" | tr , ' ')
        fi
    fi
    read -r -d '' -a COMPREPLY <<<"$(compgen -W "$words" -- "$current")" || true # at the end of its input
}

complete -o default -F _sawt sawt
