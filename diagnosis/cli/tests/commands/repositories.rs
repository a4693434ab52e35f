//! Tests how `tsunagu check` finds applications. `cluster_live` has the tests with real tools.

use crate::support::{cli, code, err, out, tree};
use regex::Regex;
use serde::Deserialize;
use std::fs;
use std::io::Read;
use std::os::unix::fs::symlink;
use std::path::Path;
use std::process::{Command, Stdio};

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
fn a_tool_that_is_missing_fails_or_hangs_is_reported_with_a_command() {
    for (name, script, message) in [
        ("bin/other", "", "helm is not on the PATH"),
        (
            "bin/helm",
            "echo 'Error: no password' >&2; exit 1",
            "helm failed: no password",
        ),
        ("bin/helm", "exec /bin/sleep 600", "did not finish"),
    ] {
        let root = tree(&[
            ("my chart/Chart.yaml", CHART),
            (
                "pod.yaml",
                "{apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {containers: [{image: a}]}}",
            ),
            (name, &format!("#!/bin/sh\n{script}")),
        ]);
        let timeout = if script.contains("sleep") { 0 } else { 600 };
        let text = check(&root, &format!(". --render-timeout {timeout}"), &[3]);
        assert_contains(
            &text,
            &[message, "helm template './my chart' | tsunagu check -"],
        );
    }
}

#[test]
fn a_remote_resource_is_fetched_only_on_request_and_hides_no_local_one() {
    let root = tree(&[
        ("kustomization.yaml", "resources: [remote, web.yaml]"),
        (
            "remote/kustomization.yaml",
            "resources: [https://example.com/a.yaml]",
        ),
        ("web.yaml", WEB),
        (
            "bin/kubectl",
            "#!/bin/sh\ncd \"$2\"; /bin/cat web.yaml; : > ran",
        ),
    ]);
    assert_contains(
        &check(&root, ".", &[1]),
        &["--allow-downloads", "web.yaml:15"],
    );
    assert!(!root.path().join("ran").exists());
    assert_contains(&check(&root, ". --allow-downloads", &[1]), &["web.yaml:15"]);
    assert!(root.path().join("ran").exists());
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
        ("listed/kustomization.yaml", "resources: [out.yaml]"),
        ("listed/out.yaml", claim),
        ("unlisted/kustomization.yaml", "resources: [out.yaml]"),
        ("unlisted/out.yaml", namespace),
        ("unlisted/pvc.yaml", claim),
        ("bin/kubectl", "#!/bin/sh\n/bin/cat \"$2/out.yaml\""),
    ]);
    for (args, rule) in [
        ("new --previous old", "pvc-deleted"),
        ("unlisted --previous listed", "pvc-deleted"),
        ("invalid --previous new", "invalid-field"),
    ] {
        assert_contains(&check(&root, args, &[1]), &[rule, "1 finding."]);
    }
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

/// A `kubectl` or `helm` that leaves a file beside itself, and prints nothing.
const RECORDER: &str = "#!/bin/sh\n: > \"$0.ran\"";

#[test]
fn an_unsafe_kustomization_never_reaches_kubectl_and_gets_no_command() {
    for (text, reason) in [
        ("resources: ['https://example.com/a/b?ref=-x']", "option"),
        ("components: ['github.com/a/b?version=%2Dx']", "option"),
        ("Bases: ['ssh://-x/a/b']", "option"),
        ("resources: ['file:///a/b']", "HTTP(S)"),
        ("resources: ['me@example.com:a/b']", "HTTP(S)"),
        ("resources: [../../outside/web.yaml]", "outside the"),
        ("RESOURCES: [missing/../link]", "outside the"),
        ("patches: [{path: link/web.yaml}]", "outside the"),
        (
            "secretGenerator: [{files: [a=../.git/config]}]",
            "outside the",
        ),
        ("<<: {resources: [link]}", "Not rendered"),
        ("#\u{2028}resources: [link]", "Not rendered"),
        ("helmCharts: [{name: a}]", "plugin"),
    ] {
        let root = tree(&[
            ("repo/.git/config", ""),
            ("repo/kustomization.yaml", "resources: [base]"),
            ("repo/base/kustomization.yaml", text),
            ("outside/web.yaml", WEB),
            ("bin/kubectl", RECORDER),
        ]);
        symlink("../../outside", root.path().join("repo/base/link")).unwrap();
        let output = check(&root, "repo --allow-downloads", &[3]);
        assert_contains(&output, &[reason]);
        assert!(!output.contains("kubectl"), "{output}");
        assert!(!root.path().join("bin/kubectl.ran").exists(), "{text}");
    }
}

#[test]
fn nothing_is_read_through_a_link_that_leaves_the_repository() {
    let argo = "{apiVersion: argoproj.io/v1alpha1, kind: Application, metadata: {name: a}, spec: {source: {path: other}}}";
    let chart = format!("{CHART}dependencies: [{{name: web, repository: 'file://../../other'}}]");
    let root = tree(&[
        ("repo/.git/config", "marker"),
        ("repo/argo.yaml", argo),
        ("repo/chart/Chart.yaml", &chart),
        ("repo/inside.txt", "inside"),
        ("other/Chart.yaml", CHART),
        ("other/web.yaml", &WEB.replace("web", "marker")),
        // Fails with what it can read of the chart, which is its last argument.
        (
            "bin/helm",
            "#!/bin/sh\nfor last; do :; done; /bin/cat $last/*.txt $last/charts/*/web.yaml >&2; exit 1",
        ),
    ]);
    for (link, target) in [
        ("web.yaml", "../other/web.yaml"),
        ("other", "../other"),
        (".gitignore", "/dev/zero"),
        ("chart/a.txt", "../inside.txt"),
        ("chart/b.txt", "../../other/web.yaml"),
        ("chart/c.txt", "../.git/config"),
    ] {
        symlink(target, root.path().join("repo").join(link)).unwrap();
    }
    let text = check(&root, "repo --verbose", &[3]);
    assert_contains(
        &text,
        &[
            "failed: inside",
            "repo/web.yaml",
            "repo/other",
            "b.txt",
            "c.txt",
            "../../other",
        ],
    );
    assert!(
        !text.contains("marker") && !text.contains("helm template"),
        "{text}"
    );
    for path in ["repo/other/web.yaml", "repo/other/", "repo/other/."] {
        assert_contains(&check(&root, path, &[2]), &["leads out"]);
    }
    assert_contains(&check(&root, "repo other/web.yaml", &[1]), &["marker"]);
}

#[test]
fn a_tool_inherits_neither_the_environment_nor_the_working_directory() {
    let root = tree(&[
        ("Chart.yaml", CHART),
        (
            "bin/helm",
            "#!/bin/sh\necho [$CARGO_MANIFEST_DIR] $GIT_ALLOW_PROTOCOL Chart.* >&2; exit 1",
        ),
    ]);
    assert_contains(&check(&root, ".", &[3]), &["[] none Chart.*"]);
    assert_contains(
        &check(&root, ". --allow-downloads", &[3]),
        &["[] https Chart.*"],
    );
}

#[test]
fn the_children_of_a_tool_end_with_it_or_with_tsunagu() {
    for (rest, is_killed) in [("exit 1", false), ("wait", true)] {
        let script = format!("#!/bin/sh\nexec 3> \"$0.fifo\"; /bin/sleep 6000 & echo >&3; {rest}");
        let root = tree(&[("web/Chart.yaml", CHART), ("bin/helm", &script)]);
        let path = root.path().join("bin/helm.fifo");
        Command::new("mkfifo").arg(&path).status().unwrap();
        let mut command = cli(&["check", ".", "--render-timeout", "6000"]);
        command
            .current_dir(&root)
            .env("PATH", root.path().join("bin"))
            .env("TMPDIR", root.path());
        let mut tsunagu = command.stdout(Stdio::null()).spawn().unwrap();
        let mut fifo = fs::File::open(path).unwrap();
        fifo.read_exact(&mut [0]).unwrap();
        if is_killed {
            tsunagu.kill().unwrap();
        }
        tsunagu.wait().unwrap();
        // This blocks for as long as `sleep` has the pipe open.
        assert_eq!(fifo.read(&mut [0]).unwrap(), 0);
    }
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
fn a_generator_is_not_run_where_it_can_read_the_git_directory() {
    let root = tree(&[
        (".git/config", ""),
        ("kustomization.yaml", "generators: [read.yaml]"),
        ("bin/kubectl", RECORDER),
    ]);
    assert_contains(&check(&root, ".", &[3]), &["can read .git"]);
    assert!(!root.path().join("bin/kubectl.ran").exists());
}

#[test]
fn a_reference_that_kustomize_could_read_differently_never_reaches_it() {
    // Together, these names are longer than a path can be.
    let long_name = "a".repeat(250);
    let long_path = format!(
        "resources: [{}.git/config]",
        format!("{long_name}/").repeat(17)
    );
    for field in [
        &long_path,
        "resources: [link-0]",
        "resources: ['user@host/org/repo']",
        "configMapGenerator: [{name: a, files: [tRUE]}]",
        "configMapGenerator: [{name: a, env: nULL}]",
    ] {
        let root = tree(&[
            (".git/config", ""),
            ("kustomization.yaml", field),
            ("bin/kubectl", RECORDER),
        ]);
        // This is more links than the kernel follows, but not more than Go does.
        for index in 0..50 {
            let link = root.path().join(format!("link-{index}"));
            symlink(format!("link-{}", index + 1), link).unwrap();
        }
        symlink(".", root.path().join(&long_name)).unwrap();
        for link in ["link-50", "tRUE", "nULL"] {
            symlink(".git/config", root.path().join(link)).unwrap();
        }
        let text = check(&root, ". --allow-downloads", &[3]);
        assert!(!root.path().join("bin/kubectl.ran").exists(), "{field}");
        assert!(!text.contains("kubectl kustomize"), "{text}");
    }
}

#[test]
fn a_named_link_that_cannot_be_resolved_is_refused() {
    let root = tree(&[(".git/config", "")]);
    symlink("missing.yaml", root.path().join("web.yaml")).unwrap();
    assert_contains(&check(&root, "web.yaml", &[2]), &["leads out"]);
}

#[test]
fn a_chart_that_depends_on_itself_many_times_is_refused() {
    let dependency = |index| format!("- {{name: c{index}, repository: 'file://.'}}\n");
    let chart = format!(
        "{CHART}dependencies:\n{}",
        String::from_iter((0..100).map(dependency))
    );
    let root = tree(&[("Chart.yaml", &chart), (".helmignore", "*")]);
    assert_contains(&check(&root, ".", &[3]), &["too large"]);
}

#[test]
fn a_file_with_an_at_sign_is_not_taken_for_a_url() {
    let root = tree(&[
        ("kustomization.yaml", "resources: [web@prod.yaml]"),
        ("web@prod.yaml", WEB),
        ("bin/kubectl", RECORDER),
    ]);
    check(&root, ".", &[0, 1, 2, 3]);
    assert!(root.path().join("bin/kubectl.ran").exists());
}
