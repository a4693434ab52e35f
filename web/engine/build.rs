//! Limits the worker's memory, so that a script that fills it ends the worker and not the tab.

fn main() {
    println!("cargo::rerun-if-changed=build.rs");
    if std::env::var("CARGO_CFG_TARGET_ARCH").is_ok_and(|it| it == "wasm32") {
        println!("cargo::rustc-link-arg-bins=--max-memory={}", 1 << 30);
    }
}
