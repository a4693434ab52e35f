//! Tests, over every fixture and catalog rule, that nobody is led to an empty volume unawares.

use crate::support::{
    all_cases, assert_commands, assert_contains, cases_in, diagnose, diagnose_one, fixture_files,
    instructions, recorded_dump, report, warnings,
};
use tsunagu_catalog::{Action, Operation, Step, catalog};
use tsunagu_i18n::Lang;
use tsunagu_parser::observed::{Claim, ClaimStatus, Observation, ObservedState, Volume};
use tsunagu_parser::read;
use tsunagu_why::{LocalizedDiagnostic, LocalizedFix, Part, diagnose_objects};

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

/// Returns the PVs that may have the data of a PVC: that of an earlier PVC of its name, and one of
/// its size that was made by hand, unless the input has an unbound PV that may be a closer match.
fn volumes_for(claim: &Claim, observed: &ObservedState) -> Vec<String> {
    let (namespace, name) = (claim.meta.namespace_or_default(), claim.name());
    let claim_ref = format!("claimRef: {{namespace: {namespace}, name: {name}, uid: old}}");
    let released = volume(
        "Released",
        &format!("capacity: {{storage: 9Ti}}, {claim_ref}"),
    );
    let has_no_rival = observed.volumes.iter().all(Volume::is_bound) && !claim.has_data_source;
    let size = claim.request.value().filter(|_| has_no_rival);
    let available = size.map(|size| volume("Available", &format!("capacity: {{storage: {size}}}")));
    Vec::from_iter([released].into_iter().chain(available))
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

/// Returns whether the short answer names [`VOLUME`].
fn names_volume(diagnostic: &LocalizedDiagnostic) -> bool {
    let names = |part: &Part<'_>| match part {
        Part::Evidence(reasons) => reasons.iter().any(|(_, it)| it.message.contains(VOLUME)),
        Part::Fix(_, fix) => fix_text(fix).contains(VOLUME),
        _ => false,
    };
    [&diagnostic.headline, &diagnostic.outlook]
        .iter()
        .any(|it| it.contains(VOLUME))
        || diagnostic.layout(Lang::En).brief.iter().any(names)
}

/// Returns whether a fix asks for a new volume, and has no caution that this is empty.
fn hides_empty_volume(fix: &LocalizedFix) -> bool {
    let text = instructions(fix).to_lowercase();
    let starts_word = |it: &&str| text.starts_with(it) || text.contains(&format!(" {it}"));
    NEW_VOLUME_PHRASES.iter().any(starts_word)
        && !EXISTING_DATA_PHRASES.iter().any(|it| text.contains(it))
        && !warnings(fix).concat().contains("empty")
}

#[test]
fn an_answer_about_a_pending_pvc_names_the_pvs_that_may_have_its_data() {
    let (mut count, mut silent) = (0, Vec::new());
    for (name, input) in inputs() {
        let observed = read(&input);
        let Some(claim) = observed
            .claims
            .iter()
            .find(|it| lacks_volume(it, &observed))
        else {
            continue;
        };
        for volume in volumes_for(claim, &observed) {
            let input = format!("{input}{volume}");
            let object = format!("pvc/{}", claim.meta.name);
            let named = diagnose_objects(&read(&input), &[&object], Lang::En).unwrap();
            count += 1;
            if ![named, report(&input)]
                .iter()
                .all(|it| it.items.iter().any(names_volume))
            {
                silent.push(format!("{name}{volume}"));
            }
        }
    }
    assert!(count > 100, "{count}");
    assert!(silent.is_empty(), "{silent:#?}");
}

#[test]
fn every_answer_to_a_provisioning_error_names_the_pv_that_may_have_the_data() {
    let claim = claim("data", "1Gi");
    let volume = volume("Available", "capacity: {storage: 1Gi}");
    let rules = catalog().rules().iter().filter(|rule| {
        matches!(
            rule.operation,
            Operation::Provision | Operation::AnyDriverCall
        ) && !rule.simulated
            && rule
                .steps()
                .flat_map(Step::actions)
                .all(|it| it != Action::RestorePvc)
    });
    let mut silent = Vec::new();
    for rule in rules {
        let error = provisioning_error("data", &rule.examples[0].replace('\n', " "));
        let input = format!("{claim}{volume}{error}");
        let mut answers = diagnose_objects(&read(&input), &["pvc/data"], Lang::En).unwrap();
        let answer = answers.items.remove(0);
        if !names_volume(&answer) {
            silent.push(&rule.id);
        }
    }
    assert!(silent.is_empty(), "{silent:#?}");
}

#[test]
fn a_fix_that_makes_a_new_volume_says_that_it_is_empty() {
    let of_inputs = inputs().flat_map(|(name, input)| {
        let answers = report(&input).items.into_iter();
        let fixes = answers
            .filter(|it| !it.outlook.contains("empty"))
            .flat_map(|it| it.fixes);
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
    assert_contains(&fixes[0].description, "reports-2024");
    assert_contains(&fixes[1].description, "Create a PV");
    assert_eq!(fixes[1].strands, ["pv/reports-2024"]);
}

#[test]
fn a_merged_answer_names_the_pv_that_only_one_of_its_pvcs_may_need() {
    let error = "failed to provision volume with StorageClass \"fast\": UnauthorizedOperation";
    // The PV is not offered to a PVC of this name, as it is reserved in another namespace.
    let fields = "capacity: {storage: 2Gi}, claimRef: {namespace: old, name: b}";
    let input = [
        claim("a", "1Gi"),
        claim("b", "2Gi"),
        volume("Available", fields),
        provisioning_error("a", error),
        provisioning_error("b", error),
    ];
    let answer = diagnose_one(&input.concat());
    assert_eq!(answer.object, "pvc/a");
    assert!(names_volume(&answer), "{answer:#?}");
}

#[test]
fn a_failing_provisioner_is_repaired_before_a_pv_of_another_class_is_taken() {
    let error = "failed to provision volume with StorageClass \"fast\": UnauthorizedOperation";
    let input = [
        claim("data", "1Gi"),
        volume("Available", "capacity: {storage: 1Gi}"),
        provisioning_error("data", error),
    ];
    let answer = diagnose_one(&input.concat());
    let first = &answer.fixes[0];
    assert!(!first.commands.concat().contains("patch pv"), "{first:#?}");
    assert_contains(&answer.outlook, VOLUME);
}

#[test]
fn a_restored_volume_is_not_called_empty() {
    let described = |source: &str| {
        let answer = diagnose_one(&format!(
            "Name: data\nNamespace: shop\nStorageClass: gone\nStatus: Pending\nVolume:\n{source}\
             Used By: <none>\nEvents:\n  Warning  ProvisioningFailed  8s  \
             persistentvolume-controller  storageclass.storage.k8s.io \"gone\" not found\n"
        ));
        format!("{answer:?}").contains("empty")
    };
    assert!(described(""));
    assert!(!described(
        "DataSource:\n  Kind: VolumeSnapshot\n  Name: nightly\n"
    ));
}

/// Returns how often the short answers for an object mention an empty volume, and their outlooks.
fn cautions(input: &str, object: &str) -> (usize, String) {
    let answers = diagnose_objects(&read(input), &[object], Lang::En)
        .unwrap()
        .items;
    let outlooks = String::from_iter(answers.iter().map(|it| it.outlook.as_str()));
    let first_fixes = answers.iter().filter_map(|it| it.fixes.first());
    let text = outlooks.clone() + &String::from_iter(first_fixes.map(fix_text));
    (text.matches("empty").count(), outlooks)
}

#[test]
fn an_unbound_or_missing_pvc_is_announced_once_whatever_blocks_its_pod() {
    for (dump, object, caution, has_guess) in [
        (
            "cordon-and-pv-of-another-size",
            "deploy/mail",
            "PVC mail gets",
            true,
        ),
        (
            "cordon-and-renamed-pvc",
            "deploy/blog",
            "PVC blog-content gets",
            false,
        ),
        // This answer is about the PVC itself.
        (
            "quota-refuses-pvc-after-reinstall",
            "sts/orders-db",
            "A new volume starts empty",
            true,
        ),
    ] {
        let (count, outlooks) = cautions(&recorded_dump(dump), object);
        assert_eq!(count, 1, "{dump}");
        assert_contains(&outlooks, caution);
        assert_eq!(outlooks.contains("may be on PV"), has_guess, "{dump}");
    }
}

#[test]
fn only_a_pvc_that_is_sure_to_bind_to_an_existing_pv_goes_unannounced() {
    let count = |fields: &str| {
        let volume = volume("Available", &format!("capacity: {{storage: 1Gi}}{fields}"));
        let input = claim("data", "1Gi") + &volume.replace("by-hand", "fast");
        cautions(&input, "pvc/data").0
    };
    assert_eq!(count(""), 0);
    assert_eq!(count(", claimRef: {namespace: shop, name: data}"), 0);
    let zonal = ", nodeAffinity: {required: {nodeSelectorTerms: \
                 [{matchExpressions: [{key: zone, operator: In, values: [a]}]}]}}";
    assert_eq!(count(zonal), 1);
}

#[test]
fn an_ephemeral_volume_is_not_announced() {
    let count = |source: &str| {
        let pod = format!(
            "---\napiVersion: v1\nkind: Pod\nmetadata: {{name: web, namespace: shop}}\n\
             spec: {{volumes: [{{name: tmp, {source}}}]}}\nstatus:\n  phase: Pending\n"
        );
        cautions(&(claim("web-tmp", "1Gi") + &pod), "pod/web").0
    };
    assert_eq!(count("persistentVolumeClaim: {claimName: web-tmp}"), 1);
    assert_eq!(count("ephemeral: {}"), 0);
}

#[test]
fn a_pvc_whose_error_is_about_its_data_source_is_not_announced() {
    let count = |error: &str| {
        let message = format!("failed to provision volume with StorageClass \"fast\": {error}");
        cautions(&provisioning_error("data", &message), "pvc/data").0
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
    assert_contains(&answer.outlook, "PVC data-db-0 gets a new, empty volume");
}

#[test]
fn a_host_path_that_may_not_follow_its_pod_is_announced() {
    let is_announced = |source: &str| {
        let fields = format!("claimRef: {{namespace: shop, name: data, uid: old}}, {source}");
        let input = claim("data", "1Gi") + &volume("Released", &fields);
        cautions(&input, "pvc/data")
            .1
            .contains("stay on their node")
    };
    assert!(is_announced("hostPath: {path: /mnt/data}"));
    assert!(!is_announced("nfs: {server: files, path: /data}"));
    assert!(!is_announced(
        "hostPath: {path: /mnt/data}, nodeAffinity: {required: {nodeSelectorTerms: \
         [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [a]}]}]}}"
    ));
}
