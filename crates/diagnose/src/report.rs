//! Renders diagnoses: localized answers, diagrams, a cluster overview, and minimized input for sharing.

mod localized;
mod next_step;
mod overview;
mod picture;
mod share;

pub use localized::{answer, answer_about, waits};
pub use overview::{DiskOverview, NodeOverview, overview};
pub use picture::{Frame, NodePicture, NodeState, Picture, Pictures, PodPicture, PodState, pictures};
pub use share::{Names, reduced};
