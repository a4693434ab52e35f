//! The line from a volume to a node, and the motion along it. The `volumes` and `rollout` figures
//! draw both.

use crate::figure::motion::{Cue, Direction, Token};
use tsunagu_ui::components::{Icon, Shape};
use yew::prelude::*;

/// A horizontal position in a diagram with two nodes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Column {
    Left,
    Center,
    Right,
}

impl Column {
    pub(crate) const fn class(self) -> &'static str {
        match self {
            Column::Left => "left",
            Column::Center => "center",
            Column::Right => "right",
        }
    }

    /// Returns the position as a percentage of the width.
    const fn x(self) -> u8 {
        match self {
            Column::Left => 24,
            Column::Center => 50,
            Column::Right => 76,
        }
    }
}

/// The line from a volume to a node.
pub(crate) struct Line {
    /// The position of the volume.
    pub(crate) from: Column,
    /// The position of the node.
    pub(crate) to: Column,
    /// `attached`, `blocked` by a rejected attach, or `stale` while a pod may still use a volume
    /// that was force detached. Without a state, the line is invisible.
    pub(crate) state: Option<&'static str>,
    /// Why the last operation on this node was rejected, in a few words.
    pub(crate) refusal: Option<String>,
}

impl Line {
    pub(crate) fn render(self) -> Html {
        let (from, to) = (self.from.x(), self.to.x());
        let corner = |x: u8| html! { <circle cx={x.to_string()} cy="8" r="0.1" /> };
        html! {
            <div class={classes!("attachment", self.to.class(), self.state)} aria-hidden="true">
                <svg class="line" viewBox="0 0 100 34" preserveAspectRatio="none">
                    <path d={format!("M{from} 0V8H{to}V34")} />
                    { corner(from) }{ corner(to) }
                </svg>
                <span class="port">
                    if let Some(refusal) = self.refusal {
                        <span class="refusal"><Icon shape={Shape::Cross} />{ refusal }</span>
                    }
                </span>
            </div>
        }
    }
}

/// Builds the cues for one diagram. Each step starts when the one before it has arrived.
pub(crate) struct Script {
    /// The selector of the diagram.
    scope: String,
    now: u32,
    cues: Vec<Cue>,
}

impl Script {
    /// The time that a token takes between the volume and a node, in milliseconds.
    const TRIP: u32 = 520;

    pub(crate) fn new(scope: String) -> Script {
        Script {
            scope,
            now: 0,
            cues: Vec::new(),
        }
    }

    /// The PVC's request travels to the place of the volume, which then appears.
    pub(crate) fn provision(&mut self) {
        let route = [self.select(".claim b"), self.select(".disk")];
        self.travel(&route, Token::Request, Direction::Forward);
        self.appear(".disk .body");
    }

    /// An attach travels to a node, and connects.
    pub(crate) fn attach(&mut self, node: Column) {
        self.travel(&self.route(node, None), Token::Request, Direction::Forward);
        self.appear(&format!(".attachment.{} .line", node.class()));
    }

    /// An operation travels to a node, and bounces off its reason.
    pub(crate) fn reject(&mut self, node: Column) {
        self.travel(&self.route(node, None), Token::Rejected, Direction::Bounce);
        self.appear(".refusal");
    }

    /// The volume comes back from a node.
    pub(crate) fn detach(&mut self, node: Column) {
        self.travel(&self.route(node, None), Token::Request, Direction::Backward);
    }

    /// Makes the matching elements appear now.
    pub(crate) fn appear(&mut self, selector: &str) {
        self.cues.push(Cue::appear(self.now, self.select(selector)));
    }

    /// The pods take turns to write to the volume or, with [`Direction::Forward`], to read it. Each
    /// pod is given by its node, its name and the token for its data. Later steps start once every
    /// pod has had a turn.
    pub(crate) fn transfer(&mut self, pods: &[(Column, &str, Token)], direction: Direction) {
        const TURNS: u32 = 3;
        const PERIOD: u32 = 900;
        let start = self.now + 200;
        for (index, &(node, pod, token)) in (0..).zip(pods) {
            let route = self.route(node, Some(pod));
            let first = start + index * PERIOD / pods.len() as u32;
            let turn = |turn| Cue::travel(first + turn * PERIOD, PERIOD, token, &route, direction);
            self.cues.extend((0..TURNS).map(turn));
            self.now = first + PERIOD;
        }
    }

    pub(crate) fn finish(self) -> Vec<Cue> {
        self.cues
    }

    fn travel(&mut self, route: &[String], token: Token, direction: Direction) {
        let duration = match direction {
            Direction::Bounce => Script::TRIP * 3 / 2,
            _ => Script::TRIP,
        };
        let cue = Cue::travel(self.now, duration, token, route, direction);
        self.now = cue.arrival();
        self.cues.push(cue);
    }

    /// Returns the route from the volume to a node, or to a pod on it.
    fn route(&self, node: Column, pod: Option<&str>) -> Vec<String> {
        let line = format!(".attachment.{} :is(circle, .port)", node.class());
        let pod = pod.map(|pod| format!("[data-pod='{pod}']"));
        let stops = [".disk".to_owned(), line].into_iter().chain(pod);
        stops.map(|stop| self.select(&stop)).collect()
    }

    fn select(&self, selector: &str) -> String {
        format!("{} {selector}", self.scope)
    }
}
