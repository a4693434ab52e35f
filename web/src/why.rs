//! An input for `kubectl` or `etcdctl` output, next to its diagnosis: what is stuck, why, and for
//! how long.

mod diagnosis;
mod etcd_members;
mod evidence;
mod examples;
mod field;
mod highlights;
mod input;
mod link;
mod markdown;
mod query;
mod quorum;
mod virtualized_text;
mod worker;

pub(crate) use diagnosis::DiagnosisView;
pub(crate) use link::text_from_fragment;
pub use query::respond;
pub(crate) use worker::preload;

use crate::article::code;
use etcd_members::Members;
use evidence::Evidence;
use examples::Examples;
use field::Field;
use input::Input;
use link::Share;
use query::{Analysis, WorkerRequest};
use std::rc::Rc;
use tsunagu_i18n::Lang;
use tsunagu_i18n::why::Label;
use web_sys::HtmlElement;
use yew::platform::spawn_local;
use yew::prelude::*;

/// Properties for [`Why`].
#[derive(Clone, PartialEq, Properties)]
pub struct WhyProps {
    /// The display language.
    pub lang: Lang,
    /// Whether to focus the input, because it is what the reader came for.
    #[prop_or_default]
    pub focus: bool,
    /// The initial text. If empty, the reader's previous draft is restored.
    #[prop_or_default]
    pub text: AttrValue,
}

/// The input and its diagnosis. Once this is rendered, the document can no longer make network
/// requests.
#[component]
pub fn Why(WhyProps { lang, focus, text }: &WhyProps) -> Html {
    let lang = *lang;
    let input = use_state(|| None::<Rc<Input>>);
    let example = use_state(AttrValue::default);
    let results = use_node_ref();
    // One of the waiting objects is selected, and one of its causes may be highlighted.
    let shown = use_state_eq(|| 0);
    let highlighted = use_state_eq(|| None::<usize>);
    let (reply, busy) = use_analysis((*input).clone(), lang, *shown);
    let oninput = use_callback((), {
        let (input, example, shown, highlighted) = (
            input.setter(),
            example.setter(),
            shown.setter(),
            highlighted.setter(),
        );
        move |new, ()| {
            example.set(AttrValue::default());
            shown.set(0);
            highlighted.set(None);
            input.set(new);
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
            let _ = results.cast::<HtmlElement>().map(|results| results.focus());
            example.set(text);
        },
    );
    let analysis = reply.clone().flatten().filter(|_| input.is_some());
    let marks = analysis
        .as_deref()
        .and_then(Analysis::diagnostic)
        .map(highlights::Marks::new)
        .unwrap_or_default();
    let render_analysis = |input: &Rc<Input>, analysis: &Analysis| {
        let Some(diagnostic) = analysis.diagnostic() else {
            return html! { <p class="nothing">{ code(Label::NoDiagnosis.text(lang)) }</p> };
        };
        let all = &analysis.answers;
        let figure = analysis
            .quorum
            .clone()
            .map(|code| html! { <Members {lang} {code} resolution={diagnostic.resolution} /> });
        html! {
            <>
                if all.items.len() > 1 {
                    <nav class="objects" aria-label={Label::Objects.text(lang)}>
                        { for all.items.iter().enumerate().map(|(index, item)| {
                            let shown = shown.setter();
                            let current = (index == analysis.shown).then_some("true");
                            html! { <button type="button" aria-current={current} onclick={move |_| shown.set(index)}>{ &item.object }</button> }
                        }) }
                    </nav>
                }
                <DiagnosisView {lang} diagnostic={diagnostic.clone()} pictures={analysis.pictures.clone()} {figure} next_steps={all.next_steps.clone()} highlighted={*highlighted} onhighlight={&onhighlight}>
                    if analysis.understood {
                        <Share {lang} {input} shown={analysis.shown} />
                    }
                </DiagnosisView>
            </>
        }
    };
    html! {
        <section class={classes!("why", input.is_none().then_some("empty"))} aria-label={Label::Title.text(lang)} data-why="">
            <div class="paste">
                <Field {lang} {focus} {text} example={(*example).clone()} input={(*input).clone()} {marks} highlighted={*highlighted} onhighlight={&onhighlight} {oninput} />
                if let Some(analysis) = &analysis {
                    <Evidence {lang} quotes={analysis.quotes.clone()} highlighted={*highlighted} onhighlight={&onhighlight} />
                }
            </div>
            <p class="unseen" role="status">
                { for analysis.as_deref().and_then(Analysis::diagnostic).map(|item| format!("{} {}", item.sentence, item.outlook)) }
            </p>
            <div ref={results} class="answers" tabindex="-1" aria-busy={busy.to_string()}>
                {
                    match (&*input, &reply) {
                        (None, _) => html! { <Examples {lang} {onchoose} /> },
                        (Some(input), Some(Some(analysis))) => render_analysis(input, analysis),
                        (_, Some(None)) => html! { <p class="notice" role="alert">{ code(Label::Failed.text(lang)) }</p> },
                        (_, None) => html! { <p class="nothing">{ Label::Analyzing.text(lang) }</p> },
                    }
                }
            </div>
        </section>
    }
}

/// Returns the worker's last reply, where `Some(None)` is a failure, and whether a newer one is
/// pending.
///
/// Only one request is in flight at a time, so edits made in the meantime are analyzed together.
#[hook]
fn use_analysis(
    input: Option<Rc<Input>>,
    lang: Lang,
    shown: usize,
) -> (Option<Option<Rc<Analysis>>>, bool) {
    let request = input.map(|input| {
        (
            input,
            WorkerRequest::Answer {
                lang: lang.tag().into(),
                shown,
            },
        )
    });
    let last = use_state(|| (None, None));
    let running = use_mut_ref(|| false);
    let busy = last.0 != request;
    let reply = last.1.clone();
    use_effect_with((), |()| worker::start());
    use_effect(move || {
        if busy && !running.replace(true) {
            spawn_local(async move {
                let reply = match &request {
                    Some((input, request)) => Some(worker::send(input, request).await.map(Rc::new)),
                    None => None,
                };
                running.replace(false);
                last.set((request, reply));
            });
        }
    });
    (reply, busy)
}
