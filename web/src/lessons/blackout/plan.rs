use super::reducer::Demo;
use tsunagu_lessons::blackout::{Part, Picture};
use tsunagu_model::quorum::{DomainId, Domains, Kind};
use tsunagu_words::Lang;
use tsunagu_words::blackout::Label;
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
    pub(super) onlose: Callback<&'static str>,
}

/// A diagram of the cluster as nested failure domains. Clicking a domain makes it fail.
#[component]
pub(super) fn Plan(props: &PlanProps) -> Html {
    let drawing =
        Drawing { off: props.demo.layout().off(props.demo.now().failed.and(lost(&props.demo))), props };
    let example = props.demo.asked().example.as_str();
    html! {
        <div class={classes!("plan", example)} role="group" aria-label={Label::Plan.text(props.lang)} data-role="plan">
            { for props.demo.layout().inside(None).into_iter().map(|id| drawing.place(id)) }
        </div>
    }
}

fn lost(demo: &Demo) -> Domains {
    demo.answer().map_or(Domains::EMPTY, |answer| answer.question.lost)
}

struct Drawing<'a> {
    props: &'a PlanProps,
    off: Domains,
}

impl Drawing<'_> {
    /// Renders a domain and everything nested in it.
    fn place(&self, id: DomainId) -> Html {
        let layout = self.props.demo.layout();
        let inside = layout.inside(Some(id));
        if inside.is_empty() {
            return self.thing(id);
        }
        let kind = layout.domains()[id.index()].kind.as_str();
        html! {
            <div key={id.index()} class={classes!("place", kind)}>
                { self.thing(id) }
                { for inside.into_iter().map(|id| self.place(id)) }
            </div>
        }
    }

    fn thing(&self, id: DomainId) -> Html {
        let PlanProps { lang, demo, next, onlose } = self.props;
        let domain = &demo.layout().domains()[id.index()];
        let Some(name) = demo.asked().example.domains().nth(id.index()) else { return Html::default() };
        let off = self.off.has(id);
        let machine = demo.layout().machine_of(id);
        let part = machine.map(|at| demo.layout().machines()[at].part);
        let kind = part.map_or(domain.kind.as_str(), Part::as_str);
        let next = next.as_deref() == Some(name);
        // A power feed is drawn long enough to span the racks that it supplies.
        let racks = demo
            .layout()
            .domain_ids()
            .iter()
            .filter(|rack| demo.layout().domains()[rack.index()].kind == Kind::Rack);
        let long = domain.kind == Kind::Power && racks.into_iter().all(|rack| demo.layout().holds(id, rack));
        html! {
            <button
                key={id.index()}
                type="button"
                class={classes!("thing", kind, long.then_some("long"), next.then_some("next"))}
                data-action="lose"
                data-domain={name}
                data-failed={off.to_string()}
                aria-pressed={lost(demo).has(id).to_string()}
                onclick={onlose.reform(move |_: MouseEvent| name)}
            >
                <b>{ name }</b>
                { self.does(id, *lang) }
            </button>
        }
    }

    /// Renders the role of a domain or, for a node, its pods.
    fn does(&self, id: DomainId, lang: Lang) -> Html {
        let layout = self.props.demo.layout();
        let place = |part, machine| layout.of(part).position(|other| other == machine);
        let label = match layout.machine_of(id).map(|at| (layout.machines()[at].part, at)) {
            Some((Part::Node, at)) => return self.pods(place(Part::Node, at)),
            _ if self.off.has(id) => return html! { <span class="unseen">{ Label::Off.text(lang) }</span> },
            Some((Part::Control, at)) => {
                let serves =
                    place(Part::Control, at).is_some_and(|at| self.props.demo.now().quorum.api(at).serves);
                if serves { Label::Member } else { Label::ReadOnly }
            }
            Some((Part::Balancer, _)) => Label::Balancer,
            Some((Part::Store, _)) => Label::Store,
            None if layout.domains()[id.index()].kind == Kind::Host => Label::Hypervisor,
            None => return Html::default(),
        };
        html! { <small>{ label.text(lang) }</small> }
    }

    /// Renders the pods that were on the node before the outage, and those that moved to it.
    fn pods(&self, node: Option<usize>) -> Html {
        let demo = &self.props.demo;
        let Some((node, _)) = node.and_then(|at| demo.now().cluster.nodes().nth(at)) else {
            return Html::default();
        };
        let here =
            |picture: &Picture, workload| picture.on(workload).into_iter().filter(|&on| on == node).count();
        let pods = demo.before.cluster.workloads().flat_map(|(id, workload)| {
            let (before, now) = (here(&demo.before, id), here(demo.now(), id));
            (0..before.max(now)).map(move |at| {
                let class = match at {
                    _ if at >= now => "gone",
                    _ if at >= before => "new",
                    _ => "",
                };
                html! { <i {class}>{ workload.name().as_str() }</i> }
            })
        });
        html! { <span class="pods">{ for pods }</span> }
    }
}
