//! The view of one diagnosis, with its causes, fixes and next steps.

use super::{deadlock, markdown};
use crate::text::PageText;
use crate::view::{
    Command, TimelineView, assumptions, finding_rule, headline, rule_id, slug, steps,
};
use tsunagu_i18n::Lang;
use tsunagu_site::paths;
use tsunagu_ui::clipboard;
use tsunagu_ui::components::{Icon, Shape};
use tsunagu_why::text::Label;
use tsunagu_why::{
    Layout, LocalizedDiagnostic, LocalizedNextStep, LocalizedReason, Part, Pictures, Resolution,
};
use yew::platform::spawn_local;
use yew::prelude::*;

/// Properties for [`DiagnosisView`].
#[derive(Clone, PartialEq, Properties)]
pub(super) struct DiagnosisViewProps {
    /// The display language.
    pub(super) lang: Lang,
    /// The diagnosis to show.
    pub(super) diagnostic: LocalizedDiagnostic,
    /// The diagrams of the diagnosis, if it can be drawn.
    #[prop_or_default]
    pub(super) pictures: Option<Pictures>,
    /// An additional figure, such as the diagram of the etcd members.
    #[prop_or_default]
    pub(super) figure: Option<Html>,
    /// The missing information, each with the command that would provide it.
    #[prop_or_default]
    pub(super) next_steps: Vec<LocalizedNextStep>,
    /// The index of the highlighted cause.
    #[prop_or_default]
    pub(super) highlighted: Option<usize>,
    /// Called when the highlighted cause changes.
    #[prop_or_default]
    pub(super) onhighlight: Callback<Option<usize>>,
}

/// A diagnosis: what is stuck, whether it will recover, why, and the fixes.
#[component]
pub(super) fn DiagnosisView(props: &DiagnosisViewProps) -> Html {
    let DiagnosisViewProps {
        lang,
        diagnostic,
        next_steps,
        ..
    } = props;
    let lang = *lang;
    let finding = diagnostic.finding.as_ref();
    html! {
        <article
            class="diagnosis"
            data-object={diagnostic.object.clone()}
            data-resolution={slug(diagnostic.resolution)}
            data-cause={slug(diagnostic.cause)}
            data-certainty={finding.map(|finding| slug(finding.certainty))}
        >
            { headline(diagnostic) }
            if let Some(page) = &diagnostic.reference {
                { reference_link(page, diagnostic.rule.as_deref().unwrap_or(page), lang) }
            }
            { finding.map(|finding| finding_rule(finding, lang)) }
            { answer(props) }
            { assumptions(diagnostic) }
            { finding.map(|finding| deadlock::view(finding, lang)) }
            if !next_steps.is_empty() {
                { next_step_list(next_steps, lang) }
            }
            <div class="share">
                if let Some(lesson) = &diagnostic.lesson {
                    // A new tab, because leaving the page would discard the reader's input.
                    <a href={paths::lesson(lesson, lang)} target="_blank">{ Label::Lesson.text(lang) }</a>
                }
                <CopyMarkdown {lang} text={markdown::render(diagnostic, next_steps, lang)} />
            </div>
        </article>
    }
}

/// Renders the evidence, the diagrams and the best fix, followed by the collapsed details.
fn answer(props: &DiagnosisViewProps) -> Html {
    let (diagnostic, pictures, lang) = (&props.diagnostic, props.pictures.as_ref(), props.lang);
    let span = pictures.map_or(0, longest_timeline);
    let preview = |index: usize| {
        let (now, frames) = (&pictures?.now, pictures?.fixes.get(index)?);
        (!frames.is_empty()).then(|| html! {
            <Preview key={diagnostic.fixes[index].description.clone()} {lang}>
                <TimelineView {lang} now={now.clone()} frames={frames.clone()} {span} play=true />
            </Preview>
        })
    };
    let part = |part: &Part<'_>| match part {
        Part::Evidence(reasons) => cause_list(reasons, props.highlighted, &props.onhighlight),
        Part::Heading(label) => html! { <h3>{ label.text(lang) }</h3> },
        Part::Paragraph(text) => html! { <p class="about-error">{ text }</p> },
        Part::Confirmation(confirm) => html! {
            <div class="confirm">
                <p>{ &confirm.instruction }</p>
                <Command {lang} line={confirm.command.clone()} />
            </div>
        },
        Part::Fix(index, fix) => html! {
            <div class="fix">{ steps(fix, lang) }{ preview(*index) }</div>
        },
    };
    let Layout { brief, details } = diagnostic.layout(lang);
    let has_evidence = matches!(brief.first(), Some(Part::Evidence(_)));
    let (evidence, actions) = brief.split_at(has_evidence.into());
    html! {
        <>
            { for evidence.iter().map(part) }
            if let Some(pictures) = pictures {
                <TimelineView
                    {lang}
                    now={pictures.now.clone()}
                    frames={pictures.without_action.clone()}
                    never_recovers={diagnostic.resolution == Resolution::NeedsAction}
                    {span}
                />
            }
            { props.figure.clone() }
            { for actions.iter().map(part) }
            if !details.is_empty() {
                <details class="more">
                    <summary>{ diagnostic.details_label(lang) }</summary>
                    { for details.iter().map(part) }
                </details>
            }
        </>
    }
}

/// Returns the length of the longest timeline in seconds. All timelines are drawn on this scale.
fn longest_timeline(pictures: &Pictures) -> u64 {
    let frames = pictures
        .fixes
        .iter()
        .flatten()
        .chain(&pictures.without_action);
    frames.map(|frame| frame.at).max().unwrap_or(0)
}

/// Renders the chain of causes. Pointing at a cause, or focusing it, highlights it.
fn cause_list(
    reasons: &[(usize, &LocalizedReason)],
    highlighted: Option<usize>,
    onhighlight: &Callback<Option<usize>>,
) -> Html {
    let cause = |(index, reason): (usize, &LocalizedReason)| {
        html! {
            <li key={index}>
                <button
                    type="button"
                    class={classes!((highlighted == Some(index)).then_some("highlighted"))}
                    onclick={onhighlight.reform(move |_: MouseEvent| Some(index))}
                    onpointerenter={onhighlight.reform(move |_: PointerEvent| Some(index))}
                    onfocus={onhighlight.reform(move |_: FocusEvent| Some(index))}
                >
                    <span class="number">{ index + 1 }</span><span>{ &reason.message }</span>
                </button>
            </li>
        }
    };
    html! { <ol class="causes">{ for reasons.iter().copied().map(cause) }</ol> }
}

/// Renders the commands whose output would complete the diagnosis.
fn next_step_list(steps: &[LocalizedNextStep], lang: Lang) -> Html {
    let next_step = |step: &LocalizedNextStep| {
        html! {
            <li key={step.command.clone()}>
                { step.instruction(lang) }
                <Command {lang} line={step.command.clone()} />
            </li>
        }
    };
    html! {
        <>
            <h3>{ Label::NextStep.text(lang) }</h3>
            <ul class="next-steps">{ for steps.iter().map(next_step) }</ul>
            <p>{ PageText::PasteNext.text(lang) }</p>
        </>
    }
}

#[derive(Clone, PartialEq, Properties)]
struct PreviewProps {
    lang: Lang,
    /// An animation of the effect of a fix.
    children: Html,
}

/// A button that shows and hides the preview of a fix.
#[component]
fn Preview(PreviewProps { lang, children }: &PreviewProps) -> Html {
    let open = use_state(|| false);
    let onclick = {
        let open = open.clone();
        Callback::from(move |_: MouseEvent| open.set(!*open))
    };
    html! {
        <>
            <button
                type="button"
                class="preview-toggle"
                data-action="preview"
                aria-expanded={open.to_string()}
                {onclick}
            >
                <Icon shape={Shape::Play} />{ Label::Simulate.text(*lang) }
            </button>
            if *open {
                { children.clone() }
            }
        </>
    }
}

#[derive(Clone, PartialEq, Properties)]
struct CopyMarkdownProps {
    lang: Lang,
    text: AttrValue,
}

/// An attempt to write to the clipboard.
struct CopyAttempt {
    text: AttrValue,
    succeeded: bool,
}

/// A button that copies text and confirms it. If the clipboard is unavailable, it shows the text
/// instead.
#[component]
fn CopyMarkdown(CopyMarkdownProps { lang, text }: &CopyMarkdownProps) -> Html {
    let last_attempt = use_state(|| None::<CopyAttempt>);
    let copied = last_attempt
        .as_ref()
        .filter(|attempt| attempt.text == *text)
        .map(|attempt| attempt.succeeded);
    let onclick = {
        let text = text.clone();
        Callback::from(move |_: MouseEvent| {
            let (last_attempt, text) = (last_attempt.clone(), text.clone());
            spawn_local(async move {
                let succeeded = clipboard::write(&text).await;
                last_attempt.set(Some(CopyAttempt { text, succeeded }));
            });
        })
    };
    let (shape, label) = if copied == Some(true) {
        (Shape::Check, PageText::Copied)
    } else {
        (Shape::Copy, PageText::CopyMarkdown)
    };
    html! {
        <>
            <button type="button" data-action="copy-markdown" {onclick}>
                <Icon {shape} />
                { label.text(*lang) }
            </button>
            if copied == Some(false) {
                <textarea
                    readonly=true
                    value={text}
                    aria-label={tsunagu_ui::Label::CopyManually.text(*lang)}
                />
            }
        </>
    }
}

/// Renders the link to the rule `id`, which is `page` itself or one of the causes on that page.
fn reference_link(page: &str, id: &str, lang: Lang) -> Html {
    let anchor = if id == page {
        String::new()
    } else {
        format!("#{id}")
    };
    rule_id(id, paths::error(page, lang) + &anchor, lang)
}
