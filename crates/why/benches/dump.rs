//! How long 10 MB take: recorded situations in ever more namespaces, in each form.

#[path = "../tests/common/mod.rs"]
mod common;

use std::time::Instant;
use tsunagu_why::{answer, read};
use tsunagu_words::Lang;

fn main() {
    for (form, text, _) in common::cases()[0].forms() {
        let copy = |at| {
            text.replace("roll", &format!("roll{at}"))
                .replace("web", &format!("web{at}"))
                .replace("pvc-7", &format!("pvc-{at}"))
                .replace("csi-f", &format!("csi-{at}"))
        };
        let dump = (0..10_000_000 / text.len()).map(copy).collect::<Vec<_>>().join("---\n\n");
        let began = Instant::now();
        let count = answer(&read(&dump), Lang::En).answers.len();
        println!("{form:8} {:.1} MB: {count} answers in {:.2?}", dump.len() as f64 / 1e6, began.elapsed());
    }
}
