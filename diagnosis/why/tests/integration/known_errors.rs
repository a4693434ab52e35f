//! Tests of how the catalog of known errors is applied to an input.

use crate::support::{
    all_cases, assert_contains, case, cases_in, diagnose, diagnose_case, diagnose_object,
    diagnose_one, first_diagnostic, report, warnings,
};
use tsunagu_catalog::catalog;
use tsunagu_i18n::Lang;
use tsunagu_parser::read;
use tsunagu_why::{Cause, Resolution, diagnose_objects};

const NFS_ERROR: &str = "MountVolume.SetUp failed for volume \"data\" : mount failed: exit status 32 \
    Mounting arguments: -t nfs 10.0.0.5:/export /mnt Output: mount: /mnt: bad option; for several \
    filesystems (e.g. nfs, cifs) you might need a /sbin/mount.<type> helper program.";
const LOST_AND_FOUND: &str = "initdb: directory \"/var/lib/postgresql/data\" exists but is not empty\n\
    It contains a lost+found directory, perhaps due to it being a mount point.\n";
const PROVISIONER_LOG: &str = "$ kubectl logs nfs-provisioner-0\n\
    E1210 14:42:01.500487 1 controller.go:1004] unexpected error getting claim reference: \
    selfLink was empty, can't make reference\n";
const CRASHING_POD: &str = "\
$ kubectl get pods -n shop
NAME    READY   STATUS             RESTARTS   AGE
web-0   0/1     CrashLoopBackOff   5          9m
";
const PENDING_CLAIM: &str = "\
$ kubectl get pvc data -n shop
NAME   STATUS    VOLUME   CAPACITY   ACCESS MODES   STORAGECLASS   AGE
data   Pending                                      nfs            20m
";

/// Returns the IDs of the catalog rules that an input triggers.
fn rules(input: &str) -> Vec<String> {
    let diagnostics = report(input).items.into_iter();
    diagnostics
        .filter_map(|diagnostic| diagnostic.rule)
        .collect()
}

#[test]
fn every_example_is_diagnosed_by_its_rule_when_pasted_alone() {
    let mut misses = Vec::new();
    for rule in catalog().rules().iter().filter(|rule| !rule.simulated) {
        for example in &rule.examples {
            let diagnostics = report(&format!("{example}\n")).items;
            let is_complete = diagnostics.first().is_some_and(|diagnostic| {
                diagnostic.rule.as_ref() == Some(&rule.id)
                    && diagnostic.confirm.is_some()
                    && !diagnostic.fixes.is_empty()
                    && rule.risk.as_ref().is_none_or(|risk| {
                        let mut shown = diagnostic.fixes.iter().flat_map(warnings);
                        shown.any(|shown| shown.contains(risk.en.as_str()))
                    })
                    && matches!(
                        diagnostic.resolution,
                        Resolution::NeedsAction | Resolution::Unknown
                    )
            });
            if !is_complete {
                let first = diagnostics
                    .first()
                    .map(|first| (&first.rule, &first.headline));
                misses.push(format!("{}: {example}\n  {first:?}", rule.id));
            }
        }
    }
    assert!(misses.is_empty(), "{}", misses.join("\n"));
}

/// The snapshot lists the rule or cause for each public report, so that a change to the catalog
/// shows which diagnostics it affects.
#[test]
fn public_reports_get_their_root_cause() {
    let mut summary = String::new();
    for case in cases_in("field") {
        let diagnostics = report(&case.text()).items;
        let Some(diagnostic) = diagnostics.first() else {
            summary += &format!("{}: nothing\n", case.name);
            continue;
        };
        // In a fixture, `ends` lists the acceptable resolutions.
        let ends = serde_json::to_value(diagnostic.resolution).unwrap();
        let acceptable = case.expected["resolution"].as_array().unwrap();
        assert!(
            diagnostic.resolution == Resolution::Unknown || acceptable.contains(&ends),
            "{}: {diagnostic:#?}",
            case.name
        );
        let cause = diagnostic.rule.clone();
        let cause = cause.unwrap_or_else(|| format!("{:?}", diagnostic.cause));
        summary += &format!("{}: {} {ends} {cause}\n", case.name, diagnostic.object);
    }
    insta::with_settings!({
        snapshot_path => "../snapshots",
        prepend_module_to_snapshot => false,
        omit_expression => true,
    }, { insta::assert_snapshot!("field", summary) });
}

#[test]
fn healthy_clusters_trigger_no_rule() {
    let mut healthy = all_cases();
    // Skip a healthy cluster in which an expansion was rejected: its output may contain that error.
    healthy.retain(|case| {
        case.expected["resolution"] == "healthy" && case.expected["cause"] != "resize"
    });
    assert!(healthy.len() > 5);
    for case in healthy {
        for input in case.inputs() {
            assert_eq!(rules(&input.text), [""; 0], "{}", case.name);
        }
    }
}

#[test]
fn unrelated_logs_trigger_no_rule() {
    let logs = include_str!("../fixtures/unrelated.log");
    for input in logs.lines().chain([logs]) {
        assert_eq!(rules(&format!("{input}\n")), [""; 0], "{input}");
    }
}

#[test]
fn error_of_a_pod_that_has_since_started_is_not_reported() {
    let events = format!(
        "LAST SEEN  TYPE     REASON       OBJECT     MESSAGE\n\
         9m         Warning  FailedMount  pod/web-0  {NFS_ERROR}\n"
    );
    assert_eq!(rules(&events), ["nfs-client-missing"]);
    let started = "5m         Normal   Started      pod/web-0  Started container web\n";
    assert_eq!(rules(&(events + started)), [""; 0]);
}

#[test]
fn pods_with_the_same_root_cause_share_one_diagnostic() {
    let mut input = String::from("LAST SEEN  TYPE     REASON       OBJECT     MESSAGE\n");
    for index in 0..3 {
        input += &format!("1m         Warning  FailedMount  pod/web-{index}  {NFS_ERROR}\n");
    }
    let diagnostic = diagnose_one(&input);
    assert_eq!(diagnostic.object, "pod/web-0");
    assert_eq!(diagnostic.also_affected, ["pod/web-1", "pod/web-2"]);
    assert_contains(&diagnostic.outlook, "Pods web-1 and web-2");
}

#[test]
fn a_credential_with_an_escaped_quotation_mark_is_redacted_whole() {
    let input = NFS_ERROR.replace("bad option;", r#"bad option password="ab\"hunter2" ;"#);
    let diagnostic = format!("{:?}", diagnose_one(&input));
    assert!(
        diagnostic.contains("[REDACTED]") && !diagnostic.contains("hunter2"),
        "{diagnostic}"
    );
}

#[test]
fn only_the_relevant_part_of_a_long_message_is_quoted_without_credentials() {
    let padding = "--description=transient ".repeat(40);
    let input = NFS_ERROR
        .replace("-t nfs", &format!("{padding}-t nfs"))
        .replace("bad option;", "bad option password=hunter2 ;");
    let diagnostic = diagnose_one(&input);
    let quote = &diagnostic.reasons[0].message;
    assert!(
        quote.contains("bad option password=[REDACTED]") && quote.len() < 250,
        "{quote}"
    );
    assert!(!format!("{diagnostic:?}").contains("hunter2"), "{quote}");
}

#[test]
fn log_of_the_provisioner_explains_the_pending_claim() {
    let input = format!("{PENDING_CLAIM}{PROVISIONER_LOG}");
    let diagnostic = diagnose_one(&input);
    let named = diagnose_objects(&read(&input), &["pvc/data"], Lang::En).unwrap();
    assert_eq!(named.items[0], diagnostic);
    assert_eq!(diagnostic.object, "pvc/data");
    assert_eq!(diagnostic.rule.as_deref(), Some("nfs-provisioner-selflink"));
    assert_eq!(diagnostic.resolution, Resolution::NeedsAction);
}

#[test]
fn log_of_an_application_explains_only_its_own_pod() {
    let input = format!(
        "$ kubectl get pods\n\
         NAME    READY   STATUS             RESTARTS   AGE\n\
         db-0    0/1     CrashLoopBackOff   5          9m\n\
         web-0   0/1     CrashLoopBackOff   5          9m\n\
         $ kubectl logs db-0\n{LOST_AND_FOUND}"
    );
    let observed = read(&input);
    let named = diagnose_objects(&observed, &["pod/db-0", "pod/web-0"], Lang::En).unwrap();
    for diagnostics in [report(&input).items, named.items] {
        let causes: Vec<_> = diagnostics
            .iter()
            .map(|diagnostic| (diagnostic.object.as_str(), diagnostic.cause))
            .collect();
        assert_eq!(
            causes,
            [
                ("pod/db-0", Cause::FailsInContainer),
                ("pod/web-0", Cause::Unknown)
            ]
        );
    }
}

#[test]
fn earlier_root_cause_wins_over_the_symptom_of_a_retry() {
    let failure = "failed to provision volume with StorageClass \"gp3\": rpc error: code =";
    let input = format!(
        "Warning  ProvisioningFailed  3m  driver  {failure} Internal desc = could not create \
         volume in EC2: UnauthorizedOperation: You are not authorized to perform this operation.\n\
         Warning  ProvisioningFailed  5s  driver  {failure} DeadlineExceeded desc = context \
         deadline exceeded\n"
    );
    assert_eq!(rules(&input), ["ebs-iam-permission-denied"]);
}

#[test]
fn the_rule_for_a_timeout_depends_on_the_provisioner() {
    let input = |provisioner: &str| {
        format!(
            "NAME    PROVISIONER   RECLAIMPOLICY   VOLUMEBINDINGMODE   ALLOWVOLUMEEXPANSION   AGE\n\
             other   rook-ceph.rbd.csi.ceph.com   Delete   Immediate   true   9d\n\
             fast    {provisioner}   Delete   Immediate   true   9d\n\n\
             failed to provision volume with StorageClass \"fast\": rpc error: code = \
             DeadlineExceeded desc = context deadline exceeded\n"
        )
    };
    let driver = |provisioner| {
        let rule = diagnose_one(&input(provisioner)).rule.unwrap();
        catalog().rule(&rule).unwrap().driver.as_str()
    };
    assert_eq!(driver("rook-ceph.rbd.csi.ceph.com"), "ceph");
    assert_eq!(driver("disk.csi.example.com"), "csi");
}

#[test]
fn unknown_error_gets_the_meaning_of_its_grpc_code_and_a_command_for_the_driver_logs() {
    let input = "Warning  FailedAttachVolume  5s (x9 over 20m)  attachdetach-controller  \
        AttachVolume.Attach failed for volume \"pvc-1\" : rpc error: code = AlreadyExists desc = \
        ebs.csi.aws.com could not frobnicate the widget\n";
    let diagnostics = report(input);
    let diagnostic = &diagnostics.items[0];
    assert_eq!(
        (diagnostic.cause, &diagnostic.rule),
        (Cause::AttachFailed, &None)
    );
    let note = &diagnostic.reasons.last().unwrap().message;
    assert!(
        note.contains("check its message for the cause") && note.contains("incompatible settings"),
        "{note}"
    );
    let command = &diagnostics.next_steps[0].command;
    assert!(
        command.starts_with("kubectl logs") && command.contains("ebs-csi-controller"),
        "{command}"
    );
}

#[test]
fn confirm_command_takes_safe_names_and_the_context_from_the_input() {
    let command = |name: &str| {
        let input = format!(
            "$ kubectl --context prod get events -n shop\n\
             LAST SEEN  TYPE     REASON              OBJECT    MESSAGE\n\
             1m         Warning  ProvisioningFailed  pvc/{name}  failed to provision volume with \
             StorageClass \"fast\": rpc error: code = ResourceExhausted desc = the pool is full\n"
        );
        diagnose_one(&input).confirm.unwrap().command
    };
    assert_eq!(
        command("data"),
        "kubectl describe pvc data -n shop --context prod"
    );
    assert_eq!(
        command("a;reboot"),
        "kubectl describe pvc PVC_NAME -n shop --context prod"
    );
}

#[test]
fn confirm_command_takes_the_namespace_from_the_message() {
    let input = "error syncing claim \"shop/data\": failed to provision volume with StorageClass \
        \"fast\": rpc error: code = ResourceExhausted desc = the pool is full\n";
    let command = diagnose_one(input).confirm.unwrap().command;
    assert!(command.ends_with(" -n shop"), "{command}");
}

#[test]
fn error_with_a_long_waiting_period_is_not_permanent_after_an_hour() {
    let input = "1m (x20 over 1h)  Warning  ProvisioningFailed  pvc/data  failed to provision \
        volume with StorageClass \"cephfs\": rpc error: code = Aborted desc = clone from snapshot \
        is pending\n";
    let diagnostic = diagnose_one(input);
    assert_eq!(diagnostic.resolution, Resolution::Unknown);
    assert_contains(&diagnostic.outlook, "hours");
}

#[test]
fn overridden_rule_is_not_reported_whichever_event_comes_first() {
    let cause = "Warning  EvictionThresholdMet  4m  kubelet  Attempting to reclaim \
        ephemeral-storage\n";
    let effect = "Normal  NodeHasDiskPressure  4m  kubelet  Node a status is now: \
        NodeHasDiskPressure\n";
    for events in [[cause, effect], [effect, cause]] {
        assert_eq!(rules(&events.concat()), ["disk-pressure-eviction"]);
    }
}

#[test]
fn unknown_storage_error_beside_a_bound_claim_is_not_healthy() {
    let bound = PENDING_CLAIM.replace("Pending         ", "Bound     pvc-1 ");
    assert_eq!(diagnose_one(&bound).resolution, Resolution::Healthy);
    let log = "$ kubectl logs driver-0\nNodeStageVolume failed: the widget is bent\n";
    assert_eq!(
        diagnose_one(&(bound.clone() + log)).resolution,
        Resolution::Unknown
    );
    let routine = "$ kubectl logs web-0\nINFO disk check finished, failed=0\n";
    assert_eq!(
        diagnose_one(&(bound + routine)).resolution,
        Resolution::Healthy
    );
}

#[test]
fn storage_is_not_ruled_out_for_the_pod_of_a_driver() {
    let cause = |pod: &str| {
        let event = format!(
            "1m  Warning  FailedMount  pod/{pod}  MountVolume.SetUp failed for volume \"config\" : \
             secret \"config\" not found\n"
        );
        let diagnostic = diagnose_one(&event);
        (
            diagnostic.cause,
            diagnostic.headline.contains("not a storage issue"),
        )
    };
    assert_eq!(cause("web-0"), (Cause::NotStorage, true));
    assert_eq!(cause("disk-csi-node-0"), (Cause::DriverMissing, false));
}

#[test]
fn storage_is_not_ruled_out_if_an_earlier_event_shows_a_zone_conflict() {
    let event = |age, reasons| {
        format!(
            "Warning  FailedScheduling  {age}  default-scheduler  0/2 nodes are available: {reasons}.\n"
        )
    };
    let latest = event("1m", "2 Insufficient memory");
    assert_eq!(diagnose_one(&latest).cause, Cause::NotStorage);
    let earlier = event(
        "7m",
        "1 Insufficient memory, 1 node(s) had volume node affinity conflict",
    );
    assert_eq!(
        diagnose_one(&(earlier + &latest)).cause,
        Cause::ZoneConflict
    );
}

#[test]
fn provisioning_that_has_just_been_requested_triggers_no_rule() {
    let event = |age| {
        format!(
            "Normal  ExternalProvisioning  {age}  persistentvolume-controller  waiting for a volume \
             to be created, either by external provisioner \"ebs.csi.aws.com\" or manually created \
             by system administrator\n"
        )
    };
    assert_eq!(rules(&event("5s")), [""; 0]);
    assert_eq!(
        rules(&event("5s (x80 over 20m)")),
        ["ebs-driver-not-installed"]
    );
}

#[test]
fn volume_error_is_not_mistaken_for_a_line_of_the_etcd_log() {
    // The volume name contains "raft".
    let input = NFS_ERROR.replace("data", "minecraft");
    assert_eq!(rules(&input), ["nfs-client-missing"]);
}

#[test]
fn crashing_pod_is_not_explained_by_the_logs_of_something_else() {
    let rule = |log: &str| diagnose_object(&format!("{CRASHING_POD}{log}"), "pod/web-0").rule;
    assert!(rule(&format!("\n{LOST_AND_FOUND}")).is_some());
    assert_eq!(rule(PROVISIONER_LOG), None);
    for source in ["deploy/other -n shop", "-l app=db -n other"] {
        assert_eq!(
            rule(&format!("$ kubectl logs {source}\n{LOST_AND_FOUND}")),
            None
        );
    }
}

#[test]
fn fix_from_a_log_keeps_the_warning_about_a_released_volume() {
    let input = format!(
        "{PENDING_CLAIM}$ kubectl get pv\n\
         NAME    CAPACITY   ACCESS MODES   RECLAIM POLICY   STATUS     CLAIM       STORAGECLASS   AGE\n\
         pvc-1   1Gi        RWO            Retain           Released   shop/data   nfs            9d\n\
         {PROVISIONER_LOG}"
    );
    let diagnostic = diagnose_one(&input);
    assert!(diagnostic.rule.is_some());
    for fix in &diagnostic.fixes {
        let reclaims = fix.commands.concat().contains("/spec/claimRef/uid");
        assert!(reclaims || !fix.strands.is_empty(), "{diagnostic:#?}");
    }
}

#[test]
fn credential_on_the_line_after_its_name_is_not_quoted() {
    let input =
        "-o username=bob,password=\nhunter2secret,vers=3 mount error(13): Permission denied\n";
    let diagnostic = diagnose_one(input);
    assert!(
        diagnostic.rule.is_some() && !format!("{diagnostic:?}").contains("hunter2"),
        "{diagnostic:?}"
    );
}

#[test]
fn adjacent_errors_without_timestamps_are_both_reported() {
    let input = "chown: changing ownership of '/var/lib/postgresql/data': Operation not permitted\n\
        PANIC: could not locate a valid checkpoint record\n";
    assert!(rules(input).contains(&"container-database-files-damaged".into()));
    assert_eq!(rules(input).len(), 2);
}

#[test]
fn error_that_the_log_shows_to_have_cleared_is_not_reported() {
    let error = "[100.1] nfs: server 10.0.0.5 not responding, still trying\n";
    let recovery = "[101.2] nfs: server 10.0.0.5 OK\n";
    assert_eq!(
        rules(&[recovery, error].concat()),
        ["nfs-server-not-responding"]
    );
    assert_eq!(rules(&[error, recovery].concat()), [""; 0]);

    let alarm = "memberID:1380 alarm:NOSPACE\n";
    assert_eq!(
        rules(&format!("$ etcdctl alarm list\n{alarm}")),
        ["etcd-no-space"]
    );
    assert_eq!(rules(&format!("$ etcdctl alarm disarm\n{alarm}")), [""; 0]);
}

#[test]
fn running_pod_whose_probe_fails_on_a_volume_is_not_healthy() {
    let input = CRASHING_POD.replace("0/1     CrashLoopBackOff", "1/1     Running         ")
        + "\n5s  Warning  Unhealthy  pod/web-0  Liveness probe failed: touch: cannot touch \
           '/data/x': Input/output error\n";
    assert_eq!(diagnose_one(&input).cause, Cause::FailsInContainer);
}

#[test]
fn image_pull_that_fills_the_disk_is_a_storage_issue() {
    let input = "1m  Warning  Failed  pod/web-0  Failed to pull image \"web:2\": failed to pull and \
        unpack image: failed to extract layer sha256:1f0c: write /var/lib/containerd/x: no space \
        left on device\n";
    assert_eq!(rules(input), ["disk-pressure-node-disk-full"]);
}

#[test]
fn pods_that_are_stuck_on_the_same_node_share_one_diagnostic() {
    let input = "\
NAME    READY   STATUS        RESTARTS   AGE   IP         NODE
api-0   1/1     Terminating   0          9d    10.0.0.1   worker-3
db-0    1/1     Terminating   0          9d    10.0.0.2   worker-3
web-0   1/1     Terminating   0          9d    10.0.0.3   worker-4
";
    let diagnostics = report(input).items;
    let groups: Vec<_> = diagnostics
        .iter()
        .map(|diagnostic| {
            (
                diagnostic.object.as_str(),
                diagnostic.also_affected.join(" "),
            )
        })
        .collect();
    assert_eq!(
        groups,
        [
            ("pod/api-0", "pod/db-0".into()),
            ("pod/web-0", String::new())
        ]
    );
}

#[test]
fn inconclusive_multi_attach_mentions_the_rolling_update_but_changes_nothing() {
    let input = "1m  Warning  FailedAttachVolume  pod/web-5d8969f84c-88hdt  Multi-Attach error for \
        volume \"pvc-1\" Volume is already used by pod(s) web-cccc78bc9-nwlmj\n";
    let diagnostic = diagnose_one(input);
    assert_eq!(diagnostic.resolution, Resolution::Unknown);
    assert!(
        diagnostic
            .reasons
            .last()
            .unwrap()
            .message
            .contains("rolling update")
    );
    assert!(
        diagnostic
            .fixes
            .iter()
            .any(|fix| fix.description.contains("Recreate"))
    );
    let mut commands = diagnostic.fixes.iter().flat_map(|fix| &fix.commands);
    assert!(commands.all(|command| command.starts_with("kubectl get ")));
}

#[test]
fn unbound_pvc_message_is_diagnosed_with_or_without_a_prefix() {
    for label in ["", "Unschedulable: ", "Message: "] {
        let diagnostic = diagnose_one(&format!(
            "{label}0/2 nodes are available: 2 pod has unbound immediate PersistentVolumeClaims.\n"
        ));
        assert!(
            diagnostic
                .reasons
                .last()
                .unwrap()
                .message
                .contains("no default StorageClass")
        );
    }
}

#[test]
fn controller_message_pasted_alone_is_diagnosed_with_its_usual_cause() {
    for (message, expected) in [
        (
            "1 node(s) had volume node affinity conflict",
            "local PV's nodeAffinity",
        ),
        (
            "1 node(s) didn't find available persistent volumes to bind",
            "Create a PV",
        ),
        (
            "waiting for first consumer to be created before binding",
            "FailedScheduling",
        ),
        (
            "storageclass.storage.k8s.io \"manual\" not found",
            "statically provisioned PV",
        ),
        (
            "Unable to attach or mount volumes: unmounted volumes=[data], unattached volumes=[data]: timed out waiting for the condition",
            "only a symptom",
        ),
        (
            "Multi-Attach error for volume \"pvc-1\" Volume is already exclusively attached to one node and can't be attached to another",
            "previous node is down",
        ),
        (
            "Waiting for user to (re-)start a pod to finish file system resize of volume on node.",
            "restart a pod",
        ),
        (
            "running PreBind plugin \"VolumeBinding\": binding volumes: context deadline exceeded",
            "CSI driver of the StorageClass is not installed",
        ),
        (
            "UnmountVolume.TearDown failed for volume \"data\" : the widget is bent",
            "failed to unmount",
        ),
        (
            "Warning  ProvisioningFailed  4s  persistentvolume-controller  no volume plugin matched",
            "no volume plugin matched",
        ),
        (
            "MountVolume.SetUp failed for volume \"conf\" : configmap references non-existent config key: REPLICAS\t7 minutes ago",
            "key REPLICAS,",
        ),
    ] {
        let diagnostic = format!("{:?}", diagnose_one(&format!("{message}\n")));
        assert!(diagnostic.contains(expected), "{message}: {diagnostic}");
    }
}

#[test]
fn events_separated_by_blank_lines_belong_to_the_only_scheduled_pod() {
    let input =
        format!("[Normal] Successfully assigned shop/web-0 to node-a\n\n[Warning] {NFS_ERROR}\n");
    assert_eq!(diagnose_one(&input).object, "pod/web-0");
}

#[test]
fn events_in_a_markdown_quote_without_spaces_are_separate() {
    let input = format!(
        ">Warning  FailedMount  1m  kubelet  {NFS_ERROR}\n  \
         >Normal  Scheduled  9m  default-scheduler  Successfully assigned shop/web-0 to node-a\n"
    );
    assert_eq!(diagnose_one(&input).object, "pod/web-0");
}

#[test]
fn sandbox_errors_and_logs_are_classified_by_the_same_storage_keywords() {
    let sandbox_cause = |error: &str| {
        let event = "Warning  FailedCreatePodSandBox  5s (x9 over 20m)  kubelet  \
            Failed to create pod sandbox: rpc error: code = Unknown desc =";
        diagnose_one(&format!("{event} {error}\n")).cause
    };
    let log = |error: &str| report(&format!("$ kubectl logs web-0\nERROR {error}\n")).items;
    for (error, is_storage) in [
        ("failed to remount the root", true),
        ("failed to prepare the Disk", true),
        ("failed to call CreateSnapshot", true),
        ("failed to reserve the amount", false),
    ] {
        let cause = sandbox_cause(error);
        assert_eq!(cause != Cause::NotStorage, is_storage, "{error}");
        assert_eq!(!log(error).is_empty(), is_storage, "{error}");
    }
    let cause = sandbox_cause("failed to start csi-node-x7k2p");
    assert_eq!(cause, Cause::NotStorage);
}

#[test]
fn error_next_to_a_message_about_progress_is_not_lost() {
    let attached = "AttachVolume.Attach succeeded for volume \"data\"";
    for input in [
        format!("{attached}\n{NFS_ERROR}\n"),
        format!("{NFS_ERROR}\n{attached}\n"),
        format!("Started container web\n{NFS_ERROR}\n"),
        format!("Stopping container web\n{NFS_ERROR}\n"),
        format!("Normal  SuccessfulAttachVolume  1m  controller  {attached}\n{NFS_ERROR}\n"),
    ] {
        assert_eq!(rules(&input), ["nfs-client-missing"], "{input}");
    }
    let input = format!("Started container db\n{LOST_AND_FOUND}");
    assert_eq!(rules(&input), ["container-lost-found"]);
}

#[test]
fn known_unmount_error_of_an_unnamed_pod_has_no_next_step() {
    let input = "E0604 10:50:32.083973 1468 reconciler.go:193] UnmountVolume.NewUnmounter failed \
        for volume \"data\" : kubernetes.io/csi: unmounter failed to load volume data file \
        [/pods/c9ae/mount]: kubernetes.io/csi: failed to open volume data file \
        [/pods/c9ae/vol_data.json]: open /pods/c9ae/vol_data.json: no such file or directory";
    assert_eq!(rules(input), ["kubelet-volume-data-file-missing"]);
    assert!(report(input).next_steps.is_empty());
}

#[test]
fn unknown_error_is_classified_by_the_failed_operation_and_has_a_next_step() {
    use Cause::*;
    for (input, object, cause) in [
        (
            "Warning  FailedMount  5s  kubelet  the widget is bent",
            "pod/?",
            MountFailed,
        ),
        (
            "5s  Warning  FailedAttachVolume  pod/web-0  the widget is bent",
            "pod/web-0",
            AttachFailed,
        ),
        (
            "level=debug msg=\"the widget is bent\" reason=ProvisioningFailed",
            "pvc/?",
            ProvisioningFailed,
        ),
        (
            "Error creating volume. The widget is bent",
            "pvc/?",
            ProvisioningFailed,
        ),
        (
            "Message: error while mounting the widget",
            "pod/?",
            MountFailed,
        ),
        (
            "failed to unmount /pods/1f0c/mount: the widget is bent",
            "pod/?",
            DetachFailed,
        ),
        (
            "INFO NodeExpandVolume: rpc error: code = Internal desc = bent",
            "pvc/?",
            Resize,
        ),
    ] {
        let diagnostics = report(&format!("{input}\n"));
        let actual: Vec<_> = diagnostics
            .items
            .iter()
            .map(|item| (item.object.as_str(), item.cause, item.resolution))
            .collect();
        assert_eq!(actual, [(object, cause, Resolution::Unknown)], "{input}");
        assert!(!diagnostics.next_steps.is_empty(), "{input}");
    }
    for input in [
        "volume stats: failedMounts=0 error count=0",
        "level=debug msg=\"could not find volume in cache, creating volume\"",
        "Error creating user",
    ] {
        assert!(report(&format!("{input}\n")).items.is_empty(), "{input}");
    }
}

#[test]
fn unknown_error_is_reported_beside_a_pod_that_has_no_known_cause() {
    let input = "\
$ kubectl logs provisioner-0
E0424 08:40:25.014427 1 controller.go:682] can't provision for claim \"shop/data\": the PVC is bent

$ kubectl get pods
NAME    READY   STATUS    RESTARTS   AGE
web-0   0/1     Pending   0          10s
";
    let causes: Vec<_> = report(input)
        .items
        .iter()
        .map(|diagnostic| diagnostic.cause)
        .collect();
    assert_eq!(causes, [Cause::Unknown, Cause::ProvisioningFailed]);
}

#[test]
fn klog_severity_decides_whether_a_line_is_an_error() {
    let log = |severity| format!("{severity}0424 08:40:25.014427 1 main.go:7] volume is bent\n");
    assert_eq!(report(&log('E')).items.len(), 1);
    assert_eq!(report(&log('I')).items.len(), 0);
    let routine = "I0424 08:40:25.014427 1 mount_linux.go:243] Cannot run systemd-run\n";
    assert_eq!(report(routine).items.len(), 0);
}

#[test]
fn rules_for_a_mount_apply_while_the_kubelet_waits_for_a_device() {
    let error = "MountVolume.WaitForAttach failed for volume \"pvc-1\" : \
        failed to get any path for iscsi disk, last err seen: timeout\n";
    assert_eq!(rules(error), ["iscsi-device-not-found"]);
}

#[test]
fn provisioning_error_belongs_to_the_only_manifest_with_its_storage_class() {
    let diagnostic = diagnose_one(
        "apiVersion: v1\nkind: PersistentVolumeClaim\nmetadata:\n  name: data\n\
         spec:\n  storageClassName: disk\n  accessModes: [ReadWriteMany]\n\n\
         failed to provision volume with StorageClass \"disk\": rpc error: \
         code = InvalidArgument desc = capability at index 0 is not supported\n",
    );
    assert_eq!(diagnostic.object, "pvc/data");
}

#[test]
fn next_step_for_an_in_tree_attach_error_describes_the_pod() {
    let error = "AttachVolume.Attach failed for volume \"pvc-1\" : \
        Code=\"AttachDiskWhileBeingDetached\" Message=\"Cannot attach data disk 'a' to VM 'b' \
        because the disk is currently being detached or the last detach operation failed.\"\n";
    let diagnostics = report(error);
    assert_eq!(diagnostics.next_steps[0].command, "kubectl describe pod");
}

#[test]
fn names_that_were_split_by_line_wrapping_are_rejoined() {
    let observed = read(
        "Normal Scheduled 2m default-scheduler Successfully assigned shop/db-0 to aks\n\
         -pool1-0\n\
         Warning FailedMount 1m kubelet MountVolume.MountDevice failed for volume \"data\" : \
         rbd image pool/csi-vol-454349e4-22f0-42\n\
         97-991e-ad13e21d3db5 is still being used\n",
    );
    let pod = observed.pods.iter().next().unwrap();
    assert_eq!(pod.node_name(), Some("aks-pool1-0"));
    let message = &observed.events.last().unwrap().message.text;
    assert!(message.contains("22f0-4297-991e"), "{message}");
}

#[test]
fn etcd_health_error_is_not_parsed_as_etcdctl_output() {
    let diagnostic = diagnose_one(
        "[etcd] Failed to bring up Etcd Plane: etcd cluster is unhealthy: \
         hosts [10.0.2.4] failed to report healthy\n",
    );
    assert_eq!(diagnostic.rule.as_deref(), Some("etcd-not-reachable"));
}

#[test]
fn recovery_message_clears_an_error_even_if_it_repeats_the_error_text() {
    let failed = "2026-12-26T10:00:00.000+0000 mon.a [WRN] \
        Health check failed: 1/3 mons down, quorum a,b (MON_DOWN)\n";
    let cleared = "2026-12-26T10:00:20.000+0000 mon.a [INF] \
        Health check cleared: MON_DOWN (was: 1/3 mons down, quorum a,b)\n";
    assert_eq!(rules(failed), ["ceph-mon-down"]);
    assert_eq!(rules(&format!("{failed}{cleared}")), [""; 0]);
}

#[test]
fn a_merged_diagnostic_cites_only_the_lines_that_it_quotes() {
    let event = |pod: &str, path: &str| {
        format!(
            "58s  Warning  FailedMount  pod/{pod}  MountVolume.SetUp failed for volume \"docker\" : \
             hostPath type check failed: {path} is not a socket file\n"
        )
    };
    for (path, expected) in [("/var/run/docker.sock", 2), ("/run/docker.sock", 1)] {
        let input = event("a", "/var/run/docker.sock") + &event("b", path);
        let diagnostic = diagnose_one(&input);
        assert_eq!(diagnostic.reasons[0].lines.len(), expected, "{input}");
    }
}

#[test]
fn a_quoted_event_reason_is_separated_from_the_message() {
    let event = "Normal  NodeHasDiskPressure  5m  kubelet  Node a is under pressure\n";
    let text = format!("{:?}", diagnose_one(event));
    assert!(text.contains("NodeHasDiskPressure: Node a is"), "{text}");
}

#[test]
fn the_logs_of_a_csi_driver_are_not_suggested_for_an_in_tree_plugin() {
    for (status, expected) in [("", false), ("rpc error: code = Internal desc = ", true)] {
        let input = format!(
            "Warning  VolumeResizeFailed  26s  volume_expand  error expanding volume \"shop/data\" \
             of plugin \"kubernetes.io/aws-ebs\": {status}the widget is bent\n"
        );
        let text = format!("{:?}", report(&input));
        assert_eq!(text.contains("ebs-csi-controller"), expected, "{text}");
    }
}

#[test]
fn a_brief_answer_keeps_the_matched_words_and_its_own_sentences() {
    for (name, words) in [
        ("Q08", "not scheduled"),
        ("Q10", "wrong fs type, bad option"),
        ("Q21", "volume node affinity conflict"),
    ] {
        let diagnostic = first_diagnostic(&format!("field/{name}"));
        let briefs = Vec::from_iter(diagnostic.reasons.iter().flat_map(|it| &it.brief));
        assert_eq!(briefs.len(), 1, "only the quote is shortened: {briefs:?}");
        assert_contains(briefs[0], words);
    }
}

#[test]
fn an_unknown_error_is_quoted_from_the_first_line_of_its_command() {
    let input = case("field/Q10")
        .text()
        .replace("wrong fs type, bad option", "gremlins");
    assert_contains(&diagnose(&input).reasons[0].message, "gremlins");
}

#[test]
fn a_kubectl_timeout_does_not_ask_for_more_kubectl_output() {
    let diagnostics = diagnose_case("field/Q19");
    assert_contains(&diagnostics.items[0].headline, "etcd or the API server");
    diagnose_one(
        &case("field/Q19")
            .text()
            .replace("get services", "get persistentvolumes"),
    );
    let commands = Vec::from_iter(diagnostics.next_steps.iter().map(|it| &it.command));
    assert!(
        matches!(commands[..], [only] if only.starts_with("crictl")),
        "{commands:?}"
    );
}

#[test]
fn the_values_in_a_message_are_filled_in() {
    let confirm = |message: &str| diagnose(message).confirm.unwrap();
    let error = "AttachVolume.Attach failed for volume \"pv-1\" : rpc error: code = Internal desc = \
        InvalidVolume.NotFound: The volume 'vol-0aa17c3' does not exist.";
    let known = confirm(error);
    assert_contains(&known.command, "--volume-ids vol-0aa17c3");
    assert_contains(&known.instruction, "(vol-0aa17c3)");
    let ambiguous = confirm(&format!("{error} Source: vol-0bb28d4"));
    assert_contains(&ambiguous.command, "--volume-ids VOLUME_ID");
}
