//! The figures of the `late-binding` and `quorum` lessons.

use tsunagu_figures::{SANDBOX_QUORUM, terminal};

fn main() {
    tsunagu_site::island::start(SANDBOX_QUORUM.figures, Some(terminal::sandbox_quorum));
}
