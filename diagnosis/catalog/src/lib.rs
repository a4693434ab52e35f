//! The catalog of known storage errors. `README.md` describes the files that it is built from.
//!
//! ```
//! use tsunagu_catalog::{Context, catalog};
//!
//! let error = "mount -t nfs: bad option; you might need a /sbin/mount.<type> helper program.";
//! let found = catalog().best_match(error, &Context::default()).expect("a known error");
//! assert_eq!(found.rule.id, "nfs-client-missing");
//! ```

mod action;
mod matcher;
mod pattern;
mod rule;
#[cfg(test)]
mod tests;
pub mod text;
#[cfg(test)]
mod validate;

pub use action::Action;
pub use matcher::{Catalog, Context, Match, Surroundings, mentions_driver_call};
pub use pattern::{Pattern, normalize};
pub use rule::{Confidence, Confirm, Driver, Fault, Operation, Persistence, Rule, Step};

use std::sync::LazyLock;
use tsunagu_i18n::Lang;

/// Returns the built-in catalog, which is loaded on first use.
pub fn catalog() -> &'static Catalog {
    static CATALOG: LazyLock<Catalog> = LazyLock::new(|| {
        let bytes = include_bytes!(concat!(env!("OUT_DIR"), "/catalog.bin"));
        let (drivers, rules) =
            postcard::from_bytes(bytes).expect("the build script should write a valid catalog");
        Catalog::new(drivers, rules)
    });
    &CATALOG
}

/// Returns the errors that people meet most, most common first.
pub fn common_errors() -> impl Iterator<Item = &'static Rule> {
    let ids = include_str!("../common.txt").lines();
    ids.filter_map(|id| catalog().rule(id))
}

impl Driver {
    /// Returns the name to show in `lang`.
    #[must_use]
    pub fn display_name(&self, lang: Lang) -> &str {
        match (lang, &self.name_ja) {
            (Lang::Ja, Some(name)) => name,
            _ => &self.name,
        }
    }
}

impl Confirm {
    /// Returns where to run the command and what to look for, in `lang`.
    #[must_use]
    pub fn instruction(&self, lang: Lang) -> &str {
        match lang {
            Lang::Ja => &self.ja,
            Lang::En => &self.en,
        }
    }
}
