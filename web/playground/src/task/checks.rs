//! The goal of a challenge: a checklist or, in a guided challenge, only the current step.

use crate::PaneProps;
use crate::prose::prose;
use crate::text::Text;
use tsunagu_ui::components::{Icon, Shape};
use tsunagu_ui::{inline_code, visually_hidden};
use yew::prelude::*;

pub(super) fn checks(pane: &PaneProps) -> Html {
    let task = &pane.state.task;
    html! {
        if task.is_guided {
            <div class="step">{ current_step(pane) }</div>
        } else if !task.checks.is_empty() {
            <ul class="checks">{ for (0..task.checks.len()).map(|index| check(pane, index)) }</ul>
        }
    }
}

fn current_step(pane: &PaneProps) -> Option<Html> {
    let (index, steps) = (
        pane.state.progress().completed_steps(),
        &pane.state.task.checks,
    );
    let text = &steps.get(index)?.text;
    Some(html! {
        <>
            <h3><small>{ format!("{}/{} ", index + 1, steps.len()) }</small>{ inline_code(text) }</h3>
            { reason(pane, index) }
            { instruction(pane) }
        </>
    })
}

fn check(pane: &PaneProps, index: usize) -> Html {
    let (state, progress) = (&pane.state, pane.state.progress());
    let is_passed = progress.passed.get(index) == Some(&true);
    let (shape, status) = match is_passed {
        true => (Shape::Check, Text::Passed),
        false => (Shape::Dot, Text::NotPassed),
    };
    html! {
        <li data-passed={is_passed.to_string()}>
            <Icon {shape} />
            { visually_hidden(state.text(status)) }
            <p>{ inline_code(&state.task.checks[index].text) }{ " " }{ reason(pane, index) }</p>
            if index == progress.completed_steps() { { instruction(pane) } }
        </li>
    }
}

/// Says which part of a check fails, unless an earlier check has the same reason.
fn reason(pane: &PaneProps, index: usize) -> Option<Html> {
    let reasons = &pane.state.progress().reasons;
    let reason = reasons.get(index)?.as_ref()?;
    let is_repeated = reasons[..index]
        .iter()
        .flatten()
        .any(|earlier| earlier == reason);
    (!is_repeated).then(|| html! { <span class="failure">{ inline_code(reason) }</span> })
}

fn instruction(pane: &PaneProps) -> Option<Html> {
    Some(html! { <p class="instruction">{ prose(pane.state.instruction()?, pane) }</p> })
}
