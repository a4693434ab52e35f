//! Diagnoses pods, PVCs and PVs that are stuck on storage.
//!
//! The input is the observed state that `tsunagu_parser` parses. A diagnosis goes through these
//! stages:
//!
//! 1. `evidence` derives the current state of each object from its fields and events, and matches
//!    error messages against `tsunagu_catalog`.
//! 2. `hypothesis` builds a small, complete cluster for each way to fill the gaps in the input.
//! 3. `simulation` runs each hypothesis in the model, after [`tsunagu_convert`] has translated it.
//! 4. `fix` proposes and verifies fixes, and `explain` turns the result into a `diagnostic`.
//! 5. `triage` selects the objects to diagnose and ranks the diagnostics.
//! 6. `fix::check_diagnostics` runs the safety check on the plans of those diagnostics.
//! 7. `report` localizes and renders them.
//!
//! Manifests that have not been applied are passed to [`tsunagu_check`].

mod diagnostic;
mod evidence;
mod explain;
mod fix;
mod hypothesis;
mod quote;
mod report;
mod selection;
mod simulation;
pub mod text;
mod triage;

pub use diagnostic::{
    Cause, Diagnostics, LocalizedConfirmation, LocalizedDiagnostic, LocalizedFix,
    LocalizedNextStep, LocalizedReason, ManualStep, Risk, RiskKind, Step,
};
pub use report::{
    Frame, Layout, NodePicture, NodeState, Part, Picture, Pictures, PodPicture, PodState, Severity,
    diagnose_all, diagnose_objects, diagnose_selection, pictures,
};
pub use selection::{ResourceType, Selection, Target};
pub use simulation::Resolution;
