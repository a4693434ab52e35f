//! What is looked at, as it stands in the address.

use serde::{Deserialize, Serialize};
use tsunagu_live::Time;

#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub(crate) struct Route {
    /// A moment of the past; `None`: the present.
    pub(crate) at: Option<Time>,
    /// The wait that is open, as `namespace/kind/name`; `None`: the first.
    pub(crate) wait: Option<String>,
    /// The way out of it that is tried.
    pub(crate) way: Option<usize>,
    /// How many waits are left out at the top of their list.
    pub(crate) skip: Option<usize>,
    /// The node that is open.
    pub(crate) node: Option<String>,
    /// What is tried on it.
    pub(crate) what_if: Option<Trial>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Trial {
    Drain,
    Lose,
    LoseZone,
}

impl Route {
    /// Whether the page goes on with the cluster. A trial is about one moment, so it stops there.
    pub(crate) fn follows(&self) -> bool {
        self.at.is_none() && self.what_if.is_none()
    }

    /// The address of the same, but for one change.
    pub(crate) fn with(&self, change: impl FnOnce(&mut Route)) -> String {
        let mut route = self.clone();
        change(&mut route);
        format!("?{}", serde_urlencoded::to_string(route).unwrap_or_default())
    }
}
