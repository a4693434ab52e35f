//! Tests that "healthy", "not a storage problem", "resolves on its own" and "will not recover" each
//! need evidence.

use crate::support::{diagnose_one, report};
use tsunagu_i18n::Lang;
use tsunagu_parser::read;
use tsunagu_why::{Cause, Resolution, diagnose_objects};

const PODS: &str = "NAME  READY  STATUS  RESTARTS  AGE\n";
const RUNNING: &str = "NAME  READY  STATUS  RESTARTS  AGE\nweb-0  1/1  Running  0  2h\n\n";

#[test]
fn a_deleted_pod_that_remains_after_its_containers_exit_is_stuck_unmounting() {
    let dump = include_str!("../fixtures/dumps/unmount-stuck.yaml");
    let early = diagnose_one(dump);
    assert_eq!(
        (early.object.as_str(), early.resolution),
        ("pod/db-0", Resolution::Unknown)
    );
    let by_name = diagnose_objects(&read(dump), &["pod/db-0"], Lang::En)
        .expect("the pod should be in the input");
    assert_eq!(by_name.items, [early]);

    // Later node heartbeats make the dump appear to be taken four minutes later.
    let later = diagnose_one(&dump.replace(
        "lastHeartbeatTime: '2026-12-25T11:40",
        "lastHeartbeatTime: '2026-12-25T11:44",
    ));
    assert_eq!(
        (later.resolution, later.cause),
        (Resolution::NeedsAction, Cause::DetachFailed)
    );
}

#[test]
fn an_outdated_failed_create_event_is_not_conclusive() {
    assert_eq!(
        diagnose_one(include_str!("../fixtures/dumps/stale-event.yaml")).resolution,
        Resolution::Healthy
    );
    let event = |age| {
        format!(
            "{age}  Warning  FailedCreate  replicaset/web-5c547db8d7  Error creating: exceeded quota: cpu\n\n"
        )
    };
    assert_eq!(
        ["2m", "50m"].map(|age| diagnose_one(&event(age)).resolution),
        [Resolution::NeedsAction, Resolution::Unknown]
    );
    let recovered = format!(
        "{}NAME  READY  UP-TO-DATE  AVAILABLE  AGE\nweb  1/1  1  1  2h\n\n{PODS}web-5c547db8d7-ff89r  1/1  Running  0  40m\n",
        event("50m")
    );
    assert_eq!(diagnose_one(&recovered).resolution, Resolution::Healthy);
}

#[test]
fn separate_events_confirm_that_a_replica_set_keeps_failing() {
    let event = |pod| {
        format!(
            "---
apiVersion: v1
kind: Event
metadata: {{name: web.{pod}, namespace: shop}}
involvedObject: {{kind: ReplicaSet, name: web-5c547db8d7, namespace: shop}}
type: Warning
reason: FailedCreate
message: 'Error creating: pods \"web-5c547db8d7-{pod}\" is forbidden: exceeded quota: team'
count: 1
lastTimestamp: '2026-01-01T00:00:00Z'
"
        )
    };
    assert_eq!(
        diagnose_one(&event("cnfk2")).resolution,
        Resolution::Unknown
    );
    assert_eq!(
        diagnose_one(&(event("cnfk2") + &event("f95lf"))).resolution,
        Resolution::NeedsAction
    );
}

#[test]
fn a_misspelled_class_is_corrected_although_a_pv_of_another_class_fits() {
    let diagnostic = diagnose_one(include_str!("../fixtures/dumps/unrelated-volume.yaml"));
    assert_eq!(
        (diagnostic.resolution, diagnostic.cause),
        (Resolution::NeedsAction, Cause::StorageClassNotFound)
    );
    assert!(!diagnostic.headline.contains("other-team"));
    for fix in &diagnostic.fixes {
        assert!(fix.strands.is_empty(), "{fix:#?}");
        assert!(!fix.commands.concat().contains("other-team"), "{fix:#?}");
    }
}

#[test]
fn one_running_pod_does_not_make_the_rest_healthy() {
    let healthy = format!(
        "{RUNNING}NAME  READY  AGE\nweb  1/1  2h\n\n{PODS}backup-x7k2p  0/1  Completed  0  1h\n"
    );
    assert_eq!(diagnose_one(&healthy).resolution, Resolution::Healthy);

    for (extra, object) in [
        ("NAME  READY  AGE\nweb  1/3  2h", "statefulset/web"),
        (
            "NAME  READY  UP-TO-DATE  AVAILABLE  AGE\napi  0/1  0  0  2h",
            "deployment/api",
        ),
        (
            "apiVersion: apps/v1\nkind: StatefulSet\nmetadata:\n  name: db\nspec:\n  template: {}\nstatus:\n  replicas: 0",
            "statefulset/db",
        ),
        ("db-0  0/1  Completed  0  1h", "pod/db-0"),
        ("db-0  0/1  Error  3  1h", "pod/db-0"),
        ("db-0  0/1  Evicted  0  1h", "pod/db-0"),
        ("NAME  STATUS  ROLES\na  NotReady  <none>", "pod/web-0"),
        (
            "NAME  ATTACHER  PV  NODE  ATTACHED  AGE\ncsi-1  disk  v  a  false  1h",
            "volumeattachment/csi-1",
        ),
        ("db-0  1/2  Running  0  1h", "pod/db-0"),
        (
            "apiVersion: v1\nkind: Pod\nmetadata:\n  name: worker\nstatus:\n  phase: Running",
            "pod/worker",
        ),
        (
            "NAME  RECLAIM POLICY  STATUS\nold  Delete  Failed",
            "pv/old",
        ),
        (
            "$ kubectl logs web-0\nwrite /data/wal: no space left on device",
            "pod/web-0",
        ),
        (
            "1m  Warning  VolumeConditionAbnormal  pod/web-0  Volume data: The volume isn't mounted",
            "pod/web-0",
        ),
    ] {
        let diagnostic = diagnose_one(&format!("{RUNNING}{extra}\n"));
        assert_eq!(
            (diagnostic.object.as_str(), diagnostic.resolution),
            (object, Resolution::Unknown),
            "{extra}"
        );
    }
}

#[test]
fn the_events_of_a_deleted_pod_do_not_make_a_healthy_list_inconclusive() {
    let event = "1m  Normal  Started  pod/db-0  Started container db\n";
    let diagnostic = diagnose_one(&format!("$ kubectl get pods\n{RUNNING}{event}"));
    assert_eq!(diagnostic.resolution, Resolution::Healthy);
}

#[test]
fn a_pvc_without_a_status_is_reported_after_any_number_of_bound_ones() {
    let volume = |claim| format!("  - persistentVolumeClaim: {{claimName: {claim}}}\n");
    let input = format!(
        "$ kubectl get pvc data\nNAME  STATUS  VOLUME  CAPACITY\ndata  Bound  pv-1  1Gi\n\n\
         apiVersion: v1\nkind: Pod\nmetadata: {{name: web}}\n\
         status: {{phase: Running, containerStatuses: [{{ready: true}}]}}\nspec:\n  volumes:\n{}{}",
        volume("data").repeat(300),
        volume("logs")
    );
    let diagnostics = report(&input).items;
    assert!(
        diagnostics.iter().any(|item| item.object == "pvc/logs"),
        "{diagnostics:#?}"
    );
}

#[test]
fn the_beta_annotation_overrides_storage_class_name() {
    let manifest = |kind: &str, annotation: &str| {
        read(&format!(
            "apiVersion: v1\nkind: {kind}\nmetadata:\n  name: data\n  \
             annotations: {{volume.beta.kubernetes.io/storage-class: {annotation}}}\n\
             spec: {{storageClassName: fast}}\n"
        ))
    };
    for (annotation, class) in [("slow", "slow"), ("''", ""), ("null", "fast")] {
        let claims = manifest("PersistentVolumeClaim", annotation).claims;
        let claim = claims.get("", "data").unwrap();
        assert_eq!(claim.class.as_ref().unwrap().value, class);
        assert_eq!(claim.classless, class.is_empty());

        let volumes = manifest("PersistentVolume", annotation).volumes;
        let volume = volumes.get("", "data").unwrap();
        assert_eq!(volume.class.as_ref().unwrap().value, class);
    }
}

#[test]
fn storage_is_ruled_out_only_by_another_cause() {
    let cause = |input: &str| diagnose_one(&format!("{input}\n")).cause;

    let unrelated_to_storage = [
        "db-0  0/1  ImagePullBackOff  0  1h",
        "0/1 nodes are available: 1 Insufficient memory.",
        r#"MountVolume.SetUp failed for volume "tls" : secret "tls" not found"#,
    ];
    for input in unrelated_to_storage {
        assert_eq!(cause(input), Cause::NotStorage, "{input}");
    }

    let possibly_storage = [
        "db-0  0/1  CrashLoopBackOff  9  1h",
        "db-0  0/1  CreateContainerConfigError  0  1h",
        "0/1 nodes are available: 1 Insufficient example.com/capacity.",
        "0/1 nodes are available: 1 node(s) had untolerated taint {ebs.csi.aws.com/agent-not-ready: }.",
        r#"MountVolume.MountDevice failed for volume "smb" : kubernetes.io/csi: secrets "smb" not found"#,
        "Error creating: exceeded quota: q, requested: requests.storage=1Ti",
        include_str!("../fixtures/regressions/scale-up-with-zone-conflict.txt"),
    ];
    for input in possibly_storage {
        assert_ne!(cause(input), Cause::NotStorage, "{input}");
    }
}

#[test]
fn an_error_is_permanent_only_after_it_has_repeated() {
    let resolution = |ages: &[&str], error: &str| {
        let event = |age| {
            format!(
                "Warning  FailedMount  {age}  kubelet  MountVolume.SetUp failed for volume \"v\" : {error}\n"
            )
        };
        diagnose_one(&ages.iter().map(event).collect::<String>()).resolution
    };
    for error in [
        "mount failed: exit status 32",
        "context deadline exceeded",
        "driver name d not found in the list of registered CSI drivers",
    ] {
        for (ages, expected) in [
            (&["3s"][..], Resolution::Unknown),
            (&["3s (x20 over 30m)"], Resolution::NeedsAction),
            (&["12m", "6m", "3s"], Resolution::NeedsAction),
            (&["50m", "3s"], Resolution::Unknown),
            (&["40m (x20 over 59m)"], Resolution::Unknown),
        ] {
            assert_eq!(resolution(ages, error), expected, "{ages:?}: {error}");
        }
    }
}

#[test]
fn a_slow_detach_is_reported_as_failed_only_after_a_long_time() {
    let resolution = |age| {
        diagnose_one(&format!(
            "NAME  READY  STATUS  AGE  NODE\ndb-0  0/1  ContainerCreating  {age}  b\n\n\
             NAME  STATUS  ROLES\na  Ready  <none>\nb  Ready  <none>\n\n\
             NAME  ATTACHER  PV  NODE  ATTACHED\ncsi-1  disk  v  a  true\n\n\
             {age}  Warning  FailedAttachVolume  pod/db-0  Multi-Attach error for volume \"v\" \
             Volume is already exclusively attached to one node and can't be attached to another\n"
        ))
        .resolution
    };
    assert_eq!(
        ["5s", "40s", "4m", "20m"].map(resolution),
        [
            Resolution::SelfResolving,
            Resolution::Unknown,
            Resolution::Unknown,
            Resolution::NeedsAction
        ]
    );
}

#[test]
fn the_usual_duration_is_mentioned_only_if_the_wait_is_known_to_be_short() {
    let outlook = |age| diagnose_one(&format!("data  Pending  fast  {age}\n")).outlook;
    assert!(outlook("3s").contains("usually"));
    assert!(outlook("61m").contains("61m") && !outlook("61m").contains("usually"));
    let manifest = "apiVersion: v1\nkind: PersistentVolumeClaim\nmetadata:\n  name: data\n  creationTimestamp: 2025-03-14T17:27:32Z\nstatus:\n  phase: Pending\n";
    assert!(!diagnose_one(manifest).outlook.contains("usually"));
}

#[test]
fn a_missing_secret_does_not_hide_a_storage_error() {
    let event = |age, volume, error| {
        format!(
            "{age}  Warning  FailedMount  pod/db-0  MountVolume.SetUp failed for volume \"{volume}\" : {error}\n"
        )
    };
    let secret = |age| {
        format!(
            "{PODS}db-0  0/1  ContainerCreating  0  58m\n\n{}",
            event(age, "tls", "secret \"tls\" not found")
        )
    };
    assert_eq!(
        ["5s", "57m"].map(|age| diagnose_one(&secret(age)).cause),
        [Cause::NotStorage, Cause::Unknown]
    );
    for age in ["5s", "57m"] {
        let diagnostic =
            diagnose_one(&(secret(age) + &event("1m", "data", "mount failed: exit status 32")));
        assert_eq!(
            (diagnostic.resolution, diagnostic.cause),
            (Resolution::NeedsAction, Cause::MountFailed)
        );
    }
}

#[test]
fn a_scheduler_event_is_conclusive_only_if_it_is_recent_and_repeated() {
    let resolution = |age| {
        diagnose_one(&format!(
            "Warning  FailedScheduling  {age}  default-scheduler  0/3 nodes are available: 3 Insufficient cpu.\n"
        ))
        .resolution
    };
    assert_eq!(
        ["1s", "1s (x9 over 40m)", "55m"].map(resolution),
        [
            Resolution::Unknown,
            Resolution::NeedsAction,
            Resolution::Unknown
        ]
    );
}

#[test]
fn a_new_pod_with_an_unrecognized_warning_is_inconclusive() {
    let resolution = |extra| {
        diagnose_one(&format!(
            "LAST SEEN  TYPE  REASON  OBJECT  MESSAGE\n20s  Normal  Scheduled  pod/web  Successfully assigned a/web to n\n{extra}\n$\n"
        ))
        .resolution
    };
    assert_eq!(
        ["", "3s  Warning  FailedMount  pod/web  new wording\n"].map(resolution),
        [Resolution::SelfResolving, Resolution::Unknown]
    );
}

#[test]
fn incomplete_list_is_never_healthy() {
    let list = r#"{
  "apiVersion": "v1",
  "items": [
    {"kind": "Pod", "metadata": {"name": "web-0", "namespace": "shop"},
     "spec": {"nodeName": "node-a"},
     "status": {"phase": "Running", "containerStatuses": [{"ready": true, "state": {"running": {}}}]}}
  ],
  "kind": "List"
}
"#;
    let resolution = |input: &str| report(input).items[0].resolution;
    assert_eq!(resolution(list), Resolution::Healthy);
    let (truncated, _) = list.split_once("  ],").expect("the end of the items");
    assert_eq!(resolution(truncated), Resolution::Unknown);
}

#[test]
fn an_event_about_a_pvc_that_has_since_been_bound_hides_no_attach_error() {
    let dump = include_str!("../fixtures/dumps/detach-fails-after-unbound-pvc-event.yaml");
    let diagnostic = diagnose_one(dump);
    assert_eq!(diagnostic.resolution, Resolution::NeedsAction);
    assert!(
        diagnostic.headline.contains("node-7383a"),
        "{diagnostic:#?}"
    );
}
