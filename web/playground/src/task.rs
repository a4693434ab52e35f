//! The task: the checklist, the hints and the debrief.

use crate::course::link;
use crate::state::Action;
use crate::text::Text;
use crate::{ByAddress, PaneProps, picture};
use tsunagu_i18n::{Lang, Tone};
use tsunagu_playground::Challenge;
use tsunagu_ui::components::{Icon, Shape, Verdict};
use tsunagu_ui::inline_code_with;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

#[component]
pub(crate) fn Task(props: &PaneProps) -> Html {
    let PaneProps { state, dispatch } = props;
    let (lang, session) = (state.props.lang, state.workspace.session());
    let (challenge, progress) = (session.challenge(), session.progress());

    // What the reader needs next is at the top, or at the first open step.
    let root = use_node_ref();
    let is_over = progress.is_solved() || progress.loss.is_some();
    let has_begun = !session.entries().is_empty();
    let selector = if challenge.guided {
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

    let is_waiting = *use_memo(ByAddress(session.clone()), |it| {
        !is_over && it.improves_with_time()
    });
    let reasons = use_memo((ByAddress(session.clone()), lang), |(it, _)| {
        picture::reasons(it.terminal().cluster(), lang)
    });
    let checks = challenge.checks.iter().zip(&progress.passed).enumerate();
    let check = |(index, (check, &is_passed)): (usize, (&tsunagu_playground::Check, _))| {
        let instruction = check
            .instruction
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
                <p>{ prose(check.text.get(lang), dispatch) }</p>
                if let Some(instruction) = instruction {
                    <p class="instruction">{ prose(instruction.get(lang), dispatch) }</p>
                }
            </li>
        }
    };
    html! {
        <div class="task" role="group" aria-label={Text::Task.text(lang)} tabindex="0" ref={root}>
            if state.is_from_link {
                <p class="notice">{ Text::FromLink.text(lang) }{ link(props, &state.name, Text::OwnWork.text(lang)) }</p>
            }
            if let Some(preview) = &state.preview {
                <Verdict
                    rejected={preview.report.is_err()} tone={Tone::Success}
                    summary={if preview.report.is_ok() { Text::Verified } else { Text::NotVerified }.text(lang)}
                    reason={preview.report.clone().err().unwrap_or_default()}
                />
            }
            if progress.is_solved() {
                { debrief(props) }
            } else {
                <p>{ prose(challenge.description.get(lang), dispatch) }</p>
            }
            if !progress.passed.is_empty() {
                <ul class="checks" aria-live="polite">{ for checks.map(check) }</ul>
            }
            if is_waiting {
                <p class="waiting">{ prose(Text::Waiting.text(lang), dispatch) }</p>
            }
            if progress.passed.is_empty() {
                { Html::clone(&reasons) }
            }
            { hints(challenge, &reasons, dispatch, lang) }
        </div>
    }
}

/// Scrolls the task, but not the page around it, to one of its parts.
fn scroll_to(part: HtmlElement) {
    if let Some(task) = part.offset_parent() {
        task.set_scroll_top(part.offset_top() - 4);
    }
}

fn debrief(props: &PaneProps) -> Html {
    let (options, challenge) = (
        &props.state.props,
        props.state.workspace.session().challenge(),
    );
    let lang = options.lang;
    let parts = challenge.debrief.iter().flat_map(|it| {
        [
            (Text::Cause, &it.cause),
            (Text::Trap, &it.trap),
            (Text::Production, &it.production),
        ]
    });
    let is_on_site = options.is_page && props.state.preview.is_none();
    html! {
        <div class="debrief">
            for (label, text) in parts {
                <p><strong>{ label.text(lang) }</strong>{ " " }{ prose(text.get(lang), &props.dispatch) }</p>
            }
            if let Some(lesson) = challenge.lesson.as_ref().filter(|_| is_on_site) {
                <a class="link" href={format!("../{lesson}/")}>{ Text::Lesson.text(lang) }</a>
            }
        </div>
    }
}

/// In a challenge, the first hint also says why its pods are stuck.
fn hints(challenge: &Challenge, reasons: &Html, dispatch: &Callback<Action>, lang: Lang) -> Html {
    let hints = (1..).zip(&challenge.hints).map(|(number, hint)| {
        let summary = format!("{} {number}", Text::Hint.text(lang));
        let reasons = (number == 1 && !challenge.checks.is_empty()).then(|| reasons.clone());
        (
            summary,
            html! { <>{ reasons }<p>{ prose(hint.get(lang), dispatch) }</p></> },
        )
    });
    let solution = (!challenge.solution.is_empty() && !challenge.guided).then(|| {
        let lines = challenge
            .solution
            .iter()
            .map(|it| html! { <li>{ command(it.input().line().trim_end(), dispatch) }</li> });
        (
            Text::Solution.text(lang).to_owned(),
            html! { <ol class="solution">{ for lines }</ol> },
        )
    });
    let ontoggle = |event: Event| scroll_to(event.target_unchecked_into());
    html! {
        <div class={classes!("hints", challenge.guided.then_some("guided"))}>
            for (summary, body) in hints.chain(solution) {
                <details {ontoggle}><summary>{ summary }</summary>{ body }</details>
            }
        </div>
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
