//! Turns the style sheets into what the browsers in `.browserslistrc` understand.

use lightningcss::stylesheet::{MinifyOptions, ParserOptions, PrinterOptions, StyleSheet};
use lightningcss::targets::{Browsers, Targets};
use std::cell::RefCell;
use std::collections::HashMap;

thread_local! {
    /// The result for each source. Most pages have the same style sheet as another.
    static COMPILED: RefCell<HashMap<String, String>> = RefCell::default();
}

/// Returns a minified style sheet in which nesting and `light-dark()` are lowered.
///
/// # Panics
/// If it is not valid CSS.
pub(crate) fn compile(source: &str) -> String {
    COMPILED.with_borrow_mut(|compiled| {
        let entry = compiled.entry(source.into());
        entry.or_insert_with(|| lower(source)).clone()
    })
}

fn lower(source: &str) -> String {
    let targets = Targets::from(browsers());
    let mut sheet = StyleSheet::parse(source, ParserOptions::default()).expect("valid CSS");
    let options = MinifyOptions {
        targets,
        ..MinifyOptions::default()
    };
    sheet.minify(options).expect("valid CSS");
    let options = PrinterOptions {
        targets,
        minify: true,
        ..PrinterOptions::default()
    };
    sheet.to_css(options).expect("valid CSS").code
}

fn browsers() -> Browsers {
    let version = |browser: &str| {
        let mut lines = include_str!("../../../.browserslistrc").lines();
        let version = lines.find_map(|line| line.strip_prefix(browser))?.trim();
        let (major, minor) = version.split_once('.').unwrap_or((version, "0"));
        Some(major.parse::<u32>().ok()? << 16 | minor.parse::<u32>().ok()? << 8)
    };
    Browsers {
        chrome: version("chrome"),
        firefox: version("firefox"),
        ios_saf: version("ios_saf"),
        safari: version("safari"),
        ..Browsers::default()
    }
}

/// Returns a style sheet for the embed: [compiled](compile), and independent of the font size of the
/// host's root element. Each length in `rem` becomes a multiple of `--tsunagu-rem`, which
/// `base.css` defines.
#[cfg(feature = "playground")]
pub(crate) fn for_shadow_root(source: &str) -> String {
    let mut result = String::new();
    for piece in compile(source).split_inclusive("rem") {
        let Some((before, number)) = piece.strip_suffix("rem").and_then(split_last_number) else {
            result.push_str(piece);
            continue;
        };
        result.extend([before, "calc(", number, "*var(--tsunagu-rem))"]);
    }
    result
}

/// Splits a text before the number at its end, or returns `None` if it does not end in a number.
#[cfg(feature = "playground")]
fn split_last_number(text: &str) -> Option<(&str, &str)> {
    let before = text.trim_end_matches(|ch: char| ch.is_ascii_digit() || matches!(ch, '.' | '-'));
    let number = &text[before.len()..];
    number.parse::<f32>().ok().map(|_| (before, number))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn nested_rules_are_flattened() {
        assert_eq!(compile(".a { p { margin: 0 } }"), ".a p{margin:0}");
    }

    #[test]
    #[cfg(feature = "playground")]
    fn only_lengths_in_rem_are_replaced_for_a_shadow_root() {
        assert_eq!(
            for_shadow_root(".remove { inset: -0.5rem 2em calc(50% - 1rem) var(--tsunagu-rem) }"),
            ".remove{inset:calc(-.5*var(--tsunagu-rem)) 2em \
             calc(50% - calc(1*var(--tsunagu-rem))) var(--tsunagu-rem)}"
        );
    }
}
