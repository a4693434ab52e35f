//! Tests of how a cause is chosen from all the evidence, and of the fixes that can be pasted.

use crate::support::{assert_contains, diagnose, recorded_dump, report};
use strum::VariantArray;
use tsunagu_catalog::{catalog, common_errors};
use tsunagu_why::{Cause, LocalizedDiagnostic};

const DENIED: &str = "mkdir: cannot create directory '/data/db': Permission denied\n";

fn yaml(diagnostic: &LocalizedDiagnostic) -> String {
    let steps = diagnostic.fixes[0].steps.iter();
    steps.filter_map(|step| step.yaml.clone()).collect()
}

/// Returns the manifest of a crashing pod of StatefulSet `name`, with one volume.
fn crashing_pod(name: &str, image: &str, volume: &str) -> String {
    format!(
        "---
apiVersion: v1
kind: Pod
metadata:
  name: {name}-0
  namespace: shop
  ownerReferences: [{{kind: StatefulSet, name: {name}, controller: true}}]
spec:
  nodeName: node-a
  containers: [{{name: app, image: '{image}'}}]
  volumes: [{{name: data, {volume}}}]
status:
  phase: Running
  containerStatuses: [{{name: app, ready: false, state: {{waiting: {{reason: CrashLoopBackOff}}}}}}]
"
    )
}

#[test]
fn every_cause_has_an_entry_under_its_serialized_name() {
    for &cause in Cause::VARIANTS {
        let id: &str = cause.into();
        assert_eq!(serde_json::to_value(cause).unwrap(), id);
        let needs_entry = !matches!(cause, Cause::Healthy | Cause::Unknown);
        assert_eq!(catalog().rule(id).is_some(), needs_entry, "{id}");
    }
    assert!(common_errors().count() >= 100);
}

#[test]
fn a_clue_elsewhere_in_the_paste_selects_the_cause_and_is_cited() {
    assert!(yaml(&diagnose(DENIED)).contains("fsGroup: 1000"));
    let diagnostic = diagnose(&format!(
        "{DENIED}\n$ docker run -e A=hunter2 grafana/grafana:11\n"
    ));
    assert!(yaml(&diagnostic).contains("fsGroup: 472"));
    assert_eq!(
        diagnostic.reference.as_deref(),
        Some("container-volume-permission-denied")
    );
    let clue = diagnostic.evidence().last().unwrap();
    assert_eq!(
        (&*clue.message, &*clue.lines),
        ("Clue: grafana/grafana", &[(3, 3)][..])
    );
}

#[test]
fn only_the_failing_pod_of_a_dump_gives_clues() {
    let pods = crashing_pod("agent", "agent:1", "hostPath: {path: /srv}")
        + &crashing_pod("dash", "grafana/grafana:11", "emptyDir: {}")
        + &crashing_pod("web", "web:1", "emptyDir: {}");
    for (pod, rule) in [
        ("agent-0", "container-permission-hostpath"),
        ("dash-0", "container-permission-grafana"),
        ("web-0", "container-volume-permission-denied"),
    ] {
        let items = report(&format!("{pods}$ kubectl logs {pod} -n shop\n{DENIED}")).items;
        let found = items
            .iter()
            .find(|item| item.object == format!("pod/{pod}"));
        assert_eq!(found.unwrap().rule.as_deref(), Some(rule));
    }
}

#[test]
fn a_family_says_which_operation_of_which_driver_failed() {
    let diagnostic = diagnose(
        "Warning ProvisioningFailed 5s csi.hetzner.cloud failed to provision volume with StorageClass \"a\": \
         rpc error: code = Internal desc = x509: certificate has expired\n",
    );
    assert_eq!(
        diagnostic.rule.as_deref(),
        Some("csi-certificate-untrusted")
    );
    assert_contains(&diagnostic.headline, "Provisioning failed (Hetzner");
}

#[test]
fn a_list_of_other_objects_gives_no_clues() {
    let classes = "$ kubectl get sc
NAME         PROVISIONER             RECLAIMPOLICY   VOLUMEBINDINGMODE      ALLOWVOLUMEEXPANSION   AGE
gp3          ebs.csi.aws.com         Delete          WaitForFirstConsumer   true                   9d
local-path   rancher.io/local-path   Delete          WaitForFirstConsumer   false                  9d
";
    let rule = diagnose(&format!("{classes}$ kubectl logs db-0\n{DENIED}")).rule;
    assert_eq!(rule.as_deref(), Some("container-volume-permission-denied"));
}

#[test]
fn a_value_in_the_message_is_filled_in_only_if_it_is_a_plain_word() {
    let command = |path| {
        let error = format!(
            "MountVolume.SetUp failed for volume \"a\" : hostPath type check failed: {path} is not a directory\n"
        );
        diagnose(&error).fixes[0].commands.concat()
    };
    assert_eq!(command("/srv/Data"), "mkdir -p /srv/Data");
    assert_eq!(command("/a;reboot"), "mkdir -p HOST_PATH");
}

#[test]
fn a_command_names_the_workload_to_stop_only_if_the_input_confirms_it() {
    let error = "could not read from file \"pg_xact/0000\": Input/output error\n";
    let log = format!("$ kubectl logs db-0 -n shop\n{error}");
    let pod = crashing_pod(
        "db",
        "postgres:17",
        "persistentVolumeClaim: {claimName: data-db-0}",
    );
    let set = "---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db, namespace: shop, uid: '1'}
spec:
  template: {spec: {}}
  persistentVolumeClaimRetentionPolicy: {whenScaled: Delete}
";
    let commands = |input: String| diagnose(&input).fixes[0].commands.join("\n");
    let confirmed = commands(format!("{pod}{set}{log}"));
    let position = |text| {
        confirmed
            .find(text)
            .unwrap_or_else(|| panic!("{confirmed}"))
    };
    let stop = position("scale statefulset/db -n shop --replicas=0");
    assert!(position("kubectl get pvc,pv -n shop") < stop);
    assert!(position(r#""whenScaled":"Retain""#) < stop);
    // The pod names its StatefulSet, but not the policy that may delete its PVCs.
    let unknown_policy = commands(format!("{pod}{log}"));
    assert_contains(&unknown_policy, r#""whenScaled":"Retain""#);
    assert_contains(&unknown_policy, "scale statefulset/db -n shop --replicas=0");

    let bare_set = pod.replace(
        "kind: StatefulSet, name: db",
        "kind: ReplicaSet, name: db-api",
    );
    let no_source = format!("{pod}{set}$ cp a b\n{error}");
    for input in [set.to_owned() + &log, bare_set + &log, no_source] {
        assert!(
            commands(input.clone()).contains("scale WORKLOAD"),
            "{input}"
        );
    }
}

#[test]
fn a_command_never_names_the_driver_that_logged_the_error() {
    for rule in catalog()
        .rules()
        .iter()
        .filter(|rule| rule.steps().any(|step| step.action.is_some()) && !rule.simulated)
    {
        let log = "$ kubectl logs csi-controller-7d9f8b6c54-x2k9p -n kube-system";
        for item in report(&format!("{log}\n{}\n", rule.examples[0])).items {
            let commands = item.fixes.iter().flat_map(|fix| &fix.commands);
            let commands = String::from_iter(commands.map(String::as_str));
            assert!(
                !commands.contains("csi-controller"),
                "{}: {commands}",
                rule.id
            );
        }
    }
}

#[test]
fn a_command_does_not_take_the_cluster_or_namespace_of_other_output() {
    let commands = |input: &str| diagnose(input).fixes[0].commands.concat();
    let mixed = "$ kubectl get nodes --context prod
NAME   STATUS   ROLES   AGE   VERSION
n1     Ready    <none>  9d    v1.30.0
$ kubectl apply -f sc.yaml
The StorageClass \"a\" is invalid: parameters: Forbidden: updates to parameters are forbidden.
";
    assert!(commands(mixed).contains("delete storageclass a --context CONTEXT"));
    let log = "$ kubectl logs operator-0 -n operators
error: persistentvolumeclaims \"a\" is forbidden: exceeded quota: b, requested: requests.storage=1Gi
";
    assert!(commands(log).contains("-n NAMESPACE"));
}

#[test]
fn a_shortage_on_the_remaining_nodes_is_the_cause_by_elimination() {
    let headline = |reasons: &str| {
        let event = "Warning FailedScheduling pod/db-0 0/5 nodes are available";
        diagnose(&format!(
            "{event}: {reasons}, 3 node(s) had volume node affinity conflict.\n"
        ))
        .headline
    };
    let taint = "1 node(s) had untolerated taint {node-role.kubernetes.io/control-plane: }";
    assert!(
        headline(&format!("1 Insufficient memory, {taint}"))
            .contains("no room for it (Insufficient memory)")
    );
    assert!(!headline(taint).contains("no room"));
}

#[test]
fn a_multi_attach_error_suggests_a_rollout_only_for_the_pod_of_a_deployment() {
    let error = "Multi-Attach error for volume \"pvc-1\" Volume is already used by pod(s)";
    let rollout = diagnose(&format!("{error} web-7d9f8b6c54-x2k9p\n"));
    assert!(yaml(&rollout).contains("type: Recreate"));
    let truncated = format!("{error} {}-7d9f8bx2k9p\n", "a".repeat(51));
    assert!(yaml(&diagnose(&truncated)).contains("type: Recreate"));
    assert!(!format!("{:?}", diagnose(&format!("{error} web-0\n"))).contains("Recreate"));
}

#[test]
fn a_pending_pvc_without_a_class_is_diagnosed_unless_it_is_new() {
    let described =
        "$ kubectl describe pvc data\nName: data\nStorageClass:\nStatus: Pending\nVolume:\n";
    assert_eq!(diagnose(described).cause, Cause::NoStorageClass);
    let new = "NAME   STATUS    VOLUME   CAPACITY   ACCESS MODES   STORAGECLASS   AGE
data   Pending                                                     1s\n";
    assert_ne!(diagnose(new).cause, Cause::NoStorageClass);
}

#[test]
fn the_manifest_of_a_static_pv_explains_a_class_that_is_not_found() {
    let spec = "storageClassName: manual, accessModes";
    let input = format!("kind: PersistentVolume
metadata: {{name: a}}
spec: {{{spec}: [ReadWriteOnce], capacity: {{storage: 1Gi}}}}
---
kind: PersistentVolumeClaim
metadata: {{name: b}}
spec: {{{spec}: [ReadWriteMany], resources: {{requests: {{storage: 1Gi}}}}}}

Warning ProvisioningFailed 4s (x3 over 30s) persistentvolume-controller storageclass.storage.k8s.io \"manual\" not found
");
    assert_eq!(diagnose(&input).cause, Cause::NoMatchingVolume);
}

#[test]
fn a_misplaced_volume_field_is_reported_with_its_place() {
    let pod = "apiVersion: v1\nkind: Pod\nmetadata: {name: a}\nspec:\n  containers: [{name: a}]\n";
    for (lines, place) in [
        ("volumes: []", "volumes belongs under spec"),
        (
            "  volumeMounts: []",
            "volumeMounts belongs under spec.containers[]",
        ),
        (
            "  volumes: [{name: a, claimName: b}]",
            "claimName belongs under spec.volumes[].persistentVolumeClaim",
        ),
    ] {
        let reason = &diagnose(&format!("{pod}{lines}\n")).reasons[0];
        assert!(reason.message.contains(place), "{reason:?}");
        assert_eq!(reason.lines, [(6, 6)]);
    }
}

#[test]
fn the_log_of_a_pod_is_cited_instead_of_requested() {
    let pod = crashing_pod("web", "web:1", "emptyDir: {}");
    let found = report(&format!(
        "{pod}$ kubectl logs web-0 -n shop\nfatal: no license key\n"
    ));
    let text = format!("{found:?}");
    assert!(text.contains("Its log has an error."), "{text}");
    assert!(
        !text.contains("kubectl logs") && !text.contains("Check the container's logs"),
        "{text}"
    );
}

#[test]
fn kubectl_is_not_suggested_if_the_api_server_is_down() {
    let refused = "The connection to the server 10.0.0.1:6443 was refused - did you specify the right host or port?\n";
    for input in [
        refused.into(),
        format!("{refused}\nE0101 00:00:00.000000 1 a.go:1] failed to mount volume\n"),
    ] {
        let found = report(&input);
        assert!(!found.items.is_empty());
        assert!(
            !format!("{:?}", found.next_steps).contains("kubectl"),
            "{found:?}"
        );
    }
}

#[test]
fn a_pod_waits_for_the_pvc_that_does_not_wait_for_it() {
    let diagnostic = diagnose(&recorded_dump("second-template-class-missing"));
    assert_contains(
        &diagnostic.headline,
        "PVC wal-db-0 requests StorageClass gp3",
    );
}

#[test]
fn a_later_scheduling_attempt_rules_out_an_error_about_an_ephemeral_volume() {
    let diagnostic = diagnose(&recorded_dump("ephemeral-conflict-resolved"));
    assert_eq!(diagnostic.rule, None);
    assert!(
        diagnostic.fixes[0]
            .commands
            .iter()
            .any(|it| it.contains("uncordon"))
    );
}
