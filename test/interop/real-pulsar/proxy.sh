#!/usr/bin/env bash
# Runs the proxy of Pulsar 4.0.8 in front of a broker of any version, on loopback, until it is ended.
#   ./proxy.sh PORT WEB_PORT BROKER_PORT BROKER_WEB_PORT [KEY=VALUE]...
set -euo pipefail
. "$(dirname "${BASH_SOURCE[0]}")/env.sh"
[ $# -ge 4 ] || { sed -n '2,3p' "${BASH_SOURCE[0]}" >&2; exit 2; }
use_version 4.0.8
CONF="$HOME_DIR/run/proxy-$1.conf"
printf '%s\n' bindAddress=127.0.0.1 advertisedAddress=127.0.0.1 clusterName=standalone "servicePort=$1" "webServicePort=$2" \
  "brokerServiceURL=pulsar://127.0.0.1:$3" "brokerWebServiceURL=http://127.0.0.1:$4" "brokerProxyAllowedTargetPorts=$3" \
  httpNumThreads=16 "${@:5}" >"$CONF"
exec "$JAVA" -Xmx512m -XX:TieredStopAtLevel=1 "${OPENS[@]}" -cp "$LIB/*" -Djava.net.preferIPv4Stack=true \
  -Dlog4j.configurationFile="$HOME_DIR/conf/log4j2.xml" -Dpulsar.log.level=info \
  org.apache.pulsar.proxy.server.ProxyServiceStarter --config "$CONF" >"$HOME_DIR/logs/proxy-$1.log" 2>&1 </dev/null
