#!/usr/bin/env bash
# Compiles the kit and runs Pulsar's tests. `npm run suites -- broker-suite` calls it.
# Usage: PULSEWIRE=<command> ./run.sh [Class | Class#method | file with such names]...
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)
cache=${CACHE:-${XDG_CACHE_HOME:-$HOME/.cache}/pulsewire-broker-suite}
export PULSEWIRE=${PULSEWIRE:-pulsewire} NODE_COMPILE_CACHE=$cache/node
mkdir -p "$cache"

dependencies=$cache/classpath-$(cksum <"$here/pom.xml" | cut -d' ' -f1)
[ -s "$dependencies" ] || mvn -q -B -s "$here/../real-pulsar/central-only.xml" -f "$here/pom.xml" dependency:build-classpath -Dmdep.outputFile="$dependencies" >&2
tests=$(tr : '\n' <"$dependencies" | grep '/pulsar-broker-[0-9.]*-tests.jar')
build=$cache/build-$(cat "$here/pom.xml" "$here"/src/*/*.java | cksum | cut -d' ' -f1)
classpath=$build/kit:$build/tests:$(cat "$dependencies")
if [ ! -f "$build/tests/plan.tsv" ]; then
  javac -J-XX:TieredStopAtLevel=1 -proc:none -nowarn -cp "$classpath" -d "$build/kit" "$here"/src/*/*.java >&2
  java -XX:TieredStopAtLevel=1 -cp "$classpath" suite.Prepare "$tests" "$build/tests"
fi

names=()
for name in "${@:-$here/classes.txt}"; do
  if [ -f "$name" ]; then names+=($(grep -v '^#' "$name")); else names+=("$name"); fi
done
logs=${LOGS:-$cache/logs}
scratch=$(mktemp -d)
trap 'kill $(jobs -p) 2>/dev/null && wait; rm -rf "$scratch"' EXIT
mkdir -p "$logs"
opens=()
for package in java.base/{java.lang,java.io,java.nio,java.util,sun.net,jdk.internal.platform} java.management/sun.management; do
  opens+=(--add-opens "$package=ALL-UNNAMED")
done
# The tests name fixed addresses, so they only get a loopback interface of their own.
isolated=(unshare --map-root-user --net bash -c 'PATH=$PATH:/usr/sbin ip link set lo up && exec "$@"' bash)
# The rewritten classes have no stack map frames, so they cannot be verified.
# Tests block the threads of Java's common pool, which would have only one on 2 cores.
"${isolated[@]}" java -Xmx3g -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=200m -XX:-PrintWarnings \
  -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote "${opens[@]}" \
  -Djava.util.concurrent.ForkJoinPool.common.parallelism=16 \
  -Djava.io.tmpdir="$scratch" -Dlogs="$logs" -cp "$classpath" \
  suite.Runner "$build/tests/plan.tsv" "$here/cannot-judge.tsv" "$here/alone.txt" "${names[@]}" &
wait $!
