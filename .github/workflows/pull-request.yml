# Runs all checks and a fixed sample of the tests for a pull request, and for a push to main.
name: pull request

on:
  pull_request:
  push:
    branches: [main]

concurrency:
  group: pull-request-${{ github.event.pull_request.number || github.sha }}
  cancel-in-progress: true

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    env:
      # Ubuntu packages Chromium only as a snap.
      CHROMIUM: /usr/bin/google-chrome
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
          # test:releases reads the programs of earlier releases.
          fetch-depth: 0
      - uses: actions/setup-node@v4
        with:
          # The oldest version that the packages support.
          node-version: 20
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: 17
      # .ci/run installs the newest Node, actionlint and other programs with it.
      - uses: mamba-org/setup-micromamba@v2
      - name: Allow the user namespaces in which the image is tested
        run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
      - run: .ci/run
