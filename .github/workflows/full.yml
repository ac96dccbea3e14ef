# Runs all cases of all suites, for the workflows `nightly` and `release`.
name: full

on:
  workflow_call:
  workflow_dispatch:

permissions:
  contents: read

jobs:
  parts:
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
      - id: list
        run: |
          parts=$(npm run --silent suites -- parts)
          echo "names=$(jq --raw-input --null-input --compact-output '[inputs]' <<<"$parts")" >>"$GITHUB_OUTPUT"

  suites:
    needs: parts
    runs-on: ubuntu-24.04
    timeout-minutes: 300
    strategy:
      fail-fast: false
      matrix:
        part: ${{ fromJSON(needs.parts.outputs.names) }}
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
          # The suites `releases` and `ordinary` read the sources of earlier releases.
          fetch-depth: 0
      - uses: ./.github/actions/prepare
        with:
          cache: ${{ matrix.part }}
      - run: .ci/all ${{ matrix.part }}
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: failed-steps-${{ matrix.part }}
          path: .cache/failed-steps
          include-hidden-files: true
