//! The drawing of the `request-path` figure: the parts of the shop's cluster, the wires between
//! them, and the requests that travel along the wires.

use super::term;
use crate::description::Description;
use crate::figure::motion::{Cue, Direction, Token};
use crate::parts::{PowerSwitch, Source};
use crate::storage::{order, writer_of};
use std::ops::Range;
use tsunagu_i18n::Lang;
use tsunagu_i18n::template::list;
use tsunagu_lessons::outage::request_path::{Tally, Tick};
use tsunagu_lessons::outage::shop::{Part, PodState, ShopPod, Status};
use tsunagu_lessons::outage::text::request_path::{self as messages, Label};
use tsunagu_ui::components::{File, FileDisk, Icon, Shape, Writer};
use tsunagu_ui::visually_hidden;
use yew::prelude::*;

/// A point of the drawing: a percentage of its width, and sixteenths of a rem from its top.
/// `drawing.css` places the parts on the same scale.
type Point = (u16, u16);

/// The height of the drawing, in sixteenths of a rem.
const HEIGHT: u16 = 398;

/// The color of customers' orders in the drawing. It is used for the wires that carry them, the
/// icons that move along those wires, and the line that each order adds to the file on the shop's
/// volume.
pub(super) const ORDERS: Writer = Writer(0);

/// What travels along a wire.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Stream {
    Orders,
    Applies,
}

/// A wire into a part. A request takes one tick to travel along it.
struct Wire {
    stream: Stream,
    /// The part that the wire comes from, or `None` for the source of the stream.
    from: Option<Part>,
    to: Part,
    points: &'static [Point],
}

impl Wire {
    const fn new(stream: Stream, from: Option<Part>, to: Part, points: &'static [Point]) -> Wire {
        Wire {
            stream,
            from,
            to,
            points,
        }
    }
}

const WIRES: [Wire; 11] = {
    use Part::{LoadBalancer, M1, M2, M3, NodeB1, NodeB2, Storage, Vpn};
    use Stream::{Applies, Orders};
    [
        Wire::new(Orders, None, LoadBalancer, &[(31, 42), (31, 66)]),
        Wire::new(Orders, Some(LoadBalancer), Vpn, &[(31, 102), (31, 182)]),
        Wire::new(
            Orders,
            Some(Vpn),
            NodeB1,
            &[(31, 214), (31, 234), (17, 234), (17, 246)],
        ),
        Wire::new(
            Orders,
            Some(Vpn),
            NodeB2,
            &[(31, 214), (31, 234), (47, 234), (47, 246)],
        ),
        Wire::new(
            Orders,
            Some(NodeB1),
            Storage,
            &[(17, 290), (17, 304), (31, 304), (31, 314)],
        ),
        Wire::new(
            Orders,
            Some(NodeB2),
            Storage,
            &[(47, 290), (47, 304), (31, 304), (31, 314)],
        ),
        Wire::new(Applies, None, LoadBalancer, &[(76, 42), (76, 66)]),
        Wire::new(
            Applies,
            Some(LoadBalancer),
            M1,
            &[(76, 102), (76, 112), (64, 112), (64, 122)],
        ),
        Wire::new(
            Applies,
            Some(LoadBalancer),
            M2,
            &[(76, 102), (76, 112), (88, 112), (88, 122)],
        ),
        Wire::new(Applies, Some(LoadBalancer), Vpn, &[(76, 102), (76, 182)]),
        Wire::new(Applies, Some(Vpn), M3, &[(76, 214), (76, 246)]),
    ]
};

/// What happens on a wire.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Traffic {
    /// No request takes the wire.
    Idle,
    /// Requests get past the part at the end of the wire.
    Flowing,
    /// Requests fail at the part at the end of the wire.
    Blocked,
}

impl Wire {
    fn traffic(&self, status: &Status) -> Traffic {
        match self.stream {
            Stream::Orders => self.order_traffic(status),
            Stream::Applies => self.apply_traffic(status),
        }
    }

    fn order_traffic(&self, status: &Status) -> Traffic {
        let mut from = None;
        for to in status.order_path() {
            let is_blocked = status.obstacle() == Some(to);
            match ((from, to) == (self.from, self.to), is_blocked) {
                (true, true) => return Traffic::Blocked,
                (true, false) => return Traffic::Flowing,
                (false, true) => break,
                (false, false) => from = Some(to),
            }
        }
        Traffic::Idle
    }

    /// A member outside the quorum does not fail a write, so long as there is a quorum.
    fn apply_traffic(&self, status: &Status) -> Traffic {
        let sets_out = |from| status.is_on(Part::LoadBalancer) && status.is_on(from);
        let gets_past = match self.to {
            Part::LoadBalancer => status.is_on(self.to),
            Part::Vpn if status.has_quorum() => status.is_in_quorum(Part::M3),
            Part::Vpn => status.is_on(self.to),
            member => status.is_in_quorum(member),
        };
        if !self.from.is_none_or(sets_out) {
            Traffic::Idle
        } else if gets_past {
            Traffic::Flowing
        } else if status.has_api() {
            Traffic::Idle
        } else {
            Traffic::Blocked
        }
    }
}

/// Returns the animations of one [`Tick`]: a request travels along each wire that has traffic.
/// `span` is when the tick plays, in milliseconds of playback.
pub(super) fn cues(status: &Status, span: Range<u32>) -> Vec<Cue> {
    let cue = |(index, wire): (usize, &Wire)| {
        let (token, direction) = match (wire.traffic(status), wire.stream) {
            (Traffic::Idle, _) => return None,
            (Traffic::Blocked, _) => (Token::Rejected, Direction::Bounce),
            (Traffic::Flowing, Stream::Orders) => (Token::Data, Direction::Forward),
            (Traffic::Flowing, Stream::Applies) => (Token::Request, Direction::Forward),
        };
        let route = [format!("[data-wire='{index}'] circle")];
        let duration = span.end - span.start;
        Some(Cue::travel(span.start, duration, token, &route, direction))
    };
    WIRES.iter().enumerate().filter_map(cue).collect()
}

/// The inputs for rendering the drawing.
pub(super) struct Drawing<'a> {
    pub(super) tick: &'a Tick,
    pub(super) lang: Lang,
    /// The part that the hint leads to.
    pub(super) suggested: Option<Part>,
    pub(super) on_switch: Callback<Part>,
}

impl Drawing<'_> {
    pub(super) fn render(&self) -> Html {
        let (Tick { status, .. }, lang) = (self.tick, self.lang);
        html! {
            <div class="drawing">
                { self.source("orders", Label::Orders.text(lang), self.tick.orders, status.is_served()) }
                { self.source("applies", "kubectl apply", self.tick.applies, status.has_api()) }
                <p class="site" data-site="a" data-term="site" aria-hidden="true">{ Label::SiteA.text(lang) }</p>
                <p class="site" data-site="b" data-term="site" aria-hidden="true">{ Label::SiteB.text(lang) }</p>
                { self.wires() }
                { self.switch(Part::LoadBalancer, Html::default()) }
                { for [Part::M1, Part::M2].map(|member| self.member(member)) }
                { self.switch(Part::Vpn, Html::default()) }
                { for Part::NODES.iter().zip(&status.pods).map(|(&node, pod)| self.node(node, pod.as_ref())) }
                { self.member(Part::M3) }
                <FileDisk {lang} volume={Some(AttrValue::from(""))} file={self.file()} />
                { self.switch(Part::Storage, Html::default()) }
            </div>
        }
    }

    /// Renders the source of a stream, with the number of its requests that have succeeded and failed.
    fn source(&self, slug: &'static str, name: &str, tally: Tally, flows: bool) -> Html {
        let counts = [
            (Label::Succeeded.text(self.lang), tally.succeeded),
            (Label::Failed.text(self.lang), tally.failed),
        ];
        let source = Source {
            slug,
            name,
            flows,
            counts,
        };
        source.render(Html::default())
    }

    fn wires(&self) -> Html {
        let wire = |(index, wire): (usize, &Wire)| {
            let class = match (wire.traffic(&self.tick.status), wire.stream) {
                (Traffic::Idle, _) => "idle",
                (Traffic::Blocked, _) => "blocked",
                (Traffic::Flowing, Stream::Orders) => "orders",
                (Traffic::Flowing, Stream::Applies) => "applies",
            };
            let points = Vec::from_iter(wire.points.iter().map(|(x, y)| format!("{x},{y}")));
            // A token measures its route by these circles.
            let corner =
                |(x, y): &Point| html! { <circle cx={x.to_string()} cy={y.to_string()} r="0.1" /> };
            let element = html! {
                <g key={index} {class} data-wire={index.to_string()}>
                    <polyline points={points.join(" ")} />
                    { for wire.points.iter().map(corner) }
                </g>
            };
            (class != "idle", element)
        };
        // Wires share their ends, so those with traffic are drawn last.
        let mut wires = Vec::from_iter(WIRES.iter().enumerate().map(wire));
        wires.sort_by_key(|&(has_traffic, _)| has_traffic);
        html! {
            <svg class="wires" viewBox={format!("0 0 100 {HEIGHT}")} preserveAspectRatio="none" aria-hidden="true">
                { for wires.into_iter().map(|(_, element)| element) }
            </svg>
        }
    }

    fn member(&self, member: Part) -> Html {
        let status = &self.tick.status;
        let note = if status.is_on(member) && !status.is_in_quorum(member) {
            html! { <small class="isolated">{ Label::Isolated.text(self.lang) }</small> }
        } else {
            html! { <small>{ "etcd" }</small> }
        };
        self.switch(member, note)
    }

    fn node(&self, node: Part, pod: Option<&ShopPod>) -> Html {
        let Some(ShopPod { name, state, .. }) = pod else {
            return self.switch(
                node,
                html! { <small>{ Label::NoPod.text(self.lang) }</small> },
            );
        };
        let (shape, label) = match state {
            PodState::Evicted | PodState::Stopped => (Shape::Cross, Label::PodStopped),
            PodState::Starting => (Shape::Clock, Label::PodStarting),
            PodState::NotReady => (Shape::Question, Label::PodNotReady),
            PodState::Ready => (Shape::Check, Label::PodReady),
        };
        let pod = html! {
            <span
                data-term="pod"
                data-pod={name.to_string()}
                data-state={<&str>::from(state)}
                data-writer={writer_of(name.as_str()).attribute()}
            >
                <Icon {shape} />{ name.as_str() }{ visually_hidden(label.text(self.lang)) }
            </span>
        };
        self.switch(node, pod)
    }

    /// Renders a part as a switch, with `content` below its name.
    fn switch(&self, part: Part, content: Html) -> Html {
        let mut data = vec![("data-part", part.as_str().into())];
        data.extend(term(part).map(|term| ("data-term", term.into())));
        html! {
            <PowerSwitch
                name={messages::part(part, self.lang)}
                is_on={self.tick.status.is_on(part)}
                suggested={self.suggested == Some(part)}
                {data}
                onclick={self.on_switch.reform(move |()| part)}
            >
                { content }
                { self.location(part) }
            </PowerSwitch>
        }
    }

    /// Tells a screen reader in which site a part is drawn.
    fn location(&self, part: Part) -> Html {
        let lang = self.lang;
        let (site_a, site_b) = (Label::SiteA.text(lang), Label::SiteB.text(lang));
        match part {
            Part::LoadBalancer | Part::M1 | Part::M2 => Description::Location.render(site_a, lang),
            Part::Vpn => Description::Links.render(&list(&[site_a, site_b], lang), lang),
            Part::NodeB1 | Part::NodeB2 | Part::M3 | Part::Storage => {
                Description::Location.render(site_b, lang)
            }
        }
    }

    /// Returns the last orders that have reached the disk.
    fn file(&self) -> File {
        /// The number of orders that the shop has taken before the figure opens.
        const EARLIER_ORDERS: usize = 100;
        let count = EARLIER_ORDERS + self.tick.orders.succeeded;
        let mut file = File::new("orders.txt");
        for index in count - File::VISIBLE_LINES..count {
            let line = format!("#{}: {}", index + 1, order(index, self.lang));
            file.append(ORDERS, line);
        }
        file
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use Part::{LoadBalancer, M1, M2, M3, NodeB1, Storage, Vpn};
    use tsunagu_lessons::outage::request_path::Run;

    /// Returns the parts at which a stream fails, once these parts have been switched.
    fn blocked_at(stream: Stream, parts: &[Part]) -> Vec<Part> {
        let run = Run::after(parts);
        let wires = WIRES.iter().filter(|wire| wire.stream == stream);
        let blocked = wires.filter(|wire| wire.traffic(run.result()) == Traffic::Blocked);
        blocked.map(|wire| wire.to).collect()
    }

    #[test]
    fn orders_stop_at_the_first_part_that_is_down() {
        assert_eq!(blocked_at(Stream::Orders, &[M1, M2]), []);
        assert_eq!(blocked_at(Stream::Orders, &[Storage, Vpn]), [Vpn]);
        assert_eq!(blocked_at(Stream::Orders, &[M1, M2, NodeB1]), [NodeB1]);
        assert_eq!(blocked_at(Stream::Orders, &[NodeB1, Storage]), [Storage]);
    }

    #[test]
    fn an_apply_is_drawn_as_failing_only_if_kubectl_fails() {
        assert_eq!(blocked_at(Stream::Applies, &[M3, Vpn]), []);
        assert_eq!(blocked_at(Stream::Applies, &[M1, M2]), [M1, M2, M3]);
        assert_eq!(blocked_at(Stream::Applies, &[M1, Vpn]), [M1, M2, Vpn]);
        assert_eq!(blocked_at(Stream::Applies, &[LoadBalancer]), [LoadBalancer]);
    }
}
