//! The `warm-pool` figure: a pod's emptyDir, viewed from the node and from inside the pod. Two
//! smaller figures lead up to it.

use super::session::{Drawn, Scene};
use crate::figure::{Context, Figure, Hint, Instruction, figure};
use crate::storage::writer_of;
use tsunagu_i18n::Lang;
use tsunagu_lessons::late_binding::Scenario;
use tsunagu_lessons::late_binding::text::Captions;
use tsunagu_lessons::late_binding::text::warm_pool::{self as messages, Label};
use tsunagu_lessons::late_binding::warm_pool::{Action, Setting, Status, Step, WarmPool};
use tsunagu_model::sandbox::presets::VOLUME;
use tsunagu_model::sandbox::{Agent, Cwd, MountView, PodId};
use tsunagu_ui::components::{Button, File, FileDisk, Icon, Shape, Switch, Writer};
use yew::prelude::*;

/// The interactive figure.
pub const FIGURE: Figure = figure!(
    WarmPool::SLUG,
    Label::Title,
    Scene::<WarmPool>::WHOLE.open()
);

/// The figure in which a SandboxClaim takes a pod from the pool.
pub const CLAIM: Figure = figure!(CLAIM_SCENE.slug, Label::ClaimTitle, CLAIM_SCENE.open());

const CLAIM_SCENE: Scene<WarmPool> = Scene {
    slug: "sandbox-claim",
    opening: &[],
    controls: Some(&[Action::Perform(Step::Claim), Action::Perform(Step::Pause)]),
    discoveries: &[Status::Claimed, Status::Paused],
    takeaway: Some(|lang| Label::ClaimTakeaway.text(lang)),
};

/// The figure in which the volume is mounted on the node, and appears in the pod.
pub const HOST_MOUNT: Figure = figure!(MOUNT_SCENE.slug, Label::MountTitle, MOUNT_SCENE.open());

const MOUNT_SCENE: Scene<WarmPool> = Scene {
    slug: "host-mount",
    opening: &[Action::Perform(Step::Claim)],
    controls: Some(&[Action::Perform(Step::Mount), Action::Perform(Step::Signal)]),
    discoveries: &[Status::Mounted, Status::Working],
    takeaway: Some(|lang| Label::MountTakeaway.text(lang)),
};

impl Drawn for WarmPool {
    fn captions(&self, context: &Context<Action>) -> Captions {
        messages::captions(self, context.lang)
    }

    fn question(discovery: Status, lang: Lang) -> &'static str {
        messages::question(discovery, lang)
    }

    fn hint(&self, goal: Status, lang: Lang) -> Option<Hint<Action>> {
        let (needed, omitted): (&[Setting], _) = match goal {
            Status::WorkingOutsideVolume => {
                (&[Setting::ForceShared], Some(Setting::HostToContainer))
            }
            Status::ReadyNotVisible => (&[], Some(Setting::ForceShared)),
            _ => (&Setting::ALL, None),
        };
        let is_on = |setting: &Setting| setting.is_on(self.world.template());
        if !needed.iter().all(is_on) {
            return None;
        }
        if let Some(setting) = omitted.filter(is_on) {
            return Some(Instruction::SwitchOff.hint(Action::Toggle(setting), setting.into()));
        }
        let step = match self.status() {
            Status::Idle | Status::Paused => Step::Claim,
            Status::Claimed if goal != Status::Paused => Step::Mount,
            Status::Mounted | Status::MountNotVisible => Step::Signal,
            _ if matches!(goal, Status::Paused | Status::Resumed) => Step::Pause,
            _ => return None,
        };
        Some(Instruction::Click.hint(Action::Perform(step), messages::step(self, step, lang)))
    }

    /// Returns the log of the guide's agent, which trusts `.ready` without looking for the volume.
    fn evidence(&self, scene: &Scene<WarmPool>) -> Option<String> {
        let pod = self
            .pod()
            .filter(|_| scene.has_control(Action::Perform(Step::Signal)))?;
        let mut log = format!(
            "$ kubectl logs {}\nWaiting for late-bind signal...",
            self.world.pod_name(pod)
        );
        if matches!(self.world.pod(pod).agent, Agent::Working(_)) {
            log += "\nFilestore volume mounted successfully!";
        }
        Some(log)
    }

    fn picture(&self, scene: &Scene<WarmPool>, context: &Context<Action>) -> Html {
        Picture {
            state: self,
            scene,
            context,
        }
        .render()
    }
}

/// The contents of the emptyDir that are visible from the node, or from the pod.
#[derive(Clone, Copy, Default)]
struct Listing {
    has_volume: bool,
    has_ready_file: bool,
}

/// The inputs for rendering the picture.
struct Picture<'a> {
    state: &'a WarmPool,
    scene: &'a Scene<WarmPool>,
    context: &'a Context<Action>,
}

impl Picture<'_> {
    /// Renders the parts that the scene's controls affect.
    fn render(&self) -> Html {
        let has_step = |step: &Step| self.scene.has_control(Action::Perform(*step));
        let is_whole = self.scene.controls.is_none();
        let orchestrator = Label::Orchestrator.text(self.context.lang);
        html! {
            <>
                if has_step(&Step::Claim) {
                    <div class="supply">
                        if is_whole {
                            <div class="card template" role="group" aria-label="SandboxTemplate">
                                <p>{ "SandboxTemplate" }</p>
                                { for Setting::ALL.map(|setting| self.switch(setting)) }
                            </div>
                        }
                        <div class="card pool" data-term="pool">
                            <p>{ Label::Pool.text(self.context.lang) }</p>
                            { for self.state.pool_members().map(|pod| self.pool_member(pod)) }
                        </div>
                        if !has_step(&Step::Mount) {
                            { self.claim() }
                        }
                    </div>
                }
                <div class="orchestrator" role="group" aria-label={orchestrator}>
                    <small aria-hidden="true">{ orchestrator }</small>
                    { for Step::ALL.into_iter().filter(has_step).map(|step| self.button(step)) }
                </div>
                if has_step(&Step::Mount) {
                    { self.session() }
                }
            </>
        }
    }

    /// Renders the SandboxClaim with its pod.
    fn claim(&self) -> Html {
        html! {
            <div class="card claimed">
                <p>{ self.claim_name() }</p>
                { self.state.pod().map(|pod| self.pool_member(pod)) }
            </div>
        }
    }

    fn claim_name(&self) -> Html {
        let claims = self.state.world.claims();
        html! {
            if let Some(claim) = self.state.claim() {
                { "SandboxClaim " }<b>{ claims[claim.index()].spec.name.as_str() }</b>
            } else {
                { Label::NoClaim.text(self.context.lang) }
            }
        }
    }

    fn switch(&self, setting: Setting) -> Html {
        let action = Action::Toggle(setting);
        let name: &str = setting.into();
        html! {
            <Switch
                action={name}
                on={setting.is_on(self.state.world.template())}
                suggested={self.context.next == Some(action)}
                ontoggle={self.context.on_click.reform(move |()| action)}
            >
                { name }
            </Switch>
        }
    }

    fn button(&self, step: Step) -> Html {
        let action = Action::Perform(step);
        html! {
            <Button
                action={<&str>::from(step)}
                suggested={self.context.next == Some(action)}
                onclick={self.context.on_click.reform(move |()| action)}
            >
                { messages::step(self.state, step, self.context.lang) }
            </Button>
        }
    }

    fn pool_member(&self, id: PodId) -> Html {
        let world = &self.state.world;
        let name = world.pod_name(id).to_string();
        let is_running = world.is_running(world.pod(id));
        let status = if is_running {
            Label::Running
        } else {
            Label::Starting
        };
        html! {
            <span data-term="pod" data-pod={name.clone()} data-running={is_running.to_string()}>
                <b>{ name }</b>
                { status.text(self.context.lang) }
            </span>
        }
    }

    /// Renders the NFS volume, its mount on the node, and what the pod sees of that mount.
    fn session(&self) -> Html {
        let (state, lang) = (self.state, self.context.lang);
        let world = &state.world;
        let volume = world.volume(VOLUME);
        let pod = state.pod().map(|id| world.pod(id));
        let pod_name = state.pod().map(|id| world.pod_name(id).to_string());
        let node = pod
            .and_then(|pod| pod.node)
            .map(|node| &world.nodes()[node.index()]);
        let on_node = pod.map_or_else(Listing::default, |pod| Listing {
            has_volume: !pod.mounts.is_empty(),
            has_ready_file: pod.has_ready_file,
        });
        let in_pod = pod.map_or_else(Listing::default, |pod| Listing {
            has_volume: matches!(world.mount_view(pod), MountView::Volume(_)),
            has_ready_file: world.sees_ready_file(pod),
        });
        let agent = pod.map(|pod| match pod.agent {
            Agent::Working(Cwd::Volume { .. }) => Label::AgentWorking,
            Agent::Working(Cwd::Directory) => Label::AgentFailing,
            Agent::Waiting | Agent::Exited => Label::AgentWaiting,
        });
        let mut file = File::new("NFS");
        if volume.initial_files > 0 {
            file.append(Writer(2), "notes.txt".into());
        }
        for name in volume.written_by.iter().map(|&pod| world.pod_name(pod)) {
            file.append(writer_of(name.as_str()), format!("{name}.log"));
        }
        let writer = pod_name.as_deref().map(|name| writer_of(name).attribute());
        html! {
            <div class={classes!("session", pod.is_none().then_some("vacant"))}>
                <div class="storage">
                    <FileDisk {lang} volume={volume.spec.name.to_string()} {file} />
                </div>
                <p class={classes!("daemon", on_node.has_volume.then_some("connected"))}>
                    { Label::Daemon.text(lang) }
                </p>
                <div class="card machine" data-term="node">
                    <p>
                        <span>
                            { Label::Node.text(lang) }
                            if let Some(node) = node {
                                { " " }<b>{ node.name.as_str() }</b>
                            }
                        </span>
                        <span>{ self.claim_name() }</span>
                    </p>
                    <div class="directory host">
                        <p>{ Label::Host.text(lang) }</p>
                        { self.entries(on_node) }
                    </div>
                    <div class="links">
                        { link(on_node.has_volume, in_pod.has_volume) }
                        { link(on_node.has_ready_file, in_pod.has_ready_file) }
                    </div>
                    <div class="directory sandbox" data-term="pod" data-pod={pod_name.clone()} data-writer={writer}>
                        <p>{ Label::Sandbox.text(lang) }{ " " }<b>{ pod_name }</b></p>
                        { self.entries(in_pod) }
                        <p>{ agent.map(|agent| agent.text(lang)) }</p>
                    </div>
                </div>
            </div>
        }
    }

    fn entries(&self, listing: Listing) -> Html {
        let volume = self.state.world.volume(VOLUME);
        html! {
            <>
                <div class={classes!("entry", "mount", listing.has_volume.then_some("present"))}>
                    <b>{ "user_data/" }</b>
                    if listing.has_volume {
                        { messages::files(volume.files(), self.context.lang) }
                    } else {
                        { Label::Empty.text(self.context.lang) }
                    }
                </div>
                <div class={classes!("entry", "ready", listing.has_ready_file.then_some("present"))}>
                    <b>{ ".ready" }</b>
                    if !listing.has_ready_file {
                        { Label::Missing.text(self.context.lang) }
                    }
                </div>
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
    use crate::figure::testing::explore;

    #[test]
    fn the_hints_work_in_every_state() {
        let all = [
            &Step::ALL.map(Action::Perform)[..],
            &Setting::ALL.map(Action::Toggle),
        ]
        .concat();
        for scene in [CLAIM_SCENE, MOUNT_SCENE, Scene::WHOLE] {
            explore(scene.clone().open(), scene.controls.unwrap_or(&all), |it| {
                let world = &it.scenario.world;
                let settings = Setting::ALL.map(|setting| setting.is_on(world.template()));
                (
                    it.scenario.status() as u8,
                    settings,
                    world.volume(VOLUME).written_by.is_empty(),
                )
            });
        }
    }
}
