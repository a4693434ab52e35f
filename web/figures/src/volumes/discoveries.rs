//! What there is to discover in each scene, and the way there.

use super::Click;
use crate::figure::{Hint, Instruction};
use tsunagu_i18n::Lang;
use tsunagu_lessons::volumes::text::{self as messages, Question};
use tsunagu_lessons::volumes::{Cluster, NODE_A, NODE_B, Scene, Setting, UserAction};
use tsunagu_model::names::NodeId;
use tsunagu_model::volume::{AccessMode, Event, Rule, VolumeBindingMode};

/// Returns the questions of a scene. Those of the chapter's demo are in the chapter's order, and
/// all of them are about ReadWriteOnce.
pub(super) const fn of(scene: Scene) -> &'static [Question] {
    match scene {
        Scene::Provision => &[Question::Provisioned, Question::Deleted],
        Scene::AttachMount => &[Question::Attached, Question::Mounted],
        Scene::Sharing => &[Question::SecondPod, Question::SecondNode],
        Scene::Moving => &[Question::Moved, Question::TwoWriters],
        Scene::Zones => &[Question::FullZone],
        Scene::Full => &[
            Question::Attached,
            Question::Mounted,
            Question::SecondPod,
            Question::SecondNode,
            Question::StillMounted,
            Question::Forced,
            Question::TwoWriters,
            Question::WrongZone,
            Question::RightZone,
        ],
    }
}

/// Returns whether a question need not be asked any more. The chapter's three points are sharing, the
/// second node and the zones. A reader who has got to the last is not sent back for detaching.
pub(super) fn is_settled(cluster: &Cluster, question: Question) -> bool {
    let is_about_detaching = matches!(
        question,
        Question::StillMounted | Question::Forced | Question::TwoWriters
    );
    answers(cluster, question) || (is_about_detaching && answers(cluster, Question::RightZone))
}

/// Returns whether a cluster answers a question.
fn answers(cluster: &Cluster, question: Question) -> bool {
    let settings = cluster.settings;
    if settings.mode != AccessMode::ReadWriteOnce {
        return false;
    }
    let Some(volume) = cluster.volume() else {
        let mut events = cluster.history.events();
        return question == Question::Deleted
            && events.any(|event| matches!(event, Event::VolumeDeleted { .. }));
    };
    let rule = cluster.rejection().map(|it| it.rule());
    match question {
        Question::Provisioned => true,
        Question::Deleted => false,
        Question::Attached => !volume.attachments.is_empty(),
        Question::Mounted => volume.mount_count() > 0,
        Question::SecondPod => volume.mount_count() > 1 && !cluster.has_two_writers(),
        Question::SecondNode => rule == Some(Rule::AttachedElsewhere),
        Question::StillMounted => rule == Some(Rule::StillMounted),
        Question::Moved => cluster.has_moved_safely(),
        Question::Forced => !cluster.unconfirmed().is_empty(),
        Question::TwoWriters => cluster.has_two_writers(),
        Question::FullZone | Question::WrongZone => rule == Some(Rule::ZoneMismatch),
        Question::RightZone => {
            settings.zones && settings.binding == VolumeBindingMode::WaitForFirstConsumer
        }
    }
}

/// Returns the next click toward the answer to a question, if that lies ahead.
pub(super) fn hint(cluster: &Cluster, question: Question, lang: Lang) -> Option<Hint<Click>> {
    if !lies_ahead(cluster, question) {
        return None;
    }
    if let Some(setting) = missing_setting(cluster, question) {
        return Some(choose(setting, lang));
    }
    let action = next_action(cluster, question);
    let click = Click::Do(action);
    let label = messages::button(cluster.scene, action, lang);
    Some(match cluster.scene.node_with(action) {
        Some(NODE_A) => Hint::on("node-a", click, label),
        Some(_) => Hint::on("node-b", click, label),
        None => Instruction::Click.hint(click, label),
    })
}

/// Returns the new start for a question that does not lie ahead. Reset keeps the settings, so if one
/// of them is in the way, the new start is to change it.
pub(super) fn new_start(cluster: &Cluster, question: Question, lang: Lang) -> Hint<Click> {
    match question {
        Question::WrongZone => choose(Setting::Binding(VolumeBindingMode::Immediate), lang),
        _ if cluster.settings.zones => choose(Setting::Zones(false), lang),
        _ => Hint::reset(lang),
    }
}

fn choose(setting: Setting, lang: Lang) -> Hint<Click> {
    Instruction::Choose.hint(Click::Choose(setting), messages::option(setting, lang))
}

/// Returns whether a question can be answered without undoing what the reader has done.
fn lies_ahead(cluster: &Cluster, question: Question) -> bool {
    let settings = cluster.settings;
    let is_attached = cluster.is_attached_to(NODE_A) || cluster.is_attached_to(NODE_B);
    let is_about_pods = matches!(question, Question::Mounted | Question::SecondPod);
    match question {
        _ if settings.mode != AccessMode::ReadWriteOnce => false,
        Question::WrongZone => settings.binding == VolumeBindingMode::Immediate,
        Question::FullZone | Question::RightZone => true,
        // With zones, a second node is refused for another reason. And a reader who has just chosen
        // them wants to see what they do before anything else.
        _ if settings.zones && !(is_about_pods && is_attached) => false,
        // This scene cannot start another pod on node-a.
        Question::TwoWriters if cluster.scene == Scene::Moving => cluster.may_be_used_on(NODE_A),
        Question::Moved => cluster.unconfirmed().is_empty(),
        _ if has_let_go(cluster) => false,
        Question::TwoWriters => {
            forced_from(cluster).is_none_or(|node| !cluster.is_attached_to(node))
        }
        // After a force detach, the story is about the pods that may have outlived it.
        _ => cluster.unconfirmed().is_empty(),
    }
}

/// Returns whether the reader's latest move was to take the volume away from its pods or its node. A
/// force detach under running pods does not count, because what follows it is worth seeing.
fn has_let_go(cluster: &Cluster) -> bool {
    let moves = cluster.history.events().filter_map(|event| match event {
        Event::Attached { .. } | Event::Mounted { .. } => Some(false),
        Event::Unmounted { .. } | Event::Detached { .. } => Some(true),
        Event::ForceDetached { .. } => Some(cluster.unconfirmed().is_empty()),
        _ => None,
    });
    moves.last().unwrap_or(false)
}

/// Returns the node whose pods may have outlived a force detach.
fn forced_from(cluster: &Cluster) -> Option<NodeId> {
    cluster.unconfirmed().first().map(|pod| pod.node)
}

/// Returns a setting that a question needs, and that has not been chosen yet.
fn missing_setting(cluster: &Cluster, question: Question) -> Option<Setting> {
    let needed: &[Setting] = match question {
        Question::WrongZone => &[Setting::Zones(true)],
        Question::RightZone => &[
            Setting::Zones(true),
            Setting::Binding(VolumeBindingMode::WaitForFirstConsumer),
        ],
        _ => &[],
    };
    let is_missing = |setting: &Setting| cluster.settings.with(*setting) != cluster.settings;
    needed.iter().copied().find(is_missing)
}

/// Returns the button that leads toward an answer, once the settings are right.
fn next_action(cluster: &Cluster, question: Question) -> UserAction {
    use UserAction::{
        Attach, CreateClaim, DeleteClaim, Detach, ForceDetach, Mount, StartPod, UnmountAll,
    };
    let start_on = |node| match cluster.scene {
        Scene::Sharing | Scene::Moving | Scene::Zones => StartPod(node),
        _ if cluster.is_attached_to(node) => Mount(node),
        _ => Attach(node),
    };
    // `home` is the node that the volume was forced from, or else one that has it or can get it.
    let forced_from = forced_from(cluster);
    let (home, other) = match (forced_from, cluster.obstacle(NODE_A)) {
        (Some(NODE_A), _) | (None, None) => (NODE_A, NODE_B),
        _ => (NODE_B, NODE_A),
    };
    let is_used = cluster.is_used_on(home);
    match question {
        Question::Provisioned | Question::Deleted | Question::FullZone
            if cluster.volume().is_none() =>
        {
            CreateClaim
        }
        Question::Deleted => DeleteClaim,
        Question::SecondNode if cluster.is_attached_to(home) => start_on(other),
        Question::StillMounted if is_used => Detach,
        Question::Moved if is_used => UnmountAll,
        Question::Moved if cluster.is_attached_to(NODE_A) => Detach,
        Question::Forced | Question::TwoWriters if is_used => ForceDetach,
        Question::TwoWriters if forced_from.is_some() => start_on(other),
        Question::Moved | Question::FullZone | Question::WrongZone | Question::RightZone => {
            start_on(NODE_B)
        }
        _ => start_on(home),
    }
}
