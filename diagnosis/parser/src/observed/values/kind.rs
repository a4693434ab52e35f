//! Resource kinds, and how a message refers to an object of one.

pub use tsunagu_manifests::kind::{ApiKind, Kind};

use crate::unnamed::observed_name;

/// Extends [`Kind`], whose crate knows nothing of [unnamed](crate::unnamed) objects.
pub trait FormatObject {
    /// Formats an object reference, such as `pod/web-0`, or `pod/?` if the name is unknown.
    fn format_object(self, name: &str) -> String;
}

impl FormatObject for Kind {
    fn format_object(self, name: &str) -> String {
        let name = Some(observed_name(name))
            .filter(|name| !name.is_empty())
            .unwrap_or("?");
        format!("{}/{name}", self.short_name())
    }
}
