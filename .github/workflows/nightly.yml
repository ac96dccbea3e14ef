# Runs all suites, and new seeds.
name: nightly

on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  full:
    uses: ./.github/workflows/full.yml

  # These suites take their seeds from the time of day, and print them.
  new-seeds:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        suite: [faults, crash, differential]
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: ./.github/actions/prepare
        with:
          cache: new-seeds-${{ matrix.suite }}
      - run: npm ci
      - run: npm run suites -- ${{ matrix.suite }}
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: broker-logs-${{ matrix.suite }}
          path: test/interop/real-pulsar/logs
          if-no-files-found: ignore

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
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: ^26.12
          cache: npm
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
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: ^26.12
          cache: npm
      - run: npm ci
      - run: npm run bench -- --only attacks,worst-cases --check
