//! What each figure implements, and the actions that the reader takes on it.
//!
//! The [parent module](super) defines the terms, such as *step*, *host*, *discovery* and *verdict*.

use super::clock::Clock;
use super::hint::Hint;
use super::motion::Cue;
use tsunagu_i18n::Lang;
use tsunagu_lessons::permalink::{LinkError, Moment};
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

/// A command for the figure's [`Clock`], which plays back simulated events. Unlike a click, it
/// cannot be undone, and is not reported as a [`FigureEvent`](super::FigureEvent).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Playback {
    /// Plays the events that led from the last click to its result.
    Start,
    /// Resumes playback, or restarts it if the clock is at its end.
    Play,
    Pause,
    /// Pauses at this moment.
    PauseAt(Moment),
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

/// The state of a figure. Its permalink must determine its picture and its verdict, except for
/// marks of what the reader has tried before.
pub(crate) trait State: Clone + 'static {
    /// A click on one of the figure's controls.
    type Click: Clone + PartialEq;
    /// A behavior that the reader can find in the figure. Discoveries can be made in any order.
    type Discovery: Copy + PartialEq;

    /// Whether a discovery still counts when the state no longer shows it, such as after a reset.
    const KEEPS_DISCOVERIES: bool = true;

    /// Whether the figure simulates a running system, in which a click takes effect at the current
    /// time of the [`Clock`]. Such a clock runs even under `prefers-reduced-motion`, and has no
    /// button that skips to the next event.
    const IS_LIVE: bool = false;

    /// The buttons of the toolbar, unless the figure [is small](State::is_small).
    const TOOLS: Tools = Tools::All;

    /// Returns whether this is a figure about one idea, whose toolbar has only Reset.
    fn is_small(&self) -> bool {
        false
    }

    /// Returns this state in the words of the book chapter, if the figure has such a wording.
    fn in_chapter_words(&self) -> Option<Self> {
        None
    }

    /// Returns the permalink code.
    fn permalink(&self) -> String;

    /// Returns the same figure in the state of a permalink body.
    fn restore(&self, body: &str) -> Result<Self, LinkError>;

    /// Returns the state that Reset leads to, given the one in which the figure opened.
    fn reset(&self, opening: &Self) -> Self {
        opening.clone()
    }

    /// Notes how far the clock has come, just before a click, an undo or a redo.
    fn interrupt(&mut self, _clock: &Clock) {}

    /// Applies a click, and computes all of its consequences at once, even those that take
    /// simulated time.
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

    /// Returns whether a discovery only prepares for later ones, for example by showing the normal
    /// case or a mistake. The hints skip it once the reader has made any later discovery.
    fn is_prelude(&self, _discovery: Self::Discovery) -> bool {
        false
    }

    /// Returns whether this state demonstrates a discovery. It should return `false` if the
    /// expected result occurred, but under settings in which it does not teach the intended point.
    fn shows(&self, discovery: Self::Discovery) -> bool;

    /// Returns the next action toward a discovery that this state does not show, or `None` if the
    /// reader would have to undo something first. Following these hints must eventually reach the
    /// discovery, and every discovery must be reachable from the opening state.
    fn hint(&self, discovery: Self::Discovery, lang: Lang) -> Option<Hint<Self::Click>>;

    /// Returns the hint that makes an unreachable discovery reachable again, or brings it closer:
    /// a [`Hint::setting`] if one setting is in the way. By default, it suggests Reset.
    fn restart_hint(&self, _discovery: Self::Discovery, lang: Lang) -> Hint<Self::Click> {
        Hint::reset(lang)
    }

    /// Returns the click that dropping an element stands for. The arguments are the values of its
    /// `data-drag` and of the target's `data-drop`.
    fn dropped(&self, _item: &str, _target: &str) -> Option<Self::Click> {
        None
    }

    /// Returns the clock of the events that can be played, positioned at the event that is shown.
    fn clock(&self) -> Option<Clock> {
        None
    }

    /// Returns the index of the [`Clock`] event at which playback starts after this click, or
    /// `None` to show the result of the click at once.
    fn plays_from(&self, _click: &Self::Click) -> Option<usize> {
        Some(0)
    }

    /// Moves the state to the [`Clock`] event with this index during playback. Only a figure whose
    /// permalink includes the playback position needs this. Other figures read the position from
    /// [`Context::clock`] when they render.
    fn seek(&mut self, _event: usize) {}

    /// Returns the animation of the last click or, during playback, of the clock's current event.
    /// During playback, cues are timed in milliseconds since the clock's first event.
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
    /// Called with the click when the reader uses a control. It is the same callback in every
    /// render.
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
    /// The picture and its controls. Nothing above a control may change size, because the control
    /// would move. Put a control below what it changes, so that the change is on screen whenever
    /// the control is.
    pub(crate) body: Html,
    /// The texts that explain the result of the last click. A figure that compares clusters has one
    /// for each cluster.
    pub(crate) verdicts: Vec<VerdictProps>,
    /// A few lines of terminal output that support the verdicts, if any. A command starts with `$`.
    pub(crate) evidence: Option<String>,
    /// The sentence that replaces the hints once everything has been discovered.
    pub(crate) takeaway: &'static str,
    /// Further output below the feedback. Its position depends on the length of the verdict, so it
    /// must have no control that changes the state.
    pub(crate) footer: Html,
}
