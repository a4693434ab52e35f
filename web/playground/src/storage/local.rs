//! The browser's `localStorage`.

use super::{Backend, Storage};
use gloo::timers::callback::Timeout;
use gloo::utils::window;
use std::cell::Cell;
use std::rc::Rc;
use web_sys::Event;

/// The event on the window that follows a write. The browser's `storage` event reaches only the
/// other tabs.
pub(crate) const WRITE_EVENT: &str = "tsunagu:storage";

const PREFIX: &str = "tsunagu.playground.";

thread_local! {
    static SHARED: Rc<Storage> = Rc::new(Storage::new(Local::default()));
}

/// Returns the storage of all playgrounds on this page.
pub(crate) fn shared() -> Rc<Storage> {
    SHARED.with(Rc::clone)
}

#[derive(Default)]
struct Local {
    /// Sends the [`WRITE_EVENT`] once the current action has ended.
    announcement: Cell<Option<Timeout>>,
}

/// Returns `None` if the browser blocks it.
fn local_storage() -> Option<web_sys::Storage> {
    window().local_storage().ok()?
}

impl Backend for Local {
    fn get(&self, key: &str) -> Option<String> {
        local_storage()?.get_item(&format!("{PREFIX}{key}")).ok()?
    }

    fn set(&self, key: &str, value: &str) -> bool {
        local_storage().is_some_and(|it| it.set_item(&format!("{PREFIX}{key}"), value).is_ok())
    }

    fn keys(&self) -> Vec<String> {
        let storage = local_storage();
        let all = (0..).map_while(|index| storage.as_ref()?.key(index).ok()?);
        all.filter_map(|it| Some(it.strip_prefix(PREFIX)?.into()))
            .collect()
    }

    fn announce(&self) {
        let send = || drop(Event::new(WRITE_EVENT).map(|event| window().dispatch_event(&event)));
        self.announcement.set(Some(Timeout::new(0, send)));
    }
}
