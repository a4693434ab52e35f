//! The figures of the lessons that run only the `cluster` simulator.

use tsunagu_figures::{CLUSTER, terminal};

fn main() {
    tsunagu_site::island::start(CLUSTER.figures, Some(terminal::cluster));
}
