//! Diagnoses requests that the API server rejected. They created no object, so there is nothing for
//! the model to simulate.

use crate::diagnostic::{Cause, Diagnostic, ManualStep, Plan};
use crate::evidence::{Evidence, newest, workload_of};
use crate::fix::diagnose_again;
use crate::simulation::Resolution;
use crate::text::localized;
use tsunagu_convert::shell::namespace_option;
use tsunagu_convert::text::format_object;
use tsunagu_i18n::Text;
use tsunagu_parser::message::MessageKind;
use tsunagu_parser::observed::{Claim, Event, FormatObject, Kind, non_empty};
use tsunagu_parser::unnamed::Unnamed;

/// The longest delay between retries of a workload controller, in seconds (client-go
/// `DefaultTypedControllerRateLimiter`).
const MAX_BACKOFF_SECS: u64 = 1000;

/// Returns the outlook for a request that the API server rejected.
pub(super) fn rejection_outlook() -> Text {
    localized!(
        "リクエストは反映されていません。原因を解消するまで、同じリクエストは再び拒否されます。",
        "The request had no effect, and will be rejected again until the cause is fixed."
    )
}

/// Diagnoses a PVC whose resize request was rejected.
pub(super) fn diagnose_resize(evidence: &Evidence<'_>, claim: &Claim) -> Option<Diagnostic> {
    let event =
        evidence.latest_event(claim, &[MessageKind::ResizeRejected, MessageKind::Resized])?;
    if event.message.kind == MessageKind::Resized || event.is_outdated() {
        return None;
    }
    let name = claim.name();
    let summary = localized!(
        "PVC {name} のサイズ変更は拒否されました。",
        "The resize of PVC {name} was rejected."
    );
    let objects = Vec::from_iter(
        non_empty(&claim.class).map(|class| Kind::StorageClass.format_object(class)),
    );
    let reason = localized!(
        "拡張できるのは、Bound で、StorageClass が拡張を許可している PVC だけです。縮小はできません。",
        "Only a Bound PVC whose StorageClass allows volume expansion can be expanded. A PVC cannot be shrunk."
    );
    let fix = localized!(
        "拡張するには、StorageClass に allowVolumeExpansion: true を設定します。縮小するには、新しい PVC にデータをコピーします。",
        "To expand the PVC, set allowVolumeExpansion: true on the StorageClass. To use a smaller volume, copy the data to a new PVC."
    );
    let mut diagnostic = Diagnostic::new(
        Kind::Pvc.format_object(name),
        Resolution::NeedsAction,
        Cause::Resize,
        summary,
    )
    .with_outlook(rejection_outlook());
    let Some(error) = evidence.match_event(event) else {
        return Some(
            diagnostic
                .with_reason(reason)
                .about(&objects)
                .citing(&[event.lines])
                .with_manual_fix(fix, None, None),
        );
    };
    diagnostic.set_known_error(error, objects);
    diagnostic.add_known_fix();
    Some(diagnostic)
}

/// Diagnoses the objects that controllers failed to create. `is_selected` takes the kind, name and
/// namespace of a controller.
pub(super) fn diagnose_failed_creations<'s>(
    evidence: &Evidence<'s>,
    is_selected: impl Fn((Kind, &'s str, &'s str)) -> bool,
) -> impl Iterator<Item = Diagnostic> {
    let controllers = [
        Kind::StatefulSet,
        Kind::ReplicaSet,
        Kind::Job,
        Kind::DaemonSet,
        // The parser attributes an event to a pod if the input does not show its object.
        Kind::Pod,
    ];
    let is_creation_attempt = |event: &&Event| {
        matches!(
            event.message.kind,
            MessageKind::CreateFailed | MessageKind::PodCreated
        )
    };
    let objects = evidence
        .events
        .iter()
        .filter(move |(object, _)| controllers.contains(&object.0) && is_selected(**object));
    objects.filter_map(move |(_, events)| {
        let is_failure = |event: &&Event| event.message.kind == MessageKind::CreateFailed;
        let attempts = events.iter().copied().filter(is_creation_attempt);
        let latest = newest(attempts).filter(is_failure)?;
        // Each retry by a ReplicaSet uses a new pod name, so it creates a new event instead of
        // increasing the count of the previous one.
        let recent_failures = events
            .iter()
            .copied()
            .filter(is_failure)
            .filter(|event| may_be_recent(event));
        let repeated = latest.count != Some(1) || recent_failures.count() > 1;
        if is_resolved(evidence, latest) {
            return None;
        }
        let mut diagnostic = report_failed_creation(latest, repeated);
        if let Some(error) = evidence.match_event(latest) {
            diagnostic.replace_with_known_error(error, Vec::new());
        }
        Some(diagnostic)
    })
}

/// Returns whether an event may have occurred within the controller's longest retry delay. This
/// includes events of unknown age.
fn may_be_recent(event: &Event) -> bool {
    event
        .last_seen
        .min_age_secs
        .is_none_or(|age| age <= MAX_BACKOFF_SECS)
}

/// Returns whether the pods and workloads in the input show that a FailedCreate event no longer
/// applies.
fn is_resolved(evidence: &Evidence<'_>, event: &Event) -> bool {
    let observed = evidence.observed;
    let namespace = event.namespace.as_str();
    let pod = event
        .message
        .get("pod")
        .and_then(|name| observed.pods.get(namespace, name));
    if pod.is_some_and(|pod| pod.status.is_some()) {
        return true;
    }
    let Some((kind, name)) =
        workload_of(observed, namespace, &event.kind.format_object(&event.name))
    else {
        return false;
    };
    // The namespace is empty for a workload that the input lists without one.
    let workload = [namespace, ""]
        .into_iter()
        .find_map(|namespace| evidence.workloads.get(&(kind, namespace, name.as_str())));
    let Some(workload) = workload else {
        // The event no longer applies if its StatefulSet has been deleted.
        return kind == Kind::StatefulSet
            && observed.lists(kind)
            && observed.workloads(kind).get(namespace, &name).is_none();
    };
    let all_ready = workload
        .ready_replicas
        .as_ref()
        .is_some_and(|ready| ready.value >= workload.replicas);
    // Ready replicas do not prove that a Deployment has recovered: during a blocked rollout, they
    // belong to the old ReplicaSet.
    let may_be_rolling_out =
        kind != Kind::StatefulSet && workload.replicas > 0 && may_be_recent(event);
    all_ready && !may_be_rolling_out
}

/// Reports the latest FailedCreate event of a controller. `repeated` is whether it has recurred.
fn report_failed_creation(latest: &Event, repeated: bool) -> Diagnostic {
    let kind = latest.kind;
    let name = latest.name.as_str();
    // Object names cannot contain spaces, so such a match is some other part of the message.
    let name_in_message = |key: &str| latest.message.get(key).filter(|name| !name.contains(' '));
    let error = latest.message.error();
    let (rejected_kind, rejected_name) = match (name_in_message("claim"), name_in_message("pod")) {
        (Some(claim), _) => (Kind::Pvc, claim),
        (None, Some(pod)) => (Kind::Pod, pod),
        (None, None) => (kind, name),
    };
    let object = rejected_kind.format_object(rejected_name);
    let object_name = match rejected_name {
        "" => Unnamed::Pod.name().into(),
        _ => format_object(rejected_kind, rejected_name),
    };
    let summary = if !name.is_empty() && !matches!(rejected_kind, Kind::Pod | Kind::Pvc) {
        localized!(
            "API サーバーが、{object_name} の Pod の作成を拒否しています。",
            "The API server is rejecting new pods for {object_name}."
        )
    } else {
        localized!(
            "API サーバーが、{object_name} の作成を拒否しています。",
            "The API server is rejecting the creation of {object_name}."
        )
    };

    // The StatefulSet controller reports "pvc NAME is being deleted" for a Terminating PVC.
    let cause = if error.starts_with("pvc ") && error.contains("is being deleted") {
        Cause::InUseProtection
    } else if name_in_message("claim").is_some()
        || ["pvc", "volume", "storage"]
            .iter()
            .any(|word| error.to_ascii_lowercase().contains(word))
    {
        Cause::Unknown
    } else {
        Cause::NotStorage
    };

    // A controller retries immediately, so an error that occurred only once may have cleared.
    let ongoing = may_be_recent(latest) && repeated && cause != Cause::InUseProtection;
    let resolution = if ongoing {
        Resolution::NeedsAction
    } else {
        Resolution::Unknown
    };
    let reason = localized!("API サーバーのエラー: {error}", "API server error: {error}");
    let claim = error
        .split(' ')
        .nth(1)
        .filter(|_| cause == Cause::InUseProtection);
    let mut diagnostic = Diagnostic::new(object, resolution, cause, summary)
        .with_reason(reason)
        .about(claim.map(|name| Kind::Pvc.format_object(name)).as_slice())
        .citing(&[latest.lines]);
    diagnostic.namespace.clone_from(&latest.namespace);
    if !ongoing {
        return diagnostic
            .with_outlook(localized!(
                "このイベントはすでに解消している可能性があります。",
                "This event may no longer apply."
            ))
            .with_next_step(
                format!(
                    "kubectl get deployment,statefulset,pod,pvc{}",
                    namespace_option(&latest.namespace)
                ),
                localized!(
                    "その後 Pod が作成されたか",
                    "whether the pod has been created since"
                ),
            );
    }

    let description = localized!(
        "エラーが示すクォータやポリシーを修正します。コントローラーは自動で再試行します。",
        "Fix the quota or policy violation reported in the error. The controller retries automatically."
    );
    let work = if error.contains("quota") {
        ManualStep::RaiseQuota
    } else {
        ManualStep::Other
    };
    // What does not exist yet cannot be simulated.
    let again = localized!(
        "作成されたら、もう一度診断します。",
        "Once it succeeds, run the diagnosis again."
    );
    let mut fix = Plan::manual(work, description);
    fix.steps.push(diagnose_again(again));
    diagnostic.fixes = vec![fix];
    diagnostic
}
