//! The list of waiting objects, next to the full diagnosis of the selected one.

use crate::page::{View, ViewProps};
use tsunagu_diagnose::{LocalizedDiagnostic, LocalizedFix, Pictures, Resolution};
use tsunagu_i18n::watch::{self as messages, Label};
use tsunagu_i18n::{Lang, why};
use tsunagu_ui::components::{Icon, Shape};
use tsunagu_ui::diagnosis::{TimelineView, headline, instructions, shape, slug};
use yew::prelude::*;

/// The number of objects listed per page.
const PAGE_SIZE: usize = 8;

fn id(diagnostic: &LocalizedDiagnostic) -> String {
    format!("{}/{}", diagnostic.namespace, diagnostic.object)
}

#[component]
pub(crate) fn Waits(ViewProps { view }: &ViewProps) -> Html {
    let (lang, route, waits) = (view.lang, &view.route, &view.snapshot.diagnoses);
    let skip = route.skip.filter(|skip| *skip < waits.len()).unwrap_or(0);
    let Some(open) = waits
        .iter()
        .find(|item| route.wait == Some(id(item)))
        .or(waits.get(skip))
    else {
        return html! {};
    };
    let row = |item: &LocalizedDiagnostic| {
        html! {
            <li id={id(item)} data-ends={slug(item.resolution)}>
                <a href={route.with(|target| (target.wait, target.fix) = (Some(id(item)), None))} aria-current={(id(item) == id(open)).then_some("true")}>
                    <Icon shape={shape(item.resolution)} />
                    <span><b>{ &item.object }</b><small>{ &item.namespace }</small></span>
                    { countdown(item, lang) }
                </a>
            </li>
        }
    };
    let page = |skip, count, arrow| html! { <a class="pill" href={route.with(|target| (target.skip, target.wait) = (Some(skip), None))}>{ arrow }{ messages::more(count, lang) }</a> };
    html! {
        <section id="waits" class="why" aria-labelledby="headline">
            <nav aria-label={why::Label::Objects.text(lang)}>
                <ul>{ for waits.iter().skip(skip).take(PAGE_SIZE).map(row) }</ul>
                { (skip > 0).then(|| page(skip.saturating_sub(PAGE_SIZE), skip, "↑ ")) }
                { (skip + PAGE_SIZE < waits.len()).then(|| page(skip + PAGE_SIZE, waits.len() - skip - PAGE_SIZE, "↓ ")) }
            </nav>
            { diagnostic(view, open) }
        </section>
    }
}

/// Renders the maximum time until a wait resolves. `watch.js` counts it down.
fn countdown(diagnostic: &LocalizedDiagnostic, lang: Lang) -> Html {
    let (value, label) = match (diagnostic.resolution, diagnostic.within) {
        (Resolution::Never, _) => ("∞".into(), Label::Never),
        (_, Some([_, latest])) => (format!("{}:{:02}", latest / 60, latest % 60), Label::AtMost),
        _ => ("?".into(), Label::Unknown),
    };
    let seconds = diagnostic.within.map(|[_, latest]| latest.to_string());
    html! { <span class="countdown"><strong data-seconds={seconds}>{ value }</strong><small>{ label.text(lang) }</small></span> }
}

fn diagnostic(view: &View, diagnostic: &LocalizedDiagnostic) -> Html {
    let lang = view.lang;
    let pictures = tsunagu_diagnose::pictures(&view.snapshot.state, diagnostic);
    html! {
        <article class="answer" data-ends={slug(diagnostic.resolution)}>
            { headline(diagnostic) }
            <ol class="chain">{ for diagnostic.because.iter().map(|reason| html! { <li>{ &reason.sentence }</li> }) }</ol>
            if let Some(pictures) = &pictures {
                <TimelineView {lang} now={pictures.now.clone()} />
            }
            if !diagnostic.fixes.is_empty() {
                <h3>{ why::Label::Fixes.text(lang) }</h3>
                <ul class="ways">{ for diagnostic.fixes.iter().enumerate().map(|fix| fix_item(view, diagnostic, fix, pictures.as_ref())) }</ul>
            }
        </article>
    }
}

fn fix_item(
    view: &View,
    diagnostic: &LocalizedDiagnostic,
    (index, fix): (usize, &LocalizedFix),
    pictures: Option<&Pictures>,
) -> Html {
    let (lang, route) = (view.lang, &view.route);
    let previewed = route.fix == Some(index) && route.wait == Some(id(diagnostic));
    html! {
        <li>
            { instructions(fix, lang) }
            if let Some(end) = pictures.and_then(|all| all.fixes.get(index)?.last()) {
                <a class="pill" data-action="try" aria-current={previewed.then_some("true")} href={route.with(|target| (target.wait, target.fix) = (Some(id(diagnostic)), (!previewed).then_some(index)))}>
                    <Icon shape={Shape::Play} />{ why::Label::Simulate.text(lang) }
                </a>
                if previewed {
                    <TimelineView {lang} now={end.picture.clone()} />
                    <p class="caption">{ messages::forecast(&why::time_offset(end.at, lang), lang) }</p>
                }
            }
        </li>
    }
}
