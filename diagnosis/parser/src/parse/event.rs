//! Parses single-line events from `kubectl get events`, `kubectl describe` and component logs.

use crate::message::{Fault, Message, MessageKind};
use crate::observed::{Event, Kind, ObservedTime};
use crate::syntax::lines::Lines;
use crate::syntax::time::parse_age;

/// How many words at the start of a row are searched for the event type and reason.
const MAX_LEADING_WORDS: usize = 14;
/// The number of hexadecimal digits in the timestamp that ends the name of an Event.
const EVENT_SUFFIX_LEN: usize = 16;

/// Creates an event for an object, with an empty message.
pub(crate) fn new_event(kind: Kind, namespace: &str, name: &str, lines: Lines) -> Event {
    Event {
        kind,
        namespace: namespace.into(),
        name: name.into(),
        lines,
        ..Event::default()
    }
}

/// Parses an event row in the column layout of any kubectl version, with or without a header.
/// Returns the event and its unparsed message.
pub(crate) fn parse_row(line: &str, number: u32) -> Option<(Event, &str)> {
    if !line.contains("Normal") && !line.contains("Warning") {
        return None;
    }
    let words: Vec<&str> = line
        .split_ascii_whitespace()
        .take(MAX_LEADING_WORDS)
        .collect();
    let type_index = words
        .iter()
        .position(|word| matches!(*word, "Normal" | "Warning"))?;
    let reason = *words.get(type_index + 1)?;
    if !reason.starts_with(|c: char| c.is_ascii_uppercase())
        || !reason.bytes().all(|byte| byte.is_ascii_alphanumeric())
    {
        return None;
    }
    let mut event = new_event(Kind::Other, "", "", (number, number));
    event.reason = reason.into();
    let mut ages = parse_leading_columns(&words[..type_index], &mut event);

    let mut rest = after(line, words[type_index])
        .and_then(|rest| after(rest, reason))
        .unwrap_or_default()
        .trim_start();
    let first = rest.split_ascii_whitespace().next().unwrap_or_default();
    if let Some((kind, name)) = first.split_once('/')
        && kind.chars().all(|c| c.is_ascii_alphabetic() || c == '.')
    {
        event.kind = Kind::from_name(kind);
        event.name = name.into();
        rest = after(rest, first).unwrap_or_default();
    } else if parse_age(first).is_some() || matches!(first, "<unknown>" | "<invalid>") {
        // The Age column of `kubectl describe`, such as `5s (x3 over 2m)`.
        ages.extend(parse_age(first));
        event.count = Some(1);
        rest = after(rest, first).unwrap_or_default().trim_start();
        if let Some((repeats, remainder)) = rest
            .strip_prefix("(x")
            .and_then(|rest| rest.split_once(')'))
        {
            ages.extend(repeats.split_ascii_whitespace().last().and_then(parse_age));
            event.count = repeats
                .split(' ')
                .next()
                .and_then(|count| count.parse().ok());
            rest = remainder;
        }
        // Skip the From column.
        rest = rest.trim_start();
        rest = rest
            .split_once("  ")
            .map_or_else(|| skip_source(rest), |(_, message)| message);
    } else {
        rest = skip_source(rest);
    }
    event.last_seen = ObservedTime::from_age(ages.iter().min().copied());
    event.first_seen = ObservedTime::from_age(ages.iter().max().copied());
    Some((event, rest.trim()))
}

/// Returns whether a row ends before its Message column. `rest` is what [`parse_row`] took for the
/// message.
pub(crate) fn lacks_message(row: &str, rest: &str) -> bool {
    let columns = row.trim_end().strip_suffix(rest).unwrap_or_default();
    let previous = columns
        .split_ascii_whitespace()
        .next_back()
        .unwrap_or_default();
    // As in `external-resizer disk.csi.example`, or in the start of `(x3 over 2m)`.
    let may_be_source = rest.split(' ').count() <= 2 && !rest.starts_with(char::is_uppercase);
    rest.is_empty() || may_be_source && parse_age(previous.trim_end_matches(')')).is_some()
}

/// Returns whether an event reports that an operation has failed, and ends within its first word.
pub(crate) fn is_cut_off(event: &Event) -> bool {
    event.reason != "Failed" && event.reason.contains("Failed") && !event.message.text.contains(' ')
}

/// Returns whether a line may be the detached end of a failure whose cause is not recognized.
pub(crate) fn may_be_rest_of(event: &Event, line: &str) -> bool {
    use MessageKind::{AttachFailed, MountFailed, Other, ProvisioningFailed};
    event.reason.contains("Failed")
        && matches!(
            event.message.kind,
            Other | ProvisioningFailed | AttachFailed | MountFailed
        )
        && event.message.fault == Fault::Other
        && line.starts_with(char::is_lowercase)
}

/// Returns whether a line that is not an event row has the type or the reason of a warning as one
/// of its columns.
pub(crate) fn resembles_warning(line: &str) -> bool {
    let is_reason = |word: &str| {
        let rest = word.strip_prefix("Failed").or(word.strip_suffix("Failed"));
        rest.is_some_and(|rest| {
            rest.starts_with(char::is_uppercase) && rest.chars().all(char::is_alphabetic)
        })
    };
    let mut cells = line
        .split('|')
        .flat_map(|cell| cell.split("  "))
        .map(str::trim);
    cells.any(|cell| cell == "Warning" || is_reason(cell))
}

/// Removes the first word of `text` if it names the component that reported an event.
fn skip_source(text: &str) -> &str {
    let is_source = |word: &str| {
        word == "kubelet"
            || word.ends_with("-controller")
            || word.ends_with("-scheduler")
            // An external provisioner is named `DRIVER_HOST_UID`.
            || (word.contains('.') && word.matches('_').count() == 2)
    };
    text.split_once(' ')
        .filter(|(word, _)| is_source(word))
        .map_or(text, |(_, message)| message)
}

/// Returns the name of the object that an Event is named after, as in `web-0.17a2c90e2f58a1c4`.
/// Any other name is returned unchanged.
fn involved_name(name: &str) -> &str {
    let is_timestamp = |suffix: &str| {
        suffix.len() == EVENT_SUFFIX_LEN && suffix.bytes().all(|byte| byte.is_ascii_hexdigit())
    };
    name.rsplit_once('.')
        .filter(|(_, suffix)| is_timestamp(suffix))
        .map_or(name, |(object, _)| object)
}

/// Parses the columns before the event type into `event`. Returns the ages among them, in seconds.
fn parse_leading_columns(words: &[&str], event: &mut Event) -> Vec<u64> {
    let mut ages = Vec::new();
    for (index, word) in words.iter().enumerate() {
        // A row may have been pasted as part of a Markdown table or list.
        let word = word.trim_matches(['|', '-', '*', ')']);
        if let Some(age) = parse_age(word) {
            ages.push(age);
        } else if index == 0 {
            // With `--all-namespaces`, the namespace precedes the LAST SEEN column.
            if words.get(1).copied().and_then(parse_age).is_some() {
                event.namespace = word.into();
            }
        } else if let Some((kind, name)) = word.split_once('/') {
            event.kind = Kind::from_name(kind);
            event.name = name.into();
        } else if !matches!(Kind::from_name(word), Kind::Other | Kind::Namespace) {
            // Older versions of kubectl print the name and the kind in separate columns.
            event.kind = Kind::from_name(word);
            event.name = involved_name(words[index - 1]).into();
        }
    }
    ages
}

/// Returns the text after the first occurrence of `word`.
fn after<'t>(line: &'t str, word: &str) -> Option<&'t str> {
    line.split_once(word).map(|(_, rest)| rest)
}

/// Parses an event or error in a component's log. Returns `None` if the line does not identify an
/// object, or if its message is not recognized.
pub(crate) fn parse_log_line(line: &str, number: u32) -> Option<Event> {
    // Only a line with a `key="value"` pair, an object reference or a pod UID identifies an object.
    if !["=\"", "Name:\"", "(UID:"]
        .iter()
        .any(|marker| line.contains(marker))
    {
        return None;
    }
    let line = line.replace("\\\"", "\"");
    let line = line.as_str();
    let quoted = |key: &str| {
        let (_, rest) = line.split_once(key)?;
        rest.split_once('"').map(|(value, _)| value)
    };

    let object_keys = [
        ("object=\"", Kind::Other),
        ("pod=\"", Kind::Pod),
        ("PVC=\"", Kind::Pvc),
    ];
    let object = object_keys
        .iter()
        .find_map(|(key, kind)| Some((*kind, quoted(key)?)));
    // Older kubelet logs have `pod "web-0" (UID: "…")`.
    let quoted_pod = line.split_once("(UID:").and_then(|(before, _)| {
        before
            .trim_end()
            .strip_suffix('"')?
            .rsplit_once("pod \"")
            .map(|(_, name)| name)
    });
    // For a pod that no longer exists, the kubelet logs the UID in place of the name.
    let quoted_pod = quoted_pod.filter(|&name| Some(name) != quoted("(UID: \""));
    let object = object.or(quoted_pod.map(|name| (Kind::Pod, name)));
    let reference =
        quoted("Name:\"").map(|name| (quoted("Namespace:\"").unwrap_or_default(), name));
    let (kind, (namespace, name)) = match (object, reference) {
        (Some((kind, name)), _) => (kind, name.split_once('/').unwrap_or(("", name))),
        (None, Some(reference)) => (Kind::Other, reference),
        (None, None) => return None,
    };
    let object_kind = quoted("kind=\"")
        .or_else(|| quoted("Kind:\""))
        .map_or(kind, Kind::from_name);
    let mut event = new_event(object_kind, namespace, name, (number, number));
    let recorder_reason = || line.split_once("reason: '")?.1.split('\'').next();
    event.reason = quoted("reason=\"")
        .or_else(|| quoted("Reason:\""))
        .or_else(recorder_reason)
        .unwrap_or_default()
        .into();

    // The backoff doubles on each failure, so the failures have lasted about as long as the next
    // delay.
    let backoff = line
        .split_once("(durationBeforeRetry ")
        .and_then(|(_, rest)| rest.split(')').next());
    let backoff_secs = match backoff {
        Some(delay) if delay.ends_with("ms") => Some(0),
        delay => delay.and_then(parse_age),
    };
    event.first_seen = ObservedTime::from_age(backoff_secs);

    let message = line
        .split_once("message=\"")
        .or_else(|| line.split_once("Note:\""))
        .map_or(line, |(_, message)| message);
    event.message = Message::from_event(&event.reason, message.trim_end_matches('"'));
    (event.message.kind != MessageKind::Other).then_some(event)
}

/// Infers the kind of the involved object from a message that does not name the object.
pub(crate) fn implied_kind(message: &Message) -> Kind {
    match message.kind {
        // The scheduler's message names the PV. The PV controller's does not.
        MessageKind::ClaimLost if message.get("volume").is_some() => Kind::Pod,
        MessageKind::WaitForFirstConsumer
        | MessageKind::WaitForPodScheduled
        | MessageKind::NoClass
        | MessageKind::ClassMissing
        | MessageKind::ExternalProvisioning
        | MessageKind::Provisioning
        | MessageKind::ProvisioningFailed
        | MessageKind::Provisioned
        | MessageKind::VolumeAlreadyBound
        | MessageKind::VolumeMismatch
        | MessageKind::ClaimLost
        | MessageKind::Resizing
        | MessageKind::ResizeOnNode
        | MessageKind::ResizeFailed
        | MessageKind::ResizeRejected
        | MessageKind::Resized => Kind::Pvc,
        MessageKind::DeleteFailed => Kind::Pv,
        MessageKind::Other
        | MessageKind::NotFound
        | MessageKind::ForceDeleted
        | MessageKind::Forbidden => Kind::Other,
        _ => Kind::Pod,
    }
}

#[cfg(test)]
mod tests {
    use super::parse_row;
    use crate::observed::Kind;

    #[test]
    fn parses_columns_of_all_kubectl_versions() {
        let lines = [
            "  Warning  FailedMount  5s (x3 over 2m)  kubelet, node-a  mount failed",
            "2m   Warning   FailedMount   pod/web-0   mount failed",
            "shop  5s   Warning   FailedMount   pod/web-0   mount failed",
            "2m 5s 3 kubelet, node-a Warning FailedMount mount failed",
            "Warning FailedMount kubelet mount failed",
        ];
        for line in lines {
            let (event, message) = parse_row(line, 1).expect(line);
            assert!(
                event.reason == "FailedMount" && message.ends_with("mount failed"),
                "{line}: {message}"
            );
        }
        let (event, message) = parse_row(lines[0], 1).expect("the row should parse");
        assert_eq!(event.last_seen.min_age_secs, Some(5));
        assert_eq!(event.first_seen.min_age_secs, Some(120));
        assert_eq!(message, "mount failed");
        let (event, _) = parse_row(lines[2], 1).expect("the row should parse");
        assert_eq!(event.kind, Kind::Pod);
        assert_eq!(event.namespace, "shop");
        assert_eq!(event.name, "web-0");
        assert!(parse_row("Normal text is ignored", 1).is_none());
    }

    #[test]
    fn the_source_is_not_part_of_the_message() {
        for line in [
            "Warning FailedMount 5s kubelet mount failed",
            "Warning FailedMount <invalid> (x3 over 17s)  kubelet  mount failed",
            "Warning FailedMount 5s disk.csi.example_node-a_1f0c mount failed",
            "5s 2m 3 web-0 Pod Warning FailedMount attachdetach-controller mount failed",
        ] {
            assert_eq!(parse_row(line, 1).expect(line).1, "mount failed");
        }
    }

    #[test]
    fn the_name_of_an_event_identifies_its_object() {
        let line = "5s 2m 3 web-0.17a2c90e2f58a1c4 Pod Warning FailedMount mount failed";
        assert_eq!(parse_row(line, 1).expect(line).0.name, "web-0");
    }
}
