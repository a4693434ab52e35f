name: Set up
description: Installs Rust, Node and micromamba, and restores the caches. xtask installs the rest.
runs:
  using: composite
  steps:
    - run: |
        rustup toolchain install 1.100 --profile minimal --component clippy,rustfmt
        rustup default 1.100
        sudo apt-get update --quiet
        sudo apt-get install --yes --quiet fonts-noto-cjk
      shell: bash
    - uses: actions/setup-node@v7
      with:
        node-version: 26
        package-manager-cache: false
    # For the Kubernetes binaries, and for prebuilt copies of Trunk and cargo-deny.
    - uses: mamba-org/setup-micromamba@v3
      with:
        init-shell: none
    # A release does not use caches that other runs have written.
    - if: github.ref_type != 'tag'
      uses: Swatinem/rust-cache@v2
    - if: github.ref_type != 'tag'
      uses: actions/cache@v6
      with:
        path: ~/.cache/tsunagu
        key: tools-${{ github.job }}-${{ hashFiles('xtask/src/tools.rs', 'dev/lab/src/binaries.rs', 'Cargo.toml') }}
        restore-keys: tools-${{ github.job }}-
