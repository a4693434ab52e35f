//! Terminal styles. In a format string, `{BOLD}` starts a style and `{BOLD:#}` resets it.

use anstyle::{AnsiColor, Color, Effects, Style};

pub(crate) const BOLD: Style = Style::new().effects(Effects::BOLD);
pub(crate) const DIM: Style = Style::new().effects(Effects::DIMMED);
/// A success or a healthy state.
pub(crate) const GOOD: Style = colored(AnsiColor::Green);
/// A state that works but needs attention.
pub(crate) const WARNING: Style = colored(AnsiColor::Yellow);
/// An error, a risk or a stuck object.
pub(crate) const BAD: Style = colored(AnsiColor::Red);
/// A command or YAML that is meant to be copied. A line in this style is never wrapped.
pub(crate) const VERBATIM: Style = colored(AnsiColor::Cyan);

const fn colored(color: AnsiColor) -> Style {
    Style::new().fg_color(Some(Color::Ansi(color)))
}
