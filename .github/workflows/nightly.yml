name: Nightly

on:
  schedule:
    - cron: '17 3 * * *'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  full:
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: ./.github/actions/setup
      - run: sudo apt-get install --yes --quiet webkit2gtk-driver xvfb
      - run: cargo xtask test --full
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: logs
          path: target/checks

  # Follows the README with only Rust and the runner's Chrome and chromedriver. The shared setup
  # action is for Ubuntu.
  macos:
    runs-on: macos-15
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
          # A test compares the samples in `tests/stored` with their history.
          fetch-depth: 0
      - run: rustup toolchain install 1.100 --profile minimal && rustup default 1.100
      - run: CHROMEDRIVER="$CHROMEWEBDRIVER/chromedriver" cargo xtask test
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: logs-macos
          path: target/checks

  advisories:
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: ./.github/actions/setup
      - run: cargo xtask test advisories
