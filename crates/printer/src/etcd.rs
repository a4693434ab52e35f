//! The tables of `etcdctl`, and what `kubectl` says when etcd is unavailable.

/// The header of `etcdctl member list -w table`.
pub const MEMBER_COLUMNS: [&str; 6] = [
    "ID",
    "STATUS",
    "NAME",
    "PEER ADDRS",
    "CLIENT ADDRS",
    "IS LEARNER",
];

/// The header of `etcdctl endpoint status -w table` in etcdctl 3.4 and 3.5.
pub const STATUS_COLUMNS: [&str; 10] = [
    "ENDPOINT",
    "ID",
    "VERSION",
    "DB SIZE",
    "IS LEADER",
    "IS LEARNER",
    "RAFT TERM",
    "RAFT INDEX",
    "RAFT APPLIED INDEX",
    "ERRORS",
];

/// The error of a write to an API server whose etcd has no quorum.
pub const WRITE_TIMEOUT: &str =
    "Error from server: rpc error: code = Unknown desc = context deadline exceeded";

/// Returns the error of any request, if no API server answers at an IP address.
#[must_use]
pub fn unreachable_api(address: &str) -> String {
    format!("Unable to connect to the server: dial tcp {address}:6443: i/o timeout")
}

/// Returns the lines of a table with borders, centered headers and cells aligned to the right.
#[must_use]
pub fn table(headers: &[&str], rows: &[Vec<String>]) -> Vec<String> {
    let width = |(column, header): (usize, &&str)| {
        let lengths = rows.iter().map(|row| row[column].len());
        lengths.fold(header.len(), usize::max)
    };
    let widths = Vec::from_iter(headers.iter().enumerate().map(width));
    let rule = String::from_iter(widths.iter().map(|it| format!("+{}", "-".repeat(it + 2)))) + "+";
    let header = headers
        .iter()
        .zip(&widths)
        .map(|(it, width)| format!("| {it:^width$} "));
    let mut lines = vec![rule.clone(), String::from_iter(header) + "|", rule.clone()];
    for row in rows {
        let cells = row
            .iter()
            .zip(&widths)
            .map(|(it, width)| format!("| {it:>width$} "));
        lines.push(String::from_iter(cells) + "|");
    }
    lines.push(rule);
    lines
}

#[cfg(test)]
mod tests {
    #[test]
    fn a_table_is_laid_out_as_in_the_recordings() {
        for name in ["learner-member-list", "no-leader-endpoint-status"] {
            let root = env!("CARGO_MANIFEST_DIR");
            let path = format!("{root}/tests/fixtures/{name}-table.out");
            let recorded = std::fs::read_to_string(path).expect(name);
            let lines = recorded
                .lines()
                .filter_map(|it| it.strip_prefix('|')?.strip_suffix('|'));
            let mut rows = lines.map(|it| it.split('|').map(str::trim));
            let headers = Vec::from_iter(rows.next().expect("a header"));
            let rows = Vec::from_iter(rows.map(|it| it.map(Into::into).collect()));
            assert_eq!(
                super::table(&headers, &rows),
                Vec::from_iter(recorded.lines())
            );
        }
    }
}
