//! Mounts a lesson in the document, as the custom element does.

use crate::Mount;
use gloo::utils::{body, document, window};
use js_sys::{Function, JSON, Promise};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use wasm_bindgen_test::wasm_bindgen_test;
use web_sys::HtmlElement;

/// Waits for Yew to render, which happens after the current task.
async fn wait_for_render() {
    let timeout = Promise::new(&mut |resolve, _| {
        window()
            .set_timeout_with_callback(&resolve)
            .expect("setTimeout should succeed");
    });
    JsFuture::from(timeout)
        .await
        .expect("the timeout should fire");
}

#[wasm_bindgen_test]
async fn click_updates_the_dom_and_clear_removes_it() -> Result<(), JsValue> {
    let node = document().create_element("div")?;
    body().append_child(&node)?;
    let mut mount = Mount::new(node.clone());
    let attributes =
        JSON::parse(r#"{"lesson": "volumes", "lang": "en", "state": "", "full": true}"#)?;
    mount.show(attributes, Function::new_no_args(""))?;
    wait_for_render().await;
    let button = node
        .query_selector("[data-node=node-b] [data-action=attach]")?
        .expect("the attach button should exist");
    button.unchecked_into::<HtmlElement>().click();
    wait_for_render().await;
    assert!(
        node.query_selector("[data-outcome=attached-elsewhere]")?
            .is_some()
    );
    mount.clear();
    wait_for_render().await;
    assert_eq!(node.child_element_count(), 0);
    Ok(())
}
