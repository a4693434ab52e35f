//! Holds the [`State`], and carries out the [`Effect`]s of each action as soon as it is dispatched.
//! It sends one request at a time to the engine.
//!
//! `use_reducer` could run them only after the next render, which a closing page no longer gets.

use crate::state::{Action, Browser, Effect, State};
use crate::storage::{self, Storage};
use crate::worker::Connection;
use crate::{ByAddress, PaneProps, PlaygroundProps};
use gloo::events::EventListener;
use gloo::utils::{document, window};
use std::cell::RefCell;
use std::rc::Rc;
use tsunagu_figures::figure::motion::{matches_media, prefers_reduced_motion};
use yew::prelude::*;

struct Store {
    state: RefCell<Rc<State>>,
    engine: RefCell<Option<Rc<Connection>>>,
    render: UseForceUpdateHandle,
}

/// Creates the store, and returns its state and dispatcher for the panes. Opens the challenge that
/// `props` select with the reader's saved work, and does so again whenever `props` change.
#[hook]
pub(crate) fn use_store(props: &PlaygroundProps) -> PaneProps {
    let render = use_force_update();
    let store = use_memo((), |()| Store {
        state: RefCell::new(Rc::new(State::new(props))),
        engine: RefCell::default(),
        render,
    });
    let dispatch = Callback::clone(&use_memo((), |()| store.dispatcher()));
    let latest = use_callback((), {
        let store = store.clone();
        move |(), ()| store.state()
    });
    use_effect_with(props.clone(), {
        let dispatch = dispatch.clone();
        move |props| {
            dispatch.emit(Action::Open(props.clone()));
            let listeners = listen_to_window(&dispatch);
            move || drop(listeners)
        }
    });
    PaneProps {
        state: ByAddress(store.state()),
        latest,
        dispatch,
    }
}

fn listen_to_window(dispatch: &Callback<Action>) -> Vec<EventListener> {
    // Another tab or embed may have worked on the same challenge in the meantime.
    let events = [
        "storage",
        storage::WRITE_EVENT,
        "focus",
        "pageshow",
        "visibilitychange",
    ];
    let returns = events.map(|event| {
        let dispatch = dispatch.clone();
        EventListener::new(&window(), event, move |_| {
            if !document().hidden() {
                dispatch.emit(Action::Refresh);
            }
        })
    });
    let on = |event, action: fn() -> Action| {
        let dispatch = dispatch.clone();
        EventListener::new(&window(), event, move |_| dispatch.emit(action()))
    };
    let moves = [
        on("pagehide", || Action::Leave),
        on("pageshow", || Action::Return),
    ];
    returns.into_iter().chain(moves).collect()
}

impl Store {
    fn state(&self) -> Rc<State> {
        self.state.borrow().clone()
    }

    /// It does not keep the store alive, so the engine ends with the playground.
    fn dispatcher(self: &Rc<Store>) -> Callback<Action> {
        let store = Rc::downgrade(self);
        Callback::from(move |action| {
            if let Some(store) = store.upgrade() {
                store.dispatch(action);
            }
        })
    }

    fn dispatch(self: &Rc<Store>, action: Action) {
        let browser = ThisBrowser(storage::shared());
        // Each write of this playground is announced to itself too, and must not cost a render.
        if matches!(action, Action::Refresh) && self.state().is_fresh(&browser.0) {
            return;
        }
        let effects = Rc::make_mut(&mut self.state.borrow_mut()).update(action, &browser);
        effects.into_iter().for_each(|effect| self.perform(effect));
        self.render.force_update();
    }

    fn perform(self: &Rc<Store>, effect: Effect) {
        match effect {
            Effect::Navigate(link) => self.navigate(&link),
            Effect::StartEngine => {
                let start = self.state().props.start_engine.clone();
                let connection = Connection::open(start, self.dispatcher().reform(Action::Engine));
                self.engine.replace(Some(connection));
            }
            Effect::StopEngine => drop(self.engine.take()),
            Effect::Send(request) => {
                let engine = self.engine.borrow().clone();
                engine.iter().for_each(|engine| engine.send(&request));
            }
        }
    }

    fn navigate(self: &Rc<Store>, link: &str) {
        let props = self.state().props.clone();
        if props.is_page {
            // The fragment opens it, so that Back returns.
            let _ = window().location().set_hash(link);
        } else {
            let state = link.to_owned().into();
            self.dispatch(Action::Open(PlaygroundProps { state, ..props }));
            self.dispatch(Action::FocusPrompt);
        }
    }
}

struct ThisBrowser(Rc<Storage>);

impl Browser for ThisBrowser {
    fn storage(&self) -> &Storage {
        &self.0
    }

    fn has_mouse(&self) -> bool {
        matches_media("(pointer: fine)")
    }

    fn prefers_reduced_motion(&self) -> bool {
        prefers_reduced_motion()
    }
}
