//! The diagram of the failure domains.

use super::reducer::Demo;
use tsunagu_i18n::Lang;
use tsunagu_i18n::blackout::Label;
use tsunagu_lessons::blackout::{Checkpoint, MachineRole};
use tsunagu_model::quorum::{DomainId, DomainKind, Domains};
use yew::prelude::*;

/// Properties for [`Plan`].
#[derive(Clone, PartialEq, Properties)]
pub(super) struct PlanProps {
    /// The display language.
    pub(super) lang: Lang,
    /// The lesson state, including the failed domain.
    pub(super) demo: UseReducerHandle<Demo>,
    /// The name of the domain to highlight as the suggested click.
    pub(super) next: Option<AttrValue>,
    /// Called with the name of the clicked domain.
    pub(super) ontoggle: Callback<&'static str>,
}

/// A diagram of the cluster as nested failure domains. Clicking a domain makes it fail.
#[component]
pub(super) fn Plan(props: &PlanProps) -> Html {
    let demo = &props.demo;
    let failed = demo.now().failed.union(failed_domains(demo));
    let diagram = Diagram {
        props,
        down: demo.layout().affected_by(failed),
    };
    let example = demo.scenario().example.as_str();
    html! {
        <div
            class={classes!("plan", example)}
            role="group"
            aria-label={Label::Plan.text(props.lang)}
            data-role="plan"
        >
            { for demo.layout().children(None).into_iter().map(|id| diagram.domain_group(id)) }
        </div>
    }
}

fn failed_domains(demo: &Demo) -> Domains {
    demo.report()
        .map_or(Domains::EMPTY, |report| report.outage.failed)
}

struct Diagram<'a> {
    props: &'a PlanProps,
    /// The domains that failed, and those that depend on them.
    down: Domains,
}

impl Diagram<'_> {
    /// Renders a domain and everything nested in it.
    fn domain_group(&self, id: DomainId) -> Html {
        let layout = self.props.demo.layout();
        let children = layout.children(Some(id));
        if children.is_empty() {
            return self.domain_button(id);
        }
        let kind = layout.domains()[id.index()].kind.as_str();
        html! {
            <div key={id.index()} class={classes!("domain-group", kind)}>
                { self.domain_button(id) }
                { for children.into_iter().map(|id| self.domain_group(id)) }
            </div>
        }
    }

    fn domain_button(&self, id: DomainId) -> Html {
        let PlanProps {
            lang,
            demo,
            next,
            ontoggle,
        } = self.props;
        let layout = demo.layout();
        let domain = &layout.domains()[id.index()];
        let Some(name) = demo.scenario().example.domains().nth(id.index()) else {
            return Html::default();
        };
        let is_down = self.down.contains(id);
        let machine = layout.machine_of(id);
        let role = machine.map(|index| layout.machines()[index].role);
        let kind = role.map_or(domain.kind.as_str(), MachineRole::as_str);
        let is_next = next.as_deref() == Some(name);
        // A power feed is drawn long enough to span the racks that it supplies.
        let spans_all_racks = domain.kind == DomainKind::Power
            && layout
                .domain_ids()
                .iter()
                .filter(|rack| layout.domains()[rack.index()].kind == DomainKind::Rack)
                .all(|rack| layout.contains(id, rack));
        let class = classes!(
            "component",
            kind,
            spans_all_racks.then_some("long"),
            is_next.then_some("suggested")
        );
        html! {
            <button
                key={id.index()}
                type="button"
                {class}
                data-action="toggle-failure"
                data-domain={name}
                data-failed={is_down.to_string()}
                aria-pressed={failed_domains(demo).contains(id).to_string()}
                onclick={ontoggle.reform(move |_: MouseEvent| name)}
            >
                <b>{ name }</b>
                { self.caption(id, *lang) }
            </button>
        }
    }

    /// Renders the role of a domain or, for a node, its pods.
    fn caption(&self, id: DomainId, lang: Lang) -> Html {
        let layout = self.props.demo.layout();
        let position = |role, machine| {
            layout
                .machines_with_role(role)
                .position(|other| other == machine)
        };
        let machine = layout
            .machine_of(id)
            .map(|index| (layout.machines()[index].role, index));
        let label = match machine {
            Some((MachineRole::Node, index)) => {
                return self.pods(position(MachineRole::Node, index));
            }
            _ if self.down.contains(id) => {
                return html! { <span class="visually-hidden">{ Label::Off.text(lang) }</span> };
            }
            Some((MachineRole::ControlPlane, index)) => {
                let quorum = &self.props.demo.now().quorum;
                let is_serving = position(MachineRole::ControlPlane, index)
                    .is_some_and(|index| quorum.api_server_status(index).serving);
                if is_serving {
                    Label::Member
                } else {
                    Label::ReadOnly
                }
            }
            Some((MachineRole::LoadBalancer, _)) => Label::Balancer,
            Some((MachineRole::Storage, _)) => Label::Storage,
            None if layout.domains()[id.index()].kind == DomainKind::Host => Label::Hypervisor,
            None => return Html::default(),
        };
        html! { <small>{ label.text(lang) }</small> }
    }

    /// Renders the pods that were on the node before the outage, and those that moved to it.
    fn pods(&self, node: Option<usize>) -> Html {
        let demo = &self.props.demo;
        let Some((node, _)) = node.and_then(|index| demo.now().cluster.nodes().nth(index)) else {
            return Html::default();
        };
        let pods_on_node = |checkpoint: &Checkpoint, workload| {
            checkpoint
                .running_nodes(workload)
                .into_iter()
                .filter(|&other| other == node)
                .count()
        };
        let pods = demo.before.cluster.workloads().flat_map(|(id, workload)| {
            let before = pods_on_node(&demo.before, id);
            let now = pods_on_node(demo.now(), id);
            (0..before.max(now)).map(move |index| {
                let class = if index >= now {
                    "gone"
                } else if index >= before {
                    "new"
                } else {
                    ""
                };
                html! { <i {class}>{ workload.name().as_str() }</i> }
            })
        });
        html! { <span class="replicas">{ for pods }</span> }
    }
}
