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
        "大きくするなら、クラスに allowVolumeExpansion: true を付ける。小さくするなら、新しい PVC にコピーする。",
        "To grow it, set allowVolumeExpansion: true on the class. To shrink it, copy it to a new claim."
    );
    Some(
        Answer::new(Kind::Pvc.object(name), Ends::Healthy, Cause::Resize, sentence)
            .because(rule, &class, &[event.lines])
            .advice(way, &[], None),
    )
}

/// What controllers could not create.
pub(super) fn creations(evidence: &Evidence<'_>) -> impl Iterator<Item = Answer> {
    let controllers = [Kind::StatefulSet, Kind::ReplicaSet, Kind::Job, Kind::DaemonSet, Kind::Pod];
    let creates = |event: &&Event| matches!(event.message.what, What::CreateFailed | What::PodCreated);
    let objects = evidence.events.iter().filter(move |((kind, ..), _)| controllers.contains(kind));
    objects.filter_map(move |(_, events)| not_created(newest(events.iter().copied().filter(creates))?))
}

fn not_created(last: &Event) -> Option<Answer> {
    let (kind, name) = (last.kind, last.name.as_str());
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
    let sentence = if what == name {
        say!(
            "{what} の Pod を作ることを、API サーバーが断っています。",
            "The API server refuses to create a pod of {what}."
        )
    } else {
        say!("{what} を作ることを、API サーバーが断っています。", "The API server refuses to create {what}.")
    };
    Some(
        Answer {
            namespace: last.namespace.clone(),
            ..Answer::new(of, Ends::Never, Cause::NotStorage, sentence)
        }
        .because(say!("API サーバーの返事: {error}", "The API server says: {error}"), &[], &[last.lines])
        .advice(
            say!(
                "断られた理由(割り当てや権限)を直す。次の試みは自分で始まります。",
                "Correct what it refuses for: a quota or a policy. The next try comes by itself."
            ),
            &[],
            None,
        ),
    )
}
