#!/usr/bin/env bash
# Usage: install.sh NAME FOLDER. Installs a storage server as FOLDER/server, unless it is there.
set -euo pipefail
name=$1 folder=$2
[ -x "$folder/server" ] && exit 0
mkdir -p "$folder"
case $name in
minio)
  if ! program=$(command -v minio); then
    command -v micromamba >/dev/null || { echo "Error: MinIO is missing. Install minio or micromamba" >&2; exit 1; }
    micromamba create -qy -p "$folder/conda" -c conda-forge minio-server
    program=$folder/conda/bin/minio
  fi;;
azurite)
  npm install --prefix "$folder" --no-audit --no-fund --ignore-scripts --loglevel=error azurite@3.38.0
  program=$folder/node_modules/.bin/azurite-blob;;
gcp-storage-emulator)
  python3 -m venv "$folder/venv"
  "$folder/venv/bin/pip" install -q --disable-pip-version-check gcp-storage-emulator==2026.7.19
  program=$folder/venv/bin/gcp-storage-emulator;;
fakestorage)
  program=$folder/fakestorage
  go build -C "$(dirname "$0")/fakestorage" -buildvcs=false -tags disable_grpc_modules -o "$program" .;;
*) echo "Error: unknown server $name" >&2; exit 2;;
esac
ln -sf "$program" "$folder/server"
