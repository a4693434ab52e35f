//! Measures and pads text for the tables of the clients. Widths are in the cells of a terminal, of
//! which a character such as `梅` takes two.

pub(crate) fn width(text: &str) -> usize {
    unicode_width::UnicodeWidthStr::width(text)
}

/// Adds spaces after a text, until it fills a number of cells.
pub(crate) fn align_left(text: &str, cells: usize) -> String {
    format!("{text}{}", padding(text, cells))
}

/// Adds spaces before a text, until it fills a number of cells.
pub(crate) fn align_right(text: &str, cells: usize) -> String {
    padding(text, cells) + text
}

fn padding(text: &str, cells: usize) -> String {
    " ".repeat(cells.saturating_sub(width(text)))
}
