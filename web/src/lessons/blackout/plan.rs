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
    let diagram = Diagram {
        off: props
            .demo
            .layout()
            .affected_by(props.demo.now().failed.union(failed_domains(&props.demo))),
        props,
    };
    let example = props.demo.scenario().example.as_str();
    html! {
        <div class={classes!("plan", example)} role="group" aria-label={Label::Plan.text(props.lang)} data-role="plan">
            { for props.demo.layout().children(None).into_iter().map(|id| diagram.domain_group(id)) }
        </div>
    }
}

fn failed_domains(demo: &Demo) -> Domains {
    demo.report()
        .map_or(Domains::EMPTY, |report| report.outage.failed)
}

struct Diagram<'a> {
    props: &'a PlanProps,
    off: Domains,
}

impl Diagram<'_> {
    /// Renders a domain and everything nested in it.
    fn domain_group(&self, id: DomainId) -> Html {
        let layout = self.props.demo.layout();
        let inside = layout.children(Some(id));
        if inside.is_empty() {
            return self.domain_button(id);
        }
        let kind = layout.domains()[id.index()].kind.as_str();
        html! {
            <div key={id.index()} class={classes!("place", kind)}>
                { self.domain_button(id) }
                { for inside.into_iter().map(|id| self.domain_group(id)) }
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
        let domain = &demo.layout().domains()[id.index()];
        let Some(name) = demo.scenario().example.domains().nth(id.index()) else {
            return Html::default();
        };
        let off = self.off.contains(id);
        let machine = demo.layout().machine_of(id);
        let role = machine.map(|index| demo.layout().machines()[index].role);
        let kind = role.map_or(domain.kind.as_str(), MachineRole::as_str);
        let next = next.as_deref() == Some(name);
        // A power feed is drawn long enough to span the racks that it supplies.
        let racks = demo
            .layout()
            .domain_ids()
            .iter()
            .filter(|rack| demo.layout().domains()[rack.index()].kind == DomainKind::Rack);
        let long = domain.kind == DomainKind::Power
            && racks
                .into_iter()
                .all(|rack| demo.layout().contains(id, rack));
        html! {
            <button
                key={id.index()}
                type="button"
                class={classes!("thing", kind, long.then_some("long"), next.then_some("next"))}
                data-action="lose"
                data-domain={name}
                data-failed={off.to_string()}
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
        let label = match layout
            .machine_of(id)
            .map(|index| (layout.machines()[index].role, index))
        {
            Some((MachineRole::Node, index)) => {
                return self.pods(position(MachineRole::Node, index));
            }
            _ if self.off.contains(id) => {
                return html! { <span class="unseen">{ Label::Off.text(lang) }</span> };
            }
            Some((MachineRole::ControlPlane, index)) => {
                let serves = position(MachineRole::ControlPlane, index).is_some_and(|index| {
                    self.props
                        .demo
                        .now()
                        .quorum
                        .api_server_status(index)
                        .serving
                });
                if serves {
                    Label::Member
                } else {
                    Label::ReadOnly
                }
            }
            Some((MachineRole::LoadBalancer, _)) => Label::Balancer,
            Some((MachineRole::Storage, _)) => Label::Store,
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
                .filter(|&on| on == node)
                .count()
        };
        let pods = demo.before.cluster.workloads().flat_map(|(id, workload)| {
            let (before, now) = (pods_on_node(&demo.before, id), pods_on_node(demo.now(), id));
            (0..before.max(now)).map(move |index| {
                let class = match index {
                    _ if index >= now => "gone",
                    _ if index >= before => "new",
                    _ => "",
                };
                html! { <i {class}>{ workload.name().as_str() }</i> }
            })
        });
        html! { <span class="pods">{ for pods }</span> }
    }
}
