//! Checks that every captured `etcdctl` output is parsed correctly or rejected with the right
//! error.
//!
//! Set `TSUNAGU_ETCDCTL=/path` to use another directory with one subdirectory per version. For each
//! scenario, the JSON output (parsed here with serde_json) is the reference for the other formats.
// An unreadable output should fail the test, so helpers may unwrap.
#![allow(clippy::unwrap_used)]

use proptest::prelude::*;
use serde_json::Value;
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use tsunagu_parser::etcdctl::output::{self, MemberRow, Output, ParseError, StatusRow};

const BUILT_IN: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/fixtures/etcdctl");
const FORMATS: [&str; 6] = ["default", "fields", "json-hex", "json", "simple", "table"];

/// What one run of `etcdctl` printed.
#[derive(Default)]
struct Capture {
    stdout: Option<String>,
    stderr: String,
}

/// The captures of one command in one scenario, by output format.
type Group = BTreeMap<String, Capture>;

fn sorted_entries(dir: &Path) -> Vec<PathBuf> {
    let entries =
        std::fs::read_dir(dir).unwrap_or_else(|error| panic!("{}: {error}", dir.display()));
    let mut paths: Vec<_> = entries.map(|entry| entry.unwrap().path()).collect();
    paths.sort();
    paths
}

/// Reads all captures, grouped by etcd version and by the file name without its format suffix.
fn read_groups() -> BTreeMap<(String, String), Group> {
    let override_dir = std::env::var("TSUNAGU_ETCDCTL").ok();
    let root = Path::new(override_dir.as_deref().unwrap_or(BUILT_IN));
    let mut groups: BTreeMap<(String, String), Group> = BTreeMap::new();
    for dir in sorted_entries(root).iter().filter(|path| path.is_dir()) {
        let version = dir.file_name().unwrap().to_str().unwrap();
        for path in sorted_entries(dir) {
            let stem = path.file_stem().unwrap().to_str().unwrap();
            let (name, format) = FORMATS
                .into_iter()
                .find_map(|format| Some((stem.strip_suffix(&format!("-{format}"))?, format)))
                .unwrap_or_else(|| panic!("{stem}: unknown output format"));
            let group = groups.entry((version.into(), name.into())).or_default();
            let capture = group.entry(format.into()).or_default();

            let text = std::fs::read_to_string(&path).unwrap();
            match path.extension().and_then(|extension| extension.to_str()) {
                Some("out") => capture.stdout = Some(text),
                Some("err") => capture.stderr = text,
                _ => panic!("{}: unknown extension", path.display()),
            }
        }
    }
    groups
}

/// Parses an output and clears the line numbers and other values that differ between formats.
fn parse(text: &str) -> Result<Output, ParseError> {
    let mut parsed = output::parse(text)?;
    match &mut parsed {
        Output::Members(rows) => rows.iter_mut().for_each(|row| row.line = 0),
        Output::Status { rows, .. } => {
            for row in rows {
                (row.line, row.cluster_id, row.revision) = (0, None, None);
            }
        }
        Output::Health(rows) => rows.iter_mut().for_each(|row| row.line = 0),
    }
    Ok(parsed)
}

fn strings(value: &Value) -> Vec<String> {
    value
        .as_array()
        .into_iter()
        .flatten()
        .map(|text| text.as_str().unwrap().to_owned())
        .collect()
}

fn members(json: &Value) -> Vec<MemberRow> {
    let member = |entry: &Value| MemberRow {
        id: entry["ID"].as_u64().unwrap(),
        name: entry["name"].as_str().unwrap_or_default().to_owned(),
        peer_urls: strings(&entry["peerURLs"]),
        client_urls: strings(&entry["clientURLs"]),
        is_learner: Some(entry["isLearner"] == true),
        line: 0,
    };
    json["members"]
        .as_array()
        .unwrap()
        .iter()
        .map(member)
        .collect()
}

fn statuses(json: &Value) -> Vec<StatusRow> {
    let status = |row: &Value| {
        let fields = &row["Status"];
        StatusRow {
            endpoint: row["Endpoint"].as_str().unwrap().to_owned(),
            id: fields["header"]["member_id"].as_u64().unwrap(),
            cluster_id: None,
            revision: None,
            version: fields["version"].as_str().unwrap().to_owned(),
            is_leader: fields["leader"] == fields["header"]["member_id"],
            is_learner: fields["isLearner"] == true,
            term: fields["raftTerm"].as_u64().unwrap(),
            errors: strings(&fields["errors"]).join(", "),
            line: 0,
        }
    };
    json.as_array().unwrap().iter().map(status).collect()
}

/// Returns the endpoints that standard error reports as unreachable.
fn unreachable_endpoints(stderr: &str) -> Vec<String> {
    stderr
        .lines()
        .filter_map(|line| line.strip_prefix("Failed to get the status of endpoint "))
        .map(|rest| rest.split_whitespace().next().unwrap().to_owned())
        .collect()
}

/// Returns the expected error for input that consists only of `stderr`.
fn expected_error(stderr: &str) -> ParseError {
    match stderr.lines().find_map(|line| line.strip_prefix("Error: ")) {
        Some(error) if !error.contains("deadline exceeded") => {
            ParseError::CommandFailed(error.into())
        }
        _ => ParseError::TimedOut,
    }
}

/// Checks that `stdout` parses to the same rows as the JSON output: alone, with `stderr` before or
/// after it, and with CRLF line endings.
fn assert_matches_json(case: &str, format: &str, stdout: &str, stderr: &str, json: &Value) {
    let inputs = [
        (stdout.to_owned(), ""),
        (format!("{stderr}{stdout}"), stderr),
        (format!("{stdout}{stderr}"), stderr),
        (stdout.replace('\n', "\r\n"), ""),
    ];
    for (text, included_stderr) in inputs {
        match parse(&text) {
            Ok(Output::Members(rows)) => {
                let mut expected = members(json);
                // With `--hex`, etcd 3.5 misspells `clientURLs` and omits `isLearner`.
                if format == "json-hex" && stdout.contains("clientURLS") {
                    for member in &mut expected {
                        member.is_learner = None;
                    }
                }
                assert_eq!(rows, expected, "{case}");
            }
            Ok(Output::Status { rows, unreachable }) => {
                assert_eq!(rows, statuses(json), "{case}");
                let expected = unreachable_endpoints(included_stderr);
                let endpoints: Vec<_> = unreachable.into_iter().map(|row| row.endpoint).collect();
                assert_eq!(endpoints, expected, "{case}");
            }
            other => panic!("{case}: {other:?}"),
        }
    }
}

#[test]
fn every_output_parses_or_is_rejected_with_the_right_error() {
    let (mut parsed, mut rejected) = (0, 0);
    for ((version, name), group) in read_groups() {
        let json: Option<Value> = group
            .get("json")
            .and_then(|capture| capture.stdout.as_ref())
            .map(|text| serde_json::from_str(text).unwrap());
        for (format, Capture { stdout, stderr }) in &group {
            let case = format!("{version}/{name}-{format}");
            if !stderr.is_empty() {
                let expected = Err(expected_error(stderr));
                assert_eq!(parse(stderr), expected, "{case}: standard error alone");
                rejected += 1;
            }
            if let Some(stdout) = stdout {
                let Some(json) = &json else {
                    panic!("{case}: no JSON to compare with");
                };
                assert_matches_json(&case, format, stdout, stderr, json);
                parsed += 1;
            }
        }
    }

    println!("{parsed} outputs parsed, {rejected} rejected");
    match std::env::var("TSUNAGU_ETCDCTL") {
        Err(_) => assert_eq!(
            (parsed, rejected),
            (113, 23),
            "the built-in directory is incomplete"
        ),
        Ok(path) => assert!(parsed > 0, "{path} contains no outputs"),
    }
}

#[test]
fn truncated_output_never_yields_extra_rows() {
    let row_count = |output: &Output| match output {
        Output::Members(rows) => rows.len(),
        Output::Status { rows, .. } => rows.len(),
        other => panic!("unexpected output: {other:?}"),
    };
    for ((version, name), group) in read_groups() {
        for (format, capture) in group {
            let Some(stdout) = capture.stdout else {
                continue;
            };
            let case = format!("{version}/{name}-{format}");
            let full = parse(&stdout).expect(&case);
            for (end, _) in stdout.char_indices() {
                if let Ok(truncated) = parse(&stdout[..end]) {
                    assert!(
                        row_count(&truncated) <= row_count(&full),
                        "{case}, truncated at {end}"
                    );
                }
            }
        }
    }
}

#[test]
fn invalid_input_is_rejected_with_the_right_error() {
    let cases = [
        ("", ParseError::Empty),
        ("  \n\n", ParseError::Empty),
        ("hello", ParseError::UnknownFormat),
        ("$ kubectl get pods", ParseError::Empty),
        (
            "{\"kind\":\"Deployment\",\"metadata\":{}}",
            ParseError::UnknownFormat,
        ),
        ("Error: context deadline exceeded", ParseError::TimedOut),
        (
            "Error: etcdserver: permission denied",
            ParseError::CommandFailed("etcdserver: permission denied".into()),
        ),
        (
            "{\"header\":{},\n\"members\":[{]}",
            ParseError::Malformed { line: 2 },
        ),
        ("{\"header\":{},\"members\":[]}", ParseError::NoRows),
        ("NAME   READY   IP   NODE\n", ParseError::UnknownFormat),
        (
            "ab12, started, m1, http://a:2380, http://a:2379, false\nab13, started, m2",
            ParseError::Malformed { line: 2 },
        ),
        (
            "zz, started, m1, http://a:2380, http://a:2379, false",
            ParseError::Malformed { line: 1 },
        ),
        (
            "11112222333344445, started, m1, http://a, http://a, false",
            ParseError::Malformed { line: 1 },
        ),
        (
            "ab, started, , http://a, , false",
            ParseError::Malformed { line: 1 },
        ),
    ];
    for (text, expected_error) in cases {
        assert_eq!(parse(text), Err(expected_error), "{text:?}");
    }
    assert_eq!(
        parse(&"x".repeat(output::MAX_BYTES + 1)),
        Err(ParseError::TooLong)
    );
    let deep = "[".repeat(1000);
    assert_eq!(
        parse(&deep),
        Err(ParseError::Malformed { line: 1 }),
        "deep nesting must not overflow the stack"
    );
}

#[test]
fn rows_keep_their_input_lines() {
    let text = "\
$ etcdctl member list
{\"level\":\"warn\",\"msg\":\"retrying m1\"}
ab12, started, m10, http://a:2380, http://a:2379, false
ab13, started, m1, http://b:2380, http://b:2379, false
";
    let Ok(Output::Members(members)) = output::parse(text) else {
        panic!("not a member list")
    };
    let lines: Vec<_> = members.iter().map(|member| member.line).collect();
    assert_eq!(lines, [3, 4]);
}

proptest! {
    // A failure prints its minimal case, which should become a separate test; no regression file is
    // written.
    #![proptest_config(ProptestConfig { failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn arbitrary_text_does_not_panic(text in any::<String>()) {
        let _ = parse(&text);
    }

    /// Concatenates fragments of real outputs in any order.
    #[test]
    fn mixed_fragments_do_not_panic(
        pieces in prop::collection::vec(
            "\\{\"(header|members|items|ID)\":|[\\[\\]{},|+:]|\"[a-zA-Z]{0,9}\"|[0-9a-f]{1,20}|, (started|unstarted), |true|false|NAME   |ZONE|items:|- |  name: |\n| {1,4}|http://\\[::1\\]:2380",
            0..40,
        ),
    ) {
        let _ = parse(&pieces.concat());
    }
}

/// etcd 3.6 prints more columns, which are copied here from its documentation. The input also
/// includes the command line, as terminal output often does.
#[test]
fn parses_3_6_columns_and_skips_the_command_line() {
    let status = |id, is_leader| StatusRow {
        endpoint: format!("https://10.0.0.{id}:2379"),
        id,
        cluster_id: None,
        revision: None,
        version: "3.6.5".into(),
        is_leader,
        is_learner: false,
        term: 2,
        errors: String::new(),
        line: 0,
    };
    let table = "\
[root@cp-1 ~]# etcdctl endpoint status -w table
+-----------------------+----+---------+-----------------+---------+--------+-----------------------+-------+-----------+------------+-----------+------------+--------------------+--------+--------------------------+-------------------+
|       ENDPOINT        | ID | VERSION | STORAGE VERSION | DB SIZE | IN USE | PERCENTAGE NOT IN USE | QUOTA | IS LEADER | IS LEARNER | RAFT TERM | RAFT INDEX | RAFT APPLIED INDEX | ERRORS | DOWNGRADE TARGET VERSION | DOWNGRADE ENABLED |
+-----------------------+----+---------+-----------------+---------+--------+-----------------------+-------+-----------+------------+-----------+------------+--------------------+--------+--------------------------+-------------------+
| https://10.0.0.1:2379 |  1 |   3.6.5 |           3.6.0 |   20 kB |  16 kB |                   20% |   0 B |      true |      false |         2 |         10 |                 10 |        |                          |             false |
| https://10.0.0.2:2379 |  2 |   3.6.5 |           3.6.0 |   20 kB |  16 kB |                   20% |   0 B |     false |      false |         2 |         10 |                 10 |        |                          |             false |
+-----------------------+----+---------+-----------------+---------+--------+-----------------------+-------+-----------+------------+-----------+------------+--------------------+--------+--------------------------+-------------------+
";
    let simple = "\
https://10.0.0.1:2379, 1, 3.6.5, 3.6.0, 20 kB, 16 kB, 20%, 0 B, true, false, 2, 10, 10, , , false
https://10.0.0.2:2379, 2, 3.6.5, 3.6.0, 20 kB, 16 kB, 20%, 0 B, false, false, 2, 10, 10, , , false
";
    for text in [table, simple] {
        let rows = vec![status(1, true), status(2, false)];
        assert_eq!(
            parse(text),
            Ok(Output::Status {
                rows,
                unreachable: Vec::new()
            }),
            "{text}"
        );
    }
}
