# Runs all suites, new seeds, and the benchmarks.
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

  benchmark-names:
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    outputs:
      names: ${{ steps.list.outputs.names }}
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: ^26.12
          cache: npm
      - run: npm ci
      - id: list
        run: |
          names=$(npm run --silent bench -- --list)
          echo "names=$names" >>"$GITHUB_OUTPUT"

  # Checks the required values of each benchmark on a machine of its own. A missing peer fails the check.
  benchmarks:
    needs: benchmark-names
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    strategy:
      fail-fast: false
      matrix:
        suite: ${{ fromJSON(needs.benchmark-names.outputs.names) }}
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: ./.github/actions/prepare
        with:
          cache: benchmarks
      - name: Make room for the brokers' data
        run: sudo rm -rf /usr/local/lib/android /usr/local/.ghcup /usr/share/dotnet /usr/share/swift
      - run: npm ci
      - run: test/interop/real-pulsar/setup.sh --cds
      - run: npm run bench -- --only ${{ matrix.suite }} --check
