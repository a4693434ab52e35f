//! The lessons and their figures.

pub mod blackout;
pub mod late_binding;
pub mod node_death;
pub mod quorum;
pub mod reclaim;
pub mod rollout;
pub mod rule_book;
pub mod terminal;
pub mod volumes;

use crate::figure::Figure;
use crate::lesson::Lesson;

/// All lessons, in reading order.
pub const LESSONS: &[Lesson] = &[
    volumes::LESSON,
    rollout::LESSON,
    node_death::LESSON,
    rule_book::LESSON,
    reclaim::LESSON,
    late_binding::LESSON,
    quorum::LESSON,
    blackout::LESSON,
];

/// Returns all figures, in reading order.
pub fn figures() -> impl Iterator<Item = &'static Figure> {
    LESSONS.iter().flat_map(|lesson| lesson.figures)
}

/// Figures that the custom element downloads together, as one WebAssembly module.
pub struct Bundle {
    /// The file name of the module without its extension, and the Cargo feature of `tsunagu-embed`
    /// that selects it.
    pub name: &'static str,
    /// The figures.
    pub figures: &'static [Figure],
}

/// The `volumes` figure, which reproduces the demo in the "CSI and volumes" chapter of the book
/// *sharin*. It is embedded most often, so it has a bundle of its own.
pub const CHAPTER: Bundle = Bundle {
    name: "chapter",
    figures: &[volumes::FIGURE],
};

/// The figures that run the `cluster` simulator.
pub const CLUSTER: Bundle = Bundle {
    name: "cluster",
    figures: &[
        rollout::FIGURE,
        node_death::FIGURE,
        rule_book::FIGURE,
        reclaim::FIGURE,
        blackout::request_path::FIGURE,
        blackout::FIGURE,
    ],
};

/// The figures that run only the `sandbox` or the `quorum` simulator.
pub const SANDBOX_QUORUM: Bundle = Bundle {
    name: "sandbox-quorum",
    figures: &[
        late_binding::cold_start::FIGURE,
        late_binding::warm_pool::FIGURE,
        late_binding::steps::FIGURE,
        quorum::FIGURE,
        quorum::partition::FIGURE,
        quorum::placement::FIGURE,
    ],
};

/// All bundles. Each figure is in exactly one.
pub const BUNDLES: [Bundle; 3] = [CHAPTER, CLUSTER, SANDBOX_QUORUM];
