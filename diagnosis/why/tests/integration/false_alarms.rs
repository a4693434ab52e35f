//! Tests that normal states, which resemble failures, are not reported as those failures.

use crate::support::{diagnose, recorded_dump};
use tsunagu_i18n::Lang;
use tsunagu_parser::observed::Kind;
use tsunagu_parser::read;
use tsunagu_why::{Resolution, diagnose_all};

#[test]
fn a_job_needs_only_as_many_pods_as_it_has_completions_left() {
    let lacks_pods = |completions: &str, succeeded: u32, active: u32| {
        let observed = read(&format!(
            "apiVersion: batch/v1\nkind: Job\nmetadata: {{name: import}}\n\
             spec: {{completions: {completions}, parallelism: 3, template: {{spec: {{}}}}}}\n\
             status: {{succeeded: {succeeded}, active: {active}}}\n"
        ));
        observed
            .workloads(Kind::Job)
            .get("", "import")
            .unwrap()
            .lacks_pods
    };
    // The arguments are `spec.completions`, `status.succeeded` and `status.active`.
    assert!(!lacks_pods("5", 3, 2));
    assert!(lacks_pods("5", 3, 1));
    assert!(lacks_pods("5", 0, 2));
    assert!(!lacks_pods("null", 1, 2));
    assert!(lacks_pods("null", 0, 2));
}

/// When a node is unreachable, the control plane sets `Ready` to `False` on its pods and leaves
/// `ContainersReady` as `True`. An unmet readiness gate results in the same two conditions.
#[test]
fn an_unmet_readiness_gate_does_not_mean_that_the_node_is_unreachable() {
    let manifest = |reason: &str| {
        format!(
            "apiVersion: v1\nkind: Pod\nmetadata: {{name: web}}\nstatus:\n  phase: Running\n  \
             containerStatuses: [{{ready: true}}]\n  conditions:\n  \
             - {{type: Ready, status: 'False', reason: '{reason}'}}\n  \
             - {{type: ContainersReady, status: 'True'}}\n"
        )
    };
    let description = |gate: &str| {
        format!(
            "Name: web\nNode: node-a/10.0.0.1\nStatus: Running\n\
             Readiness Gates:\n  Type   Status\n  example.com/healthy   {gate}\n\
             Conditions:\n  Type   Status\n  Ready   False\n  ContainersReady   True\n\
             QoS Class: BestEffort\n"
        )
    };
    for (input, is_unreachable) in [
        (manifest("ReadinessGatesNotReady"), false),
        (manifest(""), true),
        (description("False"), false),
        (description("<none>"), false),
        (description("True"), true),
    ] {
        let observed = read(&input);
        let pod = observed.pods.get("", "web").unwrap();
        assert_eq!(pod.node_unreachable.is_some(), is_unreachable, "{input}");
        assert!(!pod.is_ready(), "{input}");
    }
}

#[test]
fn an_etcd_election_is_a_symptom_only_until_a_leader_is_elected() {
    let election = "raft INFO: 8e9e is starting a new election at term 4\n";
    let elected = |term| format!("raft INFO: raft.node: 8e9e elected leader 8e9e at term {term}\n");
    let has_symptom = |log: String| !read(&log).etcd.symptoms.is_empty();
    assert!(!has_symptom(format!("{election}{}", elected(5))));
    assert!(has_symptom(format!("{election}{}", elected(3))));
    assert!(has_symptom(format!("{}{election}", elected(4))));
    assert!(has_symptom(format!(
        "etcdserver: request timed out\n{election}{}",
        elected(5)
    )));
}

#[test]
fn a_successful_attach_in_a_controller_log_implies_no_pod() {
    let log = "I1226 19:07:15.522979    6679 operation_generator.go:298] \
               AttachVolume.Attach succeeded for volume \"pvc-1\" from node \"node-a\"\n";
    assert!(read(log).pods.is_empty());
}

#[test]
fn the_newest_of_several_default_classes_is_the_default() {
    let observed = read(
        "NAME            PROVISIONER       RECLAIMPOLICY   VOLUMEBINDINGMODE   AGE\n\
         gp2 (default)   ebs.csi.aws.com   Delete          Immediate           90d\n\
         gp3 (default)   ebs.csi.aws.com   Delete          Immediate           2d\n\
         io2 (default)   ebs.csi.aws.com   Delete          Immediate           30d\n\n\
         NAME   STATUS    VOLUME   CAPACITY   ACCESS MODES   STORAGECLASS   AGE\n\
         data   Pending                                                     5m\n",
    );
    assert_eq!(observed.default_class().unwrap().meta.name, "gp3");
    let fix = &diagnose_all(&observed, Lang::En).items[0].fixes[0];
    let commands = fix.commands.join("\n");
    assert!(
        commands.contains(r#""storageClassName":"gp3""#),
        "{commands}"
    );
}

#[test]
fn a_failed_deletion_no_longer_counts_once_the_pv_is_bound_again() {
    let retained = recorded_dump("rescued-pv-with-old-events");
    let not_retained = retained.replace("ReclaimPolicy: Retain", "ReclaimPolicy: Delete");
    assert_ne!(retained, not_retained);
    for dump in [retained, not_retained] {
        assert_eq!(diagnose(&dump).resolution, Resolution::Healthy);
    }
}
