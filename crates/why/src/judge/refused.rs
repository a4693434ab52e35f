//! What the API server has refused. No object came of it, so there is none for the model to continue.

use crate::answer::{Answer, Cause, Ends, say};
use crate::evidence::{Evidence, newest};
use crate::message::What;
use crate::situation::{Claim, Event, Kind, filled};

/// A claim that was to get another size.
pub(super) fn resize(evidence: &Evidence<'_>, claim: &Claim) -> Option<Answer> {
    let (event, name) = (evidence.last(claim, &[What::ResizeRefused])?, claim.name());
    let sentence = say!(
        "PVC {name} の大きさの変更は断られました。何も変わっておらず、何も待っていません。",
        "The change of size of the claim {name} was refused. Nothing was changed, and nothing waits."
    );
    let class = Vec::from_iter(filled(&claim.class).map(|class| Kind::StorageClass.object(class)));
    let rule = say!(
        "大きくできるのは、Bound で、クラスが拡張を許す PVC だけです。小さくはできません。",
        "Only a bound claim whose class allows expansion can grow. None can shrink."
    );
    let way = say!(
        "クラスに allowVolumeExpansion: true を付ける(ドライバーが拡張できるとき)。",
        "Set allowVolumeExpansion: true on the class, if its driver can grow volumes."
    );
    Some(
        Answer::new(Kind::Pvc.object(name), Ends::Healthy, Cause::Resize, sentence)
            .because(rule, &class, &[event.lines])
            .way(way, &[], None, None),
    )
}

/// What controllers could not create.
pub(super) fn creations(evidence: &Evidence<'_>) -> impl Iterator<Item = Answer> {
    let controllers = [Kind::StatefulSet, Kind::ReplicaSet, Kind::Job, Kind::DaemonSet, Kind::Pod];
    let named = controllers.into_iter().filter_map(|kind| Some((kind, evidence.events.get(&kind)?)));
    named.flat_map(|(kind, named)| {
        named.iter().filter_map(move |(name, events)| not_created(kind, name, events))
    })
}

fn not_created(kind: Kind, name: &str, events: &[&Event]) -> Option<Answer> {
    let last = newest(
        events
            .iter()
            .copied()
            .filter(|event| matches!(event.message.what, What::CreateFailed | What::PodCreated)),
    )?;
    if last.message.what != What::CreateFailed {
        return None;
    }
    let named = |key: &str| last.message.get(key).filter(|name| !name.contains(' '));
    let error = last.message.error();
    let (of, what) = match (named("claim"), named("pod")) {
        (Some(claim), _) => (Kind::Pvc.object(claim), claim),
        (None, Some(pod)) => (Kind::Pod.object(pod), pod),
        (None, None) => (kind.object(name), if name.is_empty() { crate::unnamed::POD } else { name }),
    };
    let sentence = say!(
        "{what} を作ることを、API サーバーが断っています。",
        "The API server refuses to create what {what} needs."
    );
    Some(
        Answer::new(of, Ends::Never, Cause::NotStorage, sentence)
            .because(say!("API サーバーの返事: {error}", "The API server says: {error}"), &[], &[last.lines])
            .way(
                say!(
                    "断られた理由(割り当てや権限)を直す。次の試みは自分で始まります。",
                    "Correct what it refuses for: a quota or a policy. The next try comes by itself."
                ),
                &[],
                None,
                None,
            ),
    )
}
