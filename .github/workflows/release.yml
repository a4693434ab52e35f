name: Release

on:
  push:
    tags: ['v[0-9]*']

permissions:
  contents: read

jobs:
  ci:
    uses: ./.github/workflows/ci.yml

  cli:
    strategy:
      matrix:
        include:
          # The container has an older glibc than the runner, so the binary runs on more systems.
          - { runner: ubuntu-24.04, container: 'rust:1.100-bookworm' }
          - { runner: ubuntu-24.04-arm, container: 'rust:1.100-bookworm' }
          - { runner: macos-15-intel }
          - { runner: macos-15 }
    runs-on: ${{ matrix.runner }}
    container: ${{ matrix.container }}
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - if: runner.os == 'macOS'
        run: rustup toolchain install 1.100 --profile minimal && rustup default 1.100
      - run: cargo xtask dist cli
      - name: Check that the tag is the version
        run: test "$(target/dist/tsunagu --version)" = "tsunagu ${GITHUB_REF_NAME#v}"
      - uses: actions/upload-artifact@v7
        with:
          name: cli-${{ matrix.runner }}
          path: dist/release/*.tar.gz

  assemble:
    needs: cli
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: ./.github/actions/setup
      - uses: actions/download-artifact@v8
        with:
          pattern: cli-*
          merge-multiple: true
          path: dist/release
      - env:
          TSUNAGU_REPOSITORY_URL: ${{ github.server_url }}/${{ github.repository }}
        run: >-
          cargo xtask dist krew npm site
          --base-url "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY/releases/download/$GITHUB_REF_NAME"
      # `cargo xtask test dist` would rebuild the files instead of testing these.
      - name: Install and use the files
        run: |
          cargo build --locked --package tsunagu-lab
          npm ci --prefix tests
          TSUNAGU_CHROMIUM=/usr/bin/google-chrome node tests/run.mjs --dist
      - uses: actions/upload-artifact@v7
        with:
          name: release
          path: dist/release

  draft:
    needs: [ci, assemble]
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: release
      - run: gh release create "$GITHUB_REF_NAME" --draft --verify-tag --generate-notes ./*
        env:
          GH_REPO: ${{ github.repository }}
          GH_TOKEN: ${{ github.token }}
