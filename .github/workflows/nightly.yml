# Runs every test each night, and storms on seeds that no earlier night has played.
name: Nightly

on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

defaults:
  run:
    shell: bash

jobs:
  tests:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - name: Install Rust
        run: &install-rust |
          version=$(sed -n 's/^rust-version = "\(.*\)"/\1/p' Cargo.toml)
          rustup toolchain install "$version" --profile minimal --component clippy,rustfmt
          rustup default "$version"
      - uses: ./.github/actions/languages
      # Each summary in its output has the commands that replay the failed tests.
      - run: PARTITURA_SWEEPS=all INCIDENTS=300 PROPTEST_RNG_SEED=$GITHUB_RUN_ID .ci/run

  browsers:
    # The name of WebKit's package depends on the release. The runner has Firefox and xvfb.
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - name: Install Rust
        run: *install-rust
      - uses: ./.github/actions/languages
      - run: sudo apt-get install --yes --no-install-recommends webkit2gtk-driver
      - run: cargo xtask test browsers

  storms:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    env:
      STORMS: 10000
      # The test profile has the engine's assertions.
      PARTITURA: cargo run --quiet --profile test --package partitura-cli --
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - name: Install Rust
        run: *install-rust
      - name: Play new storms
        run: |
          # The date gives each night its own seeds. Those of 2027-01-31 begin at 202701310000.
          first=$(($(date --utc +%Y%m%d) * STORMS))
          $PARTITURA storm --seeds "$first..$((first + STORMS))" --minutes 70 | tee storms.txt
      - name: Compare the screen with the logs
        run: |
          first=$(($(date --utc +%Y%m%d) * STORMS))
          $PARTITURA storm --screen --seeds "$first..$((first + 2000))" --minutes 10
      - name: Compare runs without shortcuts, and after a redeployment
        run: |
          first=$(($(date --utc +%Y%m%d) * STORMS))
          $PARTITURA storm --both-ways --seeds "$first..$((first + 2000))" --minutes 10
          $PARTITURA storm --redeploy --seeds "$first..$((first + 2000))" --minutes 5
      - name: Print the commands that replay the failed storms
        if: failure()
        run: |
          echo "Check out $GITHUB_SHA, and run:"
          sed -nE "s|^ *([0-9]{12}) .*|$PARTITURA storm --seed \1 --shrink|p" storms.txt

  kafka:
    runs-on: ubuntu-latest
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - name: Install Rust
        run: *install-rust
      - uses: ./.github/actions/languages
      - name: Play the lessons on real Kafka
        run: cargo xtask test kafka
      - name: Play new variations on real Kafka
        if: ${{ !cancelled() }}
        run: cargo xtask test kafka "variation-$(date --utc +%Y%m%d)"{0..9}
