//! The task: the list of challenges, the checklist, the hints and the debrief.

use crate::state::{Action, PREVIEW, State};
use crate::text::Text;
use crate::{ByAddress, PaneProps, storage};
use tsunagu_i18n::{Lang, Tone};
use tsunagu_playground::{CHALLENGES, Challenge, FREE_PLAY};
use tsunagu_ui::components::{Icon, Shape, Verdict};
use tsunagu_ui::{ARROW, ChallengeSummary, inline_code_with};
use web_sys::Element;
use yew::prelude::*;

/// Returns the built-in challenges that have a goal, easiest first.
///
/// # Panics
/// If one does not parse, which a test rules out.
#[must_use]
pub fn course(lang: Lang) -> Vec<ChallengeSummary> {
    summaries(&CHALLENGES, lang)
}

fn summaries(sources: &[(&'static str, &str)], lang: Lang) -> Vec<ChallengeSummary> {
    let summary = |&(name, source)| {
        let Challenge { title, lesson, .. } = Challenge::parse(source).expect(name);
        let title = title.get(lang).into();
        ChallengeSummary {
            name,
            title,
            lesson,
        }
    };
    sources.iter().map(summary).collect()
}

#[component]
pub(crate) fn Task(props: &PaneProps) -> Html {
    let PaneProps { state, dispatch } = props;
    let (lang, session) = (state.props.lang, state.workspace.session());
    let (challenge, progress) = (session.challenge(), session.progress());
    let can_choose = state.props.challenge.is_empty();
    let lists = use_memo((lang, can_choose), |_| {
        let lists = || (course(lang), summaries(&FREE_PLAY, lang));
        can_choose.then(lists).unwrap_or_default()
    });
    let (course, free_play) = &*lists;
    let index = course.iter().position(|it| *it.name == *state.name);

    // What the reader needs next is at the top, or at the first open step.
    let root = use_node_ref();
    let is_over = progress.is_solved() || progress.loss.is_some();
    use_effect_with(
        (is_over, progress.leading(), root.clone()),
        |(is_over, done, root)| {
            if let Some(root) = root.cast::<Element>() {
                match root.query_selector("li:has(.instruction)").ok().flatten() {
                    Some(step) if *done > 0 => root.set_scroll_top(
                        root.scroll_top()
                            + (step.get_bounding_client_rect().top()
                                - root.get_bounding_client_rect().top())
                                as i32
                            - 32,
                    ),
                    _ if *is_over => root.set_scroll_top(0),
                    _ => {}
                }
            }
        },
    );

    let is_waiting = *use_memo(ByAddress(session.clone()), |it| {
        !is_over && it.improves_with_time()
    });
    let checks = challenge.checks.iter().zip(&progress.passed).enumerate();
    let check = |(index, (check, &is_passed)): (usize, (&tsunagu_playground::Check, _))| {
        let instruction = check
            .instruction
            .as_ref()
            .filter(|_| index == progress.leading());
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
    let leads_with_list = progress.passed.is_empty() && challenge.scenario.is_none();
    let list = html! {
        if can_choose {
            <details class="course" open={leads_with_list && state.preview.is_none()}>
                <summary>
                    { Text::Challenges.text(lang) }
                    if let Some(index) = index { { format!(" {} / {}", index + 1, course.len()) } }
                </summary>
                <ol>
                    for ChallengeSummary { name, title, .. } in course {
                        <li data-solved={storage::load(&storage::solved_key(name)).map(|_| Text::SolvedMark.text(lang))}>{ link(props, name, title) }</li>
                    }
                </ol>
                <p>
                    for ChallengeSummary { name, title, .. } in free_play {
                        { link(props, name, title) }
                    }
                    { link(props, PREVIEW, Text::WriteOwn.text(lang)) }
                </p>
            </details>
        }
    };
    html! {
        <div class="task" role="group" aria-label={Text::Task.text(lang)} tabindex="0" ref={root}>
            if state.is_from_link {
                <p class="notice">{ Text::FromLink.text(lang) }{ link(props, &state.name, Text::OwnWork.text(lang)) }</p>
            }
            <div class={classes!("verdicts", state.preview.as_ref().map(|_| "report"))} aria-live="polite">{ verdicts(state) }</div>
            if progress.is_solved() {
                { debrief(props, index.and_then(|it| course.get(it + 1))) }
            } else {
                <p>{ prose(challenge.description.get(lang), dispatch) }</p>
            }
            if !progress.passed.is_empty() {
                <ul class="checks" aria-live="polite">{ for checks.map(check) }</ul>
            }
            if is_waiting {
                <p class="waiting">{ prose(Text::Waiting.text(lang), dispatch) }</p>
            }
            if leads_with_list {
                { list }{ hints(challenge, dispatch, lang) }
            } else {
                { hints(challenge, dispatch, lang) }{ list }
            }
        </div>
    }
}

/// Renders a control that opens a challenge. On the site it is a link, so that Back returns.
fn link(PaneProps { state, dispatch }: &PaneProps, name: &str, label: &str) -> Html {
    let current = (*state.name == *name && !state.is_from_link).then_some("page");
    if state.props.is_page {
        return html! { <a class="link" href={format!("#{name}")} aria-current={current}>{ label }</a> };
    }
    let name = std::rc::Rc::<str>::from(name);
    let onclick = dispatch.reform(move |_| Action::Choose(name.clone()));
    html! { <button type="button" class="link" aria-current={current} {onclick}>{ label }</button> }
}

fn verdicts(state: &State) -> Html {
    let (lang, progress) = (state.props.lang, state.workspace.session().progress());
    let verdict = |is_good: bool, summary: Text, reason: &str| {
        html! { <Verdict rejected={!is_good} tone={Tone::Success} summary={summary.text(lang)} reason={reason.to_owned()} /> }
    };
    html! {
        <>
            { for state.preview.iter().map(|preview| match &preview.report {
                Ok(()) => verdict(true, Text::Verified, ""),
                Err(problem) => verdict(false, Text::NotVerified, problem),
            }) }
            if let Some(loss) = &progress.loss {
                { verdict(false, Text::Lost, loss) }
            } else if progress.is_solved() {
                { verdict(true, Text::Solved, "") }
            }
        </>
    }
}

fn debrief(props: &PaneProps, next: Option<&ChallengeSummary>) -> Html {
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
            <p class="next">
                if let Some(next) = next {
                    { link(props, next.name, &format!("{} {}{ARROW}", Text::Next.text(lang), next.title)) }
                } else if options.challenge.is_empty() && props.state.preview.is_none() {
                    { link(props, PREVIEW, Text::WriteOwn.text(lang)) }
                }
                if let Some(lesson) = challenge.lesson.as_ref().filter(|_| is_on_site) {
                    <a class="link" href={format!("../{lesson}/")}>{ Text::Lesson.text(lang) }</a>
                }
            </p>
        </div>
    }
}

fn hints(challenge: &Challenge, dispatch: &Callback<Action>, lang: Lang) -> Html {
    let hints = (1..).zip(&challenge.hints).map(|(number, hint)| {
        let summary = format!("{} {number}", Text::Hint.text(lang));
        (
            summary,
            html! { <p>{ prose(hint.get(lang), dispatch) }</p> },
        )
    });
    let solution = (!challenge.solution.is_empty() && !challenge.guided).then(|| {
        let lines = challenge
            .solution
            .iter()
            .map(|it| html! { <li>{ command(it.trim_end(), dispatch) }</li> });
        (
            Text::Solution.text(lang).to_owned(),
            html! { <ol class="solution">{ for lines }</ol> },
        )
    });
    html! {
        <div class="hints">
            for (summary, body) in hints.chain(solution) {
                <details><summary>{ summary }</summary>{ body }</details>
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
