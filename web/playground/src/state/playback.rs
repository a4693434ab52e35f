//! The steps of the last change, and how far they have been played.

use std::rc::Rc;
use tsunagu_protocol::Progress;
use tsunagu_protocol::picture::Frame;

#[derive(Clone, Default, PartialEq)]
pub(crate) struct Playback {
    pub(crate) frames: Rc<[Frame]>,
    /// The index of the frame that is shown, or `None` for the current state.
    pub(crate) position: Option<usize>,
    /// What the task shows until the reader has seen why it changes.
    pub(super) earlier_progress: Option<Progress>,
}

impl Playback {
    /// Returns steps that are only listed.
    pub(super) fn ended(frames: Rc<[Frame]>) -> Playback {
        Playback {
            frames,
            ..Playback::default()
        }
    }

    pub(crate) fn frame(&self) -> Option<&Frame> {
        self.frames.get(self.position?)
    }

    pub(crate) fn is_playing(&self) -> bool {
        self.position.is_some()
    }

    /// Returns whether the task still shows the progress before the change.
    pub(crate) fn holds_progress(&self) -> bool {
        self.earlier_progress.is_some()
    }

    /// Returns the index of the frame after the one that is shown, if there is one.
    pub(super) fn next_position(&self) -> Option<usize> {
        Some(self.position? + 1).filter(|next| *next < self.frames.len())
    }
}
