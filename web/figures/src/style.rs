//! The stylesheet of the figures.

use crate::Bundle;
use tsunagu_ui::style::BASE_STYLE;

/// Returns the CSS for the shared components and the figures of these bundles. It works in a page
/// and in a shadow root.
#[must_use]
pub fn stylesheet(bundles: &[Bundle]) -> String {
    let shared = [
        BASE_STYLE,
        include_str!("figure/figure.css"),
        include_str!("storage.css"),
    ];
    let own = bundles.iter().map(|bundle| bundle.style);
    shared.into_iter().chain(own).collect()
}

/// Strips comments, indentation and blank lines from a style sheet.
#[must_use]
pub fn minify(style: &str) -> String {
    let code = style
        .split("/*")
        .map(|piece| piece.split_once("*/").map_or(piece, |(_, code)| code));
    let lines: Vec<&str> = code
        .flat_map(str::lines)
        .map(str::trim)
        .filter(|line| !line.is_empty())
        .collect();
    lines.join("\n")
}

/// Returns a style sheet for the embed: [minified](minify), and independent of the font size of the
/// host's root element. Each length in `rem` becomes a multiple of `--tsunagu-rem`, which
/// `base.css` defines.
#[must_use]
pub fn for_shadow_root(style: &str) -> String {
    let mut result = String::new();
    for piece in minify(style).split_inclusive("rem") {
        let Some((before, number)) = piece.strip_suffix("rem").and_then(split_last_number) else {
            result.push_str(piece);
            continue;
        };
        result.extend([before, "calc(", number, "*var(--tsunagu-rem))"]);
    }
    result
}

/// Splits a text before the number at its end, or returns `None` if it does not end in a number.
fn split_last_number(text: &str) -> Option<(&str, &str)> {
    let before = text.trim_end_matches(|ch: char| ch.is_ascii_digit() || matches!(ch, '.' | '-'));
    let number = &text[before.len()..];
    number.parse::<f32>().ok().map(|_| (before, number))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_lengths_in_rem_are_replaced_for_a_shadow_root() {
        assert_eq!(
            for_shadow_root(".remove { inset: -0.5rem 2em calc(50% - 1rem) var(--tsunagu-rem) }"),
            ".remove { inset: calc(-0.5*var(--tsunagu-rem)) 2em \
             calc(50% - calc(1*var(--tsunagu-rem))) var(--tsunagu-rem) }"
        );
    }
}
