//! Tells the page about a panic.

use gloo::utils::window;
use std::panic::PanicHookInfo;
use web_sys::{CustomEvent, CustomEventInit};

/// Returns a hook that reports panics as a `tsunagu:panic` event, and then to the previous hook,
/// such as that of the test runner.
pub fn panic_hook() -> Box<dyn Fn(&PanicHookInfo<'_>) + Send + Sync> {
    let previous = std::panic::take_hook();
    Box::new(move |panic| {
        let init = CustomEventInit::new();
        init.set_detail(&panic.to_string().into());
        if let Ok(event) = CustomEvent::new_with_event_init_dict("tsunagu:panic", &init) {
            let _ = window().dispatch_event(&event);
        }
        previous(panic);
    })
}
