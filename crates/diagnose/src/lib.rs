//! Text that people paste when a pod waits for its volume, and the answer.
mod allowlist;
mod answer;
mod constraints;
mod coverage;
mod data_loss;
mod describe;
mod diagnosis;
pub mod etcd;
mod event;
mod evidence;
mod explain;
mod hypothesis;
mod json;
mod judge;
pub mod kubectl;
mod lines;
mod manifest;
pub mod message;
mod next_step;
mod overview;
mod phrases;
mod picture;
mod policy;
mod question;
mod reader;
mod redact;
mod reduced;
mod remedy;
mod resource;
mod schedule;
mod shell;
pub mod situation;
mod stale;
mod table;
mod time;
mod tree;
mod unnamed;
mod what_if;
mod world;
mod yaml;

pub use lines::Lines;
pub use overview::{DiskOverview, NodeOverview, overview, waits};
pub use picture::{
    Frame, NodePicture, NodeState, Picture, Pictures, PodPicture, PodState, pictures, quorum_link,
};
pub use reader::read;
pub use redact::redact;
pub use reduced::{Names, reduced};
pub use resource::Resource;
pub use situation::Situation;
pub use what_if::{Action, DrainOptions, PodOutcome, Runs, Verdict, WhatIf, what_if};

pub use answer::{
    Answers, Cause, Ends, LocalizedAnswer, LocalizedAsk, LocalizedBecause, LocalizedRemedy, ManualStep,
};
use tsunagu_words::Lang;

/// Answers for everything in a situation that waits, in one language.
#[must_use]
pub fn answer(seen: &Situation, lang: Lang) -> Answers {
    Answers::new(&judge::answers(seen), seen, lang)
}

/// The answers about some objects, such as `pod/web-0`, `pvc/data` or `pv/old`, waiting or not.
///
/// # Errors
/// The first of them that the situation does not have.
pub fn answer_about<'o>(seen: &Situation, objects: &[&'o str], lang: Lang) -> Result<Answers, &'o str> {
    let answers: Result<Vec<_>, _> =
        objects.iter().map(|object| judge::about(seen, object).ok_or(*object)).collect();
    Ok(Answers::new(&answers?, seen, lang))
}
