name: Install the languages of the tests
description: Installs Node.js, Java, Python, Go, kcat and micromamba on Ubuntu. The runner has Chrome and Maven.
runs:
  using: composite
  steps:
    - uses: actions/setup-node@v6
      with:
        node-version-file: tests/browser/package.json
    - uses: actions/setup-java@v5
      with:
        distribution: temurin
        java-version: 25
    - uses: actions/setup-python@v6
      with:
        python-version-file: .python-version
    - uses: actions/setup-go@v6
      with:
        go-version-file: tests/clients/go/go.mod
        cache: false
    # `cargo xtask` takes Binaryen from conda-forge.
    - uses: mamba-org/setup-micromamba@v2
      with:
        init-shell: none
    - run: sudo apt-get update && sudo apt-get install --yes --no-install-recommends kcat
      shell: bash
