# Runs the tests that a pull request leaves out, and new seeds.
name: nightly

on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  suites:
    runs-on: ubuntu-24.04
    timeout-minutes: 300
    strategy:
      fail-fast: false
      matrix:
        command:
          - TEST_ALL=1 .ci/run
          # These take their seeds from the time of day, and print them.
          - npm run test:faults && npm run test:crash && npm run test:differential
          - micromamba create -qy -p /tmp/node -c conda-forge nodejs && PATH=/tmp/node/bin:$PATH npm run test:long
          - TEST_ALL=1 TEST_SERVER=real npm run test:long -- test/validators
          - npm run test:versions
          - npm run test:profiles
          - sudo apt-get update && sudo apt-get install --yes postgresql && npm run test:cluster
          - sudo apt-get update && sudo apt-get install --yes postgresql && npm run test:beside-java
          - npm run test:broker-suite
          - npm run test:explore
          - npm run test:mutants
          - npm run test:differential:mutations
          - npx --no-install vitest run --mode full test/hostile
          - npx --no-install vitest run --project mixed-real
          - test/interop/real-pulsar/offload.sh install && npx --no-install vitest run --project offload
          - test/interop/real-pulsar/setup.sh && PULSAR_ADMIN=test/interop/real-pulsar/bin/pulsar-admin npm run test:long -- documented-shell
    env:
      CHROMIUM: /usr/bin/google-chrome
      FIREFOX: firefox
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
          # test:releases reads the programs of earlier releases.
          fetch-depth: 0
      - uses: actions/setup-node@v4
        with:
          node-version: 20
      # Pulsar 5.0.1 uses the runner's own Java 21.
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: 17
      - uses: mamba-org/setup-micromamba@v2
      - name: Allow user namespaces
        run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
      - run: npm ci
      - run: ${{ matrix.command }}

  # Simulates seeds that no earlier run has used. A failure prints the command that replays it on the same commit.
  simulate:
    runs-on: ubuntu-latest
    timeout-minutes: 120
    strategy:
      fail-fast: false
      matrix:
        part:
          - --seeds 1000
          - --seeds 400 --seconds 60 --of cluster --storage disks
          - --seeds 200 --seconds 60 --of offload
          - --seeds 200 --seconds 60 --of scalable
          - --seeds 400 --seconds 60 --of storage
          - --seeds 1000 --of workers
          - --seeds 1000 --seconds 60 --of workers
          - --seeds 2000 --of clients
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - uses: actions/setup-node@v4
        with:
          node-version: 24
      - run: npm ci
      # Each run has its own 10,000 seeds, and each part 1,000 of them. A repeated run uses the same ones.
      - run: |
          seed=$((100000000 + GITHUB_RUN_NUMBER * 10000 + ${{ strategy.job-index }} * 1000))
          npm run sim -- --seed "$seed" ${{ matrix.part }} --jobs "$(nproc)" --quiet

  # Checks that hostile clients and unusual input stay within their time limits.
  time-limits:
    runs-on: ubuntu-latest
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - uses: actions/setup-node@v4
        with:
          node-version: 24
      - run: npm ci
      - run: npm run bench -- --only attacks,worst-cases --check

  # Uses the commands and the console on Pulsar behind its proxy and nginx. The runner has Java, Maven and Chrome.
  production:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - uses: actions/setup-node@v4
        with:
          node-version: 24
      - run: sudo apt-get update && sudo apt-get install --yes --no-install-recommends nginx
      - run: npm ci
      - run: npm run test:production

  # Runs Flink, the runtime of Pulsar Functions and an old Java client against the server.
  frameworks:
    runs-on: ubuntu-latest
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - uses: actions/setup-node@v4
        with:
          node-version: 24
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: 17
      - run: npm ci
      - run: npm run test:frameworks

  # Finds new releases of package managers, bundlers and peer dependencies that the packages do not work with.
  # Also runs the whole table of platforms. The runner has Chrome and Firefox.
  install:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - uses: actions/setup-node@v4
        with:
          node-version: 24
      - run: npm ci
      - uses: mamba-org/setup-micromamba@v2
      - run: TEST_ALL=1 FIREFOX=firefox npm run test:packaging
