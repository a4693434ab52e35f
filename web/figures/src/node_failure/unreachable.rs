//! The `unreachable` figure: a powered-off node and a partitioned node look the same in kubectl.
//! The reader picks the cluster in which to force the pod to move, and only then does the figure
//! reveal the real state of the machines.

use crate::figure::clock::Clock;
use crate::figure::motion::Cue;
use crate::figure::{Context, Figure, Hint, State, View, failure_props, figure, screen};
use crate::storage::{Column, Line, Orders, Script};
use std::rc::Rc;
use tsunagu_i18n::Lang;
use tsunagu_lessons::node_failure::unreachable::text::{self as messages, Discovery, Label};
use tsunagu_lessons::node_failure::unreachable::{
    self, Click, Cluster, FAILED_NODE, Frame, UserAction,
};
use tsunagu_lessons::permalink::LinkError;
use tsunagu_model::cluster::examples::Failure;
use tsunagu_ui::components::{Button, FileDisk, PodPicture, PodState, Pods, Writer};
use yew::prelude::*;

/// The interactive figure.
pub const FIGURE: Figure = figure!(
    unreachable::SLUG,
    Label::Title,
    Unreachable::new(Vec::new())
);

const POD: &str = "web-0";
const NODES: [(&str, Column); 2] = [("node-a", Column::Left), ("node-b", Column::Right)];

/// The reader's clicks, and the two clusters in the order of [`Failure::ALL`].
#[derive(Clone)]
struct Unreachable {
    clicks: Vec<Click>,
    clusters: [Rc<Cluster>; 2],
}

impl Unreachable {
    fn new(clicks: Vec<Click>) -> Unreachable {
        let clusters = Failure::ALL.map(|failure| Rc::new(Cluster::after(failure, &clicks)));
        Unreachable { clicks, clusters }
    }

    /// Returns the cluster that the reader acted on last.
    fn last(&self) -> Option<&Cluster> {
        Some(&self.clusters[self.clicks.last()?.0 as usize])
    }
}

impl State for Unreachable {
    type Click = Click;
    type Discovery = Discovery;

    const KEEPS_DISCOVERIES: bool = false;

    fn is_small(&self) -> bool {
        true
    }

    fn permalink(&self) -> String {
        unreachable::permalink(&self.clicks)
    }

    fn restore(&self, body: &str) -> Result<Unreachable, LinkError> {
        unreachable::parse_permalink(body).map(Unreachable::new)
    }

    fn apply(&mut self, click: Click) {
        self.clicks.push(click);
        self.clusters[click.0 as usize] = Rc::new(Cluster::after(click.0, &self.clicks));
    }

    fn outcome(&self) -> &'static str {
        match self.last() {
            Some(cluster) if cluster.is_damaged() => "concurrent-writers",
            _ => "ok",
        }
    }

    fn discoveries(&self) -> Vec<Discovery> {
        Discovery::ALL.to_vec()
    }

    fn shows(&self, discovery: Discovery) -> bool {
        self.clusters.iter().filter(|it| it.is_forced()).count() > discovery as usize
    }

    fn hint(&self, discovery: Discovery, lang: Lang) -> Option<Hint<Click>> {
        let failure = self.clusters.iter().find(|it| !it.is_forced())?.failure;
        Some(Hint::click((failure, UserAction::Force), discovery, lang))
    }

    fn clock(&self) -> Option<Clock> {
        clock(self.last()?)
    }

    fn motion(&self, playback: Option<&Clock>) -> Vec<Cue> {
        let Some((cluster, clock)) = self.last().zip(playback) else {
            return Vec::new();
        };
        let now = frame(cluster, playback);
        let (_, before) = cluster.frames[clock.event().saturating_sub(1)];
        let writers = Vec::from_iter(
            (0..2)
                .filter(|&node| now.running[node])
                .map(|node| (NODES[node].1, POD)),
        );
        let scope = format!("[data-failure={}]", cluster.failure.as_str());
        Script::playback(scope, clock, [before.attached, now.attached], &writers).finish()
    }

    fn view(&self, context: &Context<Click>) -> View {
        let (clock, lang) = (context.clock.as_ref(), context.lang);
        let clusters = self.clusters.iter().rev().map(|cluster| {
            let is_last = self.last().is_some_and(|it| it.failure == cluster.failure);
            Picture {
                cluster,
                playback: clock.filter(|_| is_last),
                is_covered: self.clicks.is_empty(),
                context,
            }
            .render()
        });
        View {
            class: "unreachable".into(),
            body: html! { <div class="clusters">{ for clusters }</div> },
            verdicts: vec![failure_props(messages::verdict(
                self.last(),
                in_progress(clock),
                lang,
            ))],
            takeaway: Label::Takeaway.text(lang),
            ..View::default()
        }
    }
}

/// Returns the clock of a cluster's forced move.
fn clock(cluster: &Cluster) -> Option<Clock> {
    let events = Vec::from_iter(cluster.frames.iter().map(|&(time, _)| time));
    cluster
        .is_forced()
        .then(|| Clock::compressed(&events).with_last_writes())
}

/// Returns the index of the frame that is shown, unless the move is over.
fn in_progress(clock: Option<&Clock>) -> Option<usize> {
    clock.filter(|it| !it.is_settled()).map(Clock::event)
}

fn frame(cluster: &Cluster, playback: Option<&Clock>) -> Frame {
    match playback {
        Some(clock) => cluster.frames[clock.event()].1,
        None => Frame::new(&cluster.world),
    }
}

/// Returns the file that the pods have written to a cluster's volume, up to the position of
/// `playback` or else to the end. Both pods have the same name, so each line is labeled with the
/// name of its writer's node.
pub(crate) fn orders(cluster: &Cluster, playback: Option<&Clock>) -> Orders {
    let [old, new] = [0, 1].map(|node| (Writer(node), NODES[node].0));
    let mut orders = Orders::default();
    (0..2).for_each(|_| orders.write(old.0, old.1));
    let clock = playback.cloned().or_else(|| clock(cluster));
    for event in clock.iter().flat_map(Clock::past_beats) {
        match cluster.frames[event].1.running {
            [true, true] => orders.collide([old, new]),
            [true, false] => orders.write(old.0, old.1),
            [false, true] => orders.write(new.0, new.1),
            [false, false] => {}
        }
    }
    orders
}

/// One cluster: its terminal, its machines and its button.
struct Picture<'a> {
    cluster: &'a Cluster,
    playback: Option<&'a Clock>,
    is_covered: bool,
    context: &'a Context<Click>,
}

impl Picture<'_> {
    fn render(&self) -> Html {
        let (cluster, lang) = (self.cluster, self.context.lang);
        let (name, frame) = (
            messages::name(cluster.failure, lang),
            frame(cluster, self.playback),
        );
        let is_ready = cluster
            .world
            .node(FAILED_NODE)
            .is_some_and(|node| node.is_ready());
        let node = if is_ready { "Ready" } else { "NotReady" };
        let kubectl = format!(
            "$ kubectl get nodes\nnode-a {node}\n$ kubectl get pods\n{POD} {}",
            frame.status
        );
        html! {
            <div class="cluster" role="group" aria-label={name} data-failure={cluster.failure.as_str()}>
                <strong>{ name }</strong>
                { screen(&kubectl) }
                <div class="stages">
                    if !self.is_covered {
                        <div class="volume">
                            <FileDisk {lang} volume="pv-1" file={orders(cluster, self.playback).file(lang)} large=true />
                        </div>
                        { for (0..2).map(|node| self.node(node, frame)) }
                    }
                    <p class={classes!("cover", (!self.is_covered).then_some("lifted"))}>
                        { Label::Covered.text(lang) }
                    </p>
                </div>
                { self.button("force", UserAction::Force, Label::Force) }
            </div>
        }
    }

    /// Renders a node, and its line to the volume.
    fn node(&self, index: usize, frame: Frame) -> Html {
        let ((name, to), lang) = (NODES[index], self.context.lang);
        let (attached, is_running) = (frame.attached[index], frame.running[index]);
        let state = attached
            .then_some("attached")
            .or(is_running.then_some("stale"));
        let pod = PodPicture {
            name: POD.into(),
            state: PodState::Using,
            writer: Some(Writer(index)),
        };
        let has_failed = index == FAILED_NODE.index();
        let problem = if is_running {
            Label::CutOff
        } else {
            Label::Off
        };
        html! {
            <>
                { Line { from: Column::Center, to, state, refusal: None }.render(name, lang) }
                <div class={classes!("node", to.class())} role="group" aria-label={name} data-term="node" data-node={name} data-attached={attached.to_string()}>
                    <b>{ name }</b>
                    <em>{ has_failed.then(|| problem.text(lang)) }</em>
                    <Pods {lang} pods={Vec::from_iter(is_running.then_some(pod))} {attached} />
                    if has_failed && self.cluster.failure == Failure::Network && !self.cluster.is_forced() {
                        { self.button("power-off", UserAction::PowerOff, Label::PowerOff) }
                    }
                </div>
            </>
        }
    }

    fn button(&self, action: &'static str, step: UserAction, label: Label) -> Html {
        let click = (self.cluster.failure, step);
        // Both choices are highlighted, so that the hint does not give away the answer.
        let suggested = self
            .context
            .next
            .is_some_and(|next| self.is_covered || next == click);
        let onclick = self.context.on_click.reform(move |()| click);
        html! { <Button {action} {suggested} {onclick}>{ label.text(self.context.lang) }</Button> }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::figure::exploration::Explorable;
    use messages::truth;
    use std::hash::Hash;
    use tsunagu_lessons::truth::Check;

    impl Explorable for Unreachable {
        fn clicks(&self, _: Option<&Clock>) -> Vec<Click> {
            let mut clicks = Vec::from(Failure::ALL.map(|failure| (failure, UserAction::Force)));
            if !self.clicks.is_empty() && !self.clusters[Failure::Network as usize].is_forced() {
                clicks.push((Failure::Network, UserAction::PowerOff));
            }
            clicks
        }

        fn situation(&self) -> impl Hash {
            let clusters = (self.clusters.each_ref())
                .map(|it| (it.is_forced(), Frame::new(&it.world).running));
            (clusters, self.last().map(|it| it.failure))
        }

        fn check_verdict(&self, clock: Option<&Clock>) -> Vec<Check> {
            vec![truth::check(self.last(), in_progress(clock))]
        }

        fn check_hint(&self, hint: &Hint<Click>, after: &Self) -> Option<Check> {
            hint.check::<Discovery, _>(&self.clicks, &after.clicks)
        }
    }
}
