//! Parses single-line events from `kubectl get events`, `kubectl describe` and component logs.

use crate::message::{Message, What};
use crate::observed::{Event, Kind, When};
use crate::syntax::lines::Lines;
use crate::syntax::time::parse_age;

/// Creates an event for an object, with an empty message.
pub(crate) fn about(kind: Kind, namespace: &str, name: &str, lines: Lines) -> Event {
    Event { kind, namespace: namespace.into(), name: name.into(), lines, ..Event::default() }
}

/// Parses an event row in the column layout of any kubectl version, with or without a header.
/// Returns the event and its unparsed message, which is the text after the reason.
pub(crate) fn row(line: &str, number: u32) -> Option<(Event, &str)> {
    let words: Vec<&str> = line.split_ascii_whitespace().take(14).collect();
    let at = words.iter().position(|word| matches!(*word, "Normal" | "Warning"))?;
    let reason = *words.get(at + 1)?;
    if !reason.starts_with(|letter: char| letter.is_ascii_uppercase())
        || !reason.bytes().all(|byte| byte.is_ascii_alphanumeric())
    {
        return None;
    }
    let mut event = about(Kind::Other, "", "", (number, number));
    event.reason = reason.into();
    let mut ages: Vec<u64> = Vec::new();
    for (index, word) in words[..at].iter().enumerate() {
        let word = word.trim_matches(['|', '-', '*', ')']);
        if let Some(age) = parse_age(word) {
            ages.push(age);
        } else if let (Some((kind, name)), true) = (word.split_once('/'), index > 0) {
            (event.kind, event.name) = (Kind::named(kind), name.into());
        } else if Kind::named(word) != Kind::Other && index > 0 {
            (event.kind, event.name) = (Kind::named(word), words[index - 1].into());
        } else if index == 0 && words.get(1).is_some_and(|next| parse_age(next).is_some()) {
            event.namespace = word.into();
        }
    }
    let mut rest =
        after(line, words[at]).and_then(|rest| after(rest, reason)).unwrap_or_default().trim_start();
    let first = rest.split_ascii_whitespace().next().unwrap_or_default();
    if let Some((kind, name)) = first
        .split_once('/')
        .filter(|(kind, _)| kind.bytes().all(|byte| byte.is_ascii_alphabetic() || byte == b'.'))
    {
        (event.kind, event.name) = (Kind::named(kind), name.into());
        rest = after(rest, first).unwrap_or_default();
    } else if parse_age(first).is_some() || first == "<unknown>" {
        ages.extend(parse_age(first));
        event.count = Some(1);
        rest = after(rest, first).unwrap_or_default().trim_start();
        if let Some((seen, behind)) = rest.strip_prefix("(x").and_then(|rest| rest.split_once(')')) {
            ages.extend(seen.split_ascii_whitespace().last().and_then(parse_age));
            event.count = seen.split(' ').next().and_then(|count| count.parse().ok());
            rest = behind;
        }
        // Skip the From column.
        rest = rest.trim_start();
        rest = rest.split_once("  ").map_or(rest, |(_, message)| message);
    }
    event.last = When::ago(ages.iter().min().copied());
    event.first = When::ago(ages.iter().max().copied());
    Some((event, rest.trim()))
}

fn after<'t>(line: &'t str, word: &str) -> Option<&'t str> {
    line.split_once(word).map(|(_, rest)| rest)
}

/// Parses an event or error in a component's log, and the object that the line names.
pub(crate) fn logged(line: &str, number: u32) -> Option<Event> {
    if !["=\"", "Name:\"", "(UID:"].iter().any(|sign| line.contains(sign)) {
        return None;
    }
    let line = line.replace("\\\"", "\"");
    let line = line.as_str();
    let quoted = |key: &str| {
        let (_, rest) = line.split_once(key)?;
        rest.split_once('"').map(|(value, _)| value)
    };
    let named = [("object=\"", Kind::Other), ("pod=\"", Kind::Pod), ("PVC=\"", Kind::Pvc)];
    let object = named.iter().find_map(|(key, kind)| Some((*kind, quoted(key)?)));
    // Older kubelet logs have `pod "web-0" (UID: "…")`.
    let quoted_pod = line.split_once("(UID:").and_then(|(before, _)| {
        before.trim_end().strip_suffix('"')?.rsplit_once("pod \"").map(|(_, name)| name)
    });
    let object = object.or(quoted_pod.map(|name| (Kind::Pod, name)));
    let reference = quoted("Name:\"").map(|name| (quoted("Namespace:\"").unwrap_or_default(), name));
    let (kind, (namespace, name)) = match (object, reference) {
        (Some((kind, name)), _) => (kind, name.split_once('/').unwrap_or(("", name))),
        (None, Some(reference)) => (Kind::Other, reference),
        (None, None) => return None,
    };
    let said = quoted("kind=\"").or_else(|| quoted("Kind:\"")).map_or(kind, Kind::named);
    let mut event = about(said, namespace, name, (number, number));
    let recorded = || line.split_once("reason: '")?.1.split('\'').next();
    event.reason =
        quoted("reason=\"").or_else(|| quoted("Reason:\"")).or_else(recorded).unwrap_or_default().into();
    // The backoff doubles on each failure, so the failures have lasted about as long as the next delay.
    let backoff = line.split_once("(durationBeforeRetry ").and_then(|(_, rest)| rest.split(')').next());
    event.first =
        When::ago(backoff.and_then(|delay| if delay.ends_with("ms") { Some(0) } else { parse_age(delay) }));
    let message = line
        .split_once("message=\"")
        .or_else(|| line.split_once("Note:\""))
        .map_or(line, |(_, message)| message);
    event.message = Message::of_event(&event.reason, message.trim_end_matches('"'));
    (event.message.what != What::Other).then_some(event)
}

/// Returns the only kind of object that a message can refer to, for messages that do not name one.
pub(crate) fn subject(message: &Message) -> Kind {
    match message.what {
        // The scheduler's message names the PV. The PV controller's does not.
        What::ClaimLost if message.get("volume").is_some() => Kind::Pod,
        What::WaitsForConsumer
        | What::WaitsForPod
        | What::NoClass
        | What::ClassMissing
        | What::ProvisionerAsked
        | What::Provisioning
        | What::ProvisioningFailed
        | What::Provisioned
        | What::VolumeTaken
        | What::VolumeUnfit
        | What::ClaimLost
        | What::Resizing
        | What::ResizeOnNode
        | What::ResizeFailed
        | What::ResizeRefused
        | What::Resized => Kind::Pvc,
        What::DeleteFailed => Kind::Pv,
        What::Other | What::NotFound | What::ForceDeleted | What::Forbidden => Kind::Other,
        _ => Kind::Pod,
    }
}

#[cfg(test)]
mod tests {
    use super::row;
    use crate::observed::Kind;

    #[test]
    fn columns_of_all_versions() {
        let lines = [
            "  Warning  FailedMount  5s (x3 over 2m)  kubelet, node-a  it says",
            "2m   Warning   FailedMount   pod/web-0   it says",
            "shop  5s   Warning   FailedMount   pod/web-0   it says",
            "2m 5s 3 kubelet, node-a Warning FailedMount it says",
            "Warning FailedMount kubelet it says",
        ];
        for line in lines {
            let (event, message) = row(line, 1).expect(line);
            assert!(event.reason == "FailedMount" && message.ends_with("it says"), "{line}: {message}");
        }
        let (event, message) = row(lines[0], 1).expect("the row should parse");
        assert_eq!((event.last.ago, event.first.ago, message), (Some(5), Some(120), "it says"));
        let (event, _) = row(lines[2], 1).expect("the row should parse");
        assert_eq!((event.namespace.as_str(), event.name.as_str(), event.kind), ("shop", "web-0", Kind::Pod));
        assert!(row("Normal people say things", 1).is_none());
    }
}
