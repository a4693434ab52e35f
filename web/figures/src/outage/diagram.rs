//! The cluster as nested failure domains. Clicking the name of a domain takes it down.

use super::Outage;
use crate::figure::Context;
use tsunagu_lessons::outage::state::UserAction;
use tsunagu_lessons::outage::text::Label;
use tsunagu_lessons::outage::{Checkpoint, MachineRole};
use tsunagu_model::names::NodeId;
use tsunagu_model::quorum::{DomainId, DomainKind, Domains};
use yew::prelude::*;

/// The inputs of the diagram.
pub(super) struct Diagram<'a> {
    pub(super) state: &'a Outage,
    pub(super) context: &'a Context<UserAction>,
}

impl Diagram<'_> {
    /// Renders the diagram and its legend.
    pub(super) fn render(&self) -> Html {
        let layout = self.state.layout();
        let failed = self.state.report().map(|report| report.outage.failed);
        let down = layout.affected_by(failed.unwrap_or(Domains::EMPTY));
        let legend = [
            ("running", Label::RunningPod),
            ("stopped", Label::StoppedPod),
            ("new", Label::NewPod),
        ];
        let legend_entry = |(state, label): (&'static str, Label)| {
            html! {
                <li><i class={classes!("pod", state)}>{ "Pod" }</i>{ label.text(self.context.lang) }</li>
            }
        };
        html! {
            <div role="group" aria-label={Label::Diagram.text(self.context.lang)}>
                <div class={classes!("diagram", self.state.scenario().example.as_str())}>
                    { for layout.children(None).into_iter().map(|id| self.domain(id, down)) }
                </div>
                <ul class="legend">{ for legend.map(legend_entry) }</ul>
            </div>
        }
    }

    /// Renders a domain. If it contains others, it is a box around them with its button on top.
    fn domain(&self, id: DomainId, down: Domains) -> Html {
        let layout = self.state.layout();
        let children = layout.children(Some(id));
        if children.is_empty() {
            return self.button(id, down);
        }
        let domain = &layout.domains()[id.index()];
        html! {
            <div
                key={&*domain.name}
                class={classes!("enclosure", domain.kind.as_str())}
                data-enclosure={domain.name.to_string()}
            >
                { self.button(id, down) }
                { for children.into_iter().map(|id| self.domain(id, down)) }
            </div>
        }
    }

    fn button(&self, id: DomainId, down: Domains) -> Html {
        let layout = self.state.layout();
        let scenario = self.state.scenario();
        let Some(name) = scenario.example.domains().nth(id.index()) else {
            return Html::default();
        };
        let click = UserAction::ToggleFailure(name);
        let is_down = down.contains(id);
        let (kind, caption) = match layout.machine_of(id) {
            Some(machine) => ("machine", self.machine_caption(machine, is_down)),
            None => (
                layout.domains()[id.index()].kind.as_str(),
                self.domain_caption(id),
            ),
        };
        let term = match layout
            .machine_of(id)
            .map(|machine| layout.machines()[machine].role)
        {
            Some(MachineRole::Node) => Some("node"),
            Some(MachineRole::ControlPlane) => Some("member"),
            _ => None,
        };
        let is_button = self.state.scene.has_control(click);
        html! {
            <@{if is_button { "button" } else { "div" }}
                key={name}
                type={is_button.then_some("button")}
                class={classes!("domain", kind, (self.context.next == Some(click)).then_some("suggested"))}
                data-action={is_button.then_some("toggle-failure")}
                data-term={term}
                data-domain={name}
                data-failed={is_down.to_string()}
                aria-pressed={is_button.then(|| (scenario.failed_domain == Some(name)).to_string())}
                onclick={is_button.then(|| self.context.on_click.reform(move |_: MouseEvent| click))}
            >
                <b>{ name }</b>
                { caption }
                if is_down {
                    <span class="visually-hidden">{ Label::Down.text(self.context.lang) }</span>
                }
            </@>
        }
    }

    /// Renders the kind of a domain or, for a network link, the sites that it connects.
    fn domain_caption(&self, id: DomainId) -> Html {
        let layout = self.state.layout();
        let domain = |id: DomainId| &layout.domains()[id.index()];
        if let Some(ends) = layout.link_ends(id) {
            let [from, to] = ends.map(|end| &domain(end).name);
            return html! { <small>{ format!("{from} – {to}") }</small> };
        }
        match domain(id).kind {
            DomainKind::Site => self.caption(Label::Site),
            DomainKind::Rack => self.caption(Label::Rack),
            DomainKind::Power => self.caption(Label::Power),
            DomainKind::Host => self.caption(Label::Hypervisor),
            _ => Html::default(),
        }
    }

    /// Renders the role of a machine or, for a node, its pods.
    fn machine_caption(&self, machine: usize, is_down: bool) -> Html {
        let layout = self.state.layout();
        let role = layout.machines()[machine].role;
        // The models number the machines of each role separately.
        let peers = layout.machines_with_role(role);
        let index = peers.take_while(|&other| other != machine).count();
        match role {
            MachineRole::Node => self.pods(NodeId::from_index(index as u32)),
            MachineRole::ControlPlane => {
                let quorum = &self.state.checkpoint().quorum;
                let is_serving = quorum.api_server_status(index).serving;
                if is_serving || is_down {
                    self.caption(Label::Member)
                } else {
                    self.caption(Label::NoQuorum)
                }
            }
            MachineRole::LoadBalancer => self.caption(Label::LoadBalancer),
            MachineRole::Storage => self.caption(Label::Storage),
        }
    }

    fn caption(&self, label: Label) -> Html {
        html! { <small>{ label.text(self.context.lang) }</small> }
    }

    /// Renders one chip for each app that runs on the node, or that did before the outage.
    fn pods(&self, node: NodeId) -> Html {
        let workloads = self.state.before().cluster.workloads();
        let chips = workloads.filter_map(|(id, workload)| {
            let count = |checkpoint: &Checkpoint| {
                let nodes = checkpoint.running_nodes(id);
                nodes.into_iter().filter(|&other| other == node).count()
            };
            let (before, now) = (count(self.state.before()), count(self.state.checkpoint()));
            let state = match (before, now) {
                (0, 0) => return None,
                (_, 0) => "stopped",
                _ if now > before => "new",
                _ => "running",
            };
            let name = workload.name().to_string();
            Some(html! {
                <i class={classes!("pod", state)} data-term="pod" data-app={name.clone()} data-running={now.to_string()}>
                    { name }
                    if now > 1 {
                        { format!("×{now}") }
                    }
                </i>
            })
        });
        html! { <span class="replicas">{ for chips }</span> }
    }
}
