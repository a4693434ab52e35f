//! Runs requests in the engine's web worker.
//!
//! The messages have gloo's encoding. Its `WorkerBridge` is not used, because that can neither
//! terminate a worker that is busy nor report one that has failed.

use crate::state::Signal;
use gloo::events::EventListener;
use gloo::timers::callback::Interval;
use gloo::worker::{Codec, Postcard};
use js_sys::{Error, Function, Promise};
use std::cell::{OnceCell, RefCell};
use std::rc::Rc;
use tsunagu_protocol::{Reply, Request};
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::JsFuture;
use web_sys::{MessageEvent, Worker};
use yew::Callback;
use yew::platform::spawn_local;

/// The interval between [`Signal::Tick`]s, in milliseconds.
pub(crate) const TICK: u32 = 250;

/// The connection to a worker, which exists from the moment that the worker starts to download.
/// Dropping it terminates the worker, and no further [`Signal`] is emitted.
pub(crate) struct Connection {
    signal: Callback<Signal>,
    worker: OnceCell<RunningWorker>,
    /// The message listener and the tick timer of the running request.
    listeners: RefCell<Option<(EventListener, Interval)>>,
}

struct RunningWorker(Worker);

impl Drop for RunningWorker {
    fn drop(&mut self) {
        self.0.terminate();
    }
}

impl Connection {
    /// Starts a worker by calling `start`, which is [`crate::PlaygroundProps::start_engine`]. The
    /// first signal says whether the worker has loaded.
    pub(crate) fn open(start: Option<Function>, signal: Callback<Signal>) -> Rc<Connection> {
        let connection = Rc::new(Connection {
            signal,
            worker: OnceCell::new(),
            listeners: RefCell::default(),
        });
        let started = start.and_then(|start| start.call0(&JsValue::NULL).ok());
        let started = JsFuture::from(Promise::resolve(&started.unwrap_or_default()));
        let this = Rc::downgrade(&connection);
        spawn_local(async move {
            let worker = started
                .await
                .map(|worker| RunningWorker(worker.unchecked_into()));
            let Some(this) = this.upgrade() else { return };
            this.signal.emit(match worker {
                Ok(worker) => {
                    this.worker.get_or_init(|| worker);
                    Signal::Started
                }
                Err(error) => Signal::NotLoaded(error.unchecked_into::<Error>().message().into()),
            });
        });
        connection
    }

    /// Sends a request to a worker that has started and is not busy. Emits [`Signal::Tick`] until
    /// the reply arrives.
    pub(crate) fn send(self: &Rc<Connection>, request: &Request) {
        let Some(RunningWorker(worker)) = self.worker.get() else {
            return;
        };
        let this = Rc::downgrade(self);
        let listener = EventListener::new(worker, "message", move |event| {
            if let Some(this) = this.upgrade() {
                this.receive(event.unchecked_ref::<MessageEvent>().data());
            }
        });
        let signal = self.signal.clone();
        let ticks = Interval::new(TICK, move || signal.emit(Signal::Tick));
        self.listeners.replace(Some((listener, ticks)));
        let _ = worker.post_message(&Postcard::encode(request));
    }

    fn receive(&self, message: JsValue) {
        let signal = match message.is_null() {
            true => Signal::Trapped,
            false => Signal::Reply(Postcard::decode(message)),
        };
        if !matches!(signal, Signal::Reply(Reply::Stage(_))) {
            self.listeners.take();
        }
        self.signal.emit(signal);
    }
}
