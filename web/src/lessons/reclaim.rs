//! The reclaim lesson: does deleting a PVC delete its data, and does a new PVC with the same name
//! get it back?

mod reducer;
mod volume;

use crate::figure::{Figure, FigureEvent, FigureProps, use_change};
use crate::lesson::{Lesson, article, rules};
use reducer::{Action, Demo, Suggestion};
use tsunagu_i18n::reclaim::{self as messages, Label};
use tsunagu_i18n::{Lang, Listing, Tone};
use tsunagu_lessons::reclaim::{self, ORIGINAL_VOLUME, UserAction};
use tsunagu_model::cluster::{PodPhase, Rule, VolumePhase};
use tsunagu_model::volume::ReclaimPolicy;
use tsunagu_ui::components::{Button, Choice, ChoiceOption, Icon, Shape, Tools, Verdict};
use volume::VolumeCard;
use yew::prelude::*;

/// The interactive figure.
pub const FIGURE: Figure = Figure {
    slug: reclaim::SLUG,
    title: |lang| Label::Title.text(lang),
    view: |props| html! { <ReclaimLesson ..props /> },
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
pub fn ReclaimLesson(props: &FigureProps) -> Html {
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
    let dispatch = |action: Action| {
        let demo = demo.dispatcher();
        Callback::from(move |()| demo.dispatch(action))
    };
    let onchoose = {
        let demo = demo.dispatcher();
        Callback::from(move |index: usize| demo.dispatch(Action::Choose(ReclaimPolicy::ALL[index])))
    };
    let next = demo.suggestion();
    let button = |action, click, label: Label| {
        html! {
            <Button
                {action}
                next={next == Some(Suggestion::Click(click))}
                onclick={dispatch(Action::Click(click))}
            >
                { label.text(lang) }
            </Button>
        }
    };

    let world = &demo.world;
    let claim = reclaim::current_claim(world).and_then(|id| world.claim(id));
    let pod = reclaim::current_pod(world).and_then(|id| world.pod(id));
    let claim_phase = claim.map(|claim| {
        if claim.deletion_timestamp.is_some() {
            (false, "Terminating")
        } else if claim.bound {
            (true, "Bound")
        } else {
            (false, "Pending")
        }
    });
    let pod_phase = pod.map(|pod| match pod.phase {
        PodPhase::Running => (true, "Running"),
        _ => (false, "Pending"),
    });

    let toggle_label = |exists: bool| if exists { Label::Delete } else { Label::Create };
    let pod_card = object_card(
        html! { <>{ "Pod " }<b>{ "web" }</b></> },
        pod_phase,
        button("pod", UserAction::TogglePod, toggle_label(pod.is_some())),
        lang,
    );
    let claim_card = object_card(
        html! { <>{ Label::Claim.text(lang) }{ " " }<b>{ "data" }</b></> },
        claim_phase,
        button(
            "claim",
            UserAction::ToggleClaim,
            toggle_label(claim.is_some()),
        ),
        lang,
    );

    // Show the first PV and the newest one.
    let last = world
        .volumes()
        .last()
        .filter(|(id, _)| *id != ORIGINAL_VOLUME);
    let volumes = world.volumes().next().into_iter().chain(last);
    let options = ReclaimPolicy::ALL.map(|policy| ChoiceOption {
        value: policy.as_str().into(),
        label: policy.as_str().into(),
    });
    let messages::Verdict {
        tone,
        summary,
        reason,
    } = messages::verdict(world, lang);
    let suggested_policy = match next {
        Some(Suggestion::Choose(policy)) => Some(policy as usize),
        _ => None,
    };
    let volume_cards = volumes.map(|(id, volume)| {
        let contents: Vec<_> = world.contents(id).iter().map(ToString::to_string).collect();
        html! {
            <VolumeCard
                key={volume.spec.name.as_str()}
                {lang}
                name={volume.spec.name.to_string()}
                phase={volume.phase}
                {contents}
                claimed={claim.is_some_and(|claim| claim.bound && claim.volume == Some(id))}
            >
                if id == ORIGINAL_VOLUME && volume.phase == VolumePhase::Released {
                    { button("clear-claim-ref", UserAction::ClearClaimRef, Label::ClearClaimRef) }
                }
            </VolumeCard>
        }
    });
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
                    onundo={dispatch(Action::Undo)}
                    onredo={dispatch(Action::Redo)}
                    onreset={dispatch(Action::Reset)}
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
            <div class="objects">
                <div class="consumers">{ pod_card }{ claim_card }</div>
                <div class="volumes" role="group" aria-label={Label::Volumes.text(lang)}>
                    { for volume_cards }
                </div>
            </div>
            <Verdict rejected={tone == Tone::Danger} {tone} {summary} {reason} />
        </section>
    }
}

/// Renders the pod or the PVC. `phase` holds whether the object is healthy and the name of its
/// phase, or is `None` if the object does not exist.
fn object_card(name: Html, phase: Option<(bool, &'static str)>, button: Html, lang: Lang) -> Html {
    html! {
        <div class={classes!("object", phase.is_none().then_some("absent"))}>
            <header>
                <span>{ name }</span>
                <span class="phase">
                    if let Some((healthy, phase)) = phase {
                        if healthy {
                            <Icon shape={Shape::Check} />
                        }
                        { phase }
                    } else {
                        { Label::Gone.text(lang) }
                    }
                </span>
            </header>
            { button }
        </div>
    }
}
