#!/bin/sh
# enter.sh TREE ROOT COMMAND...
# Runs a command as a container would: with a copy of the tree at /pulsar, and with loopback as its only network. Needs
# namespaces of its own for mounts and the network. ROOT is an empty folder.
set -eu
tree=$1 root=$2
shift 2
PATH=$PATH:/usr/sbin:/sbin
ip link set lo up
mount -t tmpfs tmpfs "$root"
for path in /*; do
  if [ -L "$path" ]; then cp -P "$path" "$root"
  elif [ -d "$path" ] && [ "$path" != /pulsar ] && [ "$path" != /tmp ]; then
    mkdir "$root$path"
    mount --rbind "$path" "$root$path"
  fi
done
mkdir -p "$root/tmp/test" "$root/pulsar/lib" "$root/pulsar/data" "$root/pulsar/logs"
mount --bind "$(dirname "$tree")" "$root/tmp/test"
cp -R "$tree/bin" "$tree/conf" "$root/pulsar"
mount --bind "$tree/lib" "$root/pulsar/lib"
# The names of services resolve to the container's address, which is not that of localhost.
printf '127.0.0.1 localhost\n127.0.0.2 pulsar standalone standaloneTls pulsar.mynet pulsar.default\n' >"$root/tmp/hosts"
mount --bind "$root/tmp/hosts" "$root/etc/hosts"
exec chroot "$root" "$@"
