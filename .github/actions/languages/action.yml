name: Install the languages of the tests
description: Installs Node.js, Java, Python and Go. The runner has Chrome and Maven.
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
