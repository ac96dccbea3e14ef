# Runs all cases of all suites, for the workflows `nightly` and `release`.
name: full

on:
  workflow_call:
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
        part:
          - own
          - newest-node
          - simulations
          - mutations
          - clients
          - contract
          - broker-suite
          - versions
          - profiles
          - cluster
          - services
          - installations
          - pages
          - limits
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
          # test:releases reads the programs of earlier releases.
          fetch-depth: 0
      - uses: ./.github/actions/prepare
        with:
          cache: ${{ matrix.part }}
      - run: .ci/all ${{ matrix.part }}
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: failed-steps-${{ matrix.part }}
          path: .cache/failed-steps
          include-hidden-files: true
