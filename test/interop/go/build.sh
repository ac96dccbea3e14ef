#!/usr/bin/env bash
# Usage: build.sh OUTPUT. Builds the cases.
set -euo pipefail
cd "$(dirname "$0")"
# Without optimization, the client and its many dependencies compile faster.
CGO_ENABLED=0 go build -buildvcs=false -gcflags='all=-N -l -dwarf=false' -ldflags='-s -w' -o "$1" .
