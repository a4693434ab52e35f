//! The nodes with their attached disks. Unhealthy nodes are drawn in full; in a large cluster,
//! healthy ones are shown as counts.

use crate::page::{View, ViewProps};
use crate::route::Trial;
use std::collections::BTreeMap;
use tsunagu_diagnose::{Action, DiskOverview, NodeOverview, NodeState, PodOutcome, Runs};
use tsunagu_ui::components::{Disk, Icon, Pods, Shape};
use tsunagu_words::watch::{self as words, Label};
use tsunagu_words::{Lang, why};
use yew::prelude::*;

/// The largest cluster in which every node is drawn. The next two constants limit the nodes drawn
/// in a larger cluster, and the disks shown on a collapsed node.
const DRAWN: usize = 6;
const DRAWN_OF_MANY: usize = 3;
const DOCKED: usize = 4;
/// The maximum number of pods listed in a what-if result.
const LISTED: usize = 12;

#[component]
pub(crate) fn Nodes(ViewProps { view }: &ViewProps) -> Html {
    let (lang, nodes) = (view.lang, &view.snapshot.nodes);
    let open = nodes.iter().find(|node| view.route.node.as_ref() == Some(&node.name));
    let mut drawn: Vec<&NodeOverview> =
        nodes.iter().filter(|node| nodes.len() <= DRAWN || node.troubled()).collect();
    if nodes.len() > DRAWN {
        drawn.sort_by_key(|node| node.state == NodeState::Well);
        drawn.truncate(DRAWN_OF_MANY);
    }
    drawn.retain(|node| Some(*node) != open);
    let mut zones: BTreeMap<&str, Vec<&NodeOverview>> = BTreeMap::new();
    for node in nodes.iter().filter(|_| nodes.len() > DRAWN) {
        zones.entry(node.zone.as_deref().unwrap_or_default()).or_default().push(node);
    }
    html! {
        <section id="nodes">
            <h2>{ Label::Nodes.text(lang) }<small>{ counts(nodes.iter(), lang) }</small></h2>
            <div class="nodes">{ for open.into_iter().chain(drawn).map(|node| card(view, node, Some(node) == open)) }</div>
            { for zones.iter().map(|(name, nodes)| zone(view, name, nodes)) }
        </section>
    }
}

fn docked(node: &NodeOverview) -> usize {
    node.disks.iter().filter(|disk| disk.here).count()
}

fn counts<'n>(nodes: impl ExactSizeIterator<Item = &'n NodeOverview>, lang: Lang) -> String {
    words::counts(nodes.len(), nodes.map(docked).sum(), lang)
}

/// Renders a zone with one tile per node, showing its number of disks.
fn zone(view: &View, name: &str, nodes: &[&NodeOverview]) -> Html {
    let tile = |node: &&NodeOverview| {
        let href = view.route.with(|to| (to.node, to.what_if) = (Some(node.name.clone()), None));
        html! {
            <a class={classes!(node.troubled().then_some("troubled"), (node.state != NodeState::Well).then_some("silent"))} title={node.name.clone()} aria-label={format!("{}: {}", node.name, docked(node))} {href}>
                { docked(node) }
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

fn card(view: &View, node: &NodeOverview, open: bool) -> Html {
    let lang = view.lang;
    let trouble = match node.state {
        NodeState::Silent => Some(why::Label::Silent.text(lang)),
        NodeState::Gone => Some(why::Label::Gone.text(lang)),
        _ => node.cordoned.then_some(Label::Cordoned.text(lang)),
    };
    let shown = if open { node.disks.len() } else { node.disks.len().min(DOCKED) };
    let toggle = view.route.with(|to| (to.node, to.what_if) = ((!open).then(|| node.name.clone()), None));
    let trial = |(trial, label): (Trial, Label)| {
        let href = view.route.with(|to| (to.node, to.what_if) = (Some(node.name.clone()), Some(trial)));
        html! { <a class="pill" aria-current={(open && view.route.what_if == Some(trial)).then_some("true")} {href}>{ label.text(lang) }</a> }
    };
    let zone = node.zone.as_ref().map(|_| (Trial::LoseZone, Label::IfZoneLost));
    html! {
        <div id={format!("node/{}", node.name)} class={classes!("node", open.then_some("open"))} data-node={node.name.clone()}>
            <header><b>{ &node.name }</b><span>{ node.zone.clone() }</span><em>{ trouble }</em></header>
            <div class="docks">
                { for node.disks[..shown].iter().map(|disk| dock(disk, lang)) }
                if node.disks.is_empty() {
                    <Disk volume={None::<AttrValue>} empty={Label::NoDisk.text(lang)} />
                }
            </div>
            <div class="trials">
                if node.state == NodeState::Well && !node.disks.is_empty() && view.source.forbidden.is_empty() {
                    <span>{ Label::WhatIf.text(lang) }</span>
                    { for [(Trial::Drain, Label::IfDrained), (Trial::Lose, Label::IfLost)].into_iter().chain(zone).map(trial) }
                }
                if open || shown < node.disks.len() {
                    <a class="pill toggle" href={toggle}>{ if open { Label::Close.text(lang).into() } else { words::more(node.disks.len() - shown, lang) } }</a>
                }
            </div>
            { view.route.what_if.filter(|_| open).map(|trial| what_if(view, node, trial)) }
        </div>
    }
}

fn dock(disk: &DiskOverview, lang: Lang) -> Html {
    html! {
        <div class="dock" title={format!("{}/{}", disk.namespace, disk.claim)} data-claim={disk.claim.clone()} data-attached={disk.here.to_string()}>
            <Disk volume={disk.here.then(|| AttrValue::from(disk.claim.clone()))} empty={Label::NoDisk.text(lang)} />
            if let Some(holder) = &disk.held_by {
                <p class="refused"><Icon shape={Shape::Cross} /><span>{ words::held_by(holder, lang) }</span></p>
            }
            <Pods {lang} pods={disk.pods.clone()} wired={disk.here} />
        </div>
    }
}

fn what_if(view: &View, node: &NodeOverview, trial: Trial) -> Html {
    let lang = view.lang;
    let action = match trial {
        Trial::Drain => Action::Drain(node.name.clone(), Default::default()),
        Trial::Lose => Action::LoseNode(node.name.clone()),
        Trial::LoseZone => Action::LoseZone(node.zone.clone().unwrap_or_default()),
    };
    let found = match tsunagu_diagnose::what_if(&view.snapshot.seen, &action, lang) {
        Ok(found) => found,
        Err(why) => return html! { <p class="notice">{ why }</p> },
    };
    let row = |pod: &PodOutcome| {
        let ends = match pod.runs {
            Runs::Yes => "itself",
            Runs::Unknown => "unknown",
            Runs::Perhaps | Runs::Never => "never",
        };
        html! {
            <li data-ends={ends}>
                <strong>{ pod.when(lang) }</strong>
                <span><b>{ &pod.namespace }{ "/" }{ &pod.pod }</b>{ " " }{ pod.because.join(" ") }</span>
            </li>
        }
    };
    let finding = |ends: &'static str, label: Label, sentences: &[String]| {
        html! {
            for sentence in sentences.iter().take(LISTED) {
                <li data-ends={ends}><strong>{ label.text(lang) }</strong><span>{ sentence }</span></li>
            }
        }
    };
    let notes = [vec![Label::Untouched.text(lang).into()], found.assumes.clone()].concat();
    html! {
        <div class="outcome" data-role="what-if">
            <h3>{ &found.sentence }</h3>
            <ul>
                { finding("never", Label::DataLoss, &found.data_loss) }
                { finding("never", Label::Blocked, &found.blockers) }
                { for found.pods.iter().take(LISTED).map(row) }
                { finding("unknown", Label::RunsUnknown, &found.unknown) }
            </ul>
            if found.pods.len() > LISTED {
                <p>{ words::more(found.pods.len() - LISTED, lang) }</p>
            }
            if !found.protect.is_empty() {
                <p>{ Label::Protect.text(lang) }</p>
                <pre>{ found.protect.join("\n") }</pre>
            }
            if let Some(rebind) = &found.rebind {
                <p>{ rebind }</p>
            }
            <p class="caption">{ notes.join(" ") }</p>
        </div>
    }
}
