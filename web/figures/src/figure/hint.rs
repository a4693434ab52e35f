//! Finds the shortest way to something that the reader has not discovered yet.

use super::state::{Action, State, Tool};
use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::hash::{DefaultHasher, Hash, Hasher};

/// A discovery that is left, and the actions that lead to it.
#[derive(Clone)]
pub(super) struct Hint<S: State> {
    pub(super) discovery: S::Discovery,
    /// At least one action. Only the first can be a reset.
    pub(super) route: VecDeque<Action<S::Click>>,
}

/// Finds the hints of one figure. A search copies the reader's history at every step, so a route
/// that it finds is kept for when the same situation returns.
pub(super) struct Finder<S: State> {
    pub(super) opening: S,
    found: RefCell<BTreeMap<Key, Hint<S>>>,
}

/// The fingerprint of a situation, and whether each discovery is left.
type Key = (u64, Vec<bool>);

impl<S: State> Finder<S> {
    pub(super) fn new(opening: S) -> Finder<S> {
        Finder {
            opening,
            found: RefCell::default(),
        }
    }

    /// Returns the way to the nearest of the discoveries that are `left`, or `None` if there are
    /// none. It starts with a reset only if no click leads to any of them.
    pub(super) fn find(&self, state: &S, left: &[S::Discovery]) -> Option<Hint<S>> {
        left.first()?;
        let is_left = state.discoveries().into_iter().map(|it| left.contains(&it));
        let key = (fingerprint(state), is_left.collect());
        let mut found = self.found.borrow_mut();
        if let Some(hint) = found.get(&key).filter(|hint| hint.works_from(state)) {
            return Some(hint.clone());
        }
        if let Some(hint) = Hint::search(state, left) {
            found.insert(key, hint.clone());
            return Some(hint);
        }
        let mut hint = Hint::search(&self.opening, left)?;
        hint.route.push_front(Action::Tool(Tool::Reset));
        Some(hint)
    }
}

impl<S: State> Hint<S> {
    /// Returns whether the clicks of the route lead from `state` to the discovery.
    fn works_from(&self, state: &S) -> bool {
        let mut state = state.clone();
        for action in &self.route {
            if let Action::Click(click) = action {
                state.apply(click.clone());
            }
        }
        state.shows(self.discovery)
    }

    /// Returns the rest of the route, if `action` is its next step but not its last.
    pub(super) fn after(&self, action: &Action<S::Click>) -> Option<Hint<S>> {
        let mut rest = self.clone();
        (rest.route.pop_front()? == *action && !rest.route.is_empty()).then_some(rest)
    }

    /// Searches breadth first. Of two discoveries at the same distance, the earlier one wins.
    fn search(start: &S, left: &[S::Discovery]) -> Option<Hint<S>> {
        let mut seen = BTreeSet::from([fingerprint(start)]);
        let mut level = vec![(start.clone(), VecDeque::new())];
        while !level.is_empty() {
            let mut next = Vec::new();
            for (state, route) in &level {
                for click in state.moves(left) {
                    let (mut state, mut route) = (state.clone(), route.clone());
                    state.apply(click.clone());
                    route.push_back(Action::Click(click));
                    if seen.insert(fingerprint(&state)) {
                        next.push((state, route));
                    }
                }
            }
            for &discovery in left {
                if let Some((_, route)) = next.iter().find(|(state, _)| state.shows(discovery)) {
                    let route = route.clone();
                    return Some(Hint { discovery, route });
                }
            }
            level = next;
        }
        None
    }
}

/// Returns a number that identifies the [situation](State::situation) of a figure.
pub(super) fn fingerprint(state: &impl State) -> u64 {
    let mut hasher = DefaultHasher::new();
    state.situation().hash(&mut hasher);
    hasher.finish()
}
