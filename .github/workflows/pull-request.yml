# Runs the gate for a pull request, and for a push to main.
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
    # The first run also fills the cache.
    timeout-minutes: 40
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
          # The suites `releases` and `ordinary` read the sources of earlier releases.
          fetch-depth: 0
      - uses: ./.github/actions/prepare
        with:
          cache: gate
      - run: .ci/run
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: failed-steps
          path: .cache/failed-steps
          include-hidden-files: true
