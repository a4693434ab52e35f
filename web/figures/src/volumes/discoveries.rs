//! The discoveries of each scene, and the hints that lead to them.
//!
//! A [`Discovery`] is a behavior that a scene is meant to show. It is *reachable* if the reader can
//! make it without undoing anything. "The chapter" is the book chapter whose demo [`Scene::Full`]
//! reproduces.

use super::Click;
use crate::figure::Hint;
use tsunagu_i18n::Lang;
use tsunagu_lessons::volumes::text::{self as messages, Discovery, StepHint};
use tsunagu_lessons::volumes::{
    Class, Cluster, Contact, NODE_A, NODE_B, Scene, Session, Setting, UserAction,
};
use tsunagu_model::names::NodeId;
use tsunagu_model::volume::{AccessMode, Event, Rule, VolumeBindingMode};

/// Returns the discoveries of a scene. In the chapter's demo, they follow the chapter's order, and
/// all of them are about ReadWriteOnce.
pub(super) const fn of(scene: Scene) -> &'static [Discovery] {
    match scene {
        Scene::Provision => &[
            Discovery::Provisioned,
            Discovery::Deleted,
            Discovery::OtherKind,
        ],
        Scene::AttachMount => &[
            Discovery::Attached,
            Discovery::Mounted,
            Discovery::SecondNode,
        ],
        Scene::Sharing => &[Discovery::SecondPod, Discovery::SecondNode],
        Scene::Moving => &[
            Discovery::Moved,
            Discovery::Unanswered,
            Discovery::DetachWaits,
            Discovery::TwoWriters,
        ],
        Scene::Zones => &[Discovery::FullZone],
        Scene::Full => &[
            Discovery::Attached,
            Discovery::Mounted,
            Discovery::SecondPod,
            Discovery::SecondNode,
            Discovery::StillMounted,
            Discovery::Forced,
            Discovery::TwoWriters,
            Discovery::WrongZone,
            Discovery::RightZone,
        ],
    }
}

/// Returns whether a discovery counts as made. The chapter's three main points are sharing on one
/// node, the rejection of a second node, and zones. Once the reader has reached the last point
/// ([`Discovery::RightZone`]), the discoveries about detaching are skipped.
pub(super) fn is_made_or_skipped(cluster: &Cluster, discovery: Discovery) -> bool {
    let is_about_detaching = matches!(
        discovery,
        Discovery::StillMounted | Discovery::Forced | Discovery::TwoWriters
    );
    shows(cluster, discovery) || (is_about_detaching && shows(cluster, Discovery::RightZone))
}

/// Returns whether a cluster shows a discovery.
fn shows(cluster: &Cluster, discovery: Discovery) -> bool {
    let settings = cluster.settings;
    if settings.mode != AccessMode::ReadWriteOnce {
        return false;
    }
    let Some(volume) = cluster.volume() else {
        let mut events = cluster.history.events();
        return discovery == Discovery::Deleted
            && events.any(|event| matches!(event, Event::VolumeDeleted { .. }));
    };
    let rule = cluster.rejection().map(|it| it.rule());
    match discovery {
        Discovery::Provisioned => true,
        Discovery::Deleted => false,
        Discovery::OtherKind => cluster.has_changed_class(),
        Discovery::Attached => !volume.attachments.is_empty(),
        Discovery::Mounted => volume.mount_count() > 0,
        Discovery::SecondPod => volume.mount_count() > 1 && !cluster.has_two_writers(),
        Discovery::SecondNode => rule == Some(Rule::AttachedElsewhere),
        Discovery::StillMounted => rule == Some(Rule::StillMounted),
        Discovery::Moved => cluster.has_moved_safely(),
        Discovery::Unanswered => cluster.contact == Contact::StopUnanswered,
        Discovery::DetachWaits => {
            rule == Some(Rule::StillMounted) && cluster.is_mounted_out_of_reach()
        }
        Discovery::Forced => !cluster.unconfirmed().is_empty(),
        Discovery::TwoWriters => cluster.has_two_writers(),
        Discovery::FullZone | Discovery::WrongZone => rule == Some(Rule::ZoneMismatch),
        Discovery::RightZone => {
            settings.zones && settings.binding == VolumeBindingMode::WaitForFirstConsumer
        }
    }
}

/// Returns the next click toward a discovery, or `None` if the discovery is not reachable.
pub(super) fn hint(session: &Session, discovery: Discovery, lang: Lang) -> Option<Hint<Click>> {
    let cluster = session.cluster();
    if !is_reachable(cluster, discovery) {
        return None;
    }
    if let Some(setting) = missing_setting(cluster, discovery) {
        let text = match setting {
            Setting::Zones(_) => StepHint::Zones,
            Setting::Mode(_) | Setting::Binding(_) => StepHint::Binding,
        };
        let hint = Hint::click(Click::Choose(setting), text, lang);
        return Some(hint.with(&[("control", messages::option(setting, lang))]));
    }
    let action = next_action(cluster, discovery);
    let node = match cluster.scene.button_node(action) {
        Some(NODE_B) => "node-b",
        _ => "node-a",
    };
    let control = messages::button(cluster, action, lang);
    let hint = suggest(session, discovery, action, lang);
    Some(hint.with(&[("control", control), ("node", node)]))
}

/// Returns the hint for an action, with its placeholders: the discovery's own text if the action
/// makes the discovery, and otherwise a text that says what the action prepares.
fn suggest(session: &Session, discovery: Discovery, action: UserAction, lang: Lang) -> Hint<Click> {
    let (click, mut after) = (Click::Do(action), session.clone());
    after.apply(action);
    let step = match action {
        // These two can make a discovery whose own text is about a button on a node.
        UserAction::ForceDetach => return Hint::click(click, Discovery::Forced, lang),
        UserAction::Detach if discovery == Discovery::Moved => StepHint::Detach,
        _ if shows(after.cluster(), discovery) => return Hint::click(click, discovery, lang),
        UserAction::CreateClaim => StepHint::CreateClaim,
        UserAction::DeleteClaim => StepHint::DeleteClaim,
        UserAction::UseClass(_) => StepHint::UseClass,
        UserAction::ToggleCutOff => StepHint::CutOff,
        UserAction::Attach(_) if forced_from(session.cluster()).is_some() => {
            StepHint::AttachAfterForce
        }
        UserAction::Attach(_) => StepHint::Attach,
        UserAction::Mount(_) | UserAction::StartPod(_) => StepHint::StartPod,
        UserAction::UnmountAll | UserAction::StopPods(_) => StepHint::Unmount,
        UserAction::Detach => StepHint::Detach,
    };
    Hint::click(click, step, lang)
}

/// Returns the hint that makes a discovery reachable again. Reset keeps the settings, so if a
/// setting prevents the discovery, the hint suggests changing that setting instead.
pub(super) fn restart_hint(cluster: &Cluster, discovery: Discovery, lang: Lang) -> Hint<Click> {
    let offer = |it| Hint::setting(Click::Choose(it), messages::option(it, lang), lang);
    match discovery {
        _ if cluster.settings.mode != AccessMode::ReadWriteOnce => {
            offer(Setting::Mode(AccessMode::ReadWriteOnce))
        }
        Discovery::WrongZone => offer(Setting::Binding(VolumeBindingMode::Immediate)),
        _ if cluster.settings.zones => offer(Setting::Zones(false)),
        Discovery::Moved => Hint::reset_to_try(StepHint::ResetToMove, lang),
        _ if cluster.scene == Scene::Moving => Hint::reset_to_try(StepHint::ResetToCutOff, lang),
        _ => Hint::reset(lang),
    }
}

/// Returns whether a discovery can be made without undoing what the reader has done.
fn is_reachable(cluster: &Cluster, discovery: Discovery) -> bool {
    let settings = cluster.settings;
    let is_attached = cluster.is_attached_to(NODE_A) || cluster.is_attached_to(NODE_B);
    let is_about_pods = matches!(discovery, Discovery::Mounted | Discovery::SecondPod);
    match discovery {
        _ if settings.mode != AccessMode::ReadWriteOnce => false,
        Discovery::WrongZone => settings.binding == VolumeBindingMode::Immediate,
        Discovery::FullZone | Discovery::RightZone => true,
        // With zones, a second node is rejected for its zone instead of the access mode. Also, a
        // reader who has just enabled zones wants to see their effect first.
        _ if settings.zones && !(is_about_pods && is_attached) => false,
        // This scene cannot start another pod on node-a.
        Discovery::TwoWriters if cluster.scene == Scene::Moving => cluster.may_be_used_on(NODE_A),
        Discovery::Unanswered | Discovery::DetachWaits => cluster.is_used_on(NODE_A),
        Discovery::Moved => {
            cluster.unconfirmed().is_empty()
                && !cluster.is_damaged()
                && !cluster.is_mounted_out_of_reach()
        }
        // The only pod of this scene is on node-a, and there is no detach.
        Discovery::Mounted if cluster.scene == Scene::AttachMount => {
            !cluster.is_attached_to(NODE_B)
        }
        // In this scene, one click starts a pod again.
        _ if cluster.scene == Scene::Sharing => true,
        _ if is_tearing_down(cluster) => false,
        Discovery::TwoWriters => {
            forced_from(cluster).is_none_or(|node| !cluster.is_attached_to(node))
        }
        // After a force detach, the hints stay with the unconfirmed pods and their effects.
        _ => cluster.unconfirmed().is_empty(),
    }
}

/// Returns whether the volume was last unmounted or detached, rather than attached or mounted. A
/// force detach after which pods may still be running does not count, because its consequences are
/// still to be discovered.
pub(super) fn is_tearing_down(cluster: &Cluster) -> bool {
    let moves = cluster.history.events().filter_map(|event| match event {
        Event::Attached { .. } | Event::Mounted { .. } => Some(false),
        Event::Unmounted { .. } | Event::Detached { .. } => Some(true),
        Event::ForceDetached { .. } => Some(cluster.unconfirmed().is_empty()),
        _ => None,
    });
    moves.last().unwrap_or(false)
}

/// Returns the node whose pods may still be running after a force detach.
fn forced_from(cluster: &Cluster) -> Option<NodeId> {
    cluster.unconfirmed().first().map(|pod| pod.node)
}

/// Returns a setting that a discovery needs, and that has not been chosen yet.
fn missing_setting(cluster: &Cluster, discovery: Discovery) -> Option<Setting> {
    let needed: &[Setting] = match discovery {
        Discovery::WrongZone => &[Setting::Zones(true)],
        Discovery::RightZone => &[
            Setting::Zones(true),
            Setting::Binding(VolumeBindingMode::WaitForFirstConsumer),
        ],
        _ => &[],
    };
    let is_missing = |setting: &Setting| cluster.settings.with(*setting) != cluster.settings;
    needed.iter().copied().find(is_missing)
}

/// Returns the other StorageClass, if the chosen one is the only one that has had a volume.
fn untried_class(cluster: &Cluster) -> Option<Class> {
    let untried = Class::ALL.into_iter().find(|&it| !cluster.has_used(it));
    untried.filter(|_| cluster.has_used(cluster.next_class))
}

/// Returns the button that leads toward a discovery, once the settings are right.
fn next_action(cluster: &Cluster, discovery: Discovery) -> UserAction {
    use UserAction::{
        Attach, CreateClaim, DeleteClaim, Detach, ForceDetach, Mount, StartPod, ToggleCutOff,
        UnmountAll, UseClass,
    };
    let start_on = |node| match cluster.scene {
        Scene::Sharing | Scene::Moving | Scene::Zones => StartPod(node),
        _ if cluster.is_attached_to(node) => Mount(node),
        _ => Attach(node),
    };
    // `home` is the node that the volume was force-detached from, or else a node to which it is or
    // can be attached.
    let forced_from = forced_from(cluster);
    let (home, other) = match (forced_from, cluster.attach_rejection(NODE_A)) {
        (Some(NODE_A), _) | (None, None) => (NODE_A, NODE_B),
        _ => (NODE_B, NODE_A),
    };
    let is_used = cluster.is_used_on(home);
    match discovery {
        Discovery::Provisioned | Discovery::Deleted | Discovery::FullZone
            if cluster.volume().is_none() =>
        {
            CreateClaim
        }
        Discovery::OtherKind if cluster.volume().is_none() => {
            untried_class(cluster).map_or(CreateClaim, UseClass)
        }
        Discovery::Deleted | Discovery::OtherKind => DeleteClaim,
        Discovery::Unanswered | Discovery::DetachWaits | Discovery::TwoWriters
            if cluster.scene == Scene::Moving
                && cluster.is_used_on(NODE_A)
                && !cluster.is_cut_off() =>
        {
            ToggleCutOff
        }
        Discovery::Unanswered => UnmountAll,
        Discovery::DetachWaits => Detach,
        Discovery::SecondNode if cluster.is_attached_to(home) => start_on(other),
        Discovery::StillMounted if is_used => Detach,
        Discovery::Moved if is_used => UnmountAll,
        Discovery::Moved if cluster.is_attached_to(NODE_A) => Detach,
        Discovery::Forced | Discovery::TwoWriters if is_used => ForceDetach,
        Discovery::TwoWriters if forced_from.is_some() => start_on(other),
        Discovery::Moved | Discovery::FullZone | Discovery::WrongZone | Discovery::RightZone => {
            start_on(NODE_B)
        }
        _ => start_on(home),
    }
}
