//! Replays a story from a link, with its own nodes, PVCs, steps and expectations. The reader can
//! continue from any step.

use super::log::use_log;
use super::picture::Picture;
use super::verdict::step_view;
use crate::figure::{FigureEvent, FigureProps, use_change};
use std::rc::Rc;
use tsunagu_i18n::Lang;
use tsunagu_i18n::volume::{Label, StoryLabel};
use tsunagu_lessons::volumes::SLUG;
use tsunagu_lessons::volumes::script::{Expectation, Script, Title};
use tsunagu_lessons::volumes::{UserAction, latest_claim};
use tsunagu_model::volume::{ClaimId, Event, InitialState, World};
use tsunagu_model::{Step, Timeline};
use tsunagu_ui::components::{Choice, ChoiceOption, Icon, Log, Shape, Toolbar};
use yew::prelude::*;

/// An action that the reader can take.
enum Action {
    Click(UserAction),
    Select(ClaimId),
    Undo,
    Redo,
    Reset,
}

/// A story, and the position that the reader has reached in it.
#[derive(Clone)]
struct Playback {
    title: Title,
    expectations: Vec<Expectation>,
    timeline: Timeline<World, InitialState>,
    /// The number of steps that still match the story. If the reader diverges after step three, the
    /// expectations for step four are hidden.
    matching_steps: usize,
    /// The selected PVC.
    claim: ClaimId,
}

impl Playback {
    /// Opens the story at its last step.
    fn open(body: &str) -> Playback {
        // `FIGURE.validate` has already validated the body.
        let Script {
            title,
            initial_state,
            steps,
            expectations,
        } = Script::parse_permalink(body).unwrap_or_default();
        let mut timeline = Timeline::from_start(initial_state);
        for command in steps {
            timeline.apply(command);
        }
        let matching_steps = timeline.past().len();
        let claim = current_claim(&timeline);
        Playback {
            title,
            expectations,
            timeline,
            matching_steps,
            claim,
        }
    }

    fn permalink(&self) -> String {
        let script = Script {
            title: self.title.clone(),
            initial_state: self.timeline.start().clone(),
            steps: self
                .timeline
                .past()
                .iter()
                .map(|step| step.command.clone())
                .collect(),
            expectations: self.expectations.clone(),
        };
        script
            .without_expectations_after(self.matching_steps)
            .permalink()
    }
}

impl Reducible for Playback {
    type Action = Action;

    fn reduce(self: Rc<Playback>, action: Action) -> Rc<Playback> {
        let mut story = Rc::unwrap_or_clone(self);
        match action {
            Action::Select(claim) => {
                story.claim = claim;
                return Rc::new(story);
            }
            Action::Click(click) => {
                story.matching_steps = story.matching_steps.min(story.timeline.past().len());
                let command = click.command_for(story.claim, story.timeline.now());
                story.timeline.apply(command);
                return Rc::new(story);
            }
            Action::Undo => drop(story.timeline.undo()),
            Action::Redo => drop(story.timeline.redo()),
            // The story's steps are kept, so that they can be redone one by one.
            Action::Reset => story.timeline.seek(0),
        }
        story.claim = current_claim(&story.timeline);
        Rc::new(story)
    }
}

/// Returns the PVC that the most recent step referred to, or else the newest PVC.
fn current_claim(timeline: &Timeline<World, InitialState>) -> ClaimId {
    let world = timeline.now();
    let claim_of = |step: &Step<World>| match step.outcome.as_deref() {
        Ok([Event::ClaimCreated { claim, .. }, ..]) => Some(*claim),
        _ => step
            .command
            .claim()
            .filter(|&claim| world.claim(claim).is_some()),
    };
    timeline
        .past()
        .iter()
        .rev()
        .find_map(claim_of)
        .unwrap_or_else(|| latest_claim(world))
}

/// The root component for a story.
#[component]
pub(super) fn Story(props: &FigureProps) -> Html {
    let FigureProps {
        lang,
        state,
        full,
        on_event,
    } = props.clone();
    let story = use_reducer(|| Playback::open(&state));
    let lines = use_log(&story.timeline, lang);
    let outcome = story.timeline.last().map_or("ok", Step::slug);
    use_change(
        (story.timeline.past().len(), outcome),
        move |&(step, outcome)| {
            on_event.emit(FigureEvent::Step {
                lesson: SLUG,
                step,
                outcome,
            })
        },
    );

    let dispatcher = story.dispatcher();
    let world = story.timeline.now();
    let title = match lang {
        Lang::Ja => &story.title.ja,
        Lang::En => &story.title.en,
    };
    let claims: Vec<ClaimId> = world
        .claim_ids()
        .filter(|&id| {
            let exists = world.claim(id).is_some_and(|claim| claim.phase.exists());
            exists || world.attached_leftover_volume(id).is_some() || id == story.claim
        })
        .collect();

    let picture = Picture {
        timeline: &story.timeline,
        claim: story.claim,
        next: None,
        on_click: {
            let dispatcher = dispatcher.clone();
            Callback::from(move |click| dispatcher.dispatch(Action::Click(click)))
        },
        lang,
    };
    let dispatch = |action: fn() -> Action| {
        let dispatcher = dispatcher.clone();
        Callback::from(move |()| dispatcher.dispatch(action()))
    };
    let volume = world.volume_of(story.claim).ok();
    let zone = volume
        .and_then(|volume| volume.zone.as_ref())
        .map(ToString::to_string);
    html! {
        <section
            class="lesson volumes"
            aria-label={title.clone()}
            data-lesson={SLUG}
            data-outcome={outcome}
            data-provisioned={volume.is_some().to_string()}
            data-volume-zone={zone}
        >
            <header class="lesson-header">
                <h2 data-role="story">{ title }</h2>
                <Toolbar
                    {lang}
                    {full}
                    code={story.permalink()}
                    onundo={dispatch(|| Action::Undo)}
                    onredo={dispatch(|| Action::Redo)}
                    onreset={dispatch(|| Action::Reset)}
                />
            </header>
            if claims.len() > 1 {
                { claim_choice(world, &claims, story.claim, &dispatcher, lang) }
            }
            { picture.render() }
            { step_view(world, story.claim, story.timeline.last(), lang) }
            <Log {lang} {lines} />
            { expectation_list(&story, lang) }
        </section>
    }
}

/// Renders the control that selects which PVC the diagram shows.
fn claim_choice(
    world: &World,
    claims: &[ClaimId],
    chosen: ClaimId,
    dispatcher: &UseReducerDispatcher<Playback>,
    lang: Lang,
) -> Html {
    let option = |&id: &ClaimId| {
        let name = world
            .claim(id)
            .map(|claim| claim.spec.name.to_string())
            .unwrap_or_default();
        let label = match world.volume_of(id) {
            Ok(volume) => format!("{name} · {}", volume.name),
            Err(_) => name.clone(),
        };
        ChoiceOption {
            value: name.into(),
            label: label.into(),
        }
    };
    let onchoose = {
        let (dispatcher, claims) = (dispatcher.clone(), claims.to_vec());
        Callback::from(move |index: usize| dispatcher.dispatch(Action::Select(claims[index])))
    };
    let options = claims.iter().map(option).collect::<Vec<_>>();
    let chosen = claims.iter().position(|&id| id == chosen).unwrap_or(0);
    html! {
        <Choice control="claim" legend={Label::Claim.text(lang)} {options} {chosen} {onchoose} />
    }
}

/// Renders the expectations for each step. Expected outcomes are checked against the actual step.
fn expectation_list(story: &Playback, lang: Lang) -> Html {
    let item = |(index, expectation): (usize, &Expectation)| {
        let recorded = expectation
            .step
            .checked_sub(1)
            .and_then(|index| story.timeline.past().get(index));
        let passed = recorded.and_then(|step| expectation.matches_outcome(step.slug()));
        let label = passed.map(|passed| {
            if passed {
                StoryLabel::Passed
            } else {
                StoryLabel::Failed
            }
        });
        html! {
            <li key={index} data-passed={passed.map(|passed| passed.to_string())}>
                { expectation.step }{ ". " }{ &expectation.text }
                if let Some(label) = label {
                    { " " }
                    <Icon shape={if passed == Some(true) { Shape::Check } else { Shape::Cross }} />
                    { label.text(lang) }
                }
            </li>
        }
    };
    let expectations: Vec<_> = story
        .expectations
        .iter()
        .filter(|expectation| expectation.step <= story.matching_steps)
        .collect();
    if expectations.is_empty() {
        return Html::default();
    }
    html! {
        <div class="expected" data-role="expected">
            <h3>{ StoryLabel::Expected.text(lang) }</h3>
            <ul>{ for expectations.into_iter().enumerate().map(item) }</ul>
        </div>
    }
}
