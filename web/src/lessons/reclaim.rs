//! The `reclaim` lesson: does deleting a PVC delete its data, and does a new PVC with the same name
//! get it back?

mod picture;
mod reducer;
mod tour;

use crate::figure::{Figure, FigureEvent, FigureProps, use_change};
use crate::lesson::{Lesson, article, rules};
use picture::Picture;
use reducer::{Action, Demo};
use tsunagu_i18n::reclaim::{self as messages, Hint, Label};
use tsunagu_i18n::{Listing, Tone};
use tsunagu_lessons::reclaim;
use tsunagu_model::cluster::Rule;
use tsunagu_model::volume::ReclaimPolicy;
use tsunagu_ui::components::{Choice, ChoiceOption, Guide, Tools, Verdict};
use yew::prelude::*;

/// The interactive figure.
pub const FIGURE: Figure = Figure {
    slug: reclaim::SLUG,
    title: |lang| Label::Title.text(lang),
    view: |props| html! { <Reclaim ..props /> },
    validate: |body| reclaim::parse_permalink(body).map(|_| ()),
};

/// The lesson page.
pub const LESSON: Lesson = Lesson {
    slug: FIGURE.slug,
    article: article!("reclaim"),
    figures: &[FIGURE],
    thumbnail: include_str!("reclaim/thumbnail.svg"),
    question: Listing::ReclaimQuestion,
    rules: rules!(
        &[
            Rule::ClaimInUse,
            Rule::VolumeBound,
            Rule::VolumeAlreadyBound
        ],
        tsunagu_i18n::cluster::rule
    ),
    tables: &[],
};

/// The root component of the figure.
#[component]
pub fn Reclaim(props: &FigureProps) -> Html {
    let FigureProps {
        lang,
        state,
        full,
        on_event,
    } = props.clone();
    let demo = use_reducer(|| Demo::from_permalink(&state));
    use_change(
        (demo.clicks().len(), demo.outcome(), demo.policy),
        move |&(step, outcome, _)| {
            on_event.emit(FigureEvent::Step {
                lesson: FIGURE.slug,
                step,
                outcome,
            })
        },
    );
    let dispatch = use_callback(demo.dispatcher(), |action, demo| demo.dispatch(action));

    let (next, hint) = tour::suggest(&demo).unzip();
    let picture = Picture {
        world: &demo.world,
        next: match next {
            Some(Action::Click(click)) => Some(click),
            _ => None,
        },
        on_click: dispatch.reform(Action::Click),
        lang,
    };
    let suggested_policy = match next {
        Some(Action::Choose(policy)) => Some(policy as usize),
        _ => None,
    };
    let onchoose = dispatch.reform(|index: usize| Action::Choose(ReclaimPolicy::ALL[index]));
    let options = ReclaimPolicy::ALL.map(|policy| ChoiceOption {
        value: policy.as_str().into(),
        label: policy.as_str().into(),
    });
    let messages::Verdict {
        tone,
        summary,
        reason,
    } = if demo.was_replayed {
        messages::replay_verdict(&demo.world, demo.policy, lang)
    } else {
        messages::verdict(&demo.world, lang)
    };
    html! {
        <section
            class="lesson reclaim"
            aria-label={Label::Title.text(lang)}
            data-lesson={FIGURE.slug}
            data-outcome={demo.outcome()}
        >
            <header class="lesson-header">
                <h2>{ Label::Title.text(lang) }</h2>
                <Tools
                    {lang}
                    {full}
                    code={reclaim::permalink(demo.policy, demo.clicks())}
                    next={next == Some(Action::Reset)}
                    onundo={dispatch.reform(|()| Action::Undo)}
                    onredo={dispatch.reform(|()| Action::Redo)}
                    onreset={dispatch.reform(|()| Action::Reset)}
                />
            </header>
            <div class="policy">
                <span aria-hidden="true">{ Label::Policy.text(lang) }</span>
                <Choice
                    control="reclaim"
                    legend={Label::Policy.text(lang)}
                    options={options.to_vec()}
                    chosen={demo.policy as usize}
                    next={suggested_policy}
                    {onchoose}
                />
            </div>
            { picture.render() }
            <Verdict rejected={tone == Tone::Danger} {tone} {summary} {reason} />
            <Guide
                {lang}
                hint={hint.map(|hint| AttrValue::from(hint.text(lang)))}
                takeaway={Hint::Takeaway.text(lang)}
            />
        </section>
    }
}
