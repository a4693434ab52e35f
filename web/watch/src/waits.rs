//! The list of waiting objects, next to the full diagnosis of the selected one.

use crate::page::{View, ViewProps};
use tsunagu_diagnose::{Ends, LocalizedAnswer, LocalizedRemedy, Pictures};
use tsunagu_ui::components::{Icon, Shape};
use tsunagu_ui::diagnosis::{Happen, headline, instructions, shape, slug};
use tsunagu_words::watch::{self as words, Label};
use tsunagu_words::{Lang, why};
use yew::prelude::*;

/// The number of objects listed per page.
const LISTED: usize = 8;

fn id(answer: &LocalizedAnswer) -> String {
    format!("{}/{}", answer.namespace, answer.object)
}

#[component]
pub(crate) fn Waits(ViewProps { view }: &ViewProps) -> Html {
    let (lang, route, waits) = (view.lang, &view.route, &view.snapshot.waits);
    let skip = route.skip.filter(|skip| *skip < waits.len()).unwrap_or(0);
    let Some(open) = waits.iter().find(|one| route.wait == Some(id(one))).or(waits.get(skip)) else {
        return html! {};
    };
    let row = |one: &LocalizedAnswer| {
        html! {
            <li id={id(one)} data-ends={slug(one.ends)}>
                <a href={route.with(|to| (to.wait, to.way) = (Some(id(one)), None))} aria-current={(id(one) == id(open)).then_some("true")}>
                    <Icon shape={shape(one.ends)} />
                    <span><b>{ &one.object }</b><small>{ &one.namespace }</small></span>
                    { countdown(one, lang) }
                </a>
            </li>
        }
    };
    let page = |skip, count, arrow| html! { <a class="pill" href={route.with(|to| (to.skip, to.wait) = (Some(skip), None))}>{ arrow }{ words::more(count, lang) }</a> };
    html! {
        <section id="waits" class="why" aria-labelledby="headline">
            <nav aria-label={why::Label::Objects.text(lang)}>
                <ul>{ for waits.iter().skip(skip).take(LISTED).map(row) }</ul>
                { (skip > 0).then(|| page(skip.saturating_sub(LISTED), skip, "↑ ")) }
                { (skip + LISTED < waits.len()).then(|| page(skip + LISTED, waits.len() - skip - LISTED, "↓ ")) }
            </nav>
            { answer(view, open) }
        </section>
    }
}

/// Renders the maximum time until a wait resolves. `watch.js` counts it down.
fn countdown(answer: &LocalizedAnswer, lang: Lang) -> Html {
    let (value, label) = match (answer.ends, answer.within) {
        (Ends::Never, _) => ("∞".into(), Label::Never),
        (_, Some([_, latest])) => (format!("{}:{:02}", latest / 60, latest % 60), Label::AtMost),
        _ => ("?".into(), Label::Unknown),
    };
    let seconds = answer.within.map(|[_, latest]| latest.to_string());
    html! { <span class="countdown"><strong data-seconds={seconds}>{ value }</strong><small>{ label.text(lang) }</small></span> }
}

fn answer(view: &View, answer: &LocalizedAnswer) -> Html {
    let lang = view.lang;
    let pictures = tsunagu_diagnose::pictures(&view.snapshot.seen, answer);
    html! {
        <article class="answer" data-ends={slug(answer.ends)}>
            { headline(answer) }
            <ol class="chain">{ for answer.because.iter().map(|link| html! { <li>{ &link.sentence }</li> }) }</ol>
            if let Some(pictures) = &pictures {
                <Happen {lang} now={pictures.now.clone()} />
            }
            if !answer.ways.is_empty() {
                <h3>{ why::Label::WaysOut.text(lang) }</h3>
                <ul class="ways">{ for answer.ways.iter().enumerate().map(|way| way_out(view, answer, way, pictures.as_ref())) }</ul>
            }
        </article>
    }
}

fn way_out(
    view: &View,
    answer: &LocalizedAnswer,
    (at, way): (usize, &LocalizedRemedy),
    pictures: Option<&Pictures>,
) -> Html {
    let (lang, route) = (view.lang, &view.route);
    let tried = route.way == Some(at) && route.wait == Some(id(answer));
    html! {
        <li>
            { instructions(way, lang) }
            if let Some(end) = pictures.and_then(|all| all.ways.get(at)?.last()) {
                <a class="pill" data-action="try" aria-current={tried.then_some("true")} href={route.with(|to| (to.wait, to.way) = (Some(id(answer)), (!tried).then_some(at)))}>
                    <Icon shape={Shape::Play} />{ why::Label::SeeIt.text(lang) }
                </a>
                if tried {
                    <Happen {lang} now={end.picture.clone()} />
                    <p class="caption">{ words::forecast(&why::later(end.at, lang), lang) }</p>
                }
            }
        </li>
    }
}
