//! Read-only queries about a cluster: what blocks an object, for how long, and what an action
//! would do to its pods and data.

pub(crate) mod blockers;
pub(crate) mod chain;
pub(crate) mod corruption;
pub(crate) mod forecast;
pub(crate) mod goal;
pub(crate) mod impact;
pub(crate) mod storage_blockers;
