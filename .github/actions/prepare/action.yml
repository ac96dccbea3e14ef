name: prepare
description: Prepares a runner for .ci/run or .ci/all, and restores what earlier runs have downloaded.

inputs:
  cache:
    description: The name of the cache. Jobs that download different things need different names.
    required: true

runs:
  using: composite
  steps:
    - uses: actions/setup-node@v7
      with:
        node-version: ^26.12
    - uses: actions/setup-python@v7
      with:
        python-version-file: .python-version
    - uses: actions/setup-go@v7
      with:
        go-version-file: test/interop/go/go.mod
        cache: false
    # The brokers before Pulsar 5 use the runner's own Java 17.
    - uses: actions/setup-java@v6
      with:
        distribution: temurin
        java-version: 25
    - name: Install Maven
      shell: bash
      env:
        MAVEN: 3.10.3
      run: |
        curl -fsSL "https://repo.maven.apache.org/maven2/org/apache/maven/apache-maven/$MAVEN/apache-maven-$MAVEN-bin.tar.gz" | tar -xzC "$RUNNER_TEMP"
        echo "$RUNNER_TEMP/apache-maven-$MAVEN/bin" >>"$GITHUB_PATH"
    - uses: mamba-org/setup-micromamba@v3
    - uses: actions/cache@v6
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
