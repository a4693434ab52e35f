//! The task: the checklist, the hints and the debrief.

use crate::course::link;
use crate::panels::share_button;
use crate::state::Action;
use crate::text::Text;
use crate::{PaneProps, headline, replaceable_button};

use tsunagu_i18n::Tone;
use tsunagu_protocol::{Input, Request};
use tsunagu_ui::components::{Button, Icon, Shape, Verdict};
use tsunagu_ui::inline_code_with;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

#[component]
pub(crate) fn Task(props: &PaneProps) -> Html {
    let PaneProps { state, dispatch } = props;
    let (lang, task, progress) = (state.props.lang, &state.task, &state.view.progress);

    // What the reader needs next is at the top, or at the first open step.
    let root = use_node_ref();
    let is_over = progress.is_over();
    let has_begun = state.view.input_count > 0;
    let selector = if task.is_guided {
        "li:has(.instruction)"
    } else {
        ".instruction"
    };
    use_effect_with(
        (is_over, has_begun, progress.leading(), root.clone()),
        move |(.., root)| {
            if let Some(root) = root.cast::<Element>() {
                match root.query_selector(selector).ok().flatten() {
                    Some(step) if has_begun => scroll_to(step.unchecked_into()),
                    _ if is_over => root.set_scroll_top(0),
                    _ => {}
                }
            }
        },
    );

    let reasons = html! { for reason in &state.view.reasons { <p class="reason">{ reason }</p> } };
    let checks = task.checks.iter().zip(&progress.passed).enumerate();
    let check =
        |(index, ((text, instruction), &is_passed)): (usize, (&(String, Option<String>), _))| {
            let instruction = instruction
                .as_ref()
                .filter(|_| !is_over && index == progress.leading());
            let (shape, status) = if is_passed {
                (Shape::Check, Text::Passed)
            } else {
                (Shape::Dot, Text::NotPassed)
            };
            html! {
                <li data-passed={is_passed.to_string()}>
                    <Icon {shape} />
                    <span class="visually-hidden">{ status.text(lang) }</span>
                    <p>{ prose(text, dispatch) }</p>
                    if let Some(instruction) = instruction {
                        <p class="instruction">{ prose(instruction, dispatch) }</p>
                    }
                </li>
            }
        };
    html! {
        <div class="task" role="group" aria-label={Text::Task.text(lang)} tabindex="0" ref={root}>
            { origin(props) }
            if progress.is_solved() && task.debrief.is_some() {
                { debrief(props) }
            } else {
                <p>{ prose(&task.description, dispatch) }</p>
            }
            if !progress.passed.is_empty() {
                <ul class="checks" aria-live="polite">{ for checks.map(check) }</ul>
            }
            if state.view.improves_with_time {
                <p class="waiting">{ prose(Text::Waiting.text(lang), dispatch) }</p>
            }
            if progress.passed.is_empty() {
                { Html::clone(&reasons) }
            }
            { hints(props, &reasons) }
            if has_begun && task.checks.is_empty() && state.can_choose() && !state.is_preview() {
                <Button action="make" onclick={dispatch.reform(|()| Action::Ask(Request::MakeChallenge))}>
                    { Text::Make.text(lang) }
                </Button>
            }
        </div>
    }
}

/// Says what a link has brought, or what an author's challenge still needs.
fn origin(props: &PaneProps) -> Html {
    let state = &props.state;
    let (target, task) = (&state.target, &state.task);
    html! {
        <>
            if target.is_shared() {
                <p class="notice">{ state.text(Text::ByOther) }</p>
            }
            if let Some(score) = target.score {
                <p class="dare"><strong>{ state.text(Text::Dare) }</strong>{ " " }{ headline::score(score, None, state.props.lang) }</p>
            }
            if !target.steps.is_empty() {
                <p class="notice">{ state.text(Text::FromLink) }{ link(props, &target.name, state.text(Text::OwnWork)) }</p>
            }
            if task.source.is_some() && state.record_request().is_none() {
                <Verdict
                    rejected={task.error.is_some() && (task.checks.is_empty() || !task.solution.is_empty())}
                    tone={if task.error.is_none() { Tone::Success } else { Tone::Plain }}
                    summary={state.text(if task.error.is_none() { Text::Verified } else { Text::NotVerified })}
                    reason={task.error.clone().unwrap_or_default()}
                />
                if task.error.is_none() {
                    { share_button(props) }
                }
            }
        </>
    }
}

/// Scrolls the task, but not the page around it, to one of its parts.
fn scroll_to(part: HtmlElement) {
    if let Some(task) = part.offset_parent() {
        task.set_scroll_top(part.offset_top() - 4);
    }
}

fn debrief(PaneProps { state, dispatch }: &PaneProps) -> Html {
    let lang = state.props.lang;
    let parts = [Text::Cause, Text::Trap, Text::Production]
        .into_iter()
        .zip(state.task.debrief.iter().flatten());
    let lesson = state.listing().and_then(|it| it.lesson.as_ref());
    html! {
        <div class="debrief">
            for (label, text) in parts {
                <p><strong>{ label.text(lang) }</strong>{ " " }{ prose(text, dispatch) }</p>
            }
            if let Some(lesson) = lesson.filter(|_| state.props.is_page) {
                <a class="link" href={format!("../{lesson}/")}>{ Text::Lesson.text(lang) }</a>
            }
        </div>
    }
}

/// In a challenge, the first hint also says why its pods are stuck.
fn hints(PaneProps { state, dispatch }: &PaneProps, reasons: &Html) -> Html {
    let (lang, task) = (state.props.lang, &state.task);
    let hints = (1..).zip(&task.hints).map(|(number, hint)| {
        let summary = format!("{} {number}", Text::Hint.text(lang));
        let reasons = (number == 1 && !task.checks.is_empty()).then(|| reasons.clone());
        (
            summary,
            html! { <>{ reasons }<p>{ prose(hint, dispatch) }</p></> },
        )
    });
    let solution = (!task.solution.is_empty() && !task.is_guided).then(|| {
        let lines = task
            .solution
            .iter()
            .map(|it| html! { <li>{ step(it, dispatch) }</li> });
        (
            Text::Solution.text(lang).to_owned(),
            html! { <ol class="solution">{ for lines }</ol> },
        )
    });
    let ontoggle = dispatch.reform(|event: Event| {
        scroll_to(event.target_unchecked_into());
        Action::UseHint
    });
    html! {
        <div class={classes!("hints", task.is_guided.then_some("guided"))}>
            for (summary, body) in hints.chain(solution) {
                <details ontoggle={&ontoggle}><summary>{ summary }</summary>{ body }</details>
            }
        </div>
    }
}

/// Renders a button that prepares a step of the solution.
fn step(input: &Input, dispatch: &Callback<Action>) -> Html {
    let send = |label: &str| replaceable_button(label, Action::input(input.clone()), dispatch);
    match input {
        Input::Run(line) if line.is_empty() => send("Enter"),
        Input::Run(line) => command(line.trim_end(), dispatch),
        Input::Click(line) => send(&format!("{line:.100}")),
        Input::Interrupt => send("Ctrl-C"),
        Input::EndOfFile => send("Ctrl-D"),
        Input::Save(name, text) => replaceable_button(
            &format!("✎ {name:.100}"),
            Action::Replace(name.clone(), text.clone()),
            dispatch,
        ),
    }
}

/// Renders a text in which backticks mark code. The commands among it can be clicked.
fn prose(text: &str, dispatch: &Callback<Action>) -> Html {
    let is_command = |it: &str| {
        ["etcdctl ", "kubectl ", "sh ", "sim ", "sleep ", "ssh "]
            .iter()
            .any(|start| it.starts_with(start))
    };
    inline_code_with(text, |code| {
        is_command(code).then(|| command(code, dispatch))
    })
}

/// Renders a button that puts a command at the prompt.
pub(crate) fn command(line: &str, dispatch: &Callback<Action>) -> Html {
    let text = line.to_owned();
    let onclick = dispatch.reform(move |_| Action::Fill(text.clone()));
    html! { <button type="button" class="fill" {onclick}>{ line }</button> }
}
