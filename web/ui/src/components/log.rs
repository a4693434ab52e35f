use super::icon::{Icon, Shape};
use tsunagu_words::{Label, Lang};
use yew::prelude::*;

/// One line of a [`Log`].
#[derive(Clone, Debug, PartialEq, Properties)]
pub struct LogLine {
    /// Which step it was; 0 is how the world began.
    pub step: usize,
    /// What happened, or why nothing did.
    pub text: AttrValue,
    /// The slug of the rule that refused, or `ok`.
    pub outcome: &'static str,
}

/// What a [`Log`] is given.
#[derive(Clone, PartialEq, Properties)]
pub struct LogProps {
    /// The language.
    pub lang: Lang,
    /// The newest first: it is the one in sight.
    pub lines: Vec<LogLine>,
}

/// What happened, the newest on top; the rest can be scrolled to.
#[component]
pub fn Log(LogProps { lang, lines }: &LogProps) -> Html {
    let line = |line: &LogLine| html! { <Line key={line.step} ..line.clone() /> };
    html! {
        // It scrolls, so the keyboard must reach it.
        <div class="log" data-role="log" role="log" aria-label={Label::Log.text(*lang)} tabindex="0">
            <ol reversed=true>{ for lines.iter().map(line) }</ol>
        </div>
    }
}

/// A component, so that it is drawn once.
#[component]
fn Line(LogLine { step, text, outcome }: &LogLine) -> Html {
    let shape = if *outcome == "ok" { Shape::Check } else { Shape::Cross };
    html! { <li data-step={step.to_string()} data-outcome={*outcome}><Icon {shape} />{ text }</li> }
}
