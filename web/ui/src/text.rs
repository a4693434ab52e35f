//! Formatting of plain text.

use yew::prelude::*;

/// Renders text, formatting the spans between backticks as code.
pub fn inline_code(text: &str) -> Html {
    let span = |(index, span): (usize, &str)| {
        if index % 2 == 1 {
            html! { <code>{ span }</code> }
        } else {
            html! { { span } }
        }
    };
    text.split('`').enumerate().map(span).collect()
}
