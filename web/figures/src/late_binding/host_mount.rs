//! The `unmount` and `host-mount` figures: a pod's emptyDir, viewed from the node and from inside the
//! pod.

use super::session::{Drawn, Scene};
use crate::figure::motion::{Cue, Direction, Token, with_feedback_last};
use crate::figure::{Context, Figure, Hint, figure};
use crate::storage::strike_out;
use tsunagu_i18n::Lang;
use tsunagu_lessons::Verdict;
use tsunagu_lessons::late_binding::Scenario;
use tsunagu_lessons::late_binding::host_mount::{
    Action, HostMount, Setting, Status, Step, USER_FILES,
};
use tsunagu_lessons::late_binding::text::host_mount::{self as messages, HintText, Label};
use tsunagu_model::sandbox::presets::{POD, VOLUME};
use tsunagu_model::sandbox::{Agent, Cwd, MountView};
use tsunagu_ui::components::{Button, File, FileDisk, Icon, Shape, Switch, Writer};
use yew::prelude::*;

/// The figure in which the reader deletes a pod that has the volume mounted.
pub const UNMOUNT: Figure = figure!(
    UNMOUNT_SCENE.slug,
    Label::UnmountTitle,
    UNMOUNT_SCENE.open()
);

const UNMOUNT_SCENE: Scene<HostMount> = Scene {
    slug: "unmount",
    opening: &[Action::Perform(Step::Mount), Action::Perform(Step::Signal)],
    controls: &[
        Action::Perform(Step::Unmount),
        Action::Perform(Step::DeletePod),
    ],
    discoveries: &[Status::FilesWiped, Status::FilesKept],
    takeaway: |lang| Label::UnmountTakeaway.text(lang),
};

/// The figure in which the volume is mounted on the node, and appears in the pod.
pub const FIGURE: Figure = figure!(MOUNT_SCENE.slug, Label::Title, MOUNT_SCENE.open());

const MOUNT_SCENE: Scene<HostMount> = Scene {
    slug: HostMount::SLUG,
    opening: &[],
    controls: &[
        Action::Toggle(Setting::HostToContainer),
        Action::Toggle(Setting::ForceShared),
        Action::Perform(Step::Mount),
        Action::Perform(Step::Signal),
    ],
    discoveries: &[
        Status::Working,
        Status::WorkingOutsideVolume,
        Status::ReadyNotVisible,
    ],
    takeaway: |lang| Label::Takeaway.text(lang),
};

impl Drawn for HostMount {
    fn verdict(&self, lang: Lang) -> Verdict {
        messages::verdict(self, lang)
    }

    fn hint(&self, goal: Status, lang: Lang) -> Option<Hint<Action>> {
        let (action, text) = next_action(self, goal)?;
        Some(Hint::click(action, text, lang))
    }

    fn is_prelude(discovery: Status) -> bool {
        matches!(discovery, Status::FilesWiped | Status::Working)
    }

    fn restart_hint(goal: Status, lang: Lang) -> Hint<Action> {
        match goal {
            Status::FilesKept => Hint::reset_to_try(HintText::ResetToSave, lang),
            Status::WorkingOutsideVolume => {
                Hint::click(Action::Toggle(Setting::ForceShared), HintText::Shared, lang)
            }
            _ => Hint::reset(lang),
        }
    }

    /// Animates a mount from the volume toward the pod, and a deletion from the pod toward the
    /// volume.
    fn motion(&self) -> Vec<Cue> {
        const TRIP: u32 = 900;
        let route = [".file-disk", ".host .mount", ".sandbox .mount"].map(String::from);
        let travel = |token, route, direction| Cue::travel(0, TRIP, token, route, direction);
        with_feedback_last(match (self.performed, self.status()) {
            (Some(Step::Mount), Status::Mounted) => vec![
                travel(Token::Data, &route, Direction::Forward),
                Cue::appear(TRIP, ".sandbox .mount"),
            ],
            (Some(Step::DeletePod), Status::FilesWiped) => {
                let mut cues = strike_out(TRIP, ".file-disk");
                let wiped = cues.last().map_or(TRIP, Cue::arrival);
                cues.push(Cue::appear(wiped, ".mount .files"));
                cues.push(travel(Token::Rejected, &route, Direction::Backward));
                cues
            }
            (Some(Step::DeletePod), _) => {
                vec![travel(Token::Rejected, &route[1..], Direction::Backward)]
            }
            _ => Vec::new(),
        })
    }

    /// Returns the last line of the log of the guide's agent, which trusts `.ready` without looking
    /// for the volume.
    fn evidence(&self, scene: &Scene<HostMount>) -> Option<String> {
        let line = match self.world.pod(POD).agent {
            Agent::Working(_) => "Filestore volume mounted successfully!",
            _ => "Waiting for late-bind signal...",
        };
        has_signal(scene).then(|| format!("$ kubectl logs --tail=1 warm-1\n{line}"))
    }

    fn picture(&self, scene: &Scene<HostMount>, context: &Context<Action>) -> Html {
        Picture {
            state: self,
            scene,
            context,
        }
        .render()
    }
}

/// Returns the next action toward a status, unless the reader would have to take something back.
fn next_action(state: &HostMount, goal: Status) -> Option<(Action, HintText)> {
    let perform = |step, text| Some((Action::Perform(step), text));
    let is_on = |setting: Setting| setting.is_on(state.world.template());
    match (goal, state.status()) {
        (Status::FilesWiped, Status::Working) => perform(Step::DeletePod, HintText::DeletePod),
        (Status::FilesKept, Status::Working) => perform(Step::Unmount, HintText::Unmount),
        (Status::FilesKept, Status::Unmounted) => {
            perform(Step::DeletePod, HintText::DeletePodSafely)
        }
        (Status::FilesWiped | Status::FilesKept, _) => None,
        (Status::Working, _) if !is_on(Setting::HostToContainer) => None,
        (Status::Working | Status::WorkingOutsideVolume, _) if !is_on(Setting::ForceShared) => None,
        (_, Status::Claimed) => perform(Step::Mount, HintText::Mount),
        (_, Status::Mounted | Status::MountNotVisible) => perform(Step::Signal, HintText::Signal),
        (Status::WorkingOutsideVolume, _) => Some((
            Action::Toggle(Setting::HostToContainer),
            HintText::NoPropagation,
        )),
        _ => Some((Action::Toggle(Setting::ForceShared), HintText::NotShared)),
    }
}

/// Returns whether a scene is about `.ready`. Otherwise that file is not drawn.
fn has_signal(scene: &Scene<HostMount>) -> bool {
    scene.controls.contains(&Action::Perform(Step::Signal))
}

/// The contents of the emptyDir that are visible from the node, or from the pod.
#[derive(Clone, Copy)]
struct Listing {
    has_volume: bool,
    has_ready_file: bool,
}

/// The inputs for rendering the picture.
struct Picture<'a> {
    state: &'a HostMount,
    scene: &'a Scene<HostMount>,
    context: &'a Context<Action>,
}

impl Picture<'_> {
    /// Renders the NFS volume, its mount on the node, what the pod sees of that, and the controls.
    fn render(&self) -> Html {
        let (world, lang) = (&self.state.world, self.context.lang);
        let pod = world.pod(POD);
        let is_running = world.is_running(pod);
        let on_node = Listing {
            has_volume: !pod.mounts.is_empty(),
            has_ready_file: pod.has_ready_file,
        };
        let in_pod = Listing {
            has_volume: matches!(world.mount_view(pod), MountView::Volume(_)),
            has_ready_file: world.sees_ready_file(pod),
        };
        let mount = if on_node.has_volume {
            Label::Mounted
        } else {
            Label::NotMounted
        };
        html! {
            <>
                <div class={classes!("session", (!is_running).then_some("stopped"))}>
                    { self.disk() }
                    <p class={classes!("nfs", on_node.has_volume.then_some("connected"))}>{ mount.text(lang) }</p>
                    <div class="machine" data-term="node">
                        <div class="directory host">
                            <p>{ Label::Host.text(lang) }</p>
                            { self.entries(on_node) }
                        </div>
                        <div class="links">
                            { link(on_node.has_volume, in_pod.has_volume) }
                            if has_signal(self.scene) {
                                { link(on_node.has_ready_file, in_pod.has_ready_file) }
                            }
                        </div>
                        <div class="directory sandbox" data-term="pod" data-pod="warm-1">
                            <p>{ "Pod " }<b>{ "warm-1" }</b></p>
                            { self.entries(in_pod) }
                            <p>{ self.activity().text(lang) }</p>
                        </div>
                    </div>
                </div>
                <div class="controls">
                    { for self.scene.controls.iter().map(|&action| self.control(action)) }
                </div>
            </>
        }
    }

    fn control(&self, action: Action) -> Html {
        let suggested = self.context.next == Some(action);
        let onclick = self.context.on_click.reform(move |()| action);
        match action {
            Action::Perform(step) => html! {
                <Button action={<&str>::from(step)} {suggested} {onclick}>
                    { messages::step(step).text(self.context.lang) }
                </Button>
            },
            Action::Toggle(setting) => {
                let (name, on) = (
                    <&str>::from(setting),
                    setting.is_on(self.state.world.template()),
                );
                html! { <Switch action={name} {on} {suggested} ontoggle={onclick}>{ name }</Switch> }
            }
        }
    }

    /// Renders the volume with its files, or with those that it has lost.
    fn disk(&self) -> Html {
        let HostMount {
            world, before_wipe, ..
        } = self.state;
        let volume = before_wipe.as_ref().unwrap_or(world.volume(VOLUME));
        let mut file = File::new("NFS");
        for name in USER_FILES {
            file.append(Writer(2), name.into());
        }
        for &pod in &volume.written_by {
            file.append(Writer(0), format!("{}.log", world.pod_name(pod)));
        }
        html! {
            <FileDisk lang={self.context.lang} volume={volume.spec.name.to_string()} {file} deleted={before_wipe.is_some()} />
        }
    }

    /// Returns what the pod's agent is doing.
    fn activity(&self) -> Label {
        let pod = self.state.world.pod(POD);
        match pod.agent {
            _ if !self.state.world.is_running(pod) => Label::PodStopped,
            Agent::Waiting => Label::AgentWaiting,
            Agent::Working(Cwd::Volume { .. }) => Label::AgentWorking,
            Agent::Working(Cwd::Directory) => Label::AgentWithoutFiles,
            Agent::Exited => Label::AgentExited,
        }
    }

    fn entries(&self, listing: Listing) -> Html {
        let (files, lang) = (self.state.world.volume(VOLUME).files(), self.context.lang);
        html! {
            <>
                <div class={classes!("entry", "mount", listing.has_volume.then_some("present"))}>
                    <b>{ "user_data/" }</b>
                    if listing.has_volume {
                        <span class="files">{ messages::files(files, lang) }</span>
                    } else {
                        { Label::Empty.text(lang) }
                    }
                </div>
                if has_signal(self.scene) {
                    <div class={classes!("entry", "ready", listing.has_ready_file.then_some("present"))}>
                        <b>{ ".ready" }</b>
                        if !listing.has_ready_file {
                            { Label::Missing.text(lang) }
                        }
                    </div>
                }
            </>
        }
    }
}

/// Renders the arrow from an entry on the node to the same entry in the pod.
fn link(is_on_node: bool, is_in_pod: bool) -> Html {
    html! {
        <span class={classes!(is_in_pod.then_some("connected"))}>
            if is_on_node && !is_in_pod {
                <Icon shape={Shape::Cross} />
            }
        </span>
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

    impl Explorable for Session<HostMount> {
        fn clicks(&self, _: Option<&Clock>) -> Vec<Action> {
            self.scene.controls.to_vec()
        }

        fn situation(&self) -> impl Hash {
            let template = self.scenario.world.template();
            (
                self.scenario.status(),
                Setting::ALL.map(|setting| setting.is_on(template)),
            )
        }

        fn check_verdict(&self, _: Option<&Clock>) -> Vec<Check> {
            truth::check(&self.scenario)
        }

        fn check_hint(&self, hint: &Hint<Action>, after: &Self) -> Option<Check> {
            hint.check::<HintText, _>(&self.scenario.world, &after.scenario.world)
        }

        fn is_solved(&self) -> bool {
            truth::has_kept_files(&self.scenario.world)
        }
    }
}
