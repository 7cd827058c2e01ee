#!/bin/sh
# Runs the screen reader test with a display, a session bus and a home folder of its own.
set -eu
HOME=$(mktemp -d)
trap 'rm -rf "$HOME"' EXIT
export HOME XDG_RUNTIME_DIR="$HOME" GSETTINGS_BACKEND=memory ACCESSIBILITY_ENABLED=1 LANG=C.UTF-8
xvfb-run -a dbus-run-session -- node --test-reporter=spec "$(dirname "$0")/phone.test.mjs"
