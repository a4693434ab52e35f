//! What the figures of the `volumes` lesson say.
//!
//! [`verdict()`] chooses the two sentences below a picture from the table in `messages`, and `names`
//! fills them in. The chapter's demo takes its Japanese from `chapter`.

mod chapter;
mod hint;
mod label;
mod messages;
mod names;
mod picture;
mod rule;
mod verdict;

pub use hint::{Discovery, StepHint};
pub use label::{Label, Title, button, option, takeaway};
pub use picture::{Refusal, badge, claim, no_volume, refusal};
pub use rule::rule;
pub use verdict::verdict;
