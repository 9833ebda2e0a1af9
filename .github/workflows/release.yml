# Makes the program `partitura` for Linux, macOS and Windows, and a container image, from a tag such as v0.1.0.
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
  page:
    runs-on: ubuntu-latest
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - name: Install Rust
        run: &install-rust |
          version=$(sed -n 's/^rust-version = "\(.*\)".*/\1/p' Cargo.toml)
          rustup toolchain install "$version" --profile minimal
          rustup default "$version"
      - run: cargo xtask build
      - uses: actions/upload-artifact@v4
        with:
          name: page
          path: dist

  program:
    needs: page
    strategy:
      matrix:
        # A program from an older Linux runs on a newer one.
        include:
          - { runner: ubuntu-22.04, name: partitura-linux-amd64 }
          - { runner: ubuntu-22.04-arm, name: partitura-linux-arm64 }
          - { runner: macos-latest, name: partitura-macos-arm64 }
          - { runner: windows-latest, name: partitura-windows-amd64.exe }
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 45
    env:
      NAME: ${{ matrix.name }}
    steps:
      # The page replays the server's journal, so both need the same bytes in their scenarios.
      - run: git config --global core.autocrlf false
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - name: Install Rust
        run: *install-rust
      - uses: actions/download-artifact@v5
        with:
          name: page
          path: dist
      - run: cargo install --locked --path crates/cli --profile program --features compressed-page --root installed
      - name: Check that it starts, and has the page inside
        run: |
          mv installed/bin/partitura* "$NAME"
          rm -r dist
          "./$NAME" serve --port 0 --http-port 9192 -- curl --fail --silent --output page.html http://127.0.0.1:9192/
      - uses: actions/upload-artifact@v4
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
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v5
        with:
          pattern: partitura-*
          path: programs
          merge-multiple: true
      - run: gh release create "$GITHUB_REF_NAME" programs/* --generate-notes
      - uses: docker/setup-buildx-action@v3
      - name: Publish the image
        run: |
          image="ghcr.io/${GITHUB_REPOSITORY,,}"
          docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<< "$GH_TOKEN"
          docker buildx build --platform linux/amd64,linux/arm64 --tag "$image:$GITHUB_REF_NAME" --tag "$image:latest" --push .
