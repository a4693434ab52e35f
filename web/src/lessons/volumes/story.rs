//! Replays a story from a permalink. A story is a scripted scenario that defines nodes, PVCs, steps
//! and expected results. The reader can continue from any step.

use super::FIGURE;
use super::log::use_log;
use super::picture::Picture;
use super::verdict::step_view;
use crate::figure::{FigureProps, Frame, HistoryAction};
use std::rc::Rc;
use tsunagu_i18n::Lang;
use tsunagu_i18n::volume::{Label, StoryLabel};
use tsunagu_lessons::volumes::script::{Expectation, Script, Title};
use tsunagu_lessons::volumes::{UserAction, latest_claim};
use tsunagu_model::volume::{ClaimId, Event, InitialState, World};
use tsunagu_model::{Step, Timeline};
use tsunagu_ui::components::{Choice, ChoiceOption, Icon, Log, Shape};
use yew::prelude::*;

/// An action that the reader can take.
enum Action {
    /// Applies a command to the selected PVC.
    Click(UserAction),
    /// Shows another PVC.
    Select(ClaimId),
    /// Moves through the steps.
    History(HistoryAction),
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

    /// Moves through the steps, and selects the PVC that the resulting step refers to.
    fn navigate(&mut self, action: HistoryAction) {
        match action {
            HistoryAction::Undo => {
                self.timeline.undo();
            }
            HistoryAction::Redo => {
                self.timeline.redo();
            }
            // The story's steps are kept, so that they can be redone one by one.
            HistoryAction::Reset => self.timeline.seek(0),
        }
        self.claim = current_claim(&self.timeline);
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
            Action::Select(claim) => story.claim = claim,
            Action::Click(click) => {
                story.matching_steps = story.matching_steps.min(story.timeline.past().len());
                let command = click.command_for(story.claim, story.timeline.now());
                story.timeline.apply(command);
            }
            Action::History(action) => story.navigate(action),
        }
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
    let lang = props.lang;
    let story = use_reducer(|| Playback::open(&props.state));
    let dispatch = use_callback(story.dispatcher(), |action, story| story.dispatch(action));
    let lines = use_log(&story.timeline, lang);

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
        on_click: dispatch.reform(Action::Click),
        lang,
    };
    let volume = world.volume_of(story.claim).ok();
    let zone = volume.and_then(|volume| volume.zone.as_ref());
    html! {
        <Frame
            figure={FIGURE}
            class="volumes"
            host={props.clone()}
            story_title={AttrValue::from(title.clone())}
            code={story.permalink()}
            step={story.timeline.past().len()}
            outcome={story.timeline.last().map_or("ok", Step::slug)}
            provisioned={volume.is_some()}
            volume_zone={zone.map(|zone| AttrValue::from(zone.to_string()))}
            onhistory={dispatch.reform(Action::History)}
        >
            if claims.len() > 1 {
                { claim_choice(world, &claims, story.claim, &dispatch, lang) }
            }
            { picture.render() }
            { step_view(world, story.claim, story.timeline.last(), lang) }
            <Log {lang} {lines} />
            { expectation_list(&story, lang) }
        </Frame>
    }
}

/// Renders the control that selects which PVC the diagram shows.
fn claim_choice(
    world: &World,
    claims: &[ClaimId],
    chosen: ClaimId,
    dispatch: &Callback<Action>,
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
        let claims = claims.to_vec();
        dispatch.reform(move |index: usize| Action::Select(claims[index]))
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
