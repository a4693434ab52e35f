# Each ecosystem gets one pull request a month for its minor and patch updates, and a separate one
# for each major update. Security updates do not wait for this schedule.
version: 2
updates:
  - package-ecosystem: cargo
    # `fuzz` is not a member of the workspace, and has its own lock file.
    directories: ['/', '/fuzz']
    schedule:
      interval: monthly
    groups:
      # These crates work only in matching versions.
      wasm-bindgen:
        patterns: ['wasm-bindgen*', 'js-sys', 'web-sys']
      cargo:
        # These are pinned to exact versions, so each update gets its own pull request.
        exclude-patterns: ['yew', 'granit-parser']
        update-types: [minor, patch]

  - package-ecosystem: npm
    directories: ['/tests', '/web/playground/editor']
    schedule:
      interval: monthly
    groups:
      npm:
        update-types: [minor, patch]

  - package-ecosystem: github-actions
    directories: ['/', '/.github/actions/setup']
    schedule:
      interval: monthly
    groups:
      actions:
        update-types: [minor, patch]
