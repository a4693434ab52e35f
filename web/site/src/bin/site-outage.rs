//! The figures of the lesson that runs the `cluster` and `quorum` simulators together.

use tsunagu_figures::{OUTAGE, terminal};

fn main() {
    tsunagu_site::island::start(OUTAGE.figures, Some(terminal::outage));
}
