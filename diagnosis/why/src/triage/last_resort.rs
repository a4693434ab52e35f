//! Gives a useful answer if no cause was found, without asking for what the input already has or
//! for what the user cannot get.

use super::unknown_error::reports_error;
use crate::diagnostic::{Diagnostic, ManualStep, NextStep, Plan};
use crate::evidence::{Evidence, PodLifecycle, Subject};
use crate::quote::quote;
use crate::text::localized;
use tsunagu_catalog::{Pattern, normalize};
use tsunagu_i18n::Text;
use tsunagu_parser::observed::{FreeText, ObservedState};
use tsunagu_parser::redact;

/// How kubectl and the kubelet report that they cannot connect to the API server.
const API_SERVER_ERRORS: [&str; 4] = [
    "the connection to the server * was refused - did you specify",
    "unable to connect to the server: dial tcp",
    ":6443/api/v1/*dial tcp",
    ":6443/apis/*dial tcp",
];
/// How kubectl reports that the API server does not answer in time.
const API_SERVER_TIMEOUTS: [&str; 7] = [
    "error from server (timeout)",
    "error: the server was unable to return a response in the time allotted",
    "error from server (servertimeout)",
    "unable to connect to the server: *timeout",
    "unable to connect to the server: *deadline exceeded",
    "couldn't get current server api group list: *timeout",
    "couldn't get current server api group list: *deadline exceeded",
];
/// The `object` of the diagnostic about an unreachable API server.
pub(crate) const API_SERVER: &str = "apiserver";

/// If the input has the log of a failing pod, points to its last error instead of asking for the
/// log.
pub(super) fn use_log(evidence: &Evidence<'_>, diagnostic: &mut Diagnostic) -> Option<()> {
    let observed = evidence.observed;
    if !super::has_no_cause(diagnostic) {
        return None;
    }
    let Subject::Pod(pod) = Subject::find(observed, &diagnostic.namespace, &diagnostic.object)?
    else {
        return None;
    };
    if evidence.lifecycle(pod) != PodLifecycle::Failing {
        return None;
    }
    let is_log = |entry: &&FreeText| {
        !entry.is_status && entry.name == pod.meta.name && pod.meta.may_be_in(&entry.namespace)
    };
    let entries = Vec::from_iter(observed.free_text.iter().filter(is_log));
    let has_error = |entry: &&&FreeText| entry.unredacted.lines().any(reports_error);
    let last = entries.iter().rfind(has_error)?;
    if (entries.iter()).any(|entry| !evidence.match_free_text(entry).is_empty()) {
        return None;
    }
    // An application can log anything, including passwords, so the line is cited but not quoted.
    if last.log_source.is_none() && !diagnostic.cites(last.lines) {
        let reason = localized!("ログにエラーがあります。", "Its log has an error.");
        *diagnostic = diagnostic.clone().with_reason(reason).citing(&[last.lines]);
    }
    let instruction = localized!(
        "ログのエラーは、既知のストレージのエラーではありません。パスが含まれていれば、Pod の volumeMounts と比べてください。",
        "The error in the log is not a known storage error. If it names a path, compare that with the pod's volumeMounts."
    );
    diagnostic.fixes = vec![Plan::manual(ManualStep::Other, instruction)];
    diagnostic.next_steps.retain(|step| !step.reads_logs);
    Some(())
}

/// Returns the last entry that matches one of `patterns`, unless kubectl has worked since.
fn api_server_error<'s>(observed: &'s ObservedState, patterns: &[&str]) -> Option<&'s FreeText> {
    let patterns = Vec::from_iter(patterns.iter().map(|it| Pattern::from((*it).to_owned())));
    let objects = observed.objects().filter(|_| !observed.listed.is_empty());
    let last_output = objects.map(|(_, meta)| meta.line).max();
    let entries = observed.free_text.iter().rev();
    let mut entries = entries.take_while(|entry| Some(entry.lines.0) > last_output);
    entries.find(|entry| {
        let text = normalize(&entry.unredacted);
        patterns.iter().any(|it| it.locate(&text).is_some())
    })
}

/// Reports that kubectl timed out, whatever its earlier output shows.
pub(super) fn diagnose_timeout(observed: &ObservedState) -> Option<Diagnostic> {
    let headline = localized!(
        "kubectl がタイムアウトしました。etcd か API サーバーの障害が疑われます。",
        "kubectl timed out, so the suspect is etcd or the API server."
    );
    let outlook = localized!(
        "etcd がクォーラムを失っている場合、対処しない限り復旧しません。API サーバーへのネットワークも確認してください。",
        "If etcd has lost its quorum, this will not recover without action. Also check your network path to the API server."
    );
    // A DNS query that times out has not reached the cluster.
    let entry = api_server_error(observed, &API_SERVER_TIMEOUTS)
        .filter(|entry| !entry.unredacted.contains("dial tcp: lookup"))?;
    Some(report_api_server(entry, headline, outlook))
}

/// Reports that the API server is unreachable.
pub(super) fn diagnose_api_server(observed: &ObservedState) -> Option<Diagnostic> {
    let entry =
        api_server_error(observed, &API_SERVER_ERRORS).filter(|_| observed.listed.is_empty())?;
    let headline = localized!(
        "API サーバーに接続できません。",
        "The API server is unreachable."
    );
    let outlook = localized!(
        "原因が etcd やそのディスクかどうかは、入力からは分かりません。kubeconfig のアドレスが正しいことも確認してください。",
        "The input does not show whether etcd or its disk is the cause. Also check the address in your kubeconfig."
    );
    Some(report_api_server(entry, headline, outlook))
}

/// Builds the diagnostic for an error in `entry`, with a next step that needs no API server.
fn report_api_server(entry: &FreeText, headline: Text, outlook: Text) -> Diagnostic {
    let error = quote(&redact(&entry.unredacted));
    let mut diagnostic = Diagnostic::unknown(API_SERVER.into(), headline)
        .with_outlook(outlook)
        .with_reason(localized!("メッセージ: {error}", "Message: {error}"))
        .citing(&[entry.lines]);
    diagnostic.next_steps.push(NextStep {
        command: "crictl ps -a --name 'etcd|kube-apiserver'".into(),
        topic: localized!(
            "コントロールプレーンノードで etcd と API サーバーが動作しているか",
            "on a control plane node whether etcd and the API server are running"
        ),
        reads_logs: false,
    });
    diagnostic
}
