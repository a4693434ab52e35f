//! Runs the first request of the queue in the engine's web worker.
//!
//! The messages have gloo's encoding. Its `WorkerBridge` is not used, because that can neither
//! terminate a worker that is busy nor report one that has failed.

use crate::state::{Action, Signal, State};
use gloo::events::EventListener;
use gloo::timers::callback::Interval;
use gloo::worker::{Bincode, Codec};
use js_sys::{Error, Promise};
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::JsFuture;
use web_sys::{MessageEvent, Worker};
use yew::platform::spawn_local;
use yew::prelude::*;

/// The time between two of [`Signal::Tick`], in milliseconds.
pub(crate) const TICK: u32 = 250;

#[hook]
pub(crate) fn use_worker(state: &State, dispatch: &Callback<Action>) {
    let generation = state.queue.generation;
    let signal = dispatch.reform(move |it| Action::Engine(generation, it));
    use_effect_with(generation, {
        let (start, signal) = (state.props.start_engine.clone(), signal.clone());
        move |_| {
            let started = start.and_then(|it| it.call0(&JsValue::NULL).ok());
            let promise = Promise::resolve(&started.unwrap_or_default());
            let [started, ended] = [promise.clone(), promise].map(JsFuture::from);
            spawn_local(async move {
                signal.emit(match started.await {
                    Ok(worker) => Signal::Started(worker.unchecked_into()),
                    Err(error) => {
                        Signal::NotLoaded(error.unchecked_into::<Error>().message().into())
                    }
                })
            });
            || {
                spawn_local(async {
                    if let Ok(worker) = ended.await {
                        worker.unchecked_into::<Worker>().terminate();
                    }
                })
            }
        }
    });

    let request = state.queue.requests.front().cloned();
    use_effect_with(
        (state.queue.worker.clone(), state.queue.turn, request),
        |(worker, _, request)| {
            let running = worker
                .as_ref()
                .zip(request.as_ref())
                .map(|(worker, request)| {
                    let _ = worker.post_message(&Bincode::encode(request));
                    let tick = signal.reform(|()| Signal::Tick);
                    let listener = EventListener::new(worker, "message", move |event| {
                        signal.emit(match event.unchecked_ref::<MessageEvent>().data() {
                            data if data.is_null() => Signal::Trapped,
                            data => Signal::Reply(Bincode::decode(data)),
                        })
                    });
                    (listener, Interval::new(TICK, move || tick.emit(())))
                });
            move || drop(running)
        },
    );
}
