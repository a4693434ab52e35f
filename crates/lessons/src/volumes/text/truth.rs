//! The [conditions](crate::truth) of the verdicts and hints of the `volumes` lesson.

use super::hint::{Discovery, StepHint};
use super::messages::Message;
use super::verdict::explain;
use crate::truth::{Check, Statement, Suggestion};
use crate::volumes::{
    Cluster, Contact, NODE_A, NODE_B, Service, Session, UserAction, latest_claim,
};
use alloc::vec::Vec;
use tsunagu_model::Step;
use tsunagu_model::names::NodeId;
use tsunagu_model::volume::{AccessMode, Event, Volume, VolumeBindingMode};

const NODES: [NodeId; 2] = [NODE_A, NODE_B];

/// Evaluates the sentences of the verdict on a cluster.
#[must_use]
pub fn check(cluster: &Cluster) -> Vec<Check> {
    let explanation = explain(cluster);
    let messages = [explanation.result].into_iter().chain(explanation.reason);
    messages.map(|message| message.check(cluster)).collect()
}

impl Statement<Cluster> for Message {
    fn is_true(self, cluster: &Cluster) -> bool {
        use Message::*;
        let (volume, mode) = (cluster.volume(), cluster.settings.mode);
        let is_immediate = cluster.settings.binding == VolumeBindingMode::Immediate;
        let has_zone = volume.is_some_and(|it| it.zone.is_some());
        let (nodes, pods) = (attachments(cluster), mounts(cluster));
        let has_old_pods = !cluster.unconfirmed().is_empty();
        let can_attach = |node| cluster.attach_rejection(node).is_none();
        let rejected = cluster.rejected_node();
        let waiting = cluster.waiting.first().map(|pod| pod.node);
        let just = |is_match| cluster.has_just_emitted(is_match);
        let has_called = |service| cluster.last_call_to(service).is_some();
        match self {
            NoClaim | ZoneHasNoClaim => !has_claim(cluster),
            DiskNeedsClaim | NothingToDelete => !has_claim(cluster) && disks(cluster) == 0,
            Provisioned => volume.is_some(),
            ControllerCreatedIt => has_called(Service::Controller) && nodes == 0,
            OtherKind | ClassDecides => {
                let new = volume.map(|it| (it.size_gib, it.class));
                cluster.history.events().any(|event| {
                    matches!(event, Event::ClaimCreated { spec, class, .. }
                        if new.is_some_and(|new| new.0 == spec.size_gib && new.1 != *class))
                })
            }
            ClassChosen => !has_claim(cluster) && cluster.class() == cluster.next_class,
            KeepsKind | ClassIsForNewDisks => volume.is_some() && cluster.calls().is_empty(),
            ClaimExists | NamesAreUnique | ZoneHasClaim => has_claim(cluster) && disks(cluster) < 2,
            Deleted | DeletedByDefault => just(|it| matches!(it, Event::VolumeDeleted { .. })),

            NewClaim => has_claim(cluster) && cluster.history.past().is_empty(),
            MeansOneNode => mode == AccessMode::ReadWriteOnce,
            MeansReadOnly => mode == AccessMode::ReadOnlyMany,
            MeansFileShare | ShareSkipsAttach => mode == AccessMode::ReadWriteMany,
            MeansOnePod => mode == AccessMode::ReadWriteOncePod && pods < 2,
            MeansOneZone | FreeToMove => NODES.into_iter().all(can_attach) && !cluster.is_cut_off(),
            MeansImmediate => is_immediate && volume.is_some(),
            MeansImmediateInZones | ImmediateFixedZone => is_immediate && has_zone,
            MeansWaiting | NotProvisioned => !is_immediate && volume.is_none(),
            MeansWaitingInZones | AttachProvisions => {
                volume.is_none() && NODES.into_iter().all(can_attach)
            }

            Zoned => has_zone && nodes == 0,
            ProvisionedOnAttach | AttachEndsWait | ProvisionedInZone => {
                nodes == 1 && just(|it| matches!(it, Event::Provisioned { .. }))
            }
            FollowsPod | FirstPodFixedZone => !is_immediate && has_zone,
            WrongZone => rejected.is_some_and(|node| is_in_another_zone(cluster, node)),
            ImmediateWasLucky => is_immediate && has_zone && nodes == 1,
            ShareSpansZones => mode == AccessMode::ReadWriteMany && has_zone,
            StaysInZone => has_zone,

            Unattached => volume.is_some() && nodes == 0,
            MountNeedsAttach => rejected.map_or(nodes == 0, can_attach),
            Attached | ControllerAttached => nodes > 0,
            AttachIsCentral => {
                has_called(Service::Controller)
                    && !NODES.map(Service::Node).into_iter().any(has_called)
            }
            ControllerSeesAll => {
                cluster.calls().is_empty() && rejected.is_some_and(|node| !can_attach(node))
            }
            NotMountedYet => !NODES.into_iter().any(|node| cluster.may_be_used_on(node)),
            AttachedElsewhere => nodes == 1 && rejected.is_some_and(|node| !can_attach(node)),
            OneNodeOnly => nodes == 1 && !mode.is_multi_attach_allowed(),

            NotAttachedHere => rejected.is_some_and(|node| !cluster.is_attached_to(node)),
            MountsWhereAttached => nodes == 1 && NotAttachedHere.is_true(cluster),
            Used | NodeMounted => pods == 1,
            MountIsLocal => has_called(Service::Node(NODE_A)) && cluster.is_used_on(NODE_A),
            HasWritten => pods == 1 && mode != AccessMode::ReadOnlyMany,
            Shared => pods > 1,
            SharedDespiteOnce | OnceCountsNodes => {
                mode == AccessMode::ReadWriteOnce && (nodes, pods > 1) == (1, true)
            }
            UsedByOnlyPod => mode == AccessMode::ReadWriteOncePod && pods == 1,

            StillAttached | DetachIsSeparate => {
                nodes > 0 && pods == 0 && just(|it| matches!(it, Event::Unmounted { .. }))
            }
            Detached => {
                nodes == 0
                    && just(|it| matches!(it, Event::Detached { .. } | Event::ForceDetached { .. }))
            }
            StillMounted | UnmountComesFirst => pods > 0 && cluster.rejection().is_some(),
            Moved | OldPodHadStopped => {
                cluster.is_used_on(NODE_B)
                    && !cluster.may_be_used_on(NODE_A)
                    && !cluster.is_damaged()
            }

            CutOff => cluster.is_cut_off(),
            StillWriting | Unanswered => cluster.is_cut_off() && cluster.is_used_on(NODE_A),
            NothingToConfirm => !cluster.may_be_used_on(NODE_A),
            DetachWaits | WaitingProtects => cluster.is_cut_off() && rejected == Some(NODE_A),
            Reconnected => !cluster.is_cut_off(),
            ConfirmsUnmount => has_called(Service::Node(NODE_A)) && !cluster.may_be_used_on(NODE_A),

            Unconfirmed => nodes == 0 && has_old_pods,
            ForceDoesNotWait => has_old_pods,
            OldPodsMayWrite => has_old_pods && mode != AccessMode::ReadOnlyMany,
            PartlyUnmounted => {
                let is_clear =
                    |node| !cluster.is_attached_to(node) || !cluster.may_be_used_on(node);
                has_old_pods && StillAttached.is_true(cluster) && NODES.into_iter().all(is_clear)
            }
            TwoWriters => NODES.into_iter().all(|node| cluster.may_be_used_on(node)),
            BothWrote | NeverStopped => cluster.is_damaged() && has_old_pods,
            CorruptedAsDrawn | StaysCorrupted => cluster.is_damaged(),

            WaitsForDetach => nodes > 0 && waiting.is_some_and(|node| !can_attach(node)),
            StoppedWhileWaiting => waiting.is_none(),
            StartedByItself => waiting.is_none() && just(|it| matches!(it, Event::Mounted { .. })),

            ZonePodNeedsClaim => !has_claim(cluster) && waiting.is_some(),
            ZoneIsFixed => is_immediate && has_zone && nodes == 0,
            ZoneIsOpen => has_claim(cluster) && volume.is_none() && waiting.is_none(),
            ZoneIsFull => is_immediate && waiting.is_some_and(|it| is_in_another_zone(cluster, it)),
            ZoneFollowedPod => {
                !is_immediate && pods > 0 && just(|it| matches!(it, Event::Provisioned { .. }))
            }
            ZoneHasDisk => !is_immediate && pods > 1 && !has_called(Service::Controller),

            NothingChanges => cluster
                .last_steps()
                .iter()
                .flat_map(Step::events)
                .all(|event| {
                    matches!(
                        event,
                        Event::AlreadyAttached { .. }
                            | Event::AlreadyMounted { .. }
                            | Event::NothingMounted { .. }
                            | Event::NothingAttached { .. }
                    )
                }),

            // A refusal without a reason, or a label, must not be the verdict.
            Rejected | BadgeWaiting | BadgeUnattached | BadgeOneNode | BadgeBothNodes
            | MarkHeld | MarkWrongZone | MarkNotAttached | MarkOnePod | MarkStillMounted
            | MarkUnconfirmed | PodCount => false,
        }
    }
}

impl Suggestion<Session> for Discovery {
    fn is_true(self, before: &Session, after: &Session) -> bool {
        let (old, new, node) = (before.cluster(), after.cluster(), clicked_node(after));
        let is_click = |action| after.actions().last() == Some(&action);
        match self {
            Discovery::Provisioned => disks(old) < disks(new),
            Discovery::Deleted => disks(old) > 0 && !has_claim(new),
            Discovery::OtherKind => disks(old) < disks(new) && new.has_changed_class(),
            Discovery::Attached => node.is_some() && (attachments(old), attachments(new)) == (0, 1),
            Discovery::Mounted => node.is_some() && mounts(old) < mounts(new),
            Discovery::SecondPod => node.is_some() && (mounts(old), mounts(new)) == (1, 2),
            Discovery::SecondNode => {
                attachments(old) == 1 && node.is_some_and(|node| !old.is_attached_to(node))
            }
            Discovery::Moved => node.is_some() && new.rejection().is_none(),
            Discovery::StillMounted => is_click(UserAction::Detach) && mounts(old) > 0,
            Discovery::Unanswered => old.is_cut_off() && new.contact == Contact::StopUnanswered,
            Discovery::DetachWaits => is_click(UserAction::Detach) && old.is_cut_off(),
            Discovery::Forced => is_click(UserAction::ForceDetach) && attachments(old) > 0,
            Discovery::TwoWriters => node.is_some() && old.writes.len() < new.writes.len(),
            Discovery::FullZone => after.clusters().iter().filter(|it| mounts(it) > 0).count() == 1,
            Discovery::WrongZone => node.is_some_and(|node| is_in_another_zone(old, node)),
            Discovery::RightZone => node.is_some() && old.settings.zones && old.volume().is_none(),
        }
    }
}

impl Suggestion<Session> for StepHint {
    fn is_true(self, before: &Session, after: &Session) -> bool {
        let (old, new, node) = (before.cluster(), after.cluster(), clicked_node(after));
        let attaches = node.is_some_and(|it| !old.is_attached_to(it) && new.is_attached_to(it));
        match self {
            StepHint::CreateClaim => !has_claim(old) && has_claim(new),
            StepHint::UseClass => old.next_class != new.next_class,
            StepHint::DeleteClaim => has_claim(old) && !has_claim(new),
            StepHint::CutOff => node == Some(NODE_A) && !old.is_cut_off() && new.is_cut_off(),
            StepHint::Attach => attaches,
            StepHint::StartPod => node.is_some() && (mounts(old), mounts(new)) == (0, 1),
            StepHint::Unmount => mounts(old) > 0 && mounts(new) == 0,
            StepHint::Detach => old.is_attached_to(NODE_A) && !new.is_attached_to(NODE_A),
            StepHint::AttachAfterForce => attaches && !old.unconfirmed().is_empty(),
            StepHint::Zones => !old.settings.zones && new.settings.zones,
            StepHint::Binding => old.settings.binding != new.settings.binding,
            StepHint::ResetToMove => !old.has_moved_safely() && new.is_used_on(NODE_A),
            StepHint::ResetToCutOff => !old.is_used_on(NODE_A) && new.is_used_on(NODE_A),
        }
    }
}

/// Returns the node on which the button of the last action is drawn.
fn clicked_node(session: &Session) -> Option<NodeId> {
    session.scene().button_node(*session.actions().last()?)
}

fn has_claim(cluster: &Cluster) -> bool {
    let world = cluster.history.now();
    (world.claim(latest_claim(world))).is_some_and(|claim| claim.phase.exists())
}

fn disks(cluster: &Cluster) -> usize {
    let volumes = cluster.history.now().volumes();
    volumes.filter(|volume| volume.exists()).count()
}

fn attachments(cluster: &Cluster) -> usize {
    cluster.volume().map_or(0, |it| it.attachments.len())
}

fn mounts(cluster: &Cluster) -> usize {
    cluster.volume().map_or(0, Volume::mount_count)
}

fn is_in_another_zone(cluster: &Cluster, node: NodeId) -> bool {
    let both = cluster.volume().zip(cluster.history.now().node(node));
    both.is_some_and(|(volume, node)| volume.zone != node.zone)
}
