//! The nodes with their attached disks.
//!
//! In a small cluster, every node gets a card. In a large one, only the expanded node and a few
//! nodes that need attention do, and every node is shown as a tile with its number of disks.

use crate::page::{View, ViewProps};
use crate::route::WhatIfAction;
use crate::text::{self as messages, Label};
use std::collections::BTreeMap;
use tsunagu_diagnosis_view::{pod_picture, slug};
use tsunagu_i18n::Lang;
use tsunagu_ui::components::{Disk, Icon, Pods, Shape};
use tsunagu_what_if::text::Label as WhatIfLabel;
use tsunagu_what_if::{Action, PodOutcome, RunOutcome};
use tsunagu_why::text as why;
use tsunagu_why::{NodeOverview, NodeState, Resolution, VolumeOverview};
use yew::prelude::*;

/// Every node is drawn if the cluster has at most this many.
const MAX_NODES_TO_DRAW_ALL: usize = 6;
/// The maximum number of cards in a larger cluster for nodes that need attention, such as
/// unreachable or cordoned ones.
const MAX_ATTENTION_CARDS: usize = 3;
/// The maximum number of disks shown on a collapsed node.
const MAX_COLLAPSED_DISKS: usize = 4;
/// The maximum number of pods, and of findings of each kind, listed in a what-if result.
const MAX_LISTED_ITEMS: usize = 12;

/// The node cards, followed in a large cluster by a summary of each zone.
#[component]
pub(crate) fn Nodes(ViewProps { view }: &ViewProps) -> Html {
    let (lang, nodes) = (view.lang, &view.snapshot.nodes);
    let expanded = nodes
        .iter()
        .find(|node| view.route.node.as_ref() == Some(&node.name));
    let is_large = nodes.len() > MAX_NODES_TO_DRAW_ALL;
    let mut drawn: Vec<&NodeOverview> = nodes
        .iter()
        .filter(|node| !is_large || node.needs_attention())
        .collect();
    if is_large {
        // Put unhealthy nodes first.
        drawn.sort_by_key(|node| node.state == NodeState::Healthy);
        drawn.truncate(MAX_ATTENTION_CARDS);
    }
    drawn.retain(|node| Some(*node) != expanded);

    let mut zones: BTreeMap<&str, Vec<&NodeOverview>> = BTreeMap::new();
    if is_large {
        for node in nodes {
            let name = node.zone.as_deref().unwrap_or_default();
            zones.entry(name).or_default().push(node);
        }
    }
    let cards = expanded
        .into_iter()
        .chain(drawn)
        .map(|node| card(view, node, Some(node) == expanded));

    html! {
        <section id="nodes">
            <h2>{ Label::Nodes.text(lang) }<small>{ counts(nodes.iter(), lang) }</small></h2>
            <div class="nodes">
                { for cards }
            </div>
            { for zones.iter().map(|(name, nodes)| zone(view, name, nodes)) }
        </section>
    }
}

fn attached_count(node: &NodeOverview) -> usize {
    node.volumes
        .iter()
        .filter(|disk| disk.attached_here)
        .count()
}

fn counts<'n>(nodes: impl ExactSizeIterator<Item = &'n NodeOverview>, lang: Lang) -> String {
    messages::counts(nodes.len(), nodes.map(attached_count).sum(), lang)
}

/// Renders a zone with one tile per node, showing its number of disks.
fn zone(view: &View, name: &str, nodes: &[&NodeOverview]) -> Html {
    let tile = |node: &&NodeOverview| {
        let href = view.route.node_url(Some(&node.name), None);
        let class = classes!(
            node.needs_attention().then_some("needs-attention"),
            (node.state != NodeState::Healthy).then_some("unhealthy")
        );
        html! {
            <a
                {class}
                title={node.name.clone()}
                aria-label={format!("{}: {}", node.name, attached_count(node))}
                {href}
            >
                { attached_count(node) }
            </a>
        }
    };
    html! {
        <div class="zone">
            <p><b>{ name }</b><small>{ counts(nodes.iter().copied(), view.lang) }</small></p>
            <div>{ for nodes.iter().map(tile) }</div>
        </div>
    }
}

/// Renders a node with its disks. An expanded node shows all of them, and any what-if result.
fn card(view: &View, node: &NodeOverview, open: bool) -> Html {
    let lang = view.lang;
    let problem = match node.state {
        NodeState::Unreachable => Some(why::Label::Unreachable.text(lang)),
        NodeState::Deleted => Some(why::Label::Deleted.text(lang)),
        _ => node.cordoned.then_some(Label::Cordoned.text(lang)),
    };
    let visible_disks = if open {
        node.volumes.len()
    } else {
        node.volumes.len().min(MAX_COLLAPSED_DISKS)
    };
    let toggle_url = view
        .route
        .node_url((!open).then_some(node.name.as_str()), None);
    let selected_action = view.route.what_if.filter(|_| open);
    let toggle_label = if open {
        Label::Close.text(lang).into()
    } else {
        messages::more(node.volumes.len() - visible_disks, lang)
    };

    html! {
        <div
            id={format!("node/{}", node.name)}
            class={classes!("node", open.then_some("open"))}
            data-node={node.name.clone()}
        >
            <header>
                <b>{ &node.name }</b>
                <span>{ node.zone.clone() }</span>
                <em>{ problem }</em>
            </header>
            <div class="disk-slots">
                { for node.volumes[..visible_disks].iter().map(|disk| disk_slot(disk, lang)) }
                if node.volumes.is_empty() {
                    <Disk volume={None::<AttrValue>} empty={Label::NoDisk.text(lang)} />
                }
            </div>
            <div class="what-if-actions">
                { what_if_links(view, node, selected_action) }
                if open || visible_disks < node.volumes.len() {
                    <a class="pill toggle" href={toggle_url}>{ toggle_label }</a>
                }
            </div>
            { selected_action.map(|action| what_if(view, node, action)) }
        </div>
    }
}

/// Renders a link for each action that can be simulated on a node.
fn what_if_links(view: &View, node: &NodeOverview, selected: Option<WhatIfAction>) -> Html {
    // A simulation needs the whole cluster, so the user must be allowed to list every resource.
    let can_simulate = node.state == NodeState::Healthy
        && !node.volumes.is_empty()
        && view.source.forbidden.is_empty();
    let link = |action, label: Label| {
        html! {
            <a
                class="pill"
                aria-current={(selected == Some(action)).then_some("true")}
                href={view.route.node_url(Some(&node.name), Some(action))}
            >
                { label.text(view.lang) }
            </a>
        }
    };
    html! {
        if can_simulate {
            <span>{ Label::WhatIf.text(view.lang) }</span>
            { link(WhatIfAction::Drain, Label::IfDrained) }
            { link(WhatIfAction::Lose, Label::IfLost) }
            if node.zone.is_some() {
                { link(WhatIfAction::LoseZone, Label::IfZoneLost) }
            }
        }
    }
}

fn disk_slot(disk: &VolumeOverview, lang: Lang) -> Html {
    html! {
        <div
            class="disk-slot"
            title={format!("{}/{}", disk.namespace, disk.claim)}
            data-claim={disk.claim.clone()}
            data-attached={disk.attached_here.to_string()}
        >
            <Disk
                volume={disk.attached_here.then(|| AttrValue::from(disk.claim.clone()))}
                empty={Label::NoDisk.text(lang)}
            />
            if let Some(holder) = &disk.held_by {
                <p class="rejected">
                    <Icon shape={Shape::Cross} />
                    <span>{ messages::held_by(holder, lang) }</span>
                </p>
            }
            <Pods {lang} pods={Vec::from_iter(disk.pods.iter().map(pod_picture))} attached={disk.attached_here} />
        </div>
    }
}

/// Simulates an action on a node and renders the result.
fn what_if(view: &View, node: &NodeOverview, kind: WhatIfAction) -> Html {
    let lang = view.lang;
    let action = match kind {
        WhatIfAction::Drain => Action::Drain(node.name.clone(), Default::default()),
        WhatIfAction::Lose => Action::LoseNode(node.name.clone()),
        WhatIfAction::LoseZone => Action::LoseZone(node.zone.clone().unwrap_or_default()),
    };
    let report = match tsunagu_what_if::what_if(&view.snapshot.state, &action, lang) {
        Ok(report) => report,
        Err(error) => return html! { <p class="notice">{ error }</p> },
    };
    let row = |pod: &PodOutcome| {
        // This selects only the style of the row. A pod that might not run again gets the same
        // style as one that never will.
        let resolution = match pod.run_outcome {
            RunOutcome::Yes => Resolution::SelfResolving,
            RunOutcome::Unknown => Resolution::Unknown,
            RunOutcome::Maybe | RunOutcome::Never => Resolution::NeedsAction,
        };
        html! {
            <li data-resolution={slug(resolution)}>
                <strong>{ pod.timing_label(lang) }</strong>
                <span>
                    <b>{ &pod.namespace }{ "/" }{ &pod.pod }</b>
                    { " " }
                    { pod.reasons.join(" ") }
                </span>
            </li>
        }
    };
    let finding = |resolution: Resolution, label: WhatIfLabel, items: &[String]| {
        html! {
            for item in items.iter().take(MAX_LISTED_ITEMS) {
                <li data-resolution={slug(resolution)}>
                    <strong>{ label.text(lang) }</strong>
                    <span>{ item }</span>
                </li>
            }
        }
    };
    let mut notes = vec![Label::SimulationOnly.text(lang).to_owned()];
    notes.extend_from_slice(&report.assumptions);

    html! {
        <div class="outcome" data-role="what-if">
            <h3>{ &report.headline }</h3>
            <ul>
                { finding(Resolution::NeedsAction, WhatIfLabel::DataLoss, &report.data_loss) }
                { finding(Resolution::NeedsAction, WhatIfLabel::Blocked, &report.blockers) }
                { for report.pods.iter().take(MAX_LISTED_ITEMS).map(row) }
                { finding(Resolution::Unknown, WhatIfLabel::OutcomeUnknown, &report.unknown) }
            </ul>
            if report.pods.len() > MAX_LISTED_ITEMS {
                <p>{ messages::more(report.pods.len() - MAX_LISTED_ITEMS, lang) }</p>
            }
            if !report.retain_commands.is_empty() {
                <p>{ WhatIfLabel::KeepData.text(lang) }</p>
                <pre>{ report.retain_commands.join("\n") }</pre>
            }
            if let Some(rebind) = &report.rebind_hint {
                <p>{ rebind }</p>
            }
            <p class="caption">{ notes.join(" ") }</p>
        </div>
    }
}
