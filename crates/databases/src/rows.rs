//! The file format of SQL tables and of saved Redis keys. No real server uses this format.
//!
//! A header comes first. Each further line is a JSON array, such as `["1",null]`, or a comment that
//! starts with `#`.

use crate::read_text;
use tsunagu_shell::{Data, Errno, Files};

const HEADER: &str = "# The rows of a stand-in. A real server has another format.\n";

/// The cells of a row. A *cell* is the text of one value, or `None` for `NULL`.
pub(crate) type Row = Vec<Option<String>>;

/// A file that could not be written.
pub(crate) struct WriteError<'a> {
    pub(crate) path: &'a str,
    pub(crate) errno: Errno,
}

/// Returns whether a file has the rows of a table or the saved keys of Redis.
#[must_use]
pub fn has_rows(file: &Data) -> bool {
    file.slice(0, HEADER.len() as u64)
        .text()
        .is_ok_and(|start| start == HEADER)
}

/// Returns up to `count` of the last rows or keys, each as a line such as `1 | NULL`. Returns
/// `None` for another kind of file, or a damaged one.
#[must_use]
pub fn last_rows(file: &Data, count: usize) -> Option<Vec<String>> {
    if !has_rows(file) {
        return None;
    }
    let text = file.text().ok()?;

    let mut shown = Vec::new();
    for line in row_lines(&text)?.rev().take(count) {
        shown.push(cells(&decode_row(line)?, "NULL").join(" | "));
    }
    shown.reverse();
    Some(shown)
}

/// Returns the texts of a row, with `null` for each missing value.
pub(crate) fn cells<'a>(row: &'a Row, null: &'a str) -> Vec<&'a str> {
    row.iter()
        .map(|cell| cell.as_deref().unwrap_or(null))
        .collect()
}

/// Returns the text of a file with these rows.
pub(crate) fn encode(rows: &[Row]) -> String {
    let mut text = String::from(HEADER);
    for line in rows.iter().flat_map(serde_json::to_string) {
        text += &line;
        text.push('\n');
    }
    text
}

/// Returns the rows in the text of a file, or `None` if it has another format.
pub(crate) fn decode(text: &str) -> Option<Vec<Row>> {
    row_lines(text)?.map(decode_row).collect()
}

/// Gives each path its new text, or removes it if it has none. If a write fails, all files stay as
/// they were.
pub(crate) fn replace<'w>(
    files: &mut Files<'_>,
    writes: &'w [(String, Option<String>)],
) -> Result<(), WriteError<'w>> {
    files.atomically(|files| {
        for (path, text) in writes {
            let Some(text) = text else {
                // The real servers, too, only warn of what they cannot remove.
                let _ = files.remove(path);
                continue;
            };
            // Every statement commits the catalog, but a query has to work on a read-only disk.
            if read_text(files, path).as_ref() != Ok(text) {
                let written = files.write(path, &text.into());
                written.map_err(|errno| WriteError { path, errno })?;
            }
        }
        Ok(())
    })
}

/// Returns the lines without the header and the comments, or `None` if there is no header.
fn row_lines(text: &str) -> Option<impl DoubleEndedIterator<Item = &str>> {
    let body = text.strip_prefix(HEADER)?;
    Some(body.lines().filter(|line| !line.starts_with('#')))
}

fn decode_row(line: &str) -> Option<Row> {
    serde_json::from_str(line).ok()
}
