//! The shared parts of the figures that draw a volume and its nodes: the file on the volume, the
//! line to a node, and the motion along it.
//!
//! The file is a list of food *orders*, to which pods append lines. The motion consists of
//! [`Cue`]s, which are single animations. Many of them move a small marker, called a [`Token`].

use crate::description::Description;
use crate::figure::clock::{BEAT, Clock};
use crate::figure::motion::{Cue, Direction, Token};
use tsunagu_i18n::{Lang, texts};
use tsunagu_ui::components::{File, Icon, Shape, Writer};
use yew::prelude::*;

/// A pod that writes to the file: the color in which its text is drawn, and its name.
type Author = (Writer, String);

texts! {
    /// The sample data that the pods write: food orders, one per line.
    enum Order {
        Tea: "お茶 2", "2 tea";
        Rice: "ご飯 1", "1 rice";
        Miso: "味噌 3", "3 miso";
        Tofu: "豆腐 1", "1 tofu";
        Soba: "そば 4", "4 soba";
    }
}

/// Returns the order with this index. The same few orders repeat.
pub(crate) fn order(index: usize, lang: Lang) -> &'static str {
    Order::ALL[index % Order::ALL.len()].text(lang)
}

/// The file that the pods of the lessons append their orders to.
#[derive(Debug, Default)]
pub(crate) struct Orders {
    /// The author of each order, and the author of a concurrent write that corrupted it, if any.
    writes: Vec<(Author, Option<Author>)>,
}

impl Orders {
    /// Returns a file with three orders that the pod `web` wrote before the figure opened.
    pub(crate) fn saved() -> Orders {
        let mut orders = Orders::default();
        (0..3).for_each(|_| orders.write(Writer(0), "web"));
        orders
    }

    /// Adds a line that starts with the writer's `name`.
    pub(crate) fn write(&mut self, writer: Writer, name: &str) {
        self.writes.push(((writer, name.into()), None));
    }

    /// Adds two concurrent writes, which garble each other.
    pub(crate) fn collide(&mut self, authors: [(Writer, &str); 2]) {
        let [first, second] = authors.map(|(writer, name)| (writer, name.into()));
        self.writes.push((first, Some(second)));
    }

    /// Returns whether two pods have written over each other.
    pub(crate) fn is_damaged(&self) -> bool {
        self.writes.iter().any(|(_, other)| other.is_some())
    }

    pub(crate) fn file(&self, lang: Lang) -> File {
        let mut orders = (0..).map(|index| order(index, lang));
        let mut line = |(writer, name): &Author| {
            (
                *writer,
                [name, orders.next().unwrap_or_default()].join(": "),
            )
        };
        let mut file = File::new("orders.txt");
        for (author, other) in &self.writes {
            let (writer, text) = line(author);
            match other {
                Some(other) => file.append_garbled([(writer, text), line(other)]),
                None => file.append(writer, text),
            }
        }
        file
    }
}

/// Returns the cues that strike out the lines of a file one after another, beginning at `start`
/// milliseconds. `disk` is the CSS selector of the disk that shows the file.
pub(crate) fn strike_out(start: u32, disk: &str) -> Vec<Cue> {
    const INTERVAL: u32 = 400;
    let intact = r#""color":"var(--tsunagu-pod)","textDecorationColor":"transparent""#;
    let strike = |line: u32| {
        let selector = format!("{disk} li:nth-child({}) del", line + 1);
        Cue::change_from(start + line * INTERVAL, selector, intact)
    };
    (0..File::VISIBLE_LINES as u32).map(strike).collect()
}

/// Returns the color for a pod, chosen by the number at the end of its name. `web-1` gets the first
/// color, as does a name without a number.
pub(crate) fn writer_of(pod: &str) -> Writer {
    let number = pod.rsplit('-').next().and_then(|it| it.parse().ok());
    Writer(number.map_or(0, |number: usize| number.saturating_sub(1)))
}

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
    /// The CSS class of the line: `attached`, `blocked` after a rejected attach, or `stale` while a
    /// pod may still use a volume that was force detached. With `None`, the line is invisible.
    pub(crate) state: Option<&'static str>,
    /// Why the last operation on this node was rejected, in a few words.
    pub(crate) refusal: Option<String>,
}

impl Line {
    /// Renders the line to the node of this name.
    pub(crate) fn render(self, node: &str, lang: Lang) -> Html {
        let description = match self.state {
            Some("attached") => Description::Attached,
            Some("stale") => Description::PossiblyInUse,
            _ => Description::NotAttached,
        };
        let (from, to) = (self.from.x(), self.to.x());
        let corner = |x: u8| html! { <circle cx={x.to_string()} cy="8" r="0.1" /> };
        html! {
            <div class={classes!("attachment", self.to.class(), self.state)}>
                { description.render(node, lang) }
                <svg class="line" viewBox="0 0 100 34" preserveAspectRatio="none" aria-hidden="true">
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

/// Builds the animation of one diagram as a sequence of steps, such as an attach and then a write.
/// Each step starts when the token of the previous step has arrived.
pub(crate) struct Script {
    /// The selector of the diagram.
    scope: String,
    now: u32,
    cues: Vec<Cue>,
}

impl Script {
    /// The time that a token takes between the volume and a node, in milliseconds.
    const TRIP: u32 = 420;
    /// The style of a node or a service that is not highlighted.
    const UNLIT: &str = r#""borderColor":"var(--tsunagu-border)","boxShadow":"none""#;

    pub(crate) fn new(scope: String) -> Script {
        Script {
            scope,
            now: 0,
            cues: Vec::new(),
        }
    }

    /// Creates the script for a clock's current event, in a diagram with two nodes.
    ///
    /// `attached` says whether the volume is attached to the `[left, right]` node, first before the
    /// event and then after it. `writers` has the node and the name of each pod that is writing.
    /// Until the next event, their data reaches the disk at the end of every [`BEAT`].
    pub(crate) fn playback(
        scope: String,
        clock: &Clock,
        attached: [[bool; 2]; 2],
        writers: &[(Column, &str)],
    ) -> Script {
        let mut script = Script::new(scope);
        for beat in clock.beats() {
            script.now = beat + BEAT - Script::TRIP;
            script.write(writers, 0);
        }
        script.now = clock.span(clock.event()).start;
        for (index, node) in [Column::Left, Column::Right].into_iter().enumerate() {
            match attached.map(|nodes| nodes[index]) {
                [false, true] => script.attach(node),
                [true, false] => script.detach(node),
                _ => {}
            }
        }
        script
    }

    /// A request travels from the element that matches one selector to another.
    pub(crate) fn send(&mut self, from: &str, to: &str) {
        let route = [self.select(from), self.select(to)];
        self.travel(&route, Token::Request, Direction::Forward);
    }

    /// A request travels from the `.caller` in an element to its `.service`, with the name of the
    /// `.call`. The service then lights up.
    pub(crate) fn call(&mut self, element: &str) {
        let [caller, call, service] =
            [".caller", ".call", ".service"].map(|it| format!("{element} {it}"));
        self.appear(&call);
        let descent = Cue::change_from(self.now, self.select(&call), r#""translate":"0 -1.2em""#);
        self.cues.push(descent.lasting(Script::TRIP));
        self.send(&caller, &service);
        self.change(&service, Script::UNLIT);
    }

    /// The elements that match each selector change gradually from its style, for `duration`
    /// milliseconds.
    pub(crate) fn grow(&mut self, duration: u32, changes: &[(&str, &'static str)]) {
        for &(selector, from) in changes {
            let cue = Cue::change_from(self.now, self.select(selector), from);
            self.cues.push(cue.lasting(duration));
        }
        self.now += duration;
    }

    /// An attach request travels to a node. The line then appears, and the node is highlighted.
    pub(crate) fn attach(&mut self, node: Column) {
        self.travel(&self.route(node, None), Token::Request, Direction::Forward);
        self.appear(&format!(".attachment.{} .line", node.class()));
        self.change(&format!(".node.{}", node.class()), Script::UNLIT);
    }

    /// A rejected request travels to a node and bounces back, and the reason appears.
    pub(crate) fn reject(&mut self, node: Column) {
        self.travel(&self.route(node, None), Token::Rejected, Direction::Bounce);
        self.appear(".refusal");
    }

    /// A token travels back from a node to the volume.
    pub(crate) fn detach(&mut self, node: Column) {
        self.travel(&self.route(node, None), Token::Request, Direction::Backward);
    }

    /// Keeps a pod drawn as waiting until the previous step has ended, and then draws it as
    /// running.
    pub(crate) fn start(&mut self, pod: &str) {
        let waiting = r#""color":"var(--tsunagu-text-muted)","borderStyle":"dashed""#;
        self.change(&format!("[data-pod='{pod}']"), waiting);
        self.appear(&format!("[data-pod='{pod}'] .icon"));
    }

    /// These pods send data to the volume at the same time, and then the last `lines` lines of the
    /// file appear.
    pub(crate) fn write(&mut self, pods: &[(Column, &str)], lines: usize) {
        let start = self.now;
        for &(node, pod) in pods {
            self.now = start;
            self.travel(
                &self.route(node, Some(pod)),
                Token::Data,
                Direction::Backward,
            );
        }
        if lines > 0 {
            self.appear(&format!(".file li:nth-last-child(-n + {lines})"));
        }
    }

    /// Data travels from the volume to a pod.
    pub(crate) fn read(&mut self, node: Column, pod: &str) {
        self.travel(
            &self.route(node, Some(pod)),
            Token::Data,
            Direction::Forward,
        );
    }

    /// Hides the matching elements until the previous step has ended.
    pub(crate) fn appear(&mut self, selector: &str) {
        self.cues.push(Cue::appear(self.now, self.select(selector)));
    }

    fn change(&mut self, selector: &str, from: &'static str) {
        self.cues
            .push(Cue::change_from(self.now, self.select(selector), from));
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
        let pod = pod.map(|pod| format!(".node.{} [data-pod='{pod}']", node.class()));
        let stops = [".file-disk".to_owned(), line].into_iter().chain(pod);
        stops.map(|stop| self.select(&stop)).collect()
    }

    fn select(&self, selector: &str) -> String {
        format!("{} {selector}", self.scope)
    }
}
