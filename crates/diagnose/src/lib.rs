//! Diagnoses pods, PVCs and PVs that are stuck on storage, and predicts the effect of an action.
//!
//! The input is the observed state that `tsunagu_kubectl` parses. A diagnosis goes through these
//! stages:
//!
//! 1. `evidence` derives the current state of each object from its fields and events, and matches
//!    error messages against `tsunagu_catalog`.
//! 2. `hypothesis` builds a small, complete cluster for each way to fill the gaps in the input.
//! 3. `simulation` runs each hypothesis in the model, after `convert` has translated it.
//! 4. `fix` proposes and verifies fixes, and `explain` turns the result into a `diagnostic`.
//! 5. `triage` selects the objects to diagnose and ranks the diagnostics.
//! 6. `report` renders them.
//!
//! [`what_if()`] uses the same conversion and model to predict the effect of a drain, deletion,
//! scaling or node failure, and [`check()`] to find the failures in manifests before they are
//! applied.

mod check;
mod convert;
mod diagnostic;
mod evidence;
mod explain;
mod fix;
mod hypothesis;
mod quote;
mod report;
mod selection;
mod shell;
mod simulation;
mod text;
mod triage;
mod what_if;

pub use check::{
    Certainty, CheckInput, CheckReport, CheckRule, Edit, Finding, IGNORE_ANNOTATION, Location,
    NotChecked, Step, Suggestion, Suppressed, check,
};
pub use diagnostic::{
    Cause, Diagnostics, LocalizedConfirmation, LocalizedDiagnostic, LocalizedFix,
    LocalizedNextStep, LocalizedReason, ManualStep,
};
pub use report::{
    Frame, NameStyle, NodeOverview, NodePicture, NodeState, Picture, Pictures, PodPicture,
    PodState, VolumeOverview, diagnose_all, diagnose_objects, diagnose_selection, minimize,
    overview, pictures, storage_diagnostics,
};
pub use selection::{LabelSelector, ResourceType, Selection, Target};
pub use shell::cluster_options;
pub use simulation::Resolution;
pub use what_if::{Action, DrainOptions, PodOutcome, RunOutcome, Verdict, WhatIf, what_if};
