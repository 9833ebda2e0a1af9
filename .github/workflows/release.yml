# Tests a tag such as v0.1.0, and then publishes the files of `cargo xtask release` and a container image.
name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

defaults:
  run:
    shell: bash

jobs:
  tests:
    uses: ./.github/workflows/ci.yml

  page:
    needs: tests
    runs-on: ubuntu-latest
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - name: Install Rust
        run: &install-rust |
          version=$(sed -n 's/^rust-version = "\(.*\)".*/\1/p' Cargo.toml)
          rustup toolchain install "$version" --profile minimal
          rustup default "$version"
      - run: cargo xtask release page
      - uses: actions/upload-artifact@v7
        with:
          name: partitura-page
          path: target/release-files
      - uses: actions/upload-artifact@v7
        with:
          name: page
          path: dist

  program:
    needs: page
    strategy:
      matrix:
        # A program from an older Linux runs on a newer one. The runner's glibc must not be newer than the image's.
        include:
          - { runner: ubuntu-24.04, name: partitura-linux-amd64 }
          - { runner: ubuntu-24.04-arm, name: partitura-linux-arm64 }
          - { runner: macos-latest, name: partitura-macos-arm64 }
          - { runner: windows-latest, name: partitura-windows-amd64.exe }
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 45
    env:
      NAME: ${{ matrix.name }}
    steps:
      # The page replays the server's journal, so both need the same bytes in their scenarios.
      - run: git config --global core.autocrlf false
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - name: Install Rust
        run: *install-rust
      - uses: actions/download-artifact@v8
        with:
          name: page
          path: dist
      - run: cargo xtask release program
      - name: Check that it starts, and has the page inside
        run: |
          mv "target/release-files/$NAME" .
          rm -r dist
          "./$NAME" serve --port 0 --http-port 9192 -- curl --fail --silent --output page.html http://127.0.0.1:9192/
      - uses: actions/upload-artifact@v7
        with:
          name: ${{ matrix.name }}
          path: ${{ matrix.name }}

  publish:
    needs: program
    runs-on: ubuntu-latest
    permissions:
      contents: write
      packages: write
    env:
      GH_TOKEN: ${{ github.token }}
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v8
        with:
          pattern: partitura-*
          path: target/release-files
          merge-multiple: true
      - name: Install Rust
        run: *install-rust
      - run: cargo xtask release checksums
      - name: Start the image, and crash a broker through its published port
        run: |
          docker build --file Dockerfile --tag partitura target/release-files
          docker run --detach --name partitura --publish 127.0.0.1:9192:9192 partitura --token smoke-test
          curl --fail --retry 20 --retry-all-errors --retry-delay 1 --output /dev/null http://127.0.0.1:9192/
          test "$(curl --silent --output /dev/null --write-out '%{http_code}' http://127.0.0.1:9192/api/journal)" = 401
          curl --fail --header "Authorization: Bearer smoke-test" --data crash:b1 http://127.0.0.1:9192/api/actions
          docker logs partitura | grep "bootstrap 127.0.0.1:9092"
      - run: gh release create "$GITHUB_REF_NAME" target/release-files/* --notes-file CHANGELOG.md
      - uses: docker/setup-buildx-action@v4
      - name: Publish the image
        run: |
          image="ghcr.io/${GITHUB_REPOSITORY,,}"
          docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<< "$GH_TOKEN"
          docker buildx build --platform linux/amd64,linux/arm64 --tag "$image:$GITHUB_REF_NAME" --tag "$image:latest" \
            --push --file Dockerfile target/release-files
