//! Text that people paste when a pod waits for its volume, and the answer.
mod constraints;
mod describe;
pub mod etcd;
mod event;
mod json;
pub mod kubectl;
mod lines;
mod manifest;
pub mod message;
mod overview;
mod phrases;
mod picture;
mod reader;
mod reduced;
mod resource;
mod schedule;
pub mod situation;
mod table;
mod time;
mod tree;
mod what_if;
mod world;
mod yaml;

pub use lines::Lines;
pub use picture::{
    Frame, NodePicture, NodeState, Picture, Pictures, PodPicture, PodState, pictures, quorum_link,
};
pub use reader::read;
pub use reduced::{Names, reduced};
pub use overview::{DiskOverview, NodeOverview, overview, waits};
pub use resource::Resource;
pub use situation::Situation;
pub use what_if::{Action, PodOutcome, Runs, WhatIf, what_if};

mod answer;
mod judge;

pub use answer::{
    Answer, Answers, Ask, Because, Cause, Ends, SaidAnswer, SaidAsk, SaidBecause, SaidWay, Text, Way,
};
use tsunagu_words::Lang;

/// Answers for everything in a situation that waits, in one language.
#[must_use]
pub fn answer(seen: &Situation, lang: Lang) -> Answers {
    Answers::new(&judge::answers(seen), &seen.unread, lang)
}

/// The answer about one object, such as `pod/web-0` or `pvc/data`. There is none when the
/// situation does not have it.
#[must_use]
pub fn answer_about(seen: &Situation, object: &str, lang: Lang) -> Answers {
    Answers::new(&judge::about(seen, object), &seen.unread, lang)
}
