//! Measures how long it takes to diagnose 10 MB of input in each format, made by copying recorded
//! cases into many namespaces.

#[path = "../tests/integration/support.rs"]
#[allow(dead_code, clippy::unwrap_used, reason = "shared with the tests")]
mod support;

use std::time::Instant;
use tsunagu_diagnose::diagnose_all;
use tsunagu_i18n::Lang;
use tsunagu_kubectl::read;

fn main() {
    // A failed node has the most fixes to simulate.
    let cases = [
        "recorded/rolling-update",
        "recorded/node-dead-deployment-16-min",
    ]
    .into_iter()
    .map(support::case);
    for case in cases {
        for input in case.inputs() {
            measure(&case.name, input.format, &input.text);
        }
    }
}

fn measure(name: &str, format: &str, text: &str) {
    let copy = |index| {
        text.replace("roll", &format!("roll{index}"))
            .replace("web", &format!("web{index}"))
            .replace("shop", &format!("shop{index}"))
            .replace("pvc-", &format!("pvc-{index}-"))
            .replace("csi-", &format!("csi-{index}-"))
    };
    let dump = (0..10_000_000 / text.len())
        .map(copy)
        .collect::<Vec<_>>()
        .join("---\n\n");

    let start = Instant::now();
    let count = diagnose_all(&read(&dump), Lang::En).items.len();
    println!(
        "{name:32}{format:8} {:.1} MB: {count} diagnostics in {:.2?}",
        dump.len() as f64 / 1e6,
        start.elapsed()
    );
}
