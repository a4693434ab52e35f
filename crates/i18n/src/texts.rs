//! Defines each text in both languages side by side, so that a missing translation is a compile
//! error.

use crate::Lang;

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
    };
}

const _: () = assert!(
    Lang::Ja as usize == 0 && Lang::En as usize == 1,
    "`texts!` indexes translations in this order"
);
