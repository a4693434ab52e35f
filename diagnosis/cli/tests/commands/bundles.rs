//! Tests reading `kubectl cluster-info dump`, directories and archives.

use crate::support::{cli, code, err, out, run_with_stdin};
use crate::targets::{DUMP, STUCK_POD, answers};
use flate2::Compression;
use flate2::write::GzEncoder;
use std::fs;
use std::io::Write;
use std::path::Path;
use std::process::Output;

/// The output of `kubectl cluster-info dump`. Its container logs start with `Request log error`,
/// which some tests replace in order to insert their own log lines.
const DUMP_TEXT: &str = include_str!("../fixtures/cluster-info-dump.txt");
const NFS_ERROR: &str = include_str!("../../../docs/nfs-error.txt");

/// Splits the dump into one file per list, as `--output-directory` does.
fn lists() -> Vec<(String, Vec<u8>)> {
    let lists = DUMP_TEXT
        .split_inclusive("\n}\n")
        .filter(|list| list.starts_with('{'));
    let name = |index| format!("dump/shop/{index:02}.json");
    lists
        .enumerate()
        .map(|(index, list)| (name(index), list.into()))
        .collect()
}

fn gzip(bytes: &[u8]) -> Vec<u8> {
    let mut encoder = GzEncoder::new(Vec::new(), Compression::fast());
    encoder.write_all(bytes).unwrap();
    encoder.finish().unwrap()
}

fn tar(files: &[(String, Vec<u8>)]) -> Vec<u8> {
    let mut builder = tar::Builder::new(Vec::new());
    for (name, bytes) in files {
        let mut header = tar::Header::new_gnu();
        header.set_size(bytes.len() as u64);
        builder.append_data(&mut header, name, &bytes[..]).unwrap();
    }
    builder.into_inner().unwrap()
}

/// Runs `why` on a file with these contents, and asserts that it writes no other file.
fn why(bytes: &[u8], options: &[&str]) -> Output {
    let directory = tempfile::tempdir().unwrap();
    fs::write(directory.path().join("bundle"), bytes).unwrap();
    let mut command = cli(&["why", "bundle"]);
    command
        .args(options)
        .current_dir(&directory)
        .env("TMPDIR", directory.path());
    let output = command.output().unwrap();
    assert_eq!(fs::read_dir(&directory).unwrap().count(), 1);
    output
}

#[test]
fn a_dump_gives_the_same_diagnosis_as_text_archive_or_directory() {
    let mut files = lists();
    files.push(("dump/core.txt".into(), vec![0; 100]));
    files.push((
        "dump/analysis.json".into(),
        br#"[{"severity": "debug"}]"#.into(),
    ));
    let archive = tar(&files);
    for bytes in [
        DUMP_TEXT.into(),
        gzip(DUMP_TEXT.as_bytes()),
        gzip(&archive),
        archive,
    ] {
        assert_eq!(answers(out(&why(&bytes, &["--json"]))), [STUCK_POD]);
    }

    let directory = tempfile::tempdir().unwrap();
    for (name, bytes) in files {
        let path = directory.path().join(name);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(path, bytes).unwrap();
    }
    let output = cli(&["why"]).arg(directory.path()).output().unwrap();
    assert!(
        out(&output).contains("attached to node-a. (dump/shop/08.json:335)"),
        "{}",
        out(&output)
    );
    assert!(
        err(&output).ends_with(
            "files read: 11, skipped: 5, unreadable: 1, such as dump/core.txt (not text)\n"
        ),
        "{}",
        err(&output)
    );
}

#[test]
fn an_error_at_the_end_of_a_long_log_is_reported_with_its_original_line_number() {
    let log = "starting\n".repeat(100_000) + NFS_ERROR;
    let archive = tar(&[("logs/shop/web-0/app.log.gz".into(), gzip(log.as_bytes()))]);
    let output = why(&archive, &[]);
    assert!(
        out(&output).contains("[nfs-client-missing]"),
        "{}",
        out(&output)
    );
    assert!(out(&output).contains("(line 100001)"), "{}", out(&output));
    assert!(err(&output).contains("logs cut to their last 256 KiB: 1"));
    assert!(answers(out(&why(&archive, &["--json"])))[0].starts_with("pod/web-0 "));
}

#[test]
fn objects_in_logs_are_not_part_of_the_cluster() {
    let logged =
        "NAME    READY   STATUS    RESTARTS   AGE\nghost   0/1     Pending   0          5m\n{\n";
    let dump = DUMP_TEXT.replace("Request log error", logged);
    let output = run_with_stdin(&mut cli(&["why", "--json"]), &dump);
    assert_eq!(answers(out(&output)), [STUCK_POD]);
}

#[test]
fn an_error_in_the_log_of_a_ready_driver_is_inconclusive() {
    let pod = "web-6bdc88d568-8p4tm";
    let dump = DUMP_TEXT
        .replacen("Request log error", NFS_ERROR, 1)
        .replace(pod, "csi-nfs-node-x");
    let output = run_with_stdin(&mut cli(&["why", "--json"]), &dump);
    assert_eq!(
        answers(out(&output)),
        [STUCK_POD, "pod/csi-nfs-node-x unknown"]
    );
}

/// The dump has no PVCs or PodDisruptionBudgets, which does not mean that the cluster has none.
#[test]
fn a_cluster_info_dump_cannot_show_that_a_drain_is_safe() {
    let output = cli(&["what-if", "drain", "node-a", "--from", DUMP])
        .output()
        .unwrap();
    assert_eq!(code(&output), 3);
    assert!(
        out(&output).contains("complete list of PVC"),
        "{}",
        out(&output)
    );
}

#[test]
fn damaged_and_oversized_archives_are_errors() {
    let archive = tar(&lists());
    let compressed = gzip(&archive);
    // gzip allows members to be concatenated.
    let blank_lines = gzip(&vec![b'\n'; 1_000_000]).repeat(21);
    for (bytes, message) in [
        (&archive[..2000], "truncated"),
        (&compressed[..compressed.len() - 4], "end of file"),
        (&blank_lines, "exceed the limit of 20000000 lines"),
        (
            &tar(&[("a.png".into(), vec![1])]),
            "found no Kubernetes objects",
        ),
        (b"PK\x03\x04", "extract this archive"),
        (b"BZh11AY&SY", "extract this archive"),
    ] {
        let output = why(bytes, &[]);
        assert_eq!((code(&output), out(&output)), (2, ""), "{message}");
        assert!(err(&output).contains(message), "{}", err(&output));
    }
}

#[test]
fn a_damaged_file_in_an_archive_is_reported_and_makes_the_diagnosis_inconclusive() {
    let mut files = lists();
    files.push((
        "dump/more.json.gz".into(),
        gzip(DUMP_TEXT.as_bytes())[..100].into(),
    ));
    let output = why(&tar(&files), &["node/node-c", "--json"]);
    assert_eq!(answers(out(&output)), ["node/node-c unknown"]);
    assert!(
        err(&output).contains("such as dump/more.json.gz"),
        "{}",
        err(&output)
    );
}

#[cfg(unix)]
#[test]
fn links_in_a_directory_are_not_followed() {
    let directory = tempfile::tempdir().unwrap();
    let outside = Path::new(env!("CARGO_MANIFEST_DIR")).join("../docs/nfs-error.txt");
    std::os::unix::fs::symlink(outside, directory.path().join("error.txt")).unwrap();
    assert_eq!(
        code(&cli(&["why"]).arg(directory.path()).output().unwrap()),
        2
    );
}
