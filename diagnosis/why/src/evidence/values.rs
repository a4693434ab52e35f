//! Finds the values in a message that have the same shape whichever error it reports.

use std::collections::BTreeSet;
use tsunagu_convert::shell::is_plain;

/// The words that a storage backend puts before the ID of a volume, in lowercase.
const VOLUME_LABELS: [&str; 5] = ["volume", "volumeid", "vol", "disk", "disk:"];

/// Returns each common placeholder of the catalog for which a message has exactly one value.
pub(super) fn common_values(message: &str) -> impl Iterator<Item = (&'static str, String)> {
    let words = message.split([' ', '"', '\'', ',', '(', ')', '[', ']', '=']);
    let words = words.map(|word| word.trim_end_matches('.'));
    let words = Vec::from_iter(words.filter(|word| !word.is_empty()));
    let all = || words.iter().map(|word| word.trim_end_matches(':'));

    // "for volume" precedes the name of a PV instead.
    let labeled = words.array_windows().filter_map(|[before, label, id]| {
        let is_label = VOLUME_LABELS.contains(&&*label.to_ascii_lowercase()) && *before != "for";
        Some(id.trim_end_matches(':')).filter(|id| is_label && id.len() > 3 && is_id(id))
    });
    let with_prefix = |prefix: &'static str| {
        let parts = all().flat_map(|word| word.split([':', '.']).next());
        parts.filter(move |part| part.strip_prefix(prefix).is_some_and(is_id))
    };
    // The EFS mount helper connects to its own tunnel, and Ceph lists monitors with their ports.
    let exports = all()
        .filter_map(|word| word.split_once(':'))
        .filter(|(host, path)| {
            is_host(host)
                && *host != "127.0.0.1"
                && path.starts_with('/')
                && !path.starts_with("//")
        });
    let (servers, paths): (Vec<_>, Vec<_>) = exports.unzip();
    let shares = all().filter_map(|word| Some(word.strip_prefix("//")?.split_once('/')?.0));
    let candidates = [
        ("VOLUME_ID", with_prefix("vol-").chain(labeled).collect()),
        ("FILE_SYSTEM_ID", with_prefix("fs-").collect()),
        ("NFS_SERVER", servers),
        ("EXPORT_PATH", paths),
        ("SMB_SERVER", shares.filter(|host| is_host(host)).collect()),
    ];
    candidates.into_iter().filter_map(|(placeholder, values)| {
        let mut values = BTreeSet::from_iter(values);
        let value = values
            .pop_first()
            .filter(|it| values.is_empty() && is_plain(it))?;
        Some((placeholder, value.into()))
    })
}

/// Returns whether a word is a number, a hexadecimal ID or a UUID.
fn is_id(word: &str) -> bool {
    word.contains(|c: char| c.is_ascii_digit())
        && word.chars().all(|c| c.is_ascii_hexdigit() || c == '-')
}

fn is_host(word: &str) -> bool {
    word.len() > 1
        && word.starts_with(|c: char| c.is_ascii_alphanumeric())
        && word
            .chars()
            .all(|c| c.is_ascii_alphanumeric() || ".-".contains(c))
}
