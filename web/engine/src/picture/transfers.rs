//! The writes and the refused attaches since the page last drew the picture. The page animates
//! them.

use super::Painter;
use super::layout::Storage;
use tsunagu_model::cluster::{Event, EventKind, PodId};
use tsunagu_playground::Cluster;
use tsunagu_protocol::picture::{Transfer, TransferKind};

/// How many transfers are animated.
const MAX_TRANSFERS: usize = 4;

impl Painter<'_> {
    /// Returns a [`Transfer`] for each attach that has been refused since the state `shown`, and
    /// for each disk that has been written to since then, up to `MAX_TRANSFERS`.
    pub(super) fn transfers(&self, shown: &Cluster) -> Vec<Transfer> {
        let events = self.cluster.events().skip(shown.events().count());
        let refusals = events.filter_map(|event| {
            let (disk, pod) = self.refusal(event)?;
            Some(Transfer {
                disk,
                pod: pod.index(),
                kind: TransferKind::Refusal,
            })
        });
        let disks = self.layout.storage.iter().enumerate();
        let writes = disks.filter_map(|(position, disk)| {
            let pod = self.writer(disk, shown)?;
            Some(Transfer {
                disk: position,
                pod: pod.index(),
                kind: TransferKind::Write,
            })
        });
        refusals.chain(writes).take(MAX_TRANSFERS).collect()
    }

    /// Returns the disk and the pod of a Multi-Attach error, if that pod is still waiting.
    fn refusal(&self, event: &Event) -> Option<(usize, PodId)> {
        let (volume, pod) = (event.refs.volume?, event.refs.pod?);
        let is_refusal = matches!(
            event.kind,
            EventKind::MultiAttachByNode | EventKind::MultiAttachByPod
        );
        let is_still_waiting = self.world.pod(pod)?.mounted_at.is_none();
        let mut disks = self.layout.storage.iter();
        let disk = disks.position(|disk| disk.volume_id() == Some(volume))?;
        (is_refusal && is_still_waiting).then_some((disk, pod))
    }

    /// Returns the latest pod that can write to a disk, if its files differ from those in `shown`.
    fn writer(&self, disk: &Storage<'_>, shown: &Cluster) -> Option<PodId> {
        let mut writes = self.world.volume(disk.volume_id()?)?.writes.iter();
        let write = writes.rfind(|write| {
            write.end.is_none() && disk.node().is_none_or(|node| node == write.node)
        })?;
        (disk.contents(shown)? != disk.contents(self.cluster)?).then_some(write.pod)
    }
}
