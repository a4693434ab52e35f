//! What there is to discover in each scene, and the way there.

use super::Click;
use super::settings::changed_label;
use crate::figure::{Hint, Instruction};
use tsunagu_i18n::Lang;
use tsunagu_lessons::volumes::text::{self as messages, Question};
use tsunagu_lessons::volumes::{Cluster, NODE_A, NODE_B, Scene, Session, Settings, UserAction};
use tsunagu_model::volume::{AccessMode, Event, Rule, VolumeBindingMode};

/// Returns the questions of a scene. Those of the chapter's demo are in the chapter's order.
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
            // Each of these modes allows more than the last, so that a replay loses no click.
            Question::OnlyPod,
            Question::BothRead,
            Question::BothWrite,
        ],
    }
}

/// Returns the settings under which a question makes its point. Those that do not matter keep
/// their `current` value.
fn settings_for(question: Question, current: Settings) -> Settings {
    use AccessMode::{ReadOnlyMany, ReadWriteMany, ReadWriteOnce, ReadWriteOncePod};
    let Settings { zones, binding, .. } = current;
    let (mode, zones, binding) = match question {
        Question::SecondNode | Question::TwoWriters => (ReadWriteOnce, false, binding),
        Question::WrongZone => (ReadWriteOnce, true, VolumeBindingMode::Immediate),
        Question::RightZone => (ReadWriteOnce, true, VolumeBindingMode::WaitForFirstConsumer),
        Question::OnlyPod => (ReadWriteOncePod, false, binding),
        Question::BothRead => (ReadOnlyMany, false, binding),
        Question::BothWrite => (ReadWriteMany, false, binding),
        _ => (ReadWriteOnce, zones, binding),
    };
    Settings {
        mode,
        zones,
        binding,
        ..current
    }
}

/// Returns whether a pod may have outlived a force detach, in a question that is not about that.
/// The verdict then warns of this pod instead of answering.
fn is_sidetracked(cluster: &Cluster, question: Question) -> bool {
    !matches!(question, Question::Forced | Question::TwoWriters)
        && !cluster.unconfirmed().is_empty()
}

/// Returns whether a cluster answers a question.
pub(super) fn answers(cluster: &Cluster, question: Question) -> bool {
    if cluster.settings != settings_for(question, cluster.settings)
        || is_sidetracked(cluster, question)
    {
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
        Question::SecondPod => volume.mount_count() > 1 && rule.is_none(),
        Question::SecondNode => rule == Some(Rule::AttachedElsewhere),
        Question::StillMounted => rule == Some(Rule::StillMounted),
        Question::Moved => cluster.is_used_on(NODE_B),
        Question::Forced => !cluster.unconfirmed().is_empty(),
        Question::TwoWriters => volume.rival_writers().next().is_some(),
        Question::FullZone | Question::WrongZone => rule == Some(Rule::ZoneMismatch),
        Question::RightZone => volume.attachment_on(NODE_B).is_some() && rule.is_none(),
        Question::BothRead | Question::BothWrite => {
            cluster.is_used_on(NODE_A) && cluster.is_used_on(NODE_B)
        }
        Question::OnlyPod => rule == Some(Rule::ReadWriteOncePodConflict),
    }
}

/// Returns the question to ask on the way to `goal`. A contrast starts at the refusal.
pub(super) fn to_ask(cluster: &Cluster, goal: Question) -> Question {
    match goal {
        Question::RightZone if !answers(cluster, Question::WrongZone) => Question::WrongZone,
        _ => goal,
    }
}

/// Returns the next action toward the answer to a question.
pub(super) fn hint(session: &Session, question: Question, lang: Lang) -> Hint<Click> {
    let (scene, cluster) = (session.scene(), session.cluster());
    let question = to_ask(cluster, question);
    // The binding modes differ only if the first attach is to node-b.
    let first_attach = session
        .actions()
        .iter()
        .find(|it| matches!(it, UserAction::Attach(_)));
    let has_no_contrast = matches!(question, Question::WrongZone | Question::RightZone)
        && first_attach == Some(&UserAction::Attach(NODE_A));
    // `Scene::Moving` cannot start another pod on node-a.
    let has_moved = (scene, question) == (Scene::Moving, Question::TwoWriters)
        && !cluster.may_be_used_on(NODE_A);
    if has_no_contrast || has_moved || is_sidetracked(cluster, question) {
        return Hint::reset(lang);
    }

    let current = cluster.settings;
    let Settings {
        mode,
        zones,
        binding,
        ..
    } = settings_for(question, current);
    // Zones go off before the mode changes and on after it, so that no file share is bound to one.
    let changes = [
        Settings {
            zones: zones && current.zones,
            ..current
        },
        Settings { mode, ..current },
        Settings { zones, ..current },
        Settings { binding, ..current },
    ];
    if let Some(next) = changes.into_iter().find(|&it| it != current) {
        let opening = Settings::default();
        let instruction = if next.distance(opening) < current.distance(opening) {
            Instruction::BackTo
        } else {
            Instruction::Choose
        };
        return instruction.hint(Click::Choose(next), changed_label(current, next, lang));
    }

    let action = next_action(cluster, question);
    let (click, label) = (Click::Do(action), messages::button(scene, action, lang));
    match scene.node_with(action) {
        Some(NODE_A) => Hint::on("node-a", click, label),
        Some(_) => Hint::on("node-b", click, label),
        None => Instruction::Click.hint(click, label),
    }
}

/// Returns the button that leads toward an answer, once the settings are right.
fn next_action(cluster: &Cluster, question: Question) -> UserAction {
    use UserAction::{
        Attach, CreateClaim, DeleteClaim, Detach, ForceDetach, Mount, StartPod, UnmountAll,
    };
    let volume = cluster.volume();
    let is_attached = |node| volume.is_some_and(|it| it.attachment_on(node).is_some());
    let start_on = |node| match cluster.scene {
        Scene::Sharing | Scene::Moving | Scene::Zones => StartPod(node),
        _ if is_attached(node) => Mount(node),
        _ => Attach(node),
    };
    // `home` is the node that the volume was forced from, or else one that has it or can get it.
    let forced_from = cluster.unconfirmed().first().map(|pod| pod.node);
    let (home, other) = match (forced_from, cluster.obstacle(NODE_A)) {
        (Some(NODE_A), _) | (None, None) => (NODE_A, NODE_B),
        _ => (NODE_B, NODE_A),
    };
    let is_used = cluster.is_used_on(home);
    match question {
        Question::Provisioned | Question::Deleted | Question::FullZone if volume.is_none() => {
            CreateClaim
        }
        Question::Deleted => DeleteClaim,
        Question::SecondNode if is_attached(home) => start_on(other),
        Question::StillMounted if is_used => Detach,
        Question::Moved if is_used => UnmountAll,
        Question::Moved if is_attached(NODE_A) => Detach,
        Question::Forced | Question::TwoWriters if is_used => ForceDetach,
        Question::TwoWriters if forced_from.is_some() && is_attached(home) => Detach,
        Question::TwoWriters if forced_from.is_some() => start_on(other),
        Question::Moved | Question::FullZone | Question::WrongZone => start_on(NODE_B),
        Question::BothRead | Question::BothWrite if is_used => start_on(other),
        _ => start_on(home),
    }
}
