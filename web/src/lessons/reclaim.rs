//! The reclaim lesson: does deleting a PVC delete its data, and does a new PVC with the same name
//! get it back?

mod reducer;
mod volume;

use crate::article::{Article, rules};
use crate::lesson::{Lesson, LessonEvent, LessonProps, use_change};
use reducer::{Action, Demo, Suggestion};
use tsunagu_i18n::reclaim::{self as messages, Label};
use tsunagu_i18n::{Listing, Tone};
use tsunagu_lessons::reclaim::{self, ORIGINAL_VOLUME, UserAction};
use tsunagu_model::cluster::{PodPhase, Rule, VolumePhase};
use tsunagu_model::volume::ReclaimPolicy;
use tsunagu_ui::components::{Button, Choice, ChoiceOption, Icon, Shape, Tools, Verdict};
use volume::VolumeCard;
use yew::prelude::*;

/// The entry for this lesson in the lesson list.
pub const LESSON: Lesson = Lesson {
    slug: reclaim::LESSON,
    title: |lang| Label::Title.text(lang),
    view: |props| html! { <ReclaimLesson ..props /> },
    validate: |body| reclaim::parse_permalink(body).map(|_| ()),
};

/// The article shown below this lesson.
pub const ARTICLE: Article = Article {
    lesson: LESSON,
    thumbnail: include_str!("reclaim/thumbnail.svg"),
    question: Listing::AskReclaim,
    rules: rules!(
        &[
            Rule::ClaimInUse,
            Rule::VolumeBound,
            Rule::VolumeAlreadyBound
        ],
        tsunagu_i18n::cluster::rule
    ),
    more: |_| Html::default(),
};

/// The root component of the lesson.
#[component]
pub fn ReclaimLesson(props: &LessonProps) -> Html {
    let LessonProps {
        lang,
        state,
        full,
        on_event,
    } = props.clone();
    let demo = use_reducer(|| Demo::open(&state));
    use_change(
        (demo.clicks().len(), demo.outcome(), demo.reclaim),
        move |&(step, outcome, _)| {
            on_event.emit(LessonEvent::Step {
                lesson: LESSON.slug,
                step,
                outcome,
            })
        },
    );
    let dispatch = |action: Action| {
        let demo = demo.dispatcher();
        Callback::from(move |()| demo.dispatch(action))
    };
    let next = demo.next();
    let button = |action, click, label: Label| {
        html! {
            <Button {action} next={next == Some(Suggestion::Click(click))} onclick={dispatch(Action::Click(click))}>
                { label.text(lang) }
            </Button>
        }
    };
    let world = &demo.world;
    let claim = reclaim::current_claim(world).and_then(|id| world.claim(id));
    let pod = reclaim::current_pod(world).and_then(|id| world.pod(id));
    let claim_phase = claim.map(|claim| match () {
        () if claim.deletion_timestamp.is_some() => (false, "Terminating"),
        () if claim.bound => (true, "Bound"),
        () => (false, "Pending"),
    });
    let pod_phase = pod.map(|pod| match pod.phase {
        PodPhase::Running => (true, "Running"),
        _ => (false, "Pending"),
    });
    let object = |name: Html, phase: Option<(bool, &'static str)>, button: Html| {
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
                            { Label::Lost.text(lang) }
                        }
                    </span>
                </header>
                { button }
            </div>
        }
    };
    let toggle_label = |exists: bool| if exists { Label::Delete } else { Label::Create };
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
        sentence,
        reason,
    } = messages::verdict(world, lang);
    html! {
        <section class="lesson reclaim" aria-label={Label::Title.text(lang)} data-lesson={LESSON.slug} data-outcome={demo.outcome()}>
            <header class="top">
                <h2>{ Label::Title.text(lang) }</h2>
                <Tools
                    {lang}
                    {full}
                    code={reclaim::permalink(demo.reclaim, demo.clicks())}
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
                    chosen={demo.reclaim as usize}
                    next={match next { Some(Suggestion::Choose(reclaim)) => Some(reclaim as usize), _ => None }}
                    onchoose={{
                        let demo = demo.dispatcher();
                        Callback::from(move |index: usize| demo.dispatch(Action::Choose(ReclaimPolicy::ALL[index])))
                    }}
                />
            </div>
            <div class="objects">
                <div class="asking">
                    { object(html! { <>{ "Pod " }<b>{ "web" }</b></> }, pod_phase, button("pod", UserAction::TogglePod, toggle_label(pod.is_some()))) }
                    { object(html! { <>{ Label::Claim.text(lang) }{ " " }<b>{ "data" }</b></> }, claim_phase, button("claim", UserAction::ToggleClaim, toggle_label(claim.is_some()))) }
                </div>
                <div class="volumes" role="group" aria-label={Label::Volumes.text(lang)}>
                    { for volumes.map(|(id, volume)| html! {
                        <VolumeCard
                            key={volume.spec.name.as_str()}
                            {lang}
                            name={volume.spec.name.to_string()}
                            phase={volume.phase}
                            contents={world.contents(id).iter().map(ToString::to_string).collect::<Vec<_>>()}
                            claimed={claim.is_some_and(|claim| claim.bound && claim.volume == Some(id))}
                        >
                            if id == ORIGINAL_VOLUME && volume.phase == VolumePhase::Released {
                                { button("clear-claim-ref", UserAction::ClearClaimRef, Label::ClearClaimRef) }
                            }
                        </VolumeCard>
                    }) }
                </div>
            </div>
            <Verdict rejected={tone == Tone::Danger} {tone} {sentence} {reason} />
        </section>
    }
}
