name: Install the languages of the tests
description: Installs Node.js, Java, Maven, Python, Go, kcat and micromamba on Ubuntu. The runner has Chrome.
runs:
  using: composite
  steps:
    - uses: actions/setup-node@v7
      with:
        node-version-file: tests/browser/package.json
    - uses: actions/setup-java@v6
      with:
        distribution: temurin
        java-version: 25
    # The runner's Maven is too old for the tests, but it can download a newer one.
    - run: |
        mvn --quiet --batch-mode --strict-checksums dependency:unpack -DmarkersDirectory=. \
          -Dartifact="org.apache.maven:apache-maven:$MAVEN:tar.gz:bin" -DoutputDirectory=.
        echo "$PWD/apache-maven-$MAVEN/bin" >> "$GITHUB_PATH"
      env:
        MAVEN: 3.10.3
      working-directory: ${{ runner.temp }}
      shell: bash
    - uses: actions/setup-python@v7
      with:
        python-version-file: .python-version
    - uses: actions/setup-go@v7
      with:
        go-version-file: tests/clients/go/go.mod
        cache: false
    # `cargo xtask` takes Binaryen from conda-forge.
    - uses: mamba-org/setup-micromamba@v3
      with:
        init-shell: none
    - run: sudo apt-get update && sudo apt-get install --yes --no-install-recommends kcat
      shell: bash
