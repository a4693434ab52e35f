//! What the API server has refused. No object came of it, so there is none for the model to continue.

use crate::answer::{Answer, Cause, ManualStep, Remedy};
use crate::evidence::{Evidence, newest, workload_of};
use crate::shell::in_namespace;
use crate::simulation::Ends;
use crate::text::say;
use tsunagu_kubectl::message::What;
use tsunagu_kubectl::observed::{Claim, Event, Kind, filled};

/// The longest delay between retries of a workload controller, in seconds (client-go
/// `DefaultTypedControllerRateLimiter`).
const MAX_BACKOFF: u64 = 1000;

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
    objects.filter_map(move |(_, events)| {
        let failed = |event: &&Event| event.message.what == What::CreateFailed;
        let last = newest(events.iter().copied().filter(creates)).filter(failed)?;
        // Each retry of a ReplicaSet names another pod, and so is a separate event.
        let recent =
            events.iter().copied().filter(failed).filter(|event| event.last.ago <= Some(MAX_BACKOFF));
        let repeated = last.count != Some(1) || recent.count() > 1;
        (!resolved(evidence, last)).then(|| not_created(last, repeated))
    })
}

/// Whether the objects show that a FailedCreate event no longer applies.
fn resolved(evidence: &Evidence<'_>, event: &Event) -> bool {
    let (seen, namespace) = (evidence.seen, event.namespace.as_str());
    let pod = event.message.get("pod").and_then(|name| seen.pods.get(namespace, name));
    if pod.is_some_and(|pod| pod.status.is_some()) {
        return true;
    }
    let Some((kind, name)) = workload_of(seen, namespace, &event.kind.object(&event.name)) else {
        return false;
    };
    match [namespace, ""]
        .into_iter()
        .find_map(|namespace| evidence.workloads.get(&(kind, namespace, name.as_str())))
    {
        // During a blocked rollout, the ready replicas are those of the old ReplicaSet.
        Some(workload) => {
            workload.ready_replicas.as_ref().is_some_and(|ready| ready.value >= workload.replicas)
                && (kind == Kind::StatefulSet || workload.replicas == 0 || event.last.ago > Some(MAX_BACKOFF))
        }
        None => {
            kind == Kind::StatefulSet
                && seen.lists(kind)
                && seen.workloads(kind).get(namespace, &name).is_none()
        }
    }
}

fn not_created(last: &Event, repeated: bool) -> Answer {
    let (kind, name) = (last.kind, last.name.as_str());
    let named = |key: &str| last.message.get(key).filter(|name| !name.contains(' '));
    let error = last.message.error();
    let (of, what) = match (named("claim"), named("pod")) {
        (Some(claim), _) => (Kind::Pvc.object(claim), claim),
        (None, Some(pod)) => (Kind::Pod.object(pod), pod),
        (None, None) => {
            (kind.object(name), if name.is_empty() { tsunagu_kubectl::placeholder::POD } else { name })
        }
    };
    let sentence = if what == name {
        say!(
            "{what} の Pod を作ることを、API サーバーが断っています。",
            "The API server refuses to create a pod of {what}."
        )
    } else {
        say!("{what} を作ることを、API サーバーが断っています。", "The API server refuses to create {what}.")
    };
    let cause = if error.starts_with("pvc ") && error.contains("is being deleted") {
        Cause::InUseProtection
    } else if named("claim").is_some()
        || ["pvc", "volume", "storage"].iter().any(|word| error.to_ascii_lowercase().contains(word))
    {
        Cause::Unknown
    } else {
        Cause::NotStorage
    };
    // A controller retries at once, so an error that occurred only once has not been confirmed.
    let ongoing = last.last.ago <= Some(MAX_BACKOFF) && repeated && cause != Cause::InUseProtection;
    let answer = Answer {
        namespace: last.namespace.clone(),
        ..Answer::new(of, if ongoing { Ends::Never } else { Ends::Unknown }, cause, sentence)
    }
    .because(say!("API サーバーの返事: {error}", "The API server says: {error}"), &[], &[last.lines]);
    if !ongoing {
        return answer
            .outlook(say!(
                "このイベントはすでに解消している可能性があります。",
                "This event may no longer apply."
            ))
            .ask(
                format!("kubectl get deployment,statefulset,pod,pvc{}", in_namespace(&last.namespace)),
                say!("その後 Pod が作成されたか", "whether the pod has been created since"),
            );
    }
    let fix = Remedy {
        sentence: say!(
            "エラーが示すクォータやポリシーを修正する。コントローラーは自動で再試行します。",
            "Fix the quota or policy that the error names. The controller retries automatically."
        ),
        manual: true,
        manual_steps: vec![if error.contains("quota") { ManualStep::RaiseQuota } else { ManualStep::Other }],
        ..Remedy::default()
    };
    Answer { ways: vec![fix], ..answer }
}
