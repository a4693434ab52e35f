//! What each figure implements, and the actions that the reader takes on it.

use super::clock::Clock;
use super::hint::Hint;
use super::motion::Cue;
use tsunagu_i18n::Lang;
use tsunagu_lessons::permalink::LinkError;
use tsunagu_ui::components::{Tools, VerdictProps};
use yew::prelude::*;

/// A button of the toolbar.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Tool {
    Undo,
    Redo,
    /// Starts again, as a step that can be undone. See [`State::reset`].
    Reset,
}

/// A movement of the clock. It is not a step: it cannot be undone, and the host is not told.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Playback {
    /// Plays how the last click has led to its result.
    Start,
    /// Plays on or, at the end, from the beginning.
    Play,
    Pause,
    /// Plays for this many milliseconds.
    Advance(u32),
    /// Jumps to the next event or, at the end, to the first.
    Next,
}

/// Something that the reader does in a figure whose controls send clicks of type `C`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Action<C> {
    Click(C),
    Tool(Tool),
    Playback(Playback),
}

/// The state of a figure. Its permalink must determine everything but notes on earlier clicks.
pub(crate) trait State: Clone + 'static {
    /// A click on one of the figure's controls.
    type Click: Clone + PartialEq;
    /// Something to find out in the figure. The reader can do so in any order.
    type Discovery: Copy + PartialEq;

    /// Whether a discovery lasts after the state has stopped showing it, as after a reset.
    const KEEPS_DISCOVERIES: bool = true;

    /// Whether the figure is a running system, in which a click happens at the time on the clock.
    /// Its clock runs with reduced motion too, and has no button that skips to the next event.
    const IS_LIVE: bool = false;

    /// The buttons of the toolbar, unless the figure [is small](State::is_small).
    const TOOLS: Tools = Tools::All;

    /// Returns whether this is a figure about one idea, whose toolbar has only Reset.
    fn is_small(&self) -> bool {
        false
    }

    /// Returns the permalink code.
    fn permalink(&self) -> String;

    /// Returns the same figure in the state of a permalink body.
    fn restore(&self, body: &str) -> Result<Self, LinkError>;

    /// Returns the state that Reset leads to, given the one in which the figure opened.
    fn reset(&self, opening: &Self) -> Self {
        opening.clone()
    }

    /// Applies a click, including everything that follows from it in time.
    fn apply(&mut self, click: Self::Click);

    /// Returns whether a click moves a slider. Consecutive moves of one slider are one undo step.
    fn is_slide(_click: &Self::Click) -> bool {
        false
    }

    /// Returns `ok`, the slug of the rule that rejected the last click, or a figure-specific slug.
    fn outcome(&self) -> &'static str;

    /// Returns what there is to discover, in the order in which the hints teach it. There are at
    /// most 32, and the opening state shows none.
    fn discoveries(&self) -> Vec<Self::Discovery>;

    /// Returns whether a discovery only prepares for the later ones, as a usual case or a mistake
    /// does. A reader who has made a later one is ahead, and no hint leads back to it.
    fn is_prelude(&self, _discovery: Self::Discovery) -> bool {
        false
    }

    /// Returns whether this state shows a discovery, under settings in which it makes its point.
    fn shows(&self, discovery: Self::Discovery) -> bool;

    /// Returns the next action toward a discovery that this state does not show, or `None` if the
    /// reader would have to take something back to get there. Repeating the action must reach the
    /// discovery, and every discovery must be within reach of the opening state.
    fn hint(&self, discovery: Self::Discovery, lang: Lang) -> Option<Hint<Self::Click>>;

    /// Returns the new start that brings a discovery within reach again.
    fn restart_hint(&self, _discovery: Self::Discovery, lang: Lang) -> Hint<Self::Click> {
        Hint::reset(lang)
    }

    /// Returns the click that dropping an element stands for. The arguments are the values of its
    /// `data-drag` and of the target's `data-drop`.
    fn dropped(&self, _item: &str, _target: &str) -> Option<Self::Click> {
        None
    }

    /// Returns the events that can be played, with the clock at rest on the one that is shown.
    fn clock(&self) -> Option<Clock> {
        None
    }

    /// Returns the event from which to play after this click, or `None` to show its result at once.
    fn plays_from(&self, _click: &Self::Click) -> Option<usize> {
        Some(0)
    }

    /// Goes to an event of the clock. Only a figure whose permalink holds the time needs this; the
    /// others draw from [`Context::clock`].
    fn seek(&mut self, _event: usize) {}

    /// Returns the animation of the last click or, during playback, of the clock's current event.
    /// In that case, the times of the cues are positions of the clock.
    fn motion(&self, _playback: Option<&Clock>) -> Vec<Cue> {
        Vec::new()
    }

    /// Renders the state.
    fn view(&self, context: &Context<Self::Click>) -> View;
}

/// What a figure needs to render its controls.
pub(crate) struct Context<C> {
    pub(crate) lang: Lang,
    /// The click whose control is highlighted as the suggestion.
    pub(crate) next: Option<C>,
    /// The same callback in every render.
    pub(crate) on_click: Callback<C>,
    /// How far the playback of [`State::clock`] has come.
    pub(crate) clock: Option<Clock>,
}

/// The parts that a figure renders for its state, from top to bottom.
#[derive(Default)]
pub(crate) struct View {
    /// The classes that scope the figure's styles.
    pub(crate) class: Classes,
    /// Additional `data-*` attributes of the root element. `None` omits one.
    pub(crate) data: Vec<(&'static str, Option<AttrValue>)>,
    /// The picture and its controls. Nothing may change its size above a control. A control goes
    /// below what it changes, which is then on the screen whenever the control is.
    pub(crate) body: Html,
    /// The result of the last click. A figure that compares clusters has one for each.
    pub(crate) verdicts: Vec<VerdictProps>,
    /// The few lines of a terminal that prove it, if any. A command starts with `$`.
    pub(crate) evidence: Option<String>,
    /// The sentence that replaces the hints once everything has been discovered.
    pub(crate) takeaway: &'static str,
    /// Further output. It moves with the length of the verdict, so nothing in it changes the state.
    pub(crate) footer: Html,
}
