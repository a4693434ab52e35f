//! The list of waiting objects, next to the full diagnosis of the selected one.

use crate::page::{View, ViewProps};
use crate::text::{self as messages, Label};
use tsunagu_diagnosis_view::{
    Extras, TimelineView, answer, headline, resolution_icon, rule_id, slug,
};
use tsunagu_i18n::Lang;
use tsunagu_ui::components::{Icon, Shape};
use tsunagu_why::text as why;
use tsunagu_why::{LocalizedDiagnostic, Pictures, Resolution};
use yew::prelude::*;

/// The number of objects listed per page.
const PAGE_SIZE: usize = 8;

/// Returns the `namespace/kind/name` that identifies an object in the URL.
fn id(diagnostic: &LocalizedDiagnostic) -> String {
    format!("{}/{}", diagnostic.namespace, diagnostic.object)
}

/// One page of waiting objects, and the diagnosis of the selected one.
#[component]
pub(crate) fn WaitingObjects(ViewProps { view }: &ViewProps) -> Html {
    let lang = view.lang;
    let route = &view.route;
    let diagnostics = &view.snapshot.diagnoses;
    let skip = route
        .skip
        .filter(|skip| *skip < diagnostics.len())
        .unwrap_or(0);
    let Some(selected) = diagnostics
        .iter()
        .find(|item| route.object == Some(id(item)))
        .or(diagnostics.get(skip))
    else {
        return html! {};
    };
    let row = |item: &LocalizedDiagnostic| {
        html! {
            <li id={id(item)} data-resolution={slug(item.resolution)}>
                <a
                    href={route.object_url(id(item), None)}
                    aria-current={(id(item) == id(selected)).then_some("true")}
                >
                    <Icon shape={resolution_icon(item.resolution)} />
                    <span><b>{ &item.object }</b><small>{ &item.namespace }</small></span>
                    { countdown(item, lang) }
                </a>
            </li>
        }
    };
    let page_link = |skip, count, arrow| {
        let href = route.url_with(|route| {
            route.skip = Some(skip);
            route.object = None;
        });
        html! { <a class="pill" {href}>{ arrow }{ messages::more(count, lang) }</a> }
    };
    let remaining = diagnostics.len().saturating_sub(skip + PAGE_SIZE);
    html! {
        <section id="diagnostics" class="why" aria-labelledby="headline">
            <nav aria-label={why::Label::Objects.text(lang)}>
                <ul>{ for diagnostics.iter().skip(skip).take(PAGE_SIZE).map(row) }</ul>
                if skip > 0 {
                    { page_link(skip.saturating_sub(PAGE_SIZE), skip, "↑ ") }
                }
                if remaining > 0 {
                    { page_link(skip + PAGE_SIZE, remaining, "↓ ") }
                }
            </nav>
            { diagnosis(view, selected) }
        </section>
    }
}

/// Renders the maximum time until the object recovers. `watch.js` counts it down.
fn countdown(diagnostic: &LocalizedDiagnostic, lang: Lang) -> Html {
    let (value, label) = match (diagnostic.resolution, diagnostic.recovery_secs) {
        (Resolution::NeedsAction, _) => ("∞".into(), Label::NeedsAction),
        (_, Some([_, latest])) => (format!("{}:{:02}", latest / 60, latest % 60), Label::AtMost),
        _ => ("?".into(), Label::Unknown),
    };
    let seconds = diagnostic
        .recovery_secs
        .map(|[_, latest]| latest.to_string());
    html! {
        <span class="countdown">
            <strong data-seconds={seconds}>{ value }</strong>
            <small>{ label.text(lang) }</small>
        </span>
    }
}

fn diagnosis(view: &View, diagnostic: &LocalizedDiagnostic) -> Html {
    let lang = view.lang;
    let pictures = tsunagu_why::pictures(&view.snapshot.state, diagnostic);
    let extras = Extras {
        evidence: &|reasons| {
            let causes = reasons
                .iter()
                .map(|(_, reason)| html! { <li>{ &reason.message }</li> });
            html! { <ol class="chain">{ for causes }</ol> }
        },
        figure: html! {
            if let Some(pictures) = &pictures {
                <TimelineView {lang} now={pictures.now.clone()} />
            }
        },
        after_fix: &|index| preview(view, diagnostic, index, pictures.as_ref()),
        is_expanded: view.route.fix.is_some_and(|index| index > 0),
    };
    html! {
        <article class="diagnosis" data-resolution={slug(diagnostic.resolution)}>
            { headline(diagnostic) }
            if let Some(id) = &diagnostic.rule {
                { rule_id(id, None, lang) }
            }
            { answer(diagnostic, &extras, lang) }
            if view.snapshot.has_withheld_fixes(diagnostic) {
                <p class="notice">{ Label::FixesWithheld.text(lang) }</p>
            }
        </article>
    }
}

/// Renders a link that previews the result of a fix.
fn preview(
    view: &View,
    diagnostic: &LocalizedDiagnostic,
    index: usize,
    pictures: Option<&Pictures>,
) -> Html {
    let (lang, route) = (view.lang, &view.route);
    let last_frame = pictures.and_then(|pictures| pictures.fixes.get(index)?.last());
    let previewed = route.fix == Some(index) && route.object == Some(id(diagnostic));
    html! {
        <>
            if let Some(last_frame) = last_frame {
                <a
                    class="pill"
                    data-action="try"
                    aria-current={previewed.then_some("true")}
                    href={route.object_url(id(diagnostic), (!previewed).then_some(index))}
                >
                    <Icon shape={Shape::Play} />{ why::Label::Simulate.text(lang) }
                </a>
                if previewed {
                    <TimelineView {lang} now={last_frame.picture.clone()} />
                    <p class="caption">
                        { messages::forecast(&why::time_offset(last_frame.at, lang), lang) }
                    </p>
                }
            }
        </>
    }
}
