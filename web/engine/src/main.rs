//! The module of the web worker, which `web/playground/engine.js` starts.

use gloo::worker::{Bincode, Codec};
use js_sys::Function;
use std::cell::RefCell;
use tsunagu_engine::Engine;
use tsunagu_protocol::Reply;
use wasm_bindgen::prelude::*;

thread_local! {
    static ENGINE: RefCell<Engine> = RefCell::default();
}

/// Takes an encoded request, and calls `post` with each encoded reply.
#[wasm_bindgen]
pub fn respond(request: JsValue, post: &Function) {
    let post = |reply: Reply| drop(post.call1(&JsValue::NULL, &Bincode::encode(reply)));
    let request = Bincode::decode(request);
    post(ENGINE.with_borrow_mut(|it| it.respond(request, |stage| post(Reply::Stage(stage)))));
}

fn main() {}
