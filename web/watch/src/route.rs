//! The view state, as encoded in the URL.

use serde::{Deserialize, Serialize};
use tsunagu_live::Time;

/// The query parameters of the page.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub(crate) struct Route {
    /// A time in the past, or `None` for the present.
    pub(crate) at: Option<Time>,
    /// The selected stuck object as `namespace/kind/name`, or `None` for the first.
    pub(crate) object: Option<String>,
    /// The index of the fix being previewed.
    pub(crate) fix: Option<usize>,
    /// The number of stuck objects skipped at the top of the list.
    pub(crate) skip: Option<usize>,
    /// The expanded node.
    pub(crate) node: Option<String>,
    /// The action simulated on that node.
    pub(crate) what_if: Option<WhatIfAction>,
}

/// An action that the page can simulate on a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum WhatIfAction {
    /// The node is drained.
    Drain,
    /// The node fails.
    Lose,
    /// Every node in the node's zone fails.
    LoseZone,
}

impl Route {
    /// Returns whether the page follows cluster updates. A what-if result applies to one point in
    /// time, so it pauses them.
    pub(crate) fn follows_cluster(&self) -> bool {
        self.at.is_none() && self.what_if.is_none()
    }

    /// Returns the URL that selects an object and, optionally, previews one of its fixes.
    pub(crate) fn object_url(&self, object: String, fix: Option<usize>) -> String {
        self.url_with(|route| {
            route.object = Some(object);
            route.fix = fix;
        })
    }

    /// Returns the URL that expands a node and, optionally, simulates an action on it. `None`
    /// collapses the expanded node.
    pub(crate) fn node_url(&self, node: Option<&str>, what_if: Option<WhatIfAction>) -> String {
        self.url_with(|route| {
            route.node = node.map(str::to_owned);
            route.what_if = what_if;
        })
    }

    /// Returns the URL of this route with one change applied.
    pub(crate) fn url_with(&self, change: impl FnOnce(&mut Route)) -> String {
        let mut route = self.clone();
        change(&mut route);
        format!(
            "?{}",
            serde_urlencoded::to_string(route).unwrap_or_default()
        )
    }
}
