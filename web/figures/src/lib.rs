//! The interactive figures of the lessons.
//!
//! A [`figure`] is a Yew component built from the shared components of `tsunagu-ui`. Each lesson
//! has a module with its figures, and with any tables in its article that a simulator computes.

mod description;
pub mod figure;
pub mod late_binding;
pub mod node_failure;
pub mod outage;
mod parts;
#[cfg(not(target_arch = "wasm32"))]
pub mod prerender;
pub mod pv_binding;
pub mod quorum;
pub mod reclaim;
pub mod rollout;
mod storage;
pub mod style;
pub mod terminal;
pub mod volumes;

use figure::Figure;

/// Figures that the custom element or a page downloads together, as one WebAssembly module.
pub struct Bundle {
    /// The file name of the module without its extension, and the Cargo feature of `tsunagu-embed`
    /// that selects it.
    pub name: &'static str,
    /// The figures.
    pub figures: &'static [Figure],
    /// The CSS that only these figures need.
    pub style: &'static str,
}

/// The `volumes` figure, which reproduces the demo in the "CSI and volumes" chapter of the book
/// *sharin*, and the small figures that lead up to it.
pub const CHAPTER: Bundle = Bundle {
    name: "chapter",
    figures: &[
        volumes::FIGURE,
        volumes::PROVISION,
        volumes::ATTACH_MOUNT,
        volumes::SHARING,
        volumes::MOVING,
        volumes::ZONES,
    ],
    style: concat!(
        include_str!("volumes/volumes.css"),
        include_str!("volumes/services.css"),
        include_str!("volumes/provision.css"),
        include_str!("volumes/zones.css"),
    ),
};

/// The figures that run only the `cluster` simulator.
pub const CLUSTER: Bundle = Bundle {
    name: "cluster",
    figures: &[
        rollout::FIGURE,
        node_failure::unreachable::FIGURE,
        node_failure::DOWNTIME,
        node_failure::FAILOVER,
        node_failure::FIGURE,
        pv_binding::SIZE,
        pv_binding::CLASS,
        pv_binding::NODE,
        pv_binding::FIGURE,
        reclaim::FIGURE,
        reclaim::REBIND,
    ],
    style: concat!(
        include_str!("rollout/rollout.css"),
        include_str!("node_failure/unreachable.css"),
        include_str!("node_failure/node_failure.css"),
        include_str!("pv_binding/pv_binding.css"),
        include_str!("pv_binding/shelf.css"),
        include_str!("reclaim/reclaim.css"),
    ),
};

/// The figures that run the `cluster` and `quorum` simulators together.
pub const OUTAGE: Bundle = Bundle {
    name: "outage",
    figures: &[outage::FIGURE, outage::request_path::FIGURE],
    style: concat!(
        include_str!("outage/outage.css"),
        include_str!("outage/drawing.css"),
    ),
};

/// The figures that run only the `sandbox` or the `quorum` simulator.
pub const SANDBOX_QUORUM: Bundle = Bundle {
    name: "sandbox-quorum",
    figures: &[
        late_binding::host_mount::UNMOUNT,
        late_binding::cold_start::FIGURE,
        late_binding::host_mount::FIGURE,
        late_binding::steps::FIGURE,
        quorum::majority::FIGURE,
        quorum::FIGURE,
        quorum::partition::FIGURE,
        quorum::slow_vpn::FIGURE,
        quorum::placement::FIGURE,
    ],
    style: concat!(
        include_str!("late_binding/late_binding.css"),
        include_str!("late_binding/cold_start.css"),
        include_str!("late_binding/host_mount.css"),
        include_str!("late_binding/steps.css"),
        include_str!("quorum/drawing.css"),
        include_str!("quorum/controls.css"),
    ),
};

/// All bundles. Each figure is in exactly one.
pub const BUNDLES: [Bundle; 4] = [CHAPTER, CLUSTER, OUTAGE, SANDBOX_QUORUM];

/// Returns the figures of all bundles. Calling this links every figure into the WebAssembly module.
pub fn all() -> impl Iterator<Item = &'static Figure> {
    BUNDLES.iter().flat_map(|bundle| bundle.figures)
}
