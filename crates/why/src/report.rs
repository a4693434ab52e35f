//! Renders the results: localized diagnostics, diagrams and a cluster overview.

mod layout;
mod localized;
mod namespace;
mod next_step;
mod overview;
mod picture;
mod unapplied;

pub use layout::{Layout, Part, Severity};
pub use localized::{diagnose_all, diagnose_objects, diagnose_selection, storage_diagnostics};
pub use overview::{NodeOverview, VolumeOverview, overview};
pub use picture::{
    Frame, NodePicture, NodeState, Picture, Pictures, PodPicture, PodState, pictures,
};
