name: prepare
description: Prepares a runner for .ci/run or .ci/all, and restores what earlier runs have downloaded.

inputs:
  cache:
    description: The name of the cache. Jobs that download different things need different names.
    required: true

runs:
  using: composite
  steps:
    - uses: actions/setup-node@v4
      with:
        # The oldest line that the packages support.
        node-version: 20.20.2
    # Pulsar 5.0.1 uses the runner's own Java 21.
    - uses: actions/setup-java@v4
      with:
        distribution: temurin
        java-version: 17
    - uses: mamba-org/setup-micromamba@v2
    - uses: actions/cache@v4
      with:
        path: |
          ~/.npm
          ~/.m2/repository
          ~/.cache/pip
          ~/.cache/pulsewire*
          ~/go/pkg/mod
        key: ${{ inputs.cache }}-${{ hashFiles('package-lock.json', 'test/**/pom.xml', 'test/**/requirements.txt', 'test/**/install.sh', '.ci/steps.sh') }}
        restore-keys: ${{ inputs.cache }}-
    - name: Allow user namespaces, and select the runner's browsers
      shell: bash
      # Ubuntu packages Chromium and Firefox only as snaps.
      run: |
        sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
        printf '%s\n' CHROMIUM=/usr/bin/google-chrome FIREFOX=firefox >>"$GITHUB_ENV"
