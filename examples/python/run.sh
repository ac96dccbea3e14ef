#!/usr/bin/env bash
# Installs the server and the Python packages into this folder, and runs the tests.
# PULSEWIRE_SERVER: the tarball of the server, or a git URL of Pulsewire. Default: the tarball that `npm run pack` wrote.
set -euo pipefail
cd "$(dirname "$0")"
npm install --prefix . --no-save --no-package-lock --no-audit --no-fund --loglevel=error "${PULSEWIRE_SERVER:-$(echo ../../dist/pulsewire-server-*.tgz)}"
python3 -m venv .venv
.venv/bin/pip install --quiet --disable-pip-version-check -r requirements.txt
.venv/bin/python -m pytest "$@"
