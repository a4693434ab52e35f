//! An input for `kubectl` or `etcdctl` output, next to its diagnosis: what is stuck, why, and for
//! how long. For manifests that have not been applied, it shows the findings of `tsunagu check`.

mod deadlock;
mod diagnosis;
mod etcd_members;
mod evidence;
mod examples;
mod field;
mod highlights;
mod input;
mod markdown;
mod query;
mod quorum;
mod virtualized_text;
mod worker;

pub use query::respond;

use crate::text::PageText;
use diagnosis::DiagnosisView;
use etcd_members::Members;
use evidence::Evidence;
use examples::Examples;
use field::Field;
use input::Input;
use query::{Analysis, WorkerRequest};
use std::rc::Rc;
use tsunagu_i18n::Lang;
use tsunagu_site::SiteText;
use tsunagu_ui::inline_code;
use tsunagu_why::LocalizedDiagnostic;
use tsunagu_why::text::Label;
use web_sys::HtmlElement;
use worker::Failure;
use yew::platform::spawn_local;
use yew::prelude::*;

/// Properties for [`DiagnosisPanel`].
#[derive(Clone, PartialEq, Properties)]
pub(crate) struct DiagnosisPanelProps {
    /// The display language.
    pub(crate) lang: Lang,
    /// Whether to focus the input on mount.
    pub(crate) focus: bool,
    /// The initial text.
    pub(crate) text: AttrValue,
}

/// The input and its diagnosis.
///
/// Mounting this component installs a Content Security Policy that blocks all network requests
/// from the document, so that the input cannot leave the browser.
#[component]
pub(crate) fn DiagnosisPanel(
    DiagnosisPanelProps { lang, focus, text }: &DiagnosisPanelProps,
) -> Html {
    let lang = *lang;
    let input = use_state(|| None::<Rc<Input>>);
    let example = use_state(AttrValue::default);
    let results = use_node_ref();
    // One of the diagnoses is selected, and one of its causes may be highlighted.
    let selected = use_state_eq(|| 0);
    let highlighted = use_state_eq(|| None::<usize>);
    let (reply, busy, retry) = use_analysis((*input).clone(), lang, *selected);

    let oninput = use_callback((), {
        let input = input.setter();
        let example = example.setter();
        let selected = selected.setter();
        let highlighted = highlighted.setter();
        move |new_input, ()| {
            example.set(AttrValue::default());
            selected.set(0);
            highlighted.set(None);
            input.set(new_input);
        }
    });
    let onhighlight = use_callback(highlighted.setter(), |index, highlighted| {
        highlighted.set(index)
    });
    let onchoose = use_callback(
        (example.setter(), results.clone()),
        |text: AttrValue, (example, results)| {
            // The clicked button disappears, so move the focus to the results. Focusing the input
            // would open a phone's keyboard.
            if let Some(results) = results.cast::<HtmlElement>() {
                let _ = results.focus();
            }
            example.set(text);
        },
    );

    let analysis = match &reply {
        Reply::Ready(analysis) if input.is_some() => Some(analysis.clone()),
        _ => None,
    };
    let diagnostic = analysis.as_deref().and_then(Analysis::diagnostic);
    // The first result for pasted manifests scrolls the field to the offending line. Later ones do
    // not, because the reader may be typing elsewhere.
    use_effect_with(analysis.is_some(), {
        let is_finding = diagnostic.is_some_and(|item| item.finding.is_some());
        let highlighted = highlighted.setter();
        move |_| {
            if is_finding {
                highlighted.set(Some(0));
            }
        }
    });
    let marks = diagnostic.map(highlights::Marks::new).unwrap_or_default();
    let yaml_fixes = analysis
        .as_deref()
        .map(Analysis::yaml_fixes)
        .unwrap_or_default();
    let content = match (&*input, &reply) {
        (None, _) => html! { <Examples {lang} {onchoose} /> },
        (Some(_), Reply::Ready(analysis)) => render_analysis(
            lang,
            analysis,
            &selected.setter(),
            *highlighted,
            &onhighlight,
        ),
        (_, Reply::Failed(Failure::NotLoaded)) => html! {
            <p class="notice" role="alert">
                { SiteText::LoadFailed.text(lang) }{ " " }
                <button type="button" onclick={retry.reform(drop)}>{ tsunagu_ui::Label::Retry.text(lang) }</button>
            </p>
        },
        (_, Reply::Failed(Failure::NotAnalyzed)) => {
            html! { <p class="notice" role="alert">{ inline_code(PageText::Failed.text(lang)) }</p> }
        }
        (_, Reply::Pending) => {
            html! { <p class="empty-state">{ PageText::Analyzing.text(lang) }</p> }
        }
    };
    let announcement = diagnostic.map(|item| format!("{} {}", item.headline, item.outlook));

    html! {
        <section
            class={classes!("why", input.is_none().then_some("empty"))}
            aria-label={SiteText::DiagnosisTitle.text(lang)}
            data-why=""
        >
            <div class="input-pane">
                <Field
                    {lang}
                    {focus}
                    {text}
                    example={(*example).clone()}
                    input={(*input).clone()}
                    {marks}
                    {yaml_fixes}
                    highlighted={*highlighted}
                    onhighlight={&onhighlight}
                    {oninput}
                />
                if let Some(analysis) = &analysis {
                    <Evidence
                        {lang}
                        quotes={analysis.quotes.clone()}
                        highlighted={*highlighted}
                        onhighlight={&onhighlight}
                    />
                }
            </div>
            <p class="visually-hidden" role="status">
                { for announcement }
            </p>
            <div ref={results} class="diagnoses" tabindex="-1" aria-busy={busy.to_string()}>
                { content }
            </div>
        </section>
    }
}

/// Renders the selected diagnosis, below a list of the objects if there are several.
fn render_analysis(
    lang: Lang,
    analysis: &Analysis,
    selected: &UseStateSetter<usize>,
    highlighted: Option<usize>,
    onhighlight: &Callback<Option<usize>>,
) -> Html {
    let Some(diagnostic) = analysis.diagnostic() else {
        return html! { <p class="empty-state">{ inline_code(PageText::NoDiagnosis.text(lang)) }</p> };
    };
    let diagnostics = &analysis.diagnostics;
    let figure = analysis
        .quorum
        .clone()
        .map(|code| html! { <Members {lang} {code} resolution={diagnostic.resolution} /> });
    let object_button = |(index, item): (usize, &LocalizedDiagnostic)| {
        let (selected, onhighlight) = (selected.clone(), onhighlight.clone());
        let onclick = move |_| {
            selected.set(index);
            onhighlight.emit(None);
        };
        let current = (index == analysis.selected).then_some("true");
        html! {
            <button type="button" aria-current={current} {onclick}>
                { &item.object }
                // An object can have several findings.
                if let Some(finding) = &item.finding {
                    { " " }<small>{ finding.rule.as_str() }</small>
                }
            </button>
        }
    };
    let objects_label = match diagnostic.finding {
        Some(_) => PageText::Findings.text(lang),
        None => Label::Objects.text(lang),
    };
    html! {
        <>
            if diagnostics.items.len() > 1 {
                <nav class="objects" aria-label={objects_label}>
                    { for diagnostics.items.iter().enumerate().map(object_button) }
                </nav>
            }
            <DiagnosisView
                {lang}
                diagnostic={diagnostic.clone()}
                pictures={analysis.pictures.clone()}
                {figure}
                next_steps={diagnostics.next_steps.clone()}
                {highlighted}
                {onhighlight}
            />
        </>
    }
}

/// The worker's last reply.
#[derive(Clone)]
enum Reply {
    /// The worker has not replied yet.
    Pending,
    /// The request has failed.
    Failed(Failure),
    /// The input was analyzed.
    Ready(Rc<Analysis>),
}

/// Returns the worker's last reply, whether a newer one is pending, and a callback that repeats the
/// request.
///
/// Only one request is in flight at a time, so edits made in the meantime are analyzed together.
#[hook]
fn use_analysis(
    input: Option<Rc<Input>>,
    lang: Lang,
    selected: usize,
) -> (Reply, bool, Callback<()>) {
    let request = input.map(|input| {
        (
            input,
            WorkerRequest {
                lang: lang.tag().into(),
                selected,
            },
        )
    });
    // The last request that was completed, and its reply.
    let last = use_state(|| (None, Reply::Pending));
    let in_flight = use_mut_ref(|| false);
    let (last_request, reply) = &*last;
    let busy = *last_request != request;
    let reply = reply.clone();
    let retry = use_callback(last.setter(), |(), last| last.set((None, Reply::Pending)));

    use_effect_with((), |()| worker::warm_up());
    use_effect(move || {
        if busy && !*in_flight.borrow() {
            in_flight.replace(true);
            spawn_local(async move {
                let reply = match &request {
                    Some((input, request)) => match worker::send(input, request).await {
                        Ok(analysis) => Reply::Ready(Rc::new(analysis)),
                        Err(failure) => Reply::Failed(failure),
                    },
                    None => Reply::Pending,
                };
                in_flight.replace(false);
                last.set((request, reply));
            });
        }
    });
    (reply, busy, retry)
}
