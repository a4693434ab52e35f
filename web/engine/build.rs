//! Sizes the worker's memory, so that a script that exhausts it ends the worker and not the tab.

fn main() {
    println!("cargo::rerun-if-changed=build.rs");
    if std::env::var("CARGO_CFG_TARGET_ARCH").is_ok_and(|it| it == "wasm32") {
        println!("cargo::rustc-link-arg-bins=--max-memory={}", 1 << 30);
        // The browser's own stack then runs out first. Overflowing this one is an access out of bounds,
        // on which Debian's headless Chromium 156 crashes.
        println!("cargo::rustc-link-arg-bins=-zstack-size={}", 64 << 20);
    }
}
