//! Operates the prompt in a browser. `tests/browser/playground.test.mjs` types on real keys.

use crate::Playground;
use gloo::utils::{body, document};
use gloo::worker::{Codec, Postcard};
use js_sys::Function;
use std::time::Duration;
use tsunagu_engine::Engine;
use tsunagu_i18n::Lang;
use wasm_bindgen::prelude::*;
use wasm_bindgen_test::{wasm_bindgen_test, wasm_bindgen_test_configure};
use web_sys::{Element, HtmlTextAreaElement};
use yew::platform::time::sleep;

wasm_bindgen_test_configure!(run_in_browser);

const PRESS: &str = "this.dispatchEvent(new InputEvent('input', { bubbles: true }));
    this.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true }))";

/// Stands in for the worker, which the test runner does not serve. `this` is the engine.
const START: &str = "const worker = new EventTarget();
    worker.terminate = () => {};
    worker.postMessage = request => queueMicrotask(() =>
        worker.dispatchEvent(new MessageEvent('message', { data: this(request) })));
    return worker";

async fn mount() -> Element {
    let storage = gloo::utils::window().local_storage().ok().flatten();
    storage
        .expect("a test page has storage")
        .clear()
        .expect("it can be cleared");
    let root = document().create_element("div").expect("a valid tag");
    body().append_child(&root).expect("a valid child");
    let mut engine = Engine::default();
    let respond = Closure::<dyn FnMut(JsValue) -> JsValue>::new(move |it| {
        Postcard::encode(engine.respond(Postcard::decode(it), drop))
    });
    let props = yew::props!(crate::PlaygroundProps {
        lang: Lang::En,
        challenge: "example",
        start_engine: Function::new_no_args(START).bind0(&respond.into_js_value())
    });
    yew::Renderer::<Playground>::with_root_and_props(root.clone(), props).render();
    root
}

/// Waits for Yew, which spreads a slow render over several tasks.
async fn find(root: &Element, selector: &str) -> Element {
    for _ in 0..20 {
        sleep(Duration::ZERO).await;
    }
    root.query_selector(selector)
        .ok()
        .flatten()
        .expect(selector)
}

/// Presses a key with `text` in the prompt, and returns the new text.
async fn press(root: &Element, text: &str, key: &str) -> String {
    let input: HtmlTextAreaElement = find(root, ".prompt textarea").await.unchecked_into();
    input.set_value(text);
    Function::new_with_args("key", PRESS)
        .call1(&input, &key.into())
        .expect(key);
    find(root, ".playground:not([data-busy])").await;
    input.value()
}

#[wasm_bindgen_test]
async fn a_command_prints_its_output_and_changes_the_picture() {
    let root = mount().await;
    assert_eq!(press(&root, "kubectl drain node-a", "Enter").await, "");
    // Any key skips the steps.
    press(&root, "", "Shift").await;
    for (selector, expected) in [
        (".output", "node/node-a drained"),
        ("[aria-label=node-b]", "db-0"),
    ] {
        assert!(find(&root, selector).await.inner_html().contains(expected));
    }
}

#[wasm_bindgen_test]
async fn keys_complete_and_recall() {
    let root = mount().await;
    for (text, key, expected) in [
        ("kubectl get pvc d", "Tab", "kubectl get pvc data-db-0 "),
        ("kubectl cordon ", "Tab", "kubectl cordon node-"),
        ("ls", "Enter", ""),
        ("draft", "ArrowUp", "ls"),
        ("ls", "ArrowUp", "ls"),
        ("ls", "ArrowDown", "draft"),
    ] {
        assert_eq!(press(&root, text, key).await, expected);
    }
}
