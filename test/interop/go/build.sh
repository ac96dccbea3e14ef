#!/usr/bin/env bash
# Usage: build.sh OUTPUT. Builds the cases. Downloads a newer Go from the module proxy if the installed one is too old.
set -euo pipefail
go=go
if [ "$(go env GOVERSION | sed -E 's/^go1\.([0-9]+).*/\1/')" -lt 24 ]; then
  toolchain=golang.org/toolchain@v0.0.1-go1.24.13.$(go env GOOS)-$(go env GOARCH)
  (cd / && go mod download "$toolchain")
  export GOROOT=$(go env GOMODCACHE)/$toolchain
  # Files of modules are not executable.
  chmod -R +x "$GOROOT/bin" "$GOROOT/pkg/tool"
  go=$GOROOT/bin/go
fi
cd "$(dirname "$0")"
# Without optimization, the client and its many dependencies compile faster.
CGO_ENABLED=0 "$go" build -buildvcs=false -gcflags='all=-N -l -dwarf=false' -ldflags='-s -w' -o "$1" .
