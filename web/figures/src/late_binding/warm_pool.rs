//! The `warm-pool` figure: a pod's emptyDir, viewed from the node and from inside the pod.

use super::demo::{layout, on_action, suggest};
use super::volume::Volume;
use crate::figure::{Figure, FigureProps, ReplayDemo};
use tsunagu_i18n::Lang;
use tsunagu_lessons::late_binding::Scenario;
use tsunagu_lessons::late_binding::text::warm_pool::{self as messages, Label};
use tsunagu_lessons::late_binding::warm_pool::{Action, Setting, Step, WarmPool};
use tsunagu_model::sandbox::presets::VOLUME;
use tsunagu_model::sandbox::{Agent, Cwd, MountView, PodId};
use tsunagu_ui::components::{Button, Icon, Shape, Switch};
use yew::prelude::*;

/// The interactive figure.
pub const FIGURE: Figure = Figure {
    slug: WarmPool::SLUG,
    title: |lang| Label::Title.text(lang),
    view: |props| html! { <WarmPoolFigure ..props /> },
    validate: |body| WarmPool::parse_permalink(body).map(|_| ()),
};

/// The root component of the figure.
#[component]
fn WarmPoolFigure(props: &FigureProps) -> Html {
    let demo = use_reducer(|| ReplayDemo::<WarmPool>::from_permalink(&props.state));
    let picture = Picture {
        state: &demo.state,
        next: suggest(&demo),
        on_action: on_action(&demo),
        lang: props.lang,
    };
    let captions = messages::captions(picture.state, picture.next, props.lang);
    layout(FIGURE, props, &demo, captions, picture.render())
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
    /// The action to highlight as the suggested next click.
    next: Option<Action>,
    on_action: Callback<Action>,
    lang: Lang,
}

impl Picture<'_> {
    fn render(&self) -> Html {
        let orchestrator = Label::Orchestrator.text(self.lang);
        html! {
            <>
                <div class="supply">
                    <div class="card template" role="group" aria-label="SandboxTemplate">
                        <p>{ "SandboxTemplate" }</p>
                        { for Setting::ALL.map(|setting| self.switch(setting)) }
                    </div>
                    <div class="card pool">
                        <p>{ "SandboxWarmPool" }</p>
                        { for self.state.pool_members().map(|pod| self.pool_member(pod)) }
                    </div>
                </div>
                <div class="orchestrator" role="group" aria-label={orchestrator}>
                    <p>{ orchestrator }</p>
                    { for Step::ALL.map(|step| self.button(step)) }
                </div>
                { self.session() }
            </>
        }
    }

    fn switch(&self, setting: Setting) -> Html {
        let action = Action::Toggle(setting);
        let name: &str = setting.into();
        html! {
            <Switch
                action={name}
                on={setting.is_on(self.state.world.template())}
                suggested={self.next == Some(action)}
                ontoggle={self.on_action.reform(move |()| action)}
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
                suggested={self.next == Some(action)}
                onclick={self.on_action.reform(move |()| action)}
            >
                { messages::step(self.state, step, self.lang) }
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
            <span data-pod={name.clone()} data-running={is_running.to_string()}>
                <b>{ name }</b>
                { status.text(self.lang) }
            </span>
        }
    }

    /// Renders the NFS volume, its mount on the node, and what the pod sees of that mount.
    fn session(&self) -> Html {
        let Picture { state, lang, .. } = *self;
        let world = &state.world;
        let volume = world.volume(VOLUME);
        let pod = state.pod().map(|id| world.pod(id));
        let pod_name = state.pod().map(|id| world.pod_name(id).to_string());
        let node = pod
            .and_then(|pod| pod.node)
            .map(|node| &world.nodes()[node.index()]);
        let claim = state.claim().map(|claim| &world.claims()[claim.index()]);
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
        html! {
            <div class={classes!("session", pod.is_none().then_some("vacant"))}>
                <div class="storage">
                    <Volume files={volume.files()} {lang} />
                    <b>{ volume.spec.name.as_str() }</b>
                    <span>{ "NFS · " }{ messages::files(volume.files(), lang) }</span>
                </div>
                <p class={classes!("daemon", on_node.has_volume.then_some("connected"))}>
                    { Label::Daemon.text(lang) }
                </p>
                <div class="card machine">
                    <p>
                        <span>
                            { Label::Node.text(lang) }
                            if let Some(node) = node {
                                { " " }<b>{ node.name.as_str() }</b>
                            }
                        </span>
                        <span>
                            if let Some(claim) = claim {
                                { "SandboxClaim " }<b>{ claim.spec.name.as_str() }</b>
                            } else {
                                { Label::NoClaim.text(lang) }
                            }
                        </span>
                    </p>
                    <div class="directory host">
                        <p>{ Label::Host.text(lang) }</p>
                        { self.entries(on_node) }
                    </div>
                    <div class="links">
                        { link(on_node.has_volume, in_pod.has_volume) }
                        { link(on_node.has_ready_file, in_pod.has_ready_file) }
                    </div>
                    <div class="directory sandbox" data-pod={pod_name.clone()}>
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
                        { messages::files(volume.files(), self.lang) }
                    } else {
                        { Label::Empty.text(self.lang) }
                    }
                </div>
                <div class={classes!("entry", "ready", listing.has_ready_file.then_some("present"))}>
                    <b>{ ".ready" }</b>
                    if !listing.has_ready_file {
                        { Label::Missing.text(self.lang) }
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
