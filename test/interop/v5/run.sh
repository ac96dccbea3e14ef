#!/bin/bash
# run.sh [-l] [cases...]: fetches the client and compiles on first use (into BUILD_DIR, not here), then runs the cases.
# PULSAR_URL, PULSAR_ADMIN_URL, CASE_TIMEOUT (s), CASE_PREFIX, TRACE=1 (stack traces), LOG=info (client log), PULSAR_VER
cd "$(dirname "$0")" || exit 1
# These programs run too briefly to gain from the optimizing compiler.
QUICK=-XX:TieredStopAtLevel=1
V=${PULSAR_VER:-5.0.2}
B=${BUILD_DIR:-${XDG_CACHE_HOME:-$HOME/.cache}/interop-v5}/$V
if [ ! -f "$B/lib/.done" ]; then
  MAVEN_OPTS="${MAVEN_OPTS:-} $QUICK" mvn -q -B -s ../real-pulsar/central-only.xml -Dstyle.color=never dependency:copy-dependencies -DoutputDirectory="$B/lib" -Dpulsar.version=$V && touch "$B/lib/.done" || exit 1
fi
if [ ! -d "$B/classes" ] || [ src/main/java/v5/V5.java -nt "$B/classes" ]; then
  rm -rf "$B/classes"; mkdir "$B/classes"
  javac -J$QUICK -nowarn -proc:none -cp "$B/lib/*" -d "$B/classes" src/main/java/v5/V5.java || { rm -rf "$B/classes"; exit 1; }
fi
exec java $QUICK -XX:+UseSerialGC -Xmx768m --add-opens java.base/sun.net=ALL-UNNAMED --add-opens java.base/java.lang=ALL-UNNAMED \
  -Dorg.slf4j.simpleLogger.defaultLogLevel=${LOG:-off} -cp "$B/classes:$B/lib/*" v5.V5 "$@"
