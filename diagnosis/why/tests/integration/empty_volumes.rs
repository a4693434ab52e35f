//! Tests, over every fixture and catalog rule, that nobody is led to an empty volume unawares.

use crate::support::{
    all_cases, assert_commands, assert_contains, cases_in, diagnose, diagnose_one, fixture_files,
    instructions, recorded_dump, report, warnings,
};
use tsunagu_catalog::{Operation, catalog};
use tsunagu_i18n::Lang;
use tsunagu_parser::observed::{Claim, ClaimStatus, Observation, ObservedState};
use tsunagu_parser::read;
use tsunagu_why::{LocalizedDiagnostic, LocalizedFix, ManualStep, diagnose_objects};

/// The name of the PV that the tests add to an input.
const VOLUME: &str = "earlier-data";

/// The phrases with which a fix asks for a new volume, in lowercase.
const NEW_VOLUME_PHRASES: [&str; 11] = [
    "create a pv that",
    "create a pvc",
    "create a storageclass named",
    "create pvc",
    "create the pvc",
    "the default storageclass",
    "its storageclass the default",
    "with storageclass",
    "recreate the pvc",
    "recreate the pending pvc",
    "use a new pvc",
];

/// The phrases that show such a fix to be about existing data, or about no volume at all.
const EXISTING_DATA_PHRASES: [&str; 6] = [
    "volumename set to it",
    "as the source",
    "return the earlier data",
    "rebind it",
    "storageclassname as pv",
    "sync wave",
];

/// Returns the name and text of every input.
fn inputs() -> impl Iterator<Item = (String, String)> {
    let cases = all_cases().into_iter().chain(cases_in("field"));
    let pastes = cases.flat_map(|case| {
        let inputs = case.inputs().into_iter();
        inputs.map(move |it| (format!("{}/{}", case.name, it.format), it.text))
    });
    pastes.chain(fixture_files("dumps").into_iter().map(|file| {
        let name = file.file_stem().unwrap().to_string_lossy().into_owned();
        let dump = recorded_dump(&name);
        (name, dump)
    }))
}

/// Returns a Pending PVC in the namespace `shop`.
fn claim(name: &str, size: &str) -> String {
    format!(
        "---\napiVersion: v1\nkind: PersistentVolumeClaim\n\
         metadata: {{name: {name}, namespace: shop, creationTimestamp: '2015-01-01T00:00:00Z'}}\n\
         spec: {{accessModes: [ReadWriteOnce], storageClassName: fast, \
         resources: {{requests: {{storage: {size}}}}}}}\nstatus:\n  phase: Pending\n"
    )
}

fn provisioning_error(claim: &str, message: &str) -> String {
    format!(
        "$ kubectl get events -n shop\n\
         5s   Warning   ProvisioningFailed   persistentvolumeclaim/{claim}   {message}\n"
    )
}

/// Returns a retained PV with this phase and these further fields in its spec.
fn volume(phase: &str, fields: &str) -> String {
    format!(
        "\n$ kubectl get pv {VOLUME} -o yaml\napiVersion: v1\nkind: PersistentVolume\n\
         metadata:\n  name: {VOLUME}\n  creationTimestamp: '2015-01-01T00:00:00Z'\n\
         spec: {{{fields}, storageClassName: by-hand, persistentVolumeReclaimPolicy: Retain, \
         accessModes: [ReadWriteOnce, ReadOnlyMany, ReadWriteMany, ReadWriteOncePod], \
         nfs: {{server: nfs.example, path: /data}}}}\nstatus:\n  phase: {phase}\n"
    )
}

/// Returns the PV of an earlier PVC with the name of `claim`.
fn released_volume(claim: &Claim) -> String {
    let (namespace, name) = (claim.meta.namespace_or_default(), claim.name());
    let claim_ref = format!("claimRef: {{namespace: {namespace}, name: {name}, uid: old}}");
    volume(
        "Released",
        &format!("capacity: {{storage: 9Ti}}, {claim_ref}"),
    )
}

/// Returns whether a PVC has no PV yet, and could have had one before, unlike an ephemeral volume.
fn lacks_volume(claim: &Claim, observed: &ObservedState) -> bool {
    let requested = claim
        .volume
        .value()
        .and_then(|it| observed.volumes.get("", it));
    let mut pods = observed.pods.iter();
    claim.status.is(ClaimStatus::Pending)
        && !claim.meta.namespace.is_empty()
        && requested.is_none()
        && pods.all(|pod| !pod.ephemeral.contains(&claim.meta.name))
}

fn fix_text(fix: &LocalizedFix) -> String {
    [
        instructions(fix),
        warnings(fix).concat(),
        fix.commands.concat(),
    ]
    .concat()
}

/// Returns whether the first fix is about [`VOLUME`] before it can start a pod.
fn attends_to_volume(diagnostic: &LocalizedDiagnostic) -> bool {
    diagnostic.fixes.first().is_some_and(|fix| {
        let asks = fix.steps[0].manual == Some(ManualStep::Review);
        fix_text(fix).contains(VOLUME) && (asks || !fix.strands.contains(&format!("pv/{VOLUME}")))
    })
}

/// Returns how often a fix says that a volume is empty, or looks for a PV to use instead.
fn count_notices(fix: &LocalizedFix) -> usize {
    let text = fix_text(fix);
    let notices = ["empty", "If a PV has your data", "earlier data"];
    notices.iter().map(|it| text.matches(it).count()).sum()
}

/// Returns whether a fix asks for a new volume, and does not say that this is empty.
fn hides_empty_volume(fix: &LocalizedFix) -> bool {
    let text = instructions(fix).to_lowercase();
    let starts_word = |it: &&str| text.starts_with(it) || text.contains(&format!(" {it}"));
    NEW_VOLUME_PHRASES.iter().any(starts_word)
        && !EXISTING_DATA_PHRASES.iter().any(|it| text.contains(it))
        && count_notices(fix) == 0
}

#[test]
fn the_first_fix_for_a_pending_pvc_attends_to_the_pv_of_its_name() {
    let (mut count, mut silent) = (0, Vec::new());
    for (name, input) in inputs() {
        let observed = read(&input);
        let mut claims = observed.claims.iter();
        let Some(claim) = claims.find(|it| lacks_volume(it, &observed)) else {
            continue;
        };
        let input = format!("{input}{}", released_volume(claim));
        let object = format!("pvc/{}", claim.meta.name);
        let named = diagnose_objects(&read(&input), &[&object], Lang::En).unwrap();
        count += 1;
        if ![named, report(&input)]
            .iter()
            .all(|it| it.items.iter().any(attends_to_volume))
        {
            silent.push(name);
        }
    }
    assert!(count > 50, "{count}");
    assert!(silent.is_empty(), "{silent:#?}");
}

#[test]
fn the_first_fix_for_every_provisioning_error_attends_to_the_earlier_data() {
    let claim = claim("data", "1Gi");
    let volume = released_volume(read(&claim).claims.iter().next().unwrap());
    let rules = catalog().rules().iter().filter(|rule| {
        matches!(
            rule.operation,
            Operation::Provision | Operation::AnyDriverCall
        ) && !rule.simulated
    });
    let mut silent = Vec::new();
    for rule in rules {
        let error = provisioning_error("data", &rule.examples[0].replace('\n', " "));
        let input = format!("{claim}{volume}{error}");
        let answers = diagnose_objects(&read(&input), &["pvc/data"], Lang::En).unwrap();
        if !attends_to_volume(&answers.items[0]) {
            silent.push(&rule.id);
        }
    }
    assert!(silent.is_empty(), "{silent:#?}");
}

#[test]
fn a_fix_that_makes_a_new_volume_says_that_it_is_empty() {
    let is_persistent = |input: &str| read(input).pods.iter().all(|it| it.ephemeral.is_empty());
    let of_inputs = inputs()
        .filter(|(_, it)| is_persistent(it))
        .flat_map(|(name, input)| {
            let fixes = report(&input).items.into_iter().flat_map(|it| it.fixes);
            fixes.map(move |fix| (name.clone(), fix))
        });
    let of_rules = catalog().rules().iter().flat_map(|rule| {
        let fixes = LocalizedFix::of_rule(rule, Lang::En).into_iter();
        fixes.map(|fix| (rule.id.clone(), fix))
    });
    let silent = of_inputs
        .chain(of_rules)
        .filter(|(_, fix)| hides_empty_volume(fix));
    let silent =
        Vec::from_iter(silent.map(|(name, fix)| format!("{name}: {}", instructions(&fix))));
    assert!(silent.is_empty(), "{silent:#?}");
}

#[test]
fn the_pv_that_a_selector_matches_is_a_fix_of_its_own_and_comes_first() {
    let dump = recorded_dump("static-pv-selected-by-label");
    let larger = dump.replace(
        "capacity:\n      storage: 5Gi",
        "capacity:\n      storage: 8Gi",
    );
    assert_ne!(dump, larger);
    for dump in [dump, larger] {
        let fixes = diagnose(&dump).fixes;
        assert_commands(&fixes[0], &["patch pv scans"]);
        assert_eq!(fixes[0].steps.len(), 1);
        let provision = fixes
            .iter()
            .find(|it| it.description.contains("without spec.selector"));
        assert_eq!(provision.unwrap().steps.len(), 1);
        assert_eq!(provision.unwrap().strands, ["pv/scans"]);
    }
}

#[test]
fn a_misspelled_volume_name_is_corrected_before_a_pv_is_created() {
    let fixes = diagnose(&recorded_dump("volume-name-misspelled")).fixes;
    assert_contains(
        &fixes[0].commands.concat(),
        r#""volumeName":"reports-2024""#,
    );
    assert_contains(&fixes[1].description, "Create a PV");
    assert_eq!(fixes[1].strands, ["pv/reports-2024"]);
}

#[test]
fn a_pvc_with_earlier_data_is_not_merged_into_the_answer_for_one_without() {
    let error = "failed to provision volume with StorageClass \"fast\": UnauthorizedOperation";
    let fields = "capacity: {storage: 2Gi}, claimRef: {namespace: old, name: b}";
    let input = [
        claim("a", "1Gi"),
        claim("b", "2Gi"),
        volume("Available", fields),
        provisioning_error("a", error),
        provisioning_error("b", error),
    ];
    let answers = report(&input.concat()).items;
    let answer = answers.iter().find(|it| it.object == "pvc/b").unwrap();
    assert!(attends_to_volume(answer), "{answers:#?}");
}

#[test]
fn a_failing_provisioner_is_repaired_before_a_pv_of_another_class_is_taken() {
    let error = "failed to provision volume with StorageClass \"fast\": UnauthorizedOperation";
    let input = [
        claim("data", "1Gi"),
        volume("Available", "capacity: {storage: 1Gi}"),
        provisioning_error("data", error),
    ];
    let first = &diagnose_one(&input.concat()).fixes[0];
    assert!(!first.commands.concat().contains("patch pv"), "{first:#?}");
    assert_eq!(count_notices(first), 1, "{first:#?}");
}

#[test]
fn a_restored_volume_is_not_called_empty() {
    let described = |source: &str| {
        let answer = diagnose_one(&format!(
            "Name: data\nNamespace: shop\nStorageClass: gone\nStatus: Pending\nVolume:\n{source}\
             Used By: <none>\nEvents:\n  Warning  ProvisioningFailed  8s  \
             persistentvolume-controller  storageclass.storage.k8s.io \"gone\" not found\n"
        ));
        count_notices(&answer.fixes[0]) > 0
    };
    assert!(described(""));
    assert!(!described(
        "DataSource:\n  Kind: VolumeSnapshot\n  Name: nightly\n"
    ));
}

/// Returns the first fix for an object.
fn first_fix(input: &str, object: &str) -> LocalizedFix {
    let answers = diagnose_objects(&read(input), &[object], Lang::En).unwrap();
    let mut fixes = answers.items.into_iter().flat_map(|it| it.fixes);
    fixes.next().unwrap_or_default()
}

#[test]
fn an_unbound_or_missing_pvc_gets_its_earlier_data_whatever_blocks_its_pod() {
    for (dump, object, claim) in [
        ("cordon-and-pv-of-another-size", "deploy/mail", "mail"),
        ("cordon-and-renamed-pvc", "deploy/blog", "blog-content"),
        (
            "quota-refuses-pvc-after-reinstall",
            "sts/orders-db",
            "data-orders-db-0",
        ),
    ] {
        let fix = first_fix(&recorded_dump(dump), object);
        assert_contains(&fix.commands.concat(), &format!(r#""name":"{claim}""#));
        assert!(fix.strands.is_empty(), "{fix:#?}");
    }
}

#[test]
fn an_ephemeral_volume_is_not_announced() {
    let count = |source: &str| {
        let pod = format!(
            "---\napiVersion: v1\nkind: Pod\nmetadata: {{name: web, namespace: shop}}\n\
             spec: {{volumes: [{{name: tmp, {source}}}]}}\nstatus:\n  phase: Pending\n"
        );
        let error = provisioning_error("web-tmp", "storageclass.storage.k8s.io \"fast\" not found");
        count_notices(&first_fix(
            &[claim("web-tmp", "1Gi"), pod, error].concat(),
            "pod/web",
        ))
    };
    assert_eq!(count("persistentVolumeClaim: {claimName: web-tmp}"), 1);
    assert_eq!(count("ephemeral: {}"), 0);
}

#[test]
fn a_pvc_whose_error_is_about_its_data_source_is_not_announced() {
    let count = |error: &str| {
        let message = format!("failed to provision volume with StorageClass \"fast\": {error}");
        count_notices(&first_fix(
            &provisioning_error("data", &message),
            "pvc/data",
        ))
    };
    assert_eq!(count("UnauthorizedOperation"), 1);
    assert_eq!(count("failed to adjust resource pvc-1"), 1);
    assert_eq!(count("secret snapshot-clone not found"), 1);
    assert_eq!(
        count("error getting handle for DataSource Type VolumeSnapshot by Name nightly"),
        0
    );
}

#[test]
fn a_refused_pvc_is_announced_if_the_last_event_is_about_its_pod() {
    let error = "persistentvolumeclaims \"data-db-0\" is forbidden: exceeded quota: storage";
    let answer = diagnose_one(&format!(
        "$ kubectl get events -n shop\n\
         6s   Warning   FailedCreate   statefulset/db   create Claim data-db-0 for Pod db-0 in \
         StatefulSet db failed error: {error}\n\
         5s   Warning   FailedCreate   statefulset/db   create Pod db-0 in StatefulSet db failed \
         error: failed to create PVC data-db-0: {error}\n"
    ));
    assert_eq!(answer.object, "pod/db-0");
    assert_eq!(count_notices(&answer.fixes[0]), 1);
}

#[test]
fn a_host_path_that_may_not_follow_its_pod_is_announced() {
    let is_announced = |source: &str| {
        let fields = format!("claimRef: {{namespace: shop, name: data, uid: old}}, {source}");
        let input = claim("data", "1Gi") + &volume("Released", &fields);
        instructions(&first_fix(&input, "pvc/data")).contains("Look at /mnt/data on each node")
    };
    assert!(is_announced("hostPath: {path: /mnt/data}"));
    assert!(!is_announced("nfs: {server: files, path: /data}"));
    assert!(!is_announced(
        "hostPath: {path: /mnt/data}, nodeAffinity: {required: {nodeSelectorTerms: \
         [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [a]}]}]}}"
    ));
}
