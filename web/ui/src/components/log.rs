//! The event log of a lesson.

use super::icon::{Icon, Shape};
use crate::Label;
use tsunagu_i18n::Lang;
use yew::prelude::*;

/// One line of a [`Log`].
#[derive(Clone, Debug, PartialEq, Properties)]
pub struct LogLine {
    /// The step number. Step 0 is the initial state.
    pub step: usize,
    /// The events of the step, or the reason that it was rejected.
    pub text: AttrValue,
    /// The slug of the rule that rejected the step, or `ok`.
    pub outcome: &'static str,
}

/// Properties for [`Log`].
#[derive(Clone, PartialEq, Properties)]
pub struct LogProps {
    /// The display language.
    pub lang: Lang,
    /// The lines, newest first, so that the latest one is visible.
    pub lines: Vec<LogLine>,
}

/// An event log with the newest line on top. The style sheet shows the others only in print.
#[component]
pub fn Log(LogProps { lang, lines }: &LogProps) -> Html {
    let line = |line: &LogLine| html! { <Line key={line.step} ..line.clone() /> };
    html! {
        <div class="log" data-role="log" role="log" aria-label={Label::Log.text(*lang)}>
            <ol reversed=true>{ for lines.iter().map(line) }</ol>
        </div>
    }
}

/// One log line. It is a separate component so that it renders only once.
#[component]
fn Line(props: &LogLine) -> Html {
    let LogLine {
        step,
        text,
        outcome,
    } = props;
    let shape = if *outcome == "ok" {
        Shape::Check
    } else {
        Shape::Cross
    };
    html! { <li data-step={step.to_string()} data-outcome={*outcome}><Icon {shape} />{ text }</li> }
}
