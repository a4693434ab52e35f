//! The text of the figures of the `volumes` lesson.
//!
//! [`verdict()`] chooses the two sentences below a picture from the table in `messages`, and
//! `names` fills in their placeholders. The `chapter` module has the Japanese text in the words of
//! the book chapter.

mod chapter;
mod hint;
mod label;
mod messages;
mod names;
mod picture;
mod rule;
pub mod truth;
mod verdict;

pub use hint::{Discovery, StepHint};
pub use label::{Label, Title, button, label, option, takeaway};
pub use picture::{Refusal, badge, milestones, refusal, unanswered};
pub use rule::rule;
pub use verdict::verdict;
