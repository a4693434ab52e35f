//! Tracks which pods could write to a volume and when. A volume is damaged if it has concurrent
//! writers that its access mode forbids, or if it is detached from a writer.

use crate::cluster::api::command::Actor;
use crate::cluster::api::event::{About, What};
use crate::cluster::api::id::{PodId, VolumeId};
use crate::cluster::api::object::{Session, Volume};
use crate::cluster::state::world::{Log, World};
use crate::place::{Name, NodeId};
use crate::volume::AccessMode;
use strum::IntoStaticStr;

/// Possible damage to the contents of a volume.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, IntoStaticStr)]
pub enum Damage {
    /// The volume was detached while mounted, so unflushed writes are lost.
    #[strum(serialize = "cut")]
    Cut,
    /// Two processes wrote at the same time, although the access mode forbids it.
    #[strum(serialize = "two-writers")]
    TwoWriters,
}

impl Damage {
    /// Returns the stable slug.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }
}

impl Session {
    pub(crate) fn meets(&self, other: &Session) -> bool {
        self.to.is_none_or(|to| other.from < to) && other.to.is_none_or(|to| self.from < to)
    }
}

impl Volume {
    /// Returns the worst damage that the contents may have suffered so far.
    #[must_use]
    pub fn damage(&self) -> Option<Damage> {
        let rivals = |at: usize| {
            let one = &self.writes[at];
            self.writes[..at].iter().any(|other| one.meets(other) && self.keeps_apart(one, other))
        };
        if (0..self.writes.len()).any(rivals) {
            Some(Damage::TwoWriters)
        } else {
            self.writes.iter().any(|one| one.cut).then_some(Damage::Cut)
        }
    }

    /// Returns the maximum number of concurrent writers so far.
    #[must_use]
    pub fn most_writers(&self) -> usize {
        let beside = |one: &Session| {
            self.writes.iter().filter(|other| one.from >= other.from && one.meets(other)).count()
        };
        self.writes.iter().map(beside).max().unwrap_or(0)
    }

    /// Returns `true` if the access mode forbids these two writers, either because they are on
    /// different nodes or because it allows only one pod.
    fn keeps_apart(&self, one: &Session, other: &Session) -> bool {
        if self.spec.modes.many_nodes() {
            return false;
        }
        one.node != other.node || self.spec.modes.has(AccessMode::ReadWriteOncePod)
    }
}

impl World {
    /// Records that a pod's process starts writing to its volumes.
    pub(crate) fn begin_writing(&mut self, id: PodId, log: &mut Log) {
        let Some(node) = self.pods[id.index()].on() else { return };
        let session = Session { pod: id, node, from: self.now, to: None, cut: false };
        for at in self.pods[id.index()].volumes.clone().unwrap_or_default() {
            if self.reads_only(id, at) {
                continue;
            }
            let volume = &mut self.volumes[at.index()];
            let rival =
                volume.writes.iter().find(|other| other.to.is_none() && volume.keeps_apart(&session, other));
            let rival = rival.map(|other| (other.node, other.pod));
            volume.writes.push(session);
            if let Some((holder, other)) = rival {
                let about = About::pod(id).of(Some(at)).on(Some(node)).held(Some(holder), Some(other));
                self.tell(log, Actor::Nature, What::TwoWriters, about);
            }
        }
    }

    /// Returns `true` if the pod mounts the volume read-only. The access mode alone never prevents
    /// writes.
    pub(crate) fn reads_only(&self, pod: PodId, volume: VolumeId) -> bool {
        let spec = &self.pods[pod.index()].spec;
        let of = |name: &Name| self.claim_named(&spec.namespace, name);
        let mut mounted = spec.read_only.iter().filter_map(of).map(|claim| &self.claims[claim.index()]);
        let found = &self.volumes[volume.index()].spec;
        let published = || {
            let flag = self.driver_of(volume).is_some_and(|driver| driver.publish_read_only);
            flag && found.modes == AccessMode::ReadOnlyMany.into()
        };
        found.read_only || mounted.any(|claim| claim.volume == Some(volume)) || published()
    }

    /// Records that a pod stops writing, because it exited and its writes were flushed, or because
    /// its machine is off.
    pub(crate) fn end_writing(&mut self, id: PodId) {
        let now = self.now;
        for volume in self.pods[id.index()].volumes.clone().unwrap_or_default() {
            let writes = &mut self.volumes[volume.index()].writes;
            let open = writes.iter_mut().filter(|session| session.pod == id && session.to.is_none());
            open.for_each(|session| session.to = Some(now));
        }
    }

    /// Records that a volume was detached from a node. A pod that has it mounted there may or may
    /// not still be able to write, so its write session stays open until the process ends.
    pub(crate) fn cut(&mut self, at: VolumeId, node: NodeId, log: &mut Log) {
        self.lose_writes(at, node, log);
        let writes = &mut self.volumes[at.index()].writes;
        let open =
            writes.iter_mut().find(|session| session.node == node && session.to.is_none() && !session.cut);
        let Some(session) = open else { return };
        session.cut = true;
        let about = About::pod(session.pod).of(Some(at)).on(Some(node));
        self.tell(log, Actor::Nature, What::CutWhileWriting, about);
    }
}
