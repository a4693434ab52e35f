//! Mounts a figure in the document as the custom element does, and operates it through the DOM.

use crate::Mount;
use gloo::storage::{SessionStorage, Storage};
use gloo::utils::{body, document, window};
use js_sys::{Function, JSON, Promise};
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::JsFuture;
use web_sys::{Element, Event, HtmlElement, HtmlInputElement};

const STEP: &str = "[data-action=step]";

/// A figure in English. It is removed from the document when dropped.
pub(super) struct MountedFigure {
    pub(super) mount: Mount,
}

impl MountedFigure {
    /// Mounts the figure with this slug in its initial state.
    pub(super) async fn new(slug: &str) -> MountedFigure {
        MountedFigure::with_state(slug, "").await
    }

    /// Mounts the figure with this slug in the state of a permalink code.
    pub(super) async fn with_state(slug: &str, state: &str) -> MountedFigure {
        SessionStorage::clear();
        let node = document().create_element("div").expect("a valid tag");
        // A clock pauses off screen, where the output of the test runner could push the figure.
        node.set_attribute("style", "position: fixed; inset: 0")
            .expect("a valid name");
        body().append_child(&node).expect("a valid child");
        let attributes =
            format!(r#"{{"lesson":"{slug}","lang":"en","state":"{state}","full":true}}"#);
        let attributes = JSON::parse(&attributes).expect("valid JSON");
        let mut mount = Mount::new(node);
        mount
            .show(attributes, Function::new_no_args(""), None)
            .expect("valid attributes");
        wait_for_render().await;
        let figure = MountedFigure { mount };
        // Panics if the figure was not rendered.
        figure.find(&format!("[data-figure='{slug}']"));
        figure
    }

    /// Clicks the only element that matches a CSS selector, and skips to the result.
    pub(super) async fn click(&self, selector: &str) {
        self.play(selector).await;
        self.skip().await;
    }

    /// Like [`click`](Self::click), but several times before the clock can move.
    pub(super) async fn click_rapidly(&self, selector: &str, times: usize) {
        for _ in 1..times {
            self.find(selector).unchecked_into::<HtmlElement>().click();
        }
        self.click(selector).await;
    }

    /// Clicks the only element that matches a CSS selector, and leaves the clock running.
    pub(super) async fn play(&self, selector: &str) {
        self.find(selector).unchecked_into::<HtmlElement>().click();
        wait_for_render().await;
    }

    /// Pauses the clock on the event with this index.
    pub(super) async fn show_event(&self, event: usize) {
        while self.count("[data-playback]") == 1 {
            self.play(STEP).await;
        }
        // At the end, the first click rewinds.
        for _ in 0..=event {
            self.play(STEP).await;
        }
    }

    /// Moves a running clock to its end.
    async fn skip(&self) {
        let _fast_frames = FastFrames::start();
        while self.count("[data-playback=playing]") == 1 {
            // A running system has no button for the next event.
            match self.count(STEP) {
                0 => wait_for_render().await,
                _ => self.play(STEP).await,
            }
        }
    }

    /// Clicks the button with this `data-action`.
    pub(super) async fn click_action(&self, action: &str) {
        self.click(&format!("[data-action='{action}']")).await;
    }

    /// Clicks the first control that the hint suggests. A slider is moved to its end.
    pub(super) async fn click_suggestion(&self) {
        let controls = self.find_all(".suggested");
        let control = controls.first().expect("a control is suggested");
        match control.get_attribute("max") {
            Some(max) => self.slide(".suggested", &max).await,
            None => control.unchecked_ref::<HtmlElement>().click(),
        }
        wait_for_render().await;
        self.skip().await;
    }

    /// Moves the only slider that matches a CSS selector, and skips to the result.
    pub(super) async fn slide(&self, selector: &str, value: &str) {
        let slider: HtmlInputElement = self.find(selector).unchecked_into();
        slider.set_value(value);
        let event = Event::new("input").expect("a valid event type");
        slider.dispatch_event(&event).expect("a valid event");
        wait_for_render().await;
        self.skip().await;
    }

    /// Returns whether the reader has discovered everything.
    pub(super) fn has_takeaway(&self) -> bool {
        self.count("[data-role=takeaway]") == 1
    }

    /// Selects an option of the setting with this `data-control`.
    pub(super) async fn choose(&self, control: &str, value: &str) {
        self.click(&format!(
            "[data-control='{control}'] [data-value='{value}']"
        ))
        .await;
    }

    /// Returns the `data-outcome` of the figure.
    pub(super) fn outcome(&self) -> String {
        self.attribute("[data-figure]", "data-outcome")
    }

    /// Returns an attribute of the only element that matches, or an empty string if it is not set.
    pub(super) fn attribute(&self, selector: &str, name: &str) -> String {
        self.find(selector).get_attribute(name).unwrap_or_default()
    }

    /// Returns an attribute of every element that matches.
    pub(super) fn attributes(&self, selector: &str, name: &str) -> Vec<String> {
        self.find_all(selector)
            .iter()
            .filter_map(|element| element.get_attribute(name))
            .collect()
    }

    /// Returns the text of the only element that matches.
    pub(super) fn text(&self, selector: &str) -> String {
        self.find(selector).text_content().unwrap_or_default()
    }

    /// Returns the number of elements that match.
    pub(super) fn count(&self, selector: &str) -> usize {
        self.find_all(selector).len()
    }

    /// Returns the text of the verdict, the status message below the diagram.
    pub(super) fn verdict(&self) -> String {
        self.text("[data-role=verdict]")
    }

    #[track_caller]
    pub(super) fn assert_verdict_contains(&self, expected: &str) {
        let verdict = self.verdict();
        assert!(verdict.contains(expected), "{expected:?} in {verdict:?}");
    }

    #[track_caller]
    fn find(&self, selector: &str) -> Element {
        let mut matches = self.find_all(selector);
        assert_eq!(matches.len(), 1, "elements that match {selector}");
        matches.remove(0)
    }

    fn find_all(&self, selector: &str) -> Vec<Element> {
        let nodes = self.mount.node.query_selector_all(selector);
        let nodes = nodes.expect("a valid selector");
        (0..nodes.length())
            .filter_map(|index| nodes.item(index))
            .map(JsCast::unchecked_into)
            .collect()
    }
}

impl Drop for MountedFigure {
    fn drop(&mut self) {
        self.mount.clear();
        self.mount.node.remove();
    }
}

/// Makes each animation frame count as a quarter of a second, until this is dropped.
struct FastFrames {
    restore: Function,
}

impl FastFrames {
    fn start() -> FastFrames {
        let start = Function::new_no_args(
            "const request = requestAnimationFrame;
            let now = performance.now();
            window.requestAnimationFrame = callback => request(() => callback(now += 250));
            return () => { window.requestAnimationFrame = request; };",
        );
        let restore = start.call0(&window()).expect("valid JavaScript").into();
        FastFrames { restore }
    }
}

impl Drop for FastFrames {
    fn drop(&mut self) {
        let _ = self.restore.call0(&window());
    }
}

/// Waits until Yew has no work left. It renders in a microtask, and continues in a timer whenever
/// it has run for more than 16 ms. An idle callback runs only after those timers.
pub(super) async fn wait_for_render() {
    let idle = Promise::new(&mut |resolve, _| {
        window()
            .request_idle_callback(&resolve)
            .expect("Chrome supports requestIdleCallback");
    });
    JsFuture::from(idle).await.expect("the callback is called");
}
