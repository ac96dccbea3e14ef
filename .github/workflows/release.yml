# Keeps a pull request with the next versions and changelogs up to date. Merging it publishes the packages, once the
# full run has passed on that commit.
name: release

on:
  push:
    branches: [main]

concurrency: release

permissions: {}

jobs:
  version:
    # Set this variable in the repository that owns the packages on npm.
    if: vars.PUBLISH_TO_NPM == 'true'
    runs-on: ubuntu-latest
    permissions:
      contents: write # pushes the branch of the pull request
      pull-requests: write
    outputs:
      is-due: ${{ steps.changesets.outputs.has-changesets == 'false' && steps.tag.outputs.exists == 'false' }}
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
      - uses: actions/setup-node@v7
        with:
          node-version: ^26.12
          cache: npm
      - run: npm ci
      # Publishing tags the commit, so a version without a tag is still to be published.
      - id: tag
        run: |
          tag="@pulsewire/client@$(node -p 'require("./packages/client/package.json").version')"
          if [ -n "$(git tag --list "$tag")" ]; then echo exists=true; else echo exists=false; fi >>"$GITHUB_OUTPUT"
      - id: changesets
        uses: changesets/action@v2
        with:
          version-script: npm run version
          pr-title: "chore: release"
          commit-message: "chore: release"

  full:
    needs: version
    if: needs.version.outputs.is-due == 'true'
    permissions:
      contents: read
    uses: ./.github/workflows/full.yml

  publish:
    needs: full
    runs-on: ubuntu-latest
    environment: npm
    permissions:
      contents: write # pushes tags
      id-token: write # identifies the workflow to npm, for publishing and for provenance
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
      - uses: actions/setup-node@v7
        with:
          node-version: ^26.12
      - run: npm ci
      - uses: changesets/action@v2
        with:
          publish-script: npm run release
