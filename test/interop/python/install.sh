#!/usr/bin/env bash
# Usage: install.sh FOLDER. Creates a virtual environment with the official client and protoc, unless it is up to date.
set -euo pipefail
requirements=$(dirname "$0")/requirements.txt
[ "$requirements" -nt "$1/.ready" ] || exit 0
python3 -m venv "$1"
"$1/bin/pip" install -q --disable-pip-version-check -r "$requirements"
touch "$1/.ready"
