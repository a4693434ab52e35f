//! The `pv-binding` lesson: which PV does a PVC bind to, and why not the others?

mod manifests;
mod reducer;
mod tour;
mod volumes;

use crate::figure::{Figure, FigureProps, Frame, HistoryAction, verdict_view};
use manifests::Manifests;
use reducer::{Action, Demo, State};
use tsunagu_lessons::pv_binding;
use tsunagu_lessons::pv_binding::text::{self as messages, Hint, Label};
use tsunagu_ui::components::Guide;
use volumes::VolumeList;
use yew::prelude::*;

/// The interactive figure.
pub const FIGURE: Figure = Figure {
    slug: pv_binding::SLUG,
    title: |lang| Label::Title.text(lang),
    view: |props| html! { <PvBinding ..props /> },
    validate: |body| pv_binding::parse_permalink(body).map(|_| ()),
};

/// The root component of the figure.
#[component]
pub fn PvBinding(props: &FigureProps) -> Html {
    let lang = props.lang;
    let demo = use_reducer(|| Demo::from_permalink(&props.state));
    let dispatch = use_callback(demo.dispatcher(), |action, demo| demo.dispatch(action));
    let onclick = dispatch.reform(Action::Click);

    let State {
        request, result, ..
    } = &demo.state;
    let (suggestion, hint) = tour::suggest(&demo).unzip();
    let suggest_reset = suggestion == Some(Action::History(HistoryAction::Reset));
    let next = match suggestion {
        Some(Action::Click(click)) => Some(click),
        _ => None,
    };
    let outcome = demo.state.outcome();
    let is_rejected = outcome != "ok";
    // The result stays hidden until the first click, so that the reader can guess it first.
    let revealed = demo.state.last_click.is_some().then_some(*result);
    let verdict = messages::verdict(request, result, demo.clicks(), lang);
    html! {
        <Frame
            figure={FIGURE}
            class="pv-binding"
            host={props.clone()}
            code={pv_binding::permalink(demo.clicks())}
            step={demo.clicks().len()}
            {outcome}
            {suggest_reset}
            onhistory={dispatch.reform(Action::History)}
        >
            <div class="matching">
                <Manifests
                    {lang}
                    request={request.clone()}
                    result={revealed}
                    next={next.clone()}
                    onclick={onclick.clone()}
                />
                <VolumeList
                    {lang}
                    request={request.clone()}
                    result={revealed}
                    inspected={demo.state.inspected()}
                    {next}
                    {onclick}
                />
            </div>
            { verdict_view(verdict, is_rejected) }
            <Guide
                {lang}
                hint={hint.map(|hint| hint.text(lang))}
                takeaway={Hint::Takeaway.text(lang)}
            />
        </Frame>
    }
}
