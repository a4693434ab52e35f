//! Renders the results: localized diagnostics and diagrams.

mod layout;
mod localized;
mod namespace;
mod next_step;
mod picture;
mod unapplied;

pub use layout::{Layout, Part, Severity};
pub use localized::{diagnose_all, diagnose_objects, diagnose_selection};
pub use picture::{
    Frame, NodePicture, NodeState, Picture, Pictures, PodPicture, PodState, pictures,
};
