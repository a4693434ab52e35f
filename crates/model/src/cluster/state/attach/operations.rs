//! Pending attach and detach operations, and the exponential backoff of failed ones.

use crate::cluster::api::call::OperationKind;
use crate::cluster::api::id::VolumeId;
use crate::names::NodeId;
use crate::time::Millis;
use alloc::vec::Vec;

/// The delay after the first failure. It doubles with each further failure.
const INITIAL_BACKOFF: Millis = Millis(500);

/// The maximum delay.
const MAX_BACKOFF: Millis = Millis(122_000);

/// The number of failures after which the delay reaches its maximum.
const FAILURES_TO_MAX_BACKOFF: u32 = 9;

/// The tracked operations, sorted by volume and then node. Successful operations are removed.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct PendingOperations(Vec<Operation>);

/// An operation that is in flight or has failed.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Operation {
    volume: VolumeId,
    /// `None` if the volume does not allow multi-attach. Its operations are then serialized across
    /// all nodes.
    node: Option<NodeId>,
    /// The kind of operation to which the backoff applies. As in the upstream code, it is not
    /// updated if an operation of the other kind starts after the backoff has expired.
    kind: OperationKind,
    pending: bool,
    failed_at: Millis,
    delay: Millis,
}

impl Operation {
    /// Returns the last instant at which a retry is still blocked (`elapsed <= delay`).
    fn backoff_until(&self) -> Millis {
        self.failed_at + self.delay
    }
}

impl PendingOperations {
    pub(crate) fn is_pending(&self, volume: VolumeId, node: Option<NodeId>) -> bool {
        self.find(volume, node)
            .is_ok_and(|index| self.0[index].pending)
    }

    /// Returns `true` if an operation of this kind may start now.
    pub(crate) fn can_start(
        &self,
        now: Millis,
        volume: VolumeId,
        node: Option<NodeId>,
        kind: OperationKind,
    ) -> bool {
        self.find(volume, node).map_or(true, |index| {
            let operation = &self.0[index];
            !operation.pending && (operation.kind != kind || now > operation.backoff_until())
        })
    }

    /// Starts an operation. Returns `false` if it may not start yet.
    pub(crate) fn start(
        &mut self,
        now: Millis,
        volume: VolumeId,
        node: Option<NodeId>,
        kind: OperationKind,
    ) -> bool {
        if !self.can_start(now, volume, node, kind) {
            return false;
        }
        let started = Operation {
            volume,
            node,
            kind,
            pending: true,
            failed_at: Millis::ZERO,
            delay: Millis::ZERO,
        };
        match self.find(volume, node) {
            Err(index) => self.0.insert(index, started),
            // Only an operation of the other kind can start during a backoff, and it resets the
            // backoff.
            Ok(index) if now <= self.0[index].backoff_until() => self.0[index] = started,
            Ok(index) => self.0[index].pending = true,
        }
        true
    }

    /// Removes an operation that succeeded, or doubles the backoff of one that failed.
    pub(crate) fn complete(
        &mut self,
        now: Millis,
        volume: VolumeId,
        node: Option<NodeId>,
        succeeded: bool,
    ) {
        let Ok(index) = self.find(volume, node) else {
            return;
        };
        if succeeded {
            self.0.remove(index);
            return;
        }
        let operation = &mut self.0[index];
        let doubled = Millis(operation.delay.0 * 2).min(MAX_BACKOFF);
        operation.delay = doubled.max(INITIAL_BACKOFF);
        operation.failed_at = now;
        operation.pending = false;
    }

    /// Restores an earlier operation, unless one is already tracked for this volume and node.
    /// `last_failure` is the time of its last failure and the number of consecutive failures.
    pub(crate) fn restore(
        &mut self,
        volume: VolumeId,
        node: Option<NodeId>,
        kind: OperationKind,
        pending: bool,
        last_failure: Option<(Millis, u32)>,
    ) {
        let (failed_at, count) = last_failure.unwrap_or_default();
        let mut delay = if count > 0 {
            INITIAL_BACKOFF
        } else {
            Millis::ZERO
        };
        for _ in 1..count.min(FAILURES_TO_MAX_BACKOFF) {
            delay = Millis(delay.0 * 2).min(MAX_BACKOFF);
        }
        if let Err(index) = self.find(volume, node) {
            self.0.insert(
                index,
                Operation {
                    volume,
                    node,
                    kind,
                    pending,
                    failed_at,
                    delay,
                },
            );
        }
    }

    /// Returns the time of the last failure and the number of consecutive failures, or `None` if
    /// the operation has not failed. The number is derived from the current delay, so it is at most
    /// [`FAILURES_TO_MAX_BACKOFF`].
    pub(crate) fn failures(&self, volume: VolumeId, node: Option<NodeId>) -> Option<(Millis, u32)> {
        let operation = self.find(volume, node).ok().map(|index| &self.0[index])?;
        let count = (1..=FAILURES_TO_MAX_BACKOFF)
            .find(|count| (INITIAL_BACKOFF.0 << (count - 1)) >= operation.delay.0)?;
        (operation.delay > Millis::ZERO).then_some((operation.failed_at, count))
    }

    /// Returns the times at which the current backoffs expire.
    pub(crate) fn backoff_deadlines(&self, now: Millis) -> impl Iterator<Item = Millis> {
        self.0
            .iter()
            .filter(|operation| !operation.pending)
            .map(Operation::backoff_until)
            .filter(move |&until| until >= now)
    }

    fn find(&self, volume: VolumeId, node: Option<NodeId>) -> Result<usize, usize> {
        self.0.binary_search_by_key(&(volume, node), |operation| {
            (operation.volume, operation.node)
        })
    }
}
