//! The display languages, and the means to write a text in both.
//!
//! The texts themselves are in the crates whose code they describe. [`texts!`] defines each in both
//! languages side by side, so that a missing translation is a compile error.
//!
//! ```
//! use tsunagu_i18n::{Lang, template, texts};
//!
//! texts! {
//!     enum Label {
//!         Attached: "{node} にアタッチした", "Attached to {node}";
//!     }
//! }
//! let text = template::fill(Label::Attached.text(Lang::En), &[("node", "node-a")]);
//! assert_eq!(text, "Attached to node-a");
//! ```
#![no_std]

extern crate alloc;

mod localized;
pub mod template;
mod texts;

pub use localized::Text;
use strum::IntoStaticStr;
pub use texts::TextKey;

/// A display language.
#[derive(Clone, Copy, Debug, PartialEq, Eq, IntoStaticStr)]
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
    pub const ALL: [Lang; 2] = [Lang::Ja, Lang::En];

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
