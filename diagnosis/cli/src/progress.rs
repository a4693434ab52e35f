//! Shows a spinner on standard error while a command takes more than a second.

use indicatif::{ProgressBar, ProgressDrawTarget, ProgressStyle};
use std::io::{self, IsTerminal};
use std::sync::LazyLock;
use std::sync::mpsc::{self, RecvTimeoutError};
use std::thread;
use std::time::{Duration, Instant};

/// How long a command runs before the spinner appears.
const DELAY: Duration = Duration::from_secs(1);
const TICK_INTERVAL: Duration = Duration::from_millis(100);

/// When the first stage started. The delay applies to all stages together.
static START: LazyLock<Instant> = LazyLock::new(Instant::now);

/// A stage of a command. The spinner is erased when this is dropped.
#[must_use = "the stage ends when this is dropped"]
pub(crate) struct Stage(Option<Spinner>);

struct Spinner {
    /// Dropping this stops the thread.
    stop: mpsc::Sender<()>,
    thread: thread::JoinHandle<()>,
}

/// Starts a stage. Nothing is shown unless standard error is a terminal.
pub(crate) fn stage(message: impl Into<String>) -> Stage {
    if !io::stderr().is_terminal() {
        return Stage(None);
    }
    let message = message.into();
    let (stop, stopped) = mpsc::channel();
    let thread = thread::spawn(move || {
        let bar = ProgressBar::hidden().with_message(message);
        if let Ok(style) = ProgressStyle::with_template("{spinner} {elapsed} {wide_msg}") {
            bar.set_style(style);
        }
        let mut timeout = DELAY.saturating_sub(START.elapsed()).max(TICK_INTERVAL);
        while stopped.recv_timeout(timeout) == Err(RecvTimeoutError::Timeout) {
            if bar.is_hidden() {
                bar.set_draw_target(ProgressDrawTarget::stderr());
            }
            bar.tick();
            timeout = TICK_INTERVAL;
        }
        bar.finish_and_clear();
    });
    Stage(Some(Spinner { stop, thread }))
}

/// Runs `work` as a stage.
pub(crate) fn during<T>(message: &str, work: impl FnOnce() -> T) -> T {
    let _stage = stage(message);
    work()
}

impl Drop for Stage {
    fn drop(&mut self) {
        if let Some(Spinner { stop, thread }) = self.0.take() {
            drop(stop);
            let _ = thread.join();
        }
    }
}
