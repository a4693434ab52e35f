//! Tests that `deploy/rbac.yaml` matches the requests of the CLI.

use crate::logs;
use serde_json::Value;
use std::collections::BTreeSet;

#[test]
fn the_cluster_roles_allow_exactly_what_is_requested() {
    let server = logs::server_with_failures();
    // `bd` and `shpo` are deliberate typos, which make the CLI look for similar names.
    for args in [
        &["why", "-A"][..],
        &["why", "pod/db"],
        &["why", "pod/one"],
        &["why", "pod/bd"],
        &["why", "-n", "shpo"],
        &["what-if", "drain", "node-a"],
    ] {
        server.cli(args).output().unwrap();
    }
    // Kubernetes lets every user read `/version`.
    let requested: BTreeSet<String> = server
        .requests(|request| request.resource != "version")
        .iter()
        .map(|request| {
            let role = match request.resource.as_str() {
                "pods/log" => "tsunagu-logs",
                // This role may be the only one that is bound in the driver's namespace.
                _ if request.namespace == "kube-system" => "tsunagu-logs",
                _ => "tsunagu",
            };
            format!(
                "{role}: {} {}/{}",
                request.verb, request.group, request.resource
            )
        })
        .collect();

    assert_eq!(allowed_requests(), requested);
}

/// Returns what `deploy/rbac.yaml` allows, as `role: verb group/resource`.
fn allowed_requests() -> BTreeSet<String> {
    let mut allowed = BTreeSet::new();
    let items = |list: &Value| serde_json::from_value::<Vec<String>>(list.clone()).unwrap();
    for document in include_str!("../../../deploy/rbac.yaml").split("\n---\n") {
        let role: Value = serde_saphyr::from_str(document).unwrap();
        let name = role["metadata"]["name"].as_str().unwrap();
        for rule in role["rules"].as_array().unwrap() {
            for group in items(&rule["apiGroups"]) {
                for resource in items(&rule["resources"]) {
                    let verbs = items(&rule["verbs"]).into_iter();
                    allowed.extend(verbs.map(|verb| format!("{name}: {verb} {group}/{resource}")));
                }
            }
        }
    }
    allowed
}
