//! Japanese and English messages for every event, rejection, rule, status and label.
//!
//! Each message is defined in both languages side by side, and every event, rejection and rule is
//! mapped to a message, so a missing translation is a compile error.
//!
//! ```
//! use tsunagu_i18n::{Lang, volume};
//! use tsunagu_lessons::volumes::{NODE_A, NODE_B, Settings, UserAction};
//!
//! let actions = [UserAction::Attach(NODE_A), UserAction::Attach(NODE_B)];
//! let timeline = UserAction::replay(Settings::default(), actions);
//! let step = timeline.last().expect("two steps were applied");
//! let rejection = step.rejection().expect("the volume is attached to node-a");
//! assert_eq!(
//!     volume::rejection(timeline.now(), rejection, Lang::En),
//!     "pv-1 cannot be attached to node-b: it is attached to node-a, and ReadWriteOnce allows only one node."
//! );
//! ```

use strum::{IntoStaticStr, VariantArray};
use tsunagu_model::variants;

pub mod blackout;
pub mod check;
pub mod cluster;
pub mod label;
pub mod late_binding;
pub mod node_death;
pub mod quorum;
pub mod reclaim;
pub mod reference;
pub mod rollout;
pub mod rule_book;
pub mod sandbox;
pub mod volume;
pub mod watch;
pub mod why;

mod link;
mod template;
mod texts;
mod verdict;

pub use label::{Label, SiteText};
pub use link::{invalid_link, unknown_lesson};
pub use verdict::Verdict;

/// A display language.
#[derive(Clone, Copy, Debug, PartialEq, Eq, IntoStaticStr, VariantArray)]
pub enum Lang {
    /// Japanese.
    #[strum(serialize = "ja")]
    Ja,
    /// English.
    #[strum(serialize = "en")]
    En,
}

impl Lang {
    /// All supported languages.
    pub const ALL: [Lang; 2] = variants();

    /// Parses a BCP 47 tag such as `en-GB`. Any primary subtag other than `en` selects Japanese.
    #[must_use]
    pub fn from_tag(tag: &str) -> Lang {
        let primary = template::split(tag, |ch| ch == '-').next().unwrap_or(tag);
        if primary.eq_ignore_ascii_case("en") {
            Lang::En
        } else {
            Lang::Ja
        }
    }

    /// Returns the other supported language.
    #[must_use]
    pub const fn other(self) -> Lang {
        match self {
            Lang::Ja => Lang::En,
            Lang::En => Lang::Ja,
        }
    }

    /// Returns the BCP 47 tag.
    #[must_use]
    pub fn tag(self) -> &'static str {
        self.into()
    }
}

/// The emphasis with which a message is displayed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, IntoStaticStr)]
pub enum Tone {
    /// Neutral information.
    #[strum(serialize = "plain")]
    Plain,
    /// Success, such as a pod having its volume mounted.
    #[strum(serialize = "works")]
    Success,
    /// Something is lost or at risk.
    #[strum(serialize = "danger")]
    Danger,
}

impl Tone {
    /// Returns the name used in style sheets.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }
}
