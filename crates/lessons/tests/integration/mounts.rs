//! Compares the sandbox model with measurements of real Linux mounts, NFS and directory removal.
//!
//! Each row of `tests/vectors/mounts.jsonl` holds the results of one experiment. The model must
//! reproduce them, unless [`SKIPPED`] gives a reason why it does not cover the experiment.

mod harness;
mod rows;
mod storage;

use serde_json::Value;
use std::collections::BTreeMap;

const ROWS: &str = include_str!("../../../../tests/vectors/mounts.jsonl");

/// The ID prefixes of the rows that the model does not cover, with the reason.
const SKIPPED: [(&str, &str); 14] = [
    ("RM-nested2", "a mount inside the volume is not modeled"),
    ("PROP-out", "mounts created by the agent are not modeled"),
    (
        "BUSY-cwd-host",
        "host processes that use a volume are not modeled",
    ),
    (
        "BUSY-force",
        "umount -f is not modeled: it behaves like a plain umount",
    ),
    ("LAZY-device", "local block devices are not modeled"),
    ("STACK-mountpoint", "mount point detection is not modeled"),
    ("STACK-samedev", "mount point detection is not modeled"),
    ("STACK-same-device", "local block devices are not modeled"),
    (
        "NFSv3-RM-openfile",
        "containers are stopped before the kubelet removes the directory",
    ),
    (
        "NFSv4.1-RM-openfile",
        "containers are stopped before the kubelet removes the directory",
    ),
    (
        "CHOWN-noop-syscalls",
        "system calls on a local disk are not modeled",
    ),
    (
        "CHOWN-",
        "measured on a local disk, but session volumes use NFS",
    ),
    ("TIME-ext4-cold", "local block devices are not modeled"),
    (
        "TIME-bind-",
        "measured with several containers, but a modeled pod has only one",
    ),
];

/// The one row that is replayed although its prefix is skipped. It times a bind mount that is not
/// propagated to any container.
const NOT_SKIPPED: &str = "TIME-bind-0ctr";

#[test]
fn every_row_matches_or_is_skipped_with_a_reason() {
    let mut replayed = 0;
    let mut skipped = BTreeMap::new();
    let mut mismatches = Vec::new();
    for line in ROWS.lines() {
        let row: Value = serde_json::from_str(line).unwrap();
        let id = row["id"].as_str().unwrap();
        let skip = SKIPPED
            .iter()
            .find(|(prefix, _)| id.starts_with(prefix) && id != NOT_SKIPPED);
        if let Some((prefix, _)) = skip {
            *skipped.entry(*prefix).or_insert(0) += 1;
            continue;
        }
        let comparisons = rows::replay(id, &row["result"]);
        assert!(
            !comparisons.is_empty(),
            "{id}: the row is neither checked nor skipped"
        );
        replayed += 1;
        for rows::Comparison {
            label,
            measured,
            modeled,
        } in comparisons
        {
            if measured != modeled {
                mismatches.push(format!(
                    "{id}: {label}: measured {measured}, modeled {modeled}"
                ));
            }
        }
    }
    assert!(mismatches.is_empty(), "{}", mismatches.join("\n"));
    let unused = SKIPPED
        .iter()
        .filter(|(prefix, _)| !skipped.contains_key(prefix))
        .count();
    assert_eq!(
        (replayed, skipped.values().sum::<i32>(), unused),
        (172, 30, 0),
        "replayed rows, skipped rows, unused prefixes"
    );
}
