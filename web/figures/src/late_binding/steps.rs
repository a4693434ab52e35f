//! The `late-binding` figure: a timeline of the steps, in which the volume moves between two pods.

use super::session::{Drawn, Scene};
use super::volume::Volume;
use crate::description::Description;
use crate::figure::{Context, Figure, Hint, figure};
use tsunagu_i18n::Lang;
use tsunagu_lessons::Verdict;
use tsunagu_lessons::late_binding::Scenario;
use tsunagu_lessons::late_binding::steps::{Frame, GuideRun, Omission, Stage};
use tsunagu_lessons::late_binding::text::steps::{self as messages, HintText, Label};
use tsunagu_model::sandbox::presets::{POD, VOLUME};
use tsunagu_model::sandbox::{Agent, ContainerState, PodId, World};
use tsunagu_ui::components::{Icon, Shape, Switch};
use yew::prelude::*;

/// The interactive figure.
pub const FIGURE: Figure = figure!(GuideRun::SLUG, Label::Title, SCENE.open());

const SCENE: Scene<GuideRun> = Scene {
    slug: GuideRun::SLUG,
    opening: &[],
    controls: &Omission::ALL,
    discoveries: &[Omission::ClaimFinalizer, Omission::StopAgent],
    takeaway: |lang| Label::Takeaway.text(lang),
};

impl Drawn for GuideRun {
    fn verdict(&self, lang: Lang) -> Verdict {
        messages::verdict(self, lang)
    }

    fn hint(&self, goal: Omission, lang: Lang) -> Option<Hint<Omission>> {
        let text = match goal {
            Omission::StopAgent => HintText::StopAgent,
            _ => HintText::ClaimFinalizer,
        };
        Some(Hint::click(goal, text, lang))
    }

    fn picture(&self, _: &Scene<GuideRun>, context: &Context<Omission>) -> Html {
        picture(self, context)
    }
}

/// Returns the frames that have a row. The figure is about ending a session, so one row stands for
/// all that follows the claim.
fn drawn_frames(run: &GuideRun) -> impl Iterator<Item = &Frame> {
    (run.frames.iter()).filter(|frame| !matches!(frame.stage, Stage::PodFinalizer | Stage::Mount))
}

fn picture(run: &GuideRun, context: &Context<Omission>) -> Html {
    let (lang, next, toggle) = (context.lang, context.next, &context.on_click);
    let frames = Vec::from_iter(drawn_frames(run));
    let row = |(index, frame): (usize, &&Frame)| {
        let stage = frame.stage;
        let text = html! {
            <span class="text">
                <strong>{ messages::stage(stage, lang) }</strong>
                { " " }
                <span>{ messages::narration(run, frame, lang) }</span>
            </span>
        };
        let is_skipped = !run.performs(stage);
        let class = classes!(
            is_skipped.then_some("skipped"),
            (frame.world.writers(VOLUME).count() > 1).then_some("concurrent-writers")
        );
        let before = frames[..index].last().map(|frame| &frame.world);
        html! {
            <li {class} data-stage={stage.as_str()}>
                if let Some(omission) = stage.omission() {
                    <Switch
                        action={stage.as_str()}
                        on={!is_skipped}
                        suggested={next == Some(omission)}
                        ontoggle={toggle.reform(move |()| omission)}
                    >
                        { text }
                    </Switch>
                } else {
                    { text }
                }
                { columns(&frame.world, before, run.next_pod(), lang) }
            </li>
        }
    };
    let world = run.final_state();
    html! {
        <div>
            <p class="column-names">
                <span>{ Label::Steps.text(lang) }</span>
                <b>{ world.pod_name(POD).as_str() }</b>
                <b>{ world.volume(VOLUME).spec.name.as_str() }</b>
                <b>{ world.pod_name(run.next_pod()).as_str() }</b>
            </p>
            <ol class="frames">{ for frames.iter().enumerate().map(row) }</ol>
        </div>
    }
}

/// A column of the timeline, which shows where the volume is mounted.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Column {
    /// The first session's pod.
    First,
    /// Neither pod.
    Unmounted,
    /// The next session's pod.
    Next(PodId),
}

impl Column {
    /// Returns the columns of the pods that have the volume mounted or open, or `Unmounted` if
    /// there are none.
    fn with_volume(world: &World, next_pod: PodId) -> Vec<Column> {
        let mut columns = vec![Column::First, Column::Next(next_pod)];
        columns.retain(|column| {
            let pod = column.pod().map(|id| world.pod(id));
            pod.is_some_and(|pod| !pod.mounts.is_empty() || world.can_write(pod, VOLUME))
        });
        if columns.is_empty() {
            columns.push(Column::Unmounted);
        }
        columns
    }

    const fn pod(self) -> Option<PodId> {
        match self {
            Column::First => Some(POD),
            Column::Unmounted => None,
            Column::Next(pod) => Some(pod),
        }
    }

    const fn class(self) -> &'static str {
        match self {
            Column::First => "first",
            Column::Unmounted => "unmounted",
            Column::Next(_) => "next",
        }
    }
}

/// Renders the columns of one row: the two pods, and the line that tracks the volume. The volume
/// icon is drawn only if the volume has moved or its files have changed since `before`.
fn columns(world: &World, before: Option<&World>, next_pod: PodId, lang: Lang) -> Html {
    let files = world.volume(VOLUME).files();
    let files_changed = before.is_none_or(|before| before.volume(VOLUME).files() != files);
    let previous = before.map_or_else(Vec::new, |before| Column::with_volume(before, next_pod));

    let pod = |column: Column| {
        let pod = world.pod(column.pod()?);
        let state = match pod.containers {
            _ if pod.removed => "gone",
            ContainerState::Stopped => "stopped",
            _ if pod.agent == Agent::Exited => "idle",
            _ => "running",
        };
        Some(html! {
            <div class={classes!("pod", column.class(), state)}>
                if world.is_running(pod) && matches!(pod.agent, Agent::Working(_)) {
                    <Icon shape={Shape::Pencil} />
                }
            </div>
        })
    };
    let lane = |column: Column| {
        let is_unmounted_but_open = column
            .pod()
            .is_some_and(|pod| world.pod(pod).mounts.is_empty());
        let description = match is_unmounted_but_open {
            true => Description::OpenIn,
            false => Description::MountedIn,
        };
        let has_moved = !previous.contains(&column);
        html! {
            <>
                if let Some(from) = previous.first().filter(|_| has_moved) {
                    <i class={format!("move from-{} to-{}", from.class(), column.class())} />
                }
                <div class={classes!("lane", column.class(), is_unmounted_but_open.then_some("still-open"))}>
                    if files_changed || has_moved {
                        <Volume {files} {lang} />
                    }
                    { column.pod().map(|pod| description.render(world.pod_name(pod).as_str(), lang)) }
                </div>
            </>
        }
    };
    html! {
        <>
            { for [Column::First, Column::Next(next_pod)].into_iter().filter_map(pod) }
            { for Column::with_volume(world, next_pod).into_iter().map(lane) }
        </>
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::figure::Clock;
    use crate::figure::exploration::Explorable;
    use crate::late_binding::session::Session;
    use messages::truth;
    use std::hash::Hash;
    use tsunagu_lessons::truth::Check;

    impl Explorable for Session<GuideRun> {
        fn clicks(&self, _: Option<&Clock>) -> Vec<Omission> {
            self.scene.controls.to_vec()
        }

        fn situation(&self) -> impl Hash {
            self.scenario.omission
        }

        fn check_verdict(&self, _: Option<&Clock>) -> Vec<Check> {
            truth::check(&self.scenario, drawn_frames(&self.scenario))
        }

        fn check_hint(&self, hint: &Hint<Omission>, after: &Self) -> Option<Check> {
            hint.check::<HintText, _>(&self.scenario, &after.scenario)
        }
    }
}
