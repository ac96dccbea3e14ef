#!/usr/bin/env bash
# A real cluster of $PULSAR_VERSION (default 4.2.4) on loopback: ZooKeeper, one bookie and two brokers, each in its own process.
#   ./cluster.sh up [KEY=VALUE]... | down | kill N | start N       broker N (1 or 2): pulsar://127.0.0.1:2765N, http://127.0.0.1:2780N
# `up` starts with empty data and takes settings for the brokers, such as another loadManagerClassName. `kill` is `kill -9`.
set -euo pipefail
. "$(dirname "${BASH_SOURCE[0]}")/env.sh"
DIR="$HOME_DIR/run/cluster" ZK_PORT=27181
use_version "${PULSAR_VERSION:-4.2.4}"
JVM=("$JAVA" -Xmx1g -XX:TieredStopAtLevel=1 "${OPENS[@]}" -cp "$LIB/*" -Djava.net.preferIPv4Stack=true
  -Dlog4j.configurationFile="$HOME_DIR/conf/log4j2.xml" -Dpulsar.log.level=info -Dio.netty.tryReflectionSetAccessible=true)

launch() { # launch NAME CLASS ARGUMENT...
  local name=$1; shift
  setsid nohup "${JVM[@]}" "$@" >>"$DIR/$name.log" 2>&1 </dev/null & echo $! >"$DIR/$name.pid"
}
await() { # await NAME COMMAND...
  local name=$1; shift
  for _ in $(seq 360); do
    "$@" 2>/dev/null && return
    kill -0 "$(cat "$DIR/$name.pid")" 2>/dev/null || break
    sleep 0.5
  done
  echo "$name did not start:" >&2; tail -20 "$DIR/$name.log" >&2; exit 1
}
listens() { (exec 3<>"/dev/tcp/127.0.0.1/$1"); }
healthy() { [ "$(curl -fs -m 20 "http://127.0.0.1:2780$1/admin/v2/brokers/health")" = ok ]; }
broker() { launch "broker-$1" org.apache.pulsar.PulsarBrokerStarter --broker-conf "$DIR/broker-$1.conf"; }
end() {
  local pid; pid=$(cat "$DIR/$1.pid" 2>/dev/null) || return 0
  if grep -qsa "$DIR/" "/proc/$pid/cmdline"; then kill -9 "$pid"; fi
  rm -f "$DIR/$1.pid"
}
down() { for name in broker-1 broker-2 bookie zookeeper; do end "$name"; done; }

case "${1:-}" in
up)
  shift; down; rm -rf "$DIR"; mkdir -p "$DIR"; cd "$DIR"
  printf '%s\n' "dataDir=$DIR/zookeeper" "clientPort=$ZK_PORT" clientPortAddress=127.0.0.1 tickTime=1000 forceSync=no admin.enableServer=false >zookeeper.conf
  launch zookeeper org.apache.zookeeper.server.ZooKeeperServerMain "$DIR/zookeeper.conf"; await zookeeper listens $ZK_PORT
  "${JVM[@]}" org.apache.pulsar.PulsarClusterMetadataSetup --cluster standalone --metadata-store "zk:127.0.0.1:$ZK_PORT" \
    --configuration-metadata-store "zk:127.0.0.1:$ZK_PORT" --web-service-url http://127.0.0.1:27801,127.0.0.1:27802 \
    --broker-service-url pulsar://127.0.0.1:27651,127.0.0.1:27652 --initial-num-transaction-coordinators 4 >setup.log 2>&1
  { cat "$HOME_DIR"/conf/{base,standalone}.conf; printf '%s\n' bookiePort=27182 "journalDirectories=$DIR/journal" "ledgerDirectories=$DIR/ledgers" \
      "metadataServiceUri=zk+hierarchical://127.0.0.1:$ZK_PORT/ledgers"; } | last_values >bookie.conf
  launch bookie org.apache.bookkeeper.server.Main --conf "$DIR/bookie.conf"; await bookie listens 27182
  for n in 1 2; do
    { cat "$HOME_DIR"/conf/{base,standalone}.conf; printf '%s\n' clusterName=standalone "brokerServicePort=2765$n" "webServicePort=2780$n" \
        "metadataStoreUrl=zk:127.0.0.1:$ZK_PORT" metadataStoreSessionTimeoutMillis=10000 loadBalancerEnabled=true loadBalancerSheddingEnabled=false \
        loadManagerClassName=org.apache.pulsar.broker.loadbalance.impl.ModularLoadManagerImpl loadBalancerOverrideBrokerNicSpeedGbps=10 "$@"; } >"broker-$n.conf"
    broker $n
  done
  for n in 1 2; do await "broker-$n" healthy $n; done
  echo "ready: pulsar://127.0.0.1:27651,127.0.0.1:27652 http://127.0.0.1:27801,127.0.0.1:27802";;
kill) end "broker-$2";;
start) cd "$DIR"; broker "$2"; await "broker-$2" healthy "$2";;
down) down;;
*) sed -n '2,4p' "${BASH_SOURCE[0]}" >&2; exit 2;;
esac
