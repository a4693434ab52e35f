//! Tests how `tsunagu check` finds applications.

use crate::support::{cli, code, err, out, tree};
use regex::Regex;
use serde::Deserialize;
use std::fs;
use std::os::unix::fs::symlink;
use std::path::Path;

/// A PVC and a Deployment whose rolling update can deadlock.
const WEB: &str = include_str!("../../../docs/web.yaml");
const CHART: &str = "apiVersion: v2\nname: web\nversion: 1.0.0\n";

/// Runs `check` in a directory, with only the tools in its `bin`. Asserts the exit code, and returns
/// the output.
#[track_caller]
fn check(root: impl AsRef<Path>, args: &str, codes: &[i32]) -> String {
    let mut command = cli(&["check"]);
    command.args(args.split(' ')).current_dir(&root);
    let output = command
        .env("PATH", root.as_ref().join("bin"))
        .output()
        .unwrap();
    let text = [out(&output), err(&output)].concat();
    assert!(codes.contains(&code(&output)), "{}: {text}", output.status);
    text
}

#[track_caller]
fn assert_contains(text: &str, parts: &[&str]) {
    for part in parts {
        assert!(text.contains(part), "{part} is not in:\n{text}");
    }
}

#[test]
fn cases_from_public_repositories_get_the_expected_result() {
    #[derive(Deserialize)]
    struct Expected {
        args: Vec<String>,
        exit: Vec<i32>,
        says: Vec<String>,
        never: Vec<String>,
    }
    for case in fs::read_dir("tests/fixtures/repositories").unwrap() {
        let case = case.unwrap().path();
        let expected: Expected =
            serde_json::from_slice(&fs::read(case.join("expect.json")).unwrap()).unwrap();
        let text = check(&case, &expected.args.join(" "), &expected.exit);
        let has = |pattern: &String| Regex::new(pattern).unwrap().is_match(&text);
        assert!(
            expected.says.iter().all(has) && !expected.never.iter().any(has),
            "{case:?}: {text}"
        );
    }
}

#[test]
fn ignored_and_foreign_files_are_skipped_and_a_broken_one_is_reported() {
    let root = tree(&[
        (".gitignore", "build/"),
        ("build/web.yaml", WEB),
        ("examples/web.yaml", WEB),
        (".deploy/web.yaml", WEB),
        (".deploy/broken.yaml", "apiVersion: v1\nkind: Pod\n a: b"),
        ("playbook.yaml", "{% raw %}"),
    ]);
    let text = check(&root, ". --exclude ./examples", &[1]);
    assert_contains(
        &text,
        &[
            ".deploy/web.yaml:15",
            "broken.yaml:3:",
            "1 finding.",
            "Not checked: 1 file.",
        ],
    );
}

#[test]
fn folders_share_storage_classes_but_not_pvc_names() {
    let recreate = format!("{WEB}  strategy: {{type: Recreate}}\n");
    let class = "{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: x}, provisioner: nfs}";
    let root = tree(&[
        ("a/web.yaml", &recreate),
        ("b/api.yaml", &recreate.replace("web", "api")),
        (
            "c/web.yaml",
            &WEB.replace("accessModes", "storageClassName: x\n  accessModes"),
        ),
        ("storage/class.yaml", class),
    ]);
    assert_contains(&check(&root, ".", &[0]), &["Checked 3 of 3"]);
    assert_contains(&check(&root, "c", &[1]), &["assumes: StorageClass x"]);

    // Definitions that disagree prove nothing, unless one is on the command line.
    fs::write(
        root.path().join("b/class.yaml"),
        class.replace("nfs", "ebs.csi.aws.com"),
    )
    .unwrap();
    check(&root, ".", &[1]);
    check(&root, ". storage/class.yaml", &[0]);
}

#[test]
fn only_a_pvc_that_no_application_defines_any_more_is_deleted() {
    let (claim, _) = WEB.split_once("---").unwrap();
    let root = tree(&[
        ("old/a/pvc.yaml", claim),
        ("old/b/pvc.yaml", claim),
        ("moved/a/pvc.yaml", claim),
        ("moved/c/pvc.yaml", claim),
        ("removed/a/pvc.yaml", claim),
        ("chart/Chart.yaml", CHART),
    ]);
    assert_contains(
        &check(&root, "moved --previous old", &[3]),
        &["assumed to have moved to moved/c"],
    );
    assert_contains(
        &check(&root, "removed --previous old", &[1]),
        &["pvc-deleted", "old/b/pvc.yaml", "1 finding."],
    );
    assert_contains(
        &check(&root, "chart --previous old", &[3]),
        &["may delete it"],
    );
}

#[test]
fn charts_and_kustomizations_are_not_checked_and_no_process_is_started() {
    let recorder = "#!/bin/sh\n: > \"$0.ran\"";
    let root = tree(&[
        (".git/config", ""),
        ("chart/Chart.yaml", CHART),
        ("chart/templates/web.yaml", WEB),
        ("chart/charts/db/Chart.yaml", CHART),
        ("app/kustomization.yaml", "patches: [{path: more/web.yaml}]"),
        ("app/more/web.yaml", WEB),
        ("app/prod/Kustomization", "resources: [https://example.com]"),
        (
            "pod.yaml",
            "{apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {containers: [{image: a}]}}",
        ),
        ("bin/git", recorder),
        ("bin/helm", recorder),
        ("bin/kubectl", recorder),
        ("bin/kustomize", recorder),
    ]);
    let helm = "helm template ./chart | tsunagu check -";
    let kustomize = "kubectl kustomize ./app | tsunagu check -";
    for (args, parts) in [
        (".", &[helm, kustomize, "Not checked: 3 applications."][..]),
        (". --previous .", &[helm, kustomize]),
        ("chart/Chart.yaml", &[helm, "If you trust"]),
        ("app/kustomization.yaml", &[kustomize, "If you trust"]),
    ] {
        assert_contains(&check(&root, args, &[3]), parts);
    }
    let text = check(&root, "pod.yaml --previous chart", &[2]);
    assert_contains(&text, &["needs plain manifests"]);
    assert_eq!(fs::read_dir(root.path().join("bin")).unwrap().count(), 4);
}

#[test]
fn the_command_for_a_chart_is_safe_to_paste() {
    for (name, path) in [
        ("my chart", "'./my chart'"),
        ("--post-renderer=x", "./--post-renderer=x"),
        ("a'$(b)", r"'./a'\''$(b)'"),
        (r"a\'b", r"./a\\''\''b'"),
        (r"a; b #\", r"'./a; b #'\\''"),
    ] {
        let root = tree(&[(&format!("{name}/Chart.yaml"), CHART)]);
        let command = format!("helm template {path} | tsunagu check -");
        assert_contains(&check(&root, ".", &[3]), &[&command]);
    }
}

#[test]
fn what_a_gitops_object_deploys_is_not_checked() {
    for (group, kind, command) in [
        ("helm.toolkit.fluxcd.io", "HelmRelease", "helm get manifest"),
        ("kustomize.toolkit.fluxcd.io", "Kustomization", "flux build"),
        (
            "kustomize.config.k8s.io",
            "Kustomization",
            "kubectl kustomize",
        ),
        ("argoproj.io", "Application", "argocd app manifests"),
    ] {
        let object = format!("{{apiVersion: {group}/v1, kind: {kind}, metadata: {{name: a}}}}");
        let text = check(tree(&[("a.yaml", &object)]), ".", &[3]);
        assert_contains(&text, &[command, "Not checked: 1 application."]);
    }
}

#[test]
fn nothing_is_skipped_for_a_chart_or_kustomization_that_is_not_reported() {
    let root = tree(&[
        ("fake/Chart.yaml/empty.txt", ""),
        ("fake/templates/web.yaml", WEB),
        ("chart/Chart.yaml", CHART),
        ("chart/templates/web.yaml", WEB),
        ("app/kustomization.yaml", ""),
        ("app/other/web.yaml", WEB),
        ("linked/meta.txt", CHART),
    ]);
    for args in ["fake", "chart --exclude Chart.yaml", "app app/other"] {
        assert_contains(&check(&root, args, &[1]), &["rolling-update-deadlock"]);
    }
    symlink("meta.txt", root.path().join("linked/Chart.yaml")).unwrap();
    let text = check(&root, "linked/Chart.yaml", &[3]);
    assert_contains(&text, &["helm template ./linked"]);
}

#[test]
fn another_path_does_not_hide_that_nothing_was_piped() {
    let root = tree(&[("web.yaml", WEB)]);
    for args in [
        "web.yaml -",
        "web.yaml /dev/stdin",
        "web.yaml --previous - --previous web.yaml",
    ] {
        assert_contains(
            &check(&root, args, &[2]),
            &["stdin", "no Kubernetes objects"],
        );
    }
}

#[test]
fn a_directory_cannot_take_the_place_of_standard_input() {
    let root = tree(&[("-/web.yaml", WEB)]);
    assert_contains(&check(&root, "-", &[2]), &["no Kubernetes objects"]);
}

#[test]
fn an_upgrade_is_followed_across_folders() {
    let (claim, _) = WEB.split_once("---").unwrap();
    let namespace = "{apiVersion: v1, kind: Namespace, metadata: {name: default}}";
    let root = tree(&[
        ("old/app/pvc.yaml", claim),
        ("old/base/namespace.yaml", namespace),
        ("new/app/pvc.yaml", claim),
        ("invalid/pvc.yaml", &claim.replace("Once", "Onc")),
        ("listed.yaml", claim),
        ("unlisted.yaml", namespace),
        (
            "unnamed.yaml",
            &claim.replace("name: ", "name: release-name-"),
        ),
    ]);
    for (args, rule) in [
        ("new --previous old", "pvc-deleted"),
        ("unlisted.yaml --previous listed.yaml", "pvc-deleted"),
        ("invalid --previous new", "invalid-field"),
    ] {
        assert_contains(&check(&root, args, &[1]), &[rule, "1 finding."]);
    }
    let text = check(&root, "unnamed.yaml --previous listed.yaml", &[3]);
    assert_contains(&text, &["Pass the release name"]);
}

#[test]
fn removing_a_gitops_object_is_reported_although_its_files_remain() {
    let flux = "{apiVersion: kustomize.toolkit.fluxcd.io/v1, kind: Kustomization, metadata: {name: a}, spec: {path: app}}";
    let root = tree(&[
        ("old/flux.yaml", flux),
        ("old/app/web.yaml", WEB),
        ("new/app/web.yaml", WEB),
    ]);
    let warns = |args| check(&root, args, &[1]).contains("can delete the PVCs");
    assert!(warns("new --previous old") && !warns("old --previous old"));
}

#[test]
fn nothing_is_read_through_a_link_that_leaves_the_repository() {
    let root = tree(&[
        ("repo/.git/config", &WEB.replace("web", "marker")),
        (
            "repo/inside.txt",
            "{apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {containers: [{image: a}]}}",
        ),
        ("other/web.yaml", &WEB.replace("web", "marker")),
    ]);
    for (link, target) in [
        ("web.yaml", "../other/web.yaml"),
        ("other", "../other"),
        (".gitignore", "/dev/zero"),
        ("inside.yaml", "inside.txt"),
        ("git.yaml", ".git/config"),
    ] {
        symlink(target, root.path().join("repo").join(link)).unwrap();
    }
    let text = check(&root, "repo --verbose --strict", &[3]);
    assert_contains(
        &text,
        &[
            "Checked 1 workload",
            "repo/web.yaml",
            "repo/other",
            "repo/git.yaml",
        ],
    );
    assert!(!text.contains("marker"), "{text}");
    for path in ["repo/other/web.yaml", "repo/other/", "repo/other/."] {
        assert_contains(&check(&root, path, &[2]), &["leads out"]);
    }
    assert_contains(&check(&root, "repo other/web.yaml", &[1]), &["marker"]);
}

#[test]
fn the_rest_of_the_repository_supplies_only_its_ignore_patterns() {
    let marked = WEB.replace("web", "marker");
    let root = tree(&[
        (".git/config", ""),
        (".gitignore", "*.local.yaml"),
        ("private.yaml", &marked),
        ("k8s/web.local.yaml", &marked),
        ("k8s/web.yaml", WEB),
    ]);
    symlink("../private.yaml", root.path().join("k8s/link.yaml")).unwrap();
    let text = check(&root, "k8s --verbose", &[1]);
    assert_contains(&text, &["k8s/link.yaml", "outside the paths"]);
    assert!(!text.contains("marker"), "{text}");
}

#[test]
fn a_name_cannot_inject_a_command_for_a_ci_runner_or_a_terminal() {
    let broken = "apiVersion: v1\nkind: Pod\n a: b";
    let root = tree(&[
        ("a\n::error::b\r\x1b[2J.yaml", WEB),
        ("::error::c.yaml", broken),
        ("##[error]d.yaml", broken),
    ]);
    for format in ["text", "json", "sarif"] {
        let text = check(&root, &format!(". -o {format}"), &[1]);
        let is_command = |line: &str| line.trim_start().starts_with("::") || line.contains("##[");
        assert!(
            !text.lines().any(is_command) && !text.contains(['\r', '\x1b']),
            "{text}"
        );
    }
    let report: serde_json::Value = serde_json::from_str(&check(&root, ". --json", &[1])).unwrap();
    assert_eq!(
        report["not_checked"][0]["location"]["file"],
        "##[error]d.yaml"
    );
}

#[test]
fn strict_fails_if_an_application_cannot_be_loaded() {
    let recreate = format!("{WEB}  strategy: {{type: Recreate}}\n");
    let root = tree(&[("good/web.yaml", &recreate), ("chart/Chart.yaml", CHART)]);
    check(&root, ".", &[0]);
    check(&root, ". --strict", &[3]);
    check(&root, "good --strict", &[0]);
}

#[test]
fn a_fix_that_findings_share_is_printed_once() {
    let root = tree(&[
        ("a/web.yaml", WEB),
        ("b/api.yaml", &WEB.replace("web", "api")),
    ]);
    let text = check(&root, ".", &[1]);
    assert_eq!(text.matches("type: Recreate").count(), 1, "{text}");
    assert_contains(&text, &["as shown above for deployment/web"]);
}

#[test]
fn a_named_link_that_cannot_be_resolved_is_refused() {
    let root = tree(&[(".git/config", "")]);
    symlink("missing.yaml", root.path().join("web.yaml")).unwrap();
    assert_contains(&check(&root, "web.yaml", &[2]), &["leads out"]);
}
