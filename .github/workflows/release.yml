# Keeps a pull request with the next versions and changelogs up to date. Merging it publishes the packages.
name: release

on:
  push:
    branches: [main]

concurrency: release

permissions: {}

jobs:
  release:
    # Set this variable in the repository that owns the packages on npm.
    if: vars.PUBLISH_TO_NPM == 'true'
    runs-on: ubuntu-latest
    environment: npm
    permissions:
      contents: write # pushes the branch of the pull request, and tags
      pull-requests: write
      id-token: write # identifies the workflow to npm, for publishing and for provenance
    steps:
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0
      - uses: actions/setup-node@v4
        with:
          node-version: 24
          registry-url: https://registry.npmjs.org
      - run: npm ci
      - run: npm run check
      - run: npm test
      - run: npm run test:packaging
      - run: TEST_ALL=1 npm run test:packaging -- -t "^git "
      - uses: changesets/action@v1
        with:
          version: npm run version
          publish: npm run release
          title: "chore: release"
          commit: "chore: release"
        env:
          GITHUB_TOKEN: ${{ secrets.GITHUB_TOKEN }}
