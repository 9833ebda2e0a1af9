# Runs the checks of `.ci/run` side by side, on each pull request and each push to main.
name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: true

defaults:
  run:
    shell: bash

jobs:
  checks:
    name: ${{ matrix.command }}
    strategy:
      fail-fast: false
      matrix:
        command: [lint, test, test rest]
    runs-on: ubuntu-latest
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      # A fixed version, because each new one brings new lints.
      - name: Install Rust
        run: &install-rust |
          version=$(sed -n 's/^rust-version = "\(.*\)"/\1/p' Cargo.toml)
          rustup toolchain install "$version" --profile minimal --component clippy,rustfmt
          rustup default "$version"
      - uses: Swatinem/rust-cache@v2
        with:
          key: ${{ matrix.command }}
      - name: Cache the tools
        uses: actions/cache@v6
        with:
          path: .tools
          key: tools-${{ runner.os }}-${{ matrix.command }}-${{ hashFiles('crates/dev/xtask/src/tools/mod.rs') }}
      - uses: ./.github/actions/languages
      - run: cargo xtask ${{ matrix.command }}

  platforms:
    strategy:
      fail-fast: false
      matrix:
        runner: [macos-latest, windows-latest]
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 45
    steps:
      - run: git config --global core.autocrlf false
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - name: Install Rust
        run: *install-rust
      - uses: Swatinem/rust-cache@v2
      - run: cargo build --locked --package partitura-cli --package xtask
      - run: target/debug/partitura check broker-dies
      - run: cargo xtask find

  first-command:
    runs-on: ubuntu-latest
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - name: Install Rust
        run: *install-rust
      - name: Start the README's first command, and fetch the page
        run: |
          cargo xtask serve &
          until curl --fail --silent --output page.html http://127.0.0.1:8080/; do
            kill -0 $!
            sleep 5
          done
          grep --quiet 'id="app-wasm"' page.html

  advisories:
    runs-on: ubuntu-latest
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: EmbarkStudios/cargo-deny-action@v2
        with:
          arguments: --workspace
          command: check advisories
