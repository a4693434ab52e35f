//! Pending attach and detach operations, and the exponential backoff of failed ones.

use crate::cluster::api::call::Kind;
use crate::cluster::api::id::VolumeId;
use crate::place::NodeId;
use crate::time::Millis;
use alloc::vec::Vec;

/// The delay after the first failure. It doubles with each further failure.
const FIRST: Millis = Millis(500);

/// The maximum delay.
const LONGEST: Millis = Millis(122_000);

/// The number of failures after which the delay reaches its maximum.
const DOUBLINGS: u32 = 9;

/// The tracked operations, sorted by volume and then node. Successful operations are removed.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Operations(Vec<Operation>);

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Operation {
    volume: VolumeId,
    node: Option<NodeId>,
    /// The kind that created this entry. It is kept when another kind starts after the backoff has
    /// expired. This quirk of the upstream code determines which kind is delayed next.
    kind: Kind,
    pending: bool,
    failed_at: Millis,
    delay: Millis,
}

impl Operation {
    /// Returns the last instant at which the same kind is still blocked (`elapsed <= delay`).
    fn held_until(&self) -> Millis {
        self.failed_at + self.delay
    }
}

impl Operations {
    pub(crate) fn pending(&self, volume: VolumeId, node: Option<NodeId>) -> bool {
        self.find(volume, node).is_ok_and(|at| self.0[at].pending)
    }

    /// Returns `true` if an operation of this kind may start now.
    pub(crate) fn free(&self, now: Millis, volume: VolumeId, node: Option<NodeId>, kind: Kind) -> bool {
        self.find(volume, node).map_or(true, |at| {
            let operation = &self.0[at];
            !operation.pending && (operation.kind != kind || now > operation.held_until())
        })
    }

    /// Starts an operation. Returns `false` if it may not start yet.
    pub(crate) fn start(&mut self, now: Millis, volume: VolumeId, node: Option<NodeId>, kind: Kind) -> bool {
        if !self.free(now, volume, node, kind) {
            return false;
        }
        let fresh =
            Operation { volume, node, kind, pending: true, failed_at: Millis::ZERO, delay: Millis::ZERO };
        match self.find(volume, node) {
            Err(at) => self.0.insert(at, fresh),
            Ok(at) if now <= self.0[at].held_until() => self.0[at] = fresh,
            Ok(at) => self.0[at].pending = true,
        }
        true
    }

    pub(crate) fn ended(&mut self, now: Millis, volume: VolumeId, node: Option<NodeId>, ok: bool) {
        let Ok(at) = self.find(volume, node) else { return };
        if ok {
            self.0.remove(at);
            return;
        }
        let operation = &mut self.0[at];
        let doubled = Millis(operation.delay.0 * 2).min(LONGEST);
        operation.delay = doubled.max(FIRST);
        operation.failed_at = now;
        operation.pending = false;
    }

    /// Restores an earlier operation: whether it is pending, and the time and consecutive count of
    /// its failures.
    pub(crate) fn resume(
        &mut self,
        volume: VolumeId,
        node: Option<NodeId>,
        kind: Kind,
        pending: bool,
        failed: Option<(Millis, u32)>,
    ) {
        let (failed_at, times) = failed.unwrap_or_default();
        let mut delay = if times > 0 { FIRST } else { Millis::ZERO };
        for _ in 1..times.min(DOUBLINGS) {
            delay = Millis(delay.0 * 2).min(LONGEST);
        }
        if let Err(at) = self.find(volume, node) {
            self.0.insert(at, Operation { volume, node, kind, pending, failed_at, delay });
        }
    }

    /// Returns the time of the last failure and the number of consecutive failures.
    pub(crate) fn failures(&self, volume: VolumeId, node: Option<NodeId>) -> Option<(Millis, u32)> {
        let operation = self.find(volume, node).ok().map(|at| &self.0[at])?;
        let times = (1..=DOUBLINGS).find(|times| FIRST.0 << (times - 1) >= operation.delay.0)?;
        (operation.delay > Millis::ZERO).then_some((operation.failed_at, times))
    }

    /// Returns the times at which the current backoffs expire.
    pub(crate) fn releases(&self, now: Millis) -> impl Iterator<Item = Millis> {
        let held = self.0.iter().filter(|operation| !operation.pending).map(Operation::held_until);
        held.filter(move |&until| until >= now)
    }

    fn find(&self, volume: VolumeId, node: Option<NodeId>) -> Result<usize, usize> {
        self.0.binary_search_by_key(&(volume, node), |operation| (operation.volume, operation.node))
    }
}
