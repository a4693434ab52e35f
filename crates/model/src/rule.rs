//! The macro that declares the rules of a simulator.

/// Declares an enum of rules, in order of precedence.
///
/// A rule is a reason why the simulator rejects or delays an action. Each row holds the variant,
/// its slug, and the `document` and `location` of its [`Source`](crate::Source). The slug is the
/// rule's identifier in story files and HTML `data-*` attributes, so it must not change.
///
/// The enum implements `Error`, and is displayed as its slug.
#[macro_export]
macro_rules! rules {
    (
        $(#[$enum_doc:meta])*
        pub enum $name:ident;
        $($(#[$doc:meta])* $rule:ident $slug:literal $document:literal $location:literal;)*
    ) => {
        $(#[$enum_doc])*
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
        pub enum $name {
            $($(#[$doc])* $rule,)*
        }

        impl $name {
            /// All rules, in order of precedence.
            pub const ALL: &'static [$name] = &[$($name::$rule),*];

            /// Returns the rule's slug.
            #[must_use]
            pub const fn as_str(self) -> &'static str {
                match self {
                    $($name::$rule => $slug,)*
                }
            }

            /// Returns where the rule is documented or implemented upstream.
            #[must_use]
            pub const fn source(self) -> $crate::Source {
                let (document, location) = match self {
                    $($name::$rule => ($document, $location),)*
                };
                $crate::Source { document, location }
            }
        }

        impl core::fmt::Display for $name {
            fn fmt(&self, formatter: &mut core::fmt::Formatter<'_>) -> core::fmt::Result {
                formatter.pad(self.as_str())
            }
        }

        impl core::error::Error for $name {}
    };
}
