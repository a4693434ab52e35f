//! The frames of the last change, which of them the picture shows, and whether the reader has
//! paused there. A paused frame is called *held*.
//!
//! The page gets the final view at once, but plays the frames first. Until they end, the task shows
//! its checks as they were before the change.

use std::rc::Rc;
use tsunagu_protocol::Progress;
use tsunagu_protocol::picture::Frame;

#[derive(Clone, Default, PartialEq)]
pub(crate) struct Playback {
    pub(crate) frames: Rc<[Frame]>,
    pub(crate) position: Position,
    /// The progress before the change, which the task shows until the first playback ends.
    pub(super) earlier_progress: Option<Progress>,
}

/// What the picture shows.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(crate) enum Position {
    /// The current state of the cluster.
    #[default]
    Present,
    /// The frame with this index, until a timer moves on to the next.
    Playing(usize),
    /// The frame with this index, until the reader does something else.
    Held(usize),
}

impl Playback {
    /// Returns a playback that has already ended, so that its steps are listed but not played.
    pub(super) fn ended(frames: Rc<[Frame]>) -> Playback {
        Playback {
            frames,
            ..Playback::default()
        }
    }

    /// Returns the index of the frame that is shown, or `None` for the present.
    pub(crate) fn index(&self) -> Option<usize> {
        match self.position {
            Position::Present => None,
            Position::Playing(index) | Position::Held(index) => Some(index),
        }
    }

    pub(crate) fn frame(&self) -> Option<&Frame> {
        self.frames.get(self.index()?)
    }

    pub(crate) fn is_playing(&self) -> bool {
        matches!(self.position, Position::Playing(_))
    }

    pub(crate) fn is_held(&self) -> bool {
        matches!(self.position, Position::Held(_))
    }

    /// Returns whether the picture is marked as showing an earlier state, which it is while a frame
    /// is held or a change is played again. The first playback of a change is not marked, because
    /// the task does not show the result of the change until that playback ends.
    pub(crate) fn shows_past(&self) -> bool {
        self.is_held() || (self.is_playing() && !self.delays_progress())
    }

    /// Returns whether the task still shows the progress before the change.
    pub(crate) fn delays_progress(&self) -> bool {
        self.earlier_progress.is_some()
    }

    /// Returns the index of the next frame: `None` after the last one, and 0 from the present.
    pub(super) fn next_index(&self) -> Option<usize> {
        let next = self.index().map_or(0, |index| index + 1);
        (next < self.frames.len()).then_some(next)
    }

    /// Returns the index of the previous frame. The first frame is its own predecessor.
    pub(super) fn previous_index(&self) -> Option<usize> {
        match self.index() {
            Some(index) => Some(index.saturating_sub(1)),
            None => self.frames.len().checked_sub(1),
        }
    }
}
