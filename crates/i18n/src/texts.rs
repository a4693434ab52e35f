//! Defines each text in both languages side by side, so that a missing translation is a compile
//! error.

use crate::Lang;
use core::fmt::Debug;

/// A variant of any enum that [`texts!`](crate::texts!) defines.
pub trait TextKey: Copy + Debug + 'static {
    /// Returns the text in the given language.
    fn text(self, lang: Lang) -> &'static str;
}

/// Defines an enum whose variants are texts: `Name: "日本語", "English";`.
#[macro_export]
macro_rules! texts {
    (
        $(#[$enum_attr:meta])*
        $vis:vis enum $name:ident {
            $($(#[$variant_attr:meta])* $variant:ident: $ja:literal, $en:literal;)*
        }
    ) => {
        $(#[$enum_attr])*
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        $vis enum $name {
            $($(#[$variant_attr])* $variant,)*
        }

        impl $name {
            /// All variants, in declaration order.
            #[allow(dead_code, reason = "only some tables are iterated")]
            $vis const ALL: &'static [$name] = &[$($name::$variant),*];

            /// Returns the text in the given language.
            #[must_use]
            $vis const fn text(self, lang: $crate::Lang) -> &'static str {
                let translations = match self {
                    $($name::$variant => [$ja, $en],)*
                };
                translations[lang as usize]
            }
        }

        impl $crate::TextKey for $name {
            fn text(self, lang: $crate::Lang) -> &'static str {
                $name::text(self, lang)
            }
        }
    };
}

const _: () = assert!(
    Lang::Ja as usize == 0 && Lang::En as usize == 1,
    "`texts!` indexes translations in this order"
);
