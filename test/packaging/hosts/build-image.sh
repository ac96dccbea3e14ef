#!/bin/sh
# build-image.sh REPOSITORY NODE
# Builds the Dockerfile from ./tree into ./storage, and creates the container "pulsar". Needs root, but no registry of
# images: debootstrap and the program NODE make the base that the Dockerfile names.
set -eu
PATH=$PATH:/usr/sbin
dockerfile=$1/packages/server/image/Dockerfile
buildah() { command buildah --root "$PWD/storage" --runroot "$PWD/storage/run" --storage-driver vfs "$@"; }

debootstrap --variant=minbase --include=libatomic1 bookworm base
cp "$2" base/usr/local/bin/node
buildah from --name base scratch
buildah add base base /
buildah config --env PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin base
buildah commit --rm base docker.io/library/node:26.15-bookworm-slim

# Only Docker's format has health checks.
buildah build --pull-never --isolation chroot --format docker -f "$dockerfile" -t pulsewire:local tree
buildah from --pull-never --name pulsar pulsewire:local
