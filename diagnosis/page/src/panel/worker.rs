//! Starts the web worker and sends requests to it. The input can never leave the browser.
//!
//! Everything that the worker needs is fetched first. The document then gets a Content Security
//! Policy that blocks all requests, even to its own origin. Only then is the worker created, from a
//! blob, because a worker loaded from a URL would not inherit the policy. This rules out
//! `yew-agent`, whose workers fetch their own module.

use super::examples::EXAMPLES;
use super::input::{Input, after_paint};
use super::query::{Analysis, WorkerRequest};
use gloo::utils::{document, head, window};
use js_sys::{Array, Promise};
use std::cell::RefCell;
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::{JsFuture, future_to_promise};
use web_sys::{Blob, BlobPropertyBag, MessageChannel, MessageEvent, Response, Url, Worker};
use yew::platform::spawn_local;

/// The Content Security Policy that blocks all requests.
const POLICY: &str = "default-src 'none'; script-src 'wasm-unsafe-eval'; worker-src blob:; \
    style-src 'unsafe-inline'; img-src data:; form-action 'none'; base-uri 'none'";

#[wasm_bindgen]
extern "C" {
    /// The URL of the page's own script. The worker's files of the same build are next to it.
    #[wasm_bindgen(thread_local_v2, js_namespace = ["import", "meta"], js_name = url)]
    static MODULE_URL: String;
}

thread_local! {
    /// Resolves to the worker. It is `None` before the first request, and after a failed download.
    static WORKER: RefCell<Option<Promise>> = const { RefCell::new(None) };
}

/// Why a request has no reply.
#[derive(Clone, Copy)]
pub(super) enum Failure {
    /// The worker could not be downloaded. The next request tries again.
    NotLoaded,
    /// The worker could not process the input.
    NotAnalyzed,
}

/// Warms up the worker with an example, so that the first paste does not wait for WebAssembly
/// compilation.
pub(super) fn warm_up() {
    spawn_local(async {
        let (_, example) = EXAMPLES[0];
        let input = Input {
            chunks: Vec::new(),
            area_text: example.into(),
        };
        // The result is discarded, so the language does not matter.
        let request = WorkerRequest {
            lang: String::new(),
            selected: 0,
        };
        let _ = send(&input, &request).await;
    });
}

/// Sends a request to the worker, which is started first if necessary.
pub(super) async fn send(input: &Input, request: &WorkerRequest) -> Result<Analysis, Failure> {
    let started = WORKER.with_borrow_mut(|worker| {
        worker
            .get_or_insert_with(|| future_to_promise(spawn()))
            .clone()
    });
    let Ok(worker) = JsFuture::from(started).await else {
        WORKER.take();
        return Err(Failure::NotLoaded);
    };
    let reply = exchange(worker.unchecked_ref(), input, request).await;
    reply.ok_or(Failure::NotAnalyzed)
}

async fn exchange(worker: &Worker, input: &Input, request: &WorkerRequest) -> Option<Analysis> {
    if !input.chunks.is_empty() {
        // Sending a large input blocks the main thread, so let the browser paint first.
        after_paint().await;
    }
    let channel = MessageChannel::new().ok()?;
    let reply = Promise::new(&mut |resolve, _| channel.port1().set_onmessage(Some(&resolve)));
    let texts: Array = input
        .chunks
        .iter()
        .map(|chunk| &chunk.text)
        .chain([&input.area_text])
        .collect();
    let message = Array::of2(&serde_json::to_string(request).ok()?.into(), &texts);
    worker
        .post_message_with_transfer(&message, &Array::of1(&channel.port2()))
        .ok()?;
    let reply: MessageEvent = JsFuture::from(reply).await.ok()?.unchecked_into();
    channel.port1().close();
    serde_json::from_str(&reply.data().as_string()?).ok()
}

fn fetch(name: &'static str) -> Promise {
    future_to_promise(async move {
        let url = MODULE_URL.with(|base| Url::new_with_base(name, base))?;
        let response: Response = JsFuture::from(window().fetch_with_str(&url.href()))
            .await?
            .unchecked_into();
        if response.ok() {
            JsFuture::from(response.array_buffer()?).await
        } else {
            Err(name.into())
        }
    })
}

/// Fetches the worker's files, blocks all further requests from the document, and then starts the
/// worker.
async fn spawn() -> Result<JsValue, JsValue> {
    let downloads = Array::of2(&fetch("why-worker.js"), &fetch("why-worker_bg.wasm"));
    let files: Array = JsFuture::from(Promise::all(&downloads))
        .await?
        .unchecked_into();
    let policy = document().create_element("meta")?;
    policy.set_attribute("http-equiv", "Content-Security-Policy")?;
    policy.set_attribute("content", POLICY)?;
    head().append_child(&policy)?;

    let options = BlobPropertyBag::new();
    options.set_type("text/javascript");
    let parts = Array::of2(&files.get(0), &include_str!("worker.js").into());
    let script = Blob::new_with_blob_sequence_and_options(&parts, &options)?;
    let worker = Worker::new(&Url::create_object_url_with_blob(&script)?)?;
    worker.post_message(&files.get(1))?;
    Ok(worker.into())
}
