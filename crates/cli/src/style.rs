//! What stands out. `{BOLD}…{BOLD:#}` begins and ends a style.

use anstyle::{AnsiColor, Color, Effects, Style};

pub(crate) const BOLD: Style = Style::new().effects(Effects::BOLD);
pub(crate) const DIM: Style = Style::new().effects(Effects::DIMMED);
/// A success or a healthy state.
pub(crate) const GOOD: Style = colored(AnsiColor::Green);
/// A rejection or an unexpected result.
pub(crate) const BAD: Style = colored(AnsiColor::Red);

const fn colored(color: AnsiColor) -> Style {
    Style::new().fg_color(Some(Color::Ansi(color)))
}
