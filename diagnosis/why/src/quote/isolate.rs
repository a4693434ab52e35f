//! Removes the fields, headers, table cells and other records that surround a message.
//!
//! The text has already lost its line breaks and escapes, so it cannot be parsed exactly. A step
//! is therefore skipped if it would remove the match of the catalog's pattern. Without a pattern,
//! nothing shows where the root cause is, so text that may be part of the message is kept.

use std::ops::Range;
use tsunagu_catalog::Pattern;

/// The keys of the JSON and logfmt fields that describe what happened, in lowercase.
const MESSAGE_KEYS: [&str; 3] = ["msg", "message", "log"];
/// The keys of the fields that hold the underlying error, in lowercase.
const ERROR_KEYS: [&str; 4] = ["err", "error", "error.message", "stderr"];
/// The text that glog prints before the header of a record.
const GLOG_NOTICE: &str = "ERROR: logging before flag.Parse:";
/// The separators of Markdown table cells, inline code and glog records.
const SEPARATORS: [&str; 4] = [" | ", " -- |", "`", GLOG_NOTICE];
/// The label of a command's output.
const OUTPUT_LABEL: &str = " Output:";
/// The maximum number of words in a table cell that holds a time, an event type or a reason.
const MAX_CELL_WORDS: usize = 4;
/// The number of lowercase words from which the text before a log is a message, not a log prefix.
const MIN_MESSAGE_WORDS: usize = 3;
/// The headers that can precede a message, each as the strings that it starts and ends with.
const HEADERS: [(&str, &str); 17] = [
    // A log level in brackets.
    ("[ERROR", "] "),
    ("[FATAL", "] "),
    // Events in the logs of a controller or an end-to-end test, and in `kubectl describe`.
    ("reason: '", "' "),
    (" - event for ", "} "),
    ("(combined from similar events)", ": "),
    (") kubelet", " "),
    // The volume operations of the kubelet and the attach/detach controller.
    ("(durationBeforeRetry ", "Error: "),
    ("(UID: \"", "\") : "),
    ("error syncing claim \"", "\": "),
    // The request ID in the logs of Ceph CSI.
    ("Req-ID: ", " "),
    // Helm, `helm history` and `velero backup describe`.
    ("INSTALLATION FAILED", ": "),
    ("UPGRADE FAILED", ": "),
    ("Upgrade \"", "\" failed: "),
    ("Velero: ", "message: /"),
    // A gRPC status.
    ("code = ", " desc = "),
    // The output of a mount command, which systemd-run may have started.
    (OUTPUT_LABEL, " "),
    ("Running scope as unit", ".scope"),
];
/// The maximum length in bytes of a header.
const MAX_HEADER_LEN: usize = 160;
/// The starts of the boilerplate that can follow a message.
const TRAILERS: [&str; 4] = [
    // Pointers to the documentation.
    " Refer to the mount.cifs(8)",
    " Please refer to http",
    // The byte offset in an error of the API server's JSON decoder.
    ", error found in #",
    // MongoDB logs each error a second time.
    " Raw: [",
];
/// The words that only label a message, or state its severity or its source.
const LABELS: [&str; 13] = [
    "...",
    "Output:",
    "LOG:",
    "Message:",
    "message:",
    "Error:",
    "ERROR",
    "WARN",
    "INFO",
    "FATAL",
    "UTC",
    "attachdetach-controller",
    "persistentvolume-controller",
];

/// Returns the message in `text` that contains the match of `pattern`. Without a pattern, returns
/// the most likely message.
pub(super) fn isolate(text: &str, pattern: Option<&Pattern>) -> String {
    let is_message = |part: &str| match pattern {
        Some(pattern) => pattern.locate(part).is_some(),
        None => part.contains(char::is_alphabetic),
    };
    let matched = |text: &str| pattern.and_then(|pattern| pattern.locate(text));

    let fields = join_fields(text, matched(text)).filter(|fields| is_message(fields));
    let text = fields.as_deref().unwrap_or(text);
    let records = match matched(text) {
        Some(matched) => record(text, matched).to_owned(),
        None => error_records(strip_cells(text)),
    };
    let mut text = records.as_str();
    for (first, last) in HEADERS {
        // Only the output of a mount command is known to hold the root cause.
        if first == OUTPUT_LABEL && pattern.is_none() {
            text = mount_output(text)
                .filter(|output| is_message(output))
                .unwrap_or(text);
            continue;
        }
        // Try the last header, and then the last one before the match.
        let limits = [Some(text.len()), matched(text).map(|found| found.start)];
        text = limits
            .into_iter()
            .filter_map(|limit| header_end(&text[..limit?], first, last))
            .map(|end| &text[end..])
            .find(|rest| is_message(rest))
            .unwrap_or(text);
    }
    // Only a match can tell a literal that holds the message from one that holds a value.
    if let Some(content) = bytes_literal(text).filter(|content| matched(content).is_some()) {
        text = content;
    }
    for step in [
        strip_syslog_header,
        strip_prefixes,
        strip_backticks,
        strip_trailers,
        strip_quotes,
    ] {
        text = Some(step(text))
            .filter(|part| is_message(part))
            .unwrap_or(text);
    }
    text.trim().into()
}

/// A JSON or logfmt field that holds a message or an error.
struct Field {
    is_error: bool,
    value: Range<usize>,
}

/// Returns the message of a structured log entry as `message: error`. It is taken from the field
/// in which the match starts, or from the last field if there is no match.
fn join_fields(text: &str, matched: Option<Range<usize>>) -> Option<String> {
    let fields = fields(text);
    let index = fields.iter().rposition(|field| {
        matched
            .as_ref()
            .is_none_or(|matched| field.value.contains(&matched.start))
    })?;
    let value = |field: &Field| text[field.value.clone()].trim();
    // An error field belongs to the message field directly before it.
    let field = &fields[index];
    let (message, error) = match (fields[..index].last(), fields.get(index + 1)) {
        (Some(previous), _) if field.is_error && !previous.is_error => (previous, field),
        (_, Some(next)) if !field.is_error && next.is_error => (field, next),
        _ => return Some(value(field).into()),
    };
    let (message, error) = (value(message), value(error));
    Some(if message.contains(error) {
        message.into()
    } else {
        format!("{}: {error}", message.trim_end_matches('.'))
    })
}

/// Returns the outermost `"key":"value"` and `key="value"` fields that hold a message or an error.
fn fields(text: &str) -> Vec<Field> {
    let mut fields: Vec<Field> = Vec::new();
    for (index, _) in text.match_indices('"') {
        if fields.last().is_some_and(|last| index <= last.value.end) {
            continue;
        }
        let before = text[..index].trim_end();
        let Some(before) = before.strip_suffix("\":").or(before.strip_suffix('=')) else {
            continue;
        };
        let key = before.rsplit([' ', '"']).next().unwrap_or_default();
        let is_among = |keys: &[&str]| keys.iter().any(|known| known.eq_ignore_ascii_case(key));
        let is_error = is_among(&ERROR_KEYS);
        if is_error || is_among(&MESSAGE_KEYS) {
            let start = index + 1;
            let value = start..start + value_len(&text[start..]);
            fields.push(Field { is_error, value });
        }
    }
    fields
}

/// Returns the length of a quoted field value, given the text after its opening quotation mark. The
/// value ends at the first unpaired quotation mark that is followed by another field or by the end
/// of the record.
fn value_len(text: &str) -> usize {
    let ends_value = |rest: &str| {
        let next_word = rest.strip_prefix(' ').map(|rest| {
            rest.trim_start_matches(|c: char| c.is_ascii_alphanumeric() || "._-".contains(c))
        });
        let rest = rest.trim_start();
        rest.is_empty()
            || ["}", ",\"", ", \""].iter().any(|end| rest.starts_with(end))
            || next_word.is_some_and(|rest| rest.starts_with('='))
    };
    let mut unpaired = text.match_indices('"').step_by(2).map(|(index, _)| index);
    unpaired
        .find(|index| ends_value(&text[index + 1..]))
        .unwrap_or(text.len())
}

/// Returns the log record or table cell that contains the match.
fn record(text: &str, matched: Range<usize>) -> &str {
    let mut separators = klog_headers(text);
    for separator in SEPARATORS {
        // A separator between quotation marks is part of the message, as in `try "dmesg | tail"`.
        let mut offset = 0;
        for (index, part) in text.split('"').enumerate() {
            if index % 2 == 0 {
                let starts = part.match_indices(separator).map(|(at, _)| offset + at);
                separators.extend(starts.map(|start| start..start + separator.len()));
            }
            offset += part.len() + 1;
        }
    }
    separators.push(text.len()..text.len());
    separators.sort_by_key(|separator| separator.start);
    let mut start = 0;
    let mut records = Vec::new();
    for separator in separators {
        records.push(start.min(separator.start)..separator.start);
        start = start.max(separator.end);
    }
    records
        .into_iter()
        .find(|record| record.start <= matched.start && matched.end <= record.end)
        .map_or(text, |record| &text[record])
}

/// Joins the error and fatal klog records with ellipses, or all records if there are none. A
/// message before the first record is kept too.
fn error_records(text: &str) -> String {
    let headers = klog_headers(text);
    let is_error = |header: &Range<usize>| text[header.start..].starts_with(['E', 'F']);
    let has_error = headers.iter().any(is_error);
    let mut records = Vec::new();
    if let Some(first) = headers.first() {
        let before = &text[..first.start];
        let words = before
            .split(' ')
            .map(|word| word.trim_end_matches([':', ',', '.']));
        let is_plain = |word: &&str| !word.is_empty() && word.chars().all(char::is_lowercase);
        if words.filter(is_plain).count() >= MIN_MESSAGE_WORDS {
            records.push(before);
        }
    }
    for (index, header) in headers.iter().enumerate() {
        if is_error(header) || !has_error {
            let end = headers.get(index + 1).map_or(text.len(), |next| next.start);
            records.push(&text[header.end.min(end)..end]);
        }
    }
    let records: Vec<&str> = records
        .into_iter()
        .map(|record| record.trim_end().trim_end_matches(GLOG_NOTICE).trim())
        .filter(|record| !record.is_empty())
        .collect();
    if records.is_empty() {
        text.into()
    } else {
        records.join(" … ")
    }
}

/// Removes the table cells around a message that hold a time, an event type or a reason. Any other
/// vertical bar may be a pipe in a command.
fn strip_cells(mut text: &str) -> &str {
    let is_short = |cell: &str| cell.split_whitespace().count() <= MAX_CELL_WORDS;
    let is_label = |word: &str| {
        word.starts_with(|c: char| c.is_ascii_uppercase() || c.is_ascii_digit())
            && !word.ends_with(':')
    };
    while let Some((cell, rest)) = text.split_once("| ")
        && is_short(cell)
        && cell.split_whitespace().all(is_label)
    {
        text = rest;
    }
    while let Some((rest, cell)) = text.rsplit_once(" |") {
        // Dashes are the rule below the first row of a Markdown table.
        let cell = cell.trim_matches([' ', '-']);
        let is_age = is_short(cell) && cell.ends_with(" ago");
        if !cell.is_empty() && !is_age {
            break;
        }
        text = rest;
    }
    text
}

/// Returns the output of the last mount command in `text`.
fn mount_output(text: &str) -> Option<&str> {
    let (_, command) = text.rsplit_once("Mounting command:")?;
    Some(command.split_once(OUTPUT_LABEL)?.1.trim_start())
}

/// Returns the ranges of the klog headers, such as `E0927 15:58:28.337564 1 controller.go:957] `.
fn klog_headers(text: &str) -> Vec<Range<usize>> {
    let is_followed_by_timestamp = |start: usize| {
        let shape = b"0000 00:00:00";
        let bytes = text.as_bytes()[start + 1..].iter();
        let digits = bytes.map(|&byte| if byte.is_ascii_digit() { b'0' } else { byte });
        digits.take(shape.len()).eq(*shape)
    };
    text.match_indices(['I', 'W', 'E', 'F'])
        .filter(|&(start, _)| is_followed_by_timestamp(start))
        .filter_map(|(start, _)| Some(start..end_of(text, start, "] ")?))
        .collect()
}

/// Returns the end of the last header in `text` that runs from `first` to `last`.
fn header_end(text: &str, first: &str, last: &str) -> Option<usize> {
    text.rmatch_indices(first)
        .find_map(|(start, _)| end_of(text, start + first.len(), last))
}

/// Returns the end of the first `marker` within [`MAX_HEADER_LEN`] bytes from `start`.
fn end_of(text: &str, start: usize, marker: &str) -> Option<usize> {
    let header = &text[start..text.floor_char_boundary(start + MAX_HEADER_LEN)];
    Some(start + header.find(marker)? + marker.len())
}

/// Returns the content of the first Python bytes literal, such as `b'access denied'`. Mount helpers
/// that are written in Python print the output of `mount` in this form.
fn bytes_literal(text: &str) -> Option<&str> {
    let rest = text
        .strip_prefix("b'")
        .or_else(|| Some(text.split_once(" b'")?.1))?;
    let content = rest.split_once("' ").map(|(content, _)| content);
    content.or(rest.strip_suffix('\''))
}

/// Removes a header such as `Nov 14 16:41:09 node-a kubelet:` from the start of a text.
fn strip_syslog_header(text: &str) -> &str {
    match Vec::from_iter(text.splitn(6, ' '))[..] {
        [_month, day, time, _host, tag, message]
            if day.parse::<u8>().is_ok() && time.split(':').count() == 3 && tag.ends_with(':') =>
        {
            message
        }
        _ => text,
    }
}

/// Removes the timestamps, tags, source locations and labels at the start of a text.
fn strip_prefixes(text: &str) -> &str {
    let is_prefix = |word: &str| {
        let is_timestamp = word.starts_with(|c: char| c.is_ascii_digit() || c == '[')
            && ['-', '/', ':']
                .iter()
                .any(|&separator| word.matches(separator).count() == 2)
            && !word.contains(|c: char| c.is_ascii_lowercase());
        let is_tag = word.starts_with('[') && word.ends_with(']');
        is_timestamp || is_tag || word.contains(".go:") || LABELS.contains(&word)
    };
    // A header may leave its final period behind.
    let mut text = text.strip_prefix(". ").unwrap_or(text).trim_start();
    while let Some((_, rest)) = text.split_once(' ').filter(|(word, _)| is_prefix(word)) {
        text = rest;
    }
    text
}

/// Removes the backticks around a message, but not those around code within it. The opening
/// backtick may already have been removed.
fn strip_backticks(text: &str) -> &str {
    let Some(rest) = text.trim_end().strip_suffix('`') else {
        return text;
    };
    match rest.strip_prefix('`') {
        Some(code) if !code.contains('`') => code,
        _ if rest.matches('`').count() % 2 == 1 => text,
        _ => rest,
    }
}

/// Cuts a text at the first of the [`TRAILERS`], and removes any final comma. A trailer in square
/// brackets is kept, because the message continues after it.
fn strip_trailers(text: &str) -> &str {
    let is_in_brackets = |start: usize| {
        let (before, after) = text.split_at(start);
        before.rfind('[') > before.rfind(']') && after.matches(['[', ']']).next() == Some("]")
    };
    let starts = TRAILERS
        .iter()
        .filter_map(|trailer| text.find(trailer))
        .filter(|&start| !is_in_brackets(start));
    text[..starts.min().unwrap_or(text.len())].trim_end_matches(',')
}

/// Removes the quotation marks around a message, and any fields after the closing one. The opening
/// quotation mark may already have been removed.
fn strip_quotes(text: &str) -> &str {
    let text = text.trim_end();
    // The next quotation mark must end the value or open a nested quote. Otherwise, the text only
    // starts with a quoted word.
    let is_enclosed = |inner: &&str| {
        inner.split_once('"').is_some_and(|(before, _)| {
            before.len() == value_len(inner) || before.ends_with([' ', '=', '(', '[', '{'])
        })
    };
    let text = text.strip_prefix('"').filter(is_enclosed).unwrap_or(text);
    &text[..value_len(text)]
}
