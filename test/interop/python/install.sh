#!/usr/bin/env bash
# Usage: install.sh FOLDER. Creates a virtual environment with the official client and protoc, unless it is up to date.
set -euo pipefail
[ "$0" -nt "$1/.ready" ] || exit 0
python3 -m venv "$1"
"$1/bin/pip" install -q --disable-pip-version-check 'pulsar-client[all]==3.13.0' 'fastavro==1.13.1' 'grpcio-tools==1.86.1'
touch "$1/.ready"
