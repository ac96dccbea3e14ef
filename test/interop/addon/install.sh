#!/usr/bin/env bash
# Usage: install.sh FOLDER NODE_VERSION CPP_VERSION OPTIMIZATION. Installs the official Node client, unless it exists.
# Its addon is compiled against the C++ client of conda-forge, because its own installation downloads a binary from
# outside the package registries.
set -euo pipefail
folder=$1
[ ! -e "$folder/.ready" ] || exit 0
for program in micromamba g++; do
  command -v $program >/dev/null || { echo "Error: the official client needs $program, which is missing" >&2; exit 1; }
done
mkdir -p "$folder"
cd "$folder"
echo '{ "private": true }' >package.json
micromamba create -qy -p "$folder/conda" -c conda-forge "libpulsar=$3" &
conda=$!
npm install --silent --ignore-scripts "pulsar-client@$2"
wait $conda

cd node_modules/pulsar-client
mkdir -p lib/binding objects
headers=$(node -p 'path.join(fs.realpathSync(process.execPath), "../../include/node")')
flags=(-std=c++17 "$4" -fPIC -w -DNAPI_CPP_EXCEPTIONS -DNODE_GYP_MODULE_NAME=pulsar
  "-I$folder/conda/include" "-I$folder/node_modules/node-addon-api" "-I$headers")
# Every source file needs these headers, so compile them only once.
printf '#include <%s>\n' napi.h future map sstream thread >objects/common.h
g++ "${flags[@]}" -x c++-header objects/common.h
(cd src && ls ./*.cc | xargs -P 2 -I FILE g++ "${flags[@]}" -include ../objects/common.h -c FILE -o ../objects/FILE.o)
g++ -shared objects/*.o "-L$folder/conda/lib" -lpulsar "-Wl,-rpath,$folder/conda/lib" -o lib/binding/pulsar.node
rm -r objects
touch "$folder/.ready"
