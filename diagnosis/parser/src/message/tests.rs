//! Tests of the pattern tables, against their own rows and against `examples.txt`.

use super::patterns::{FAULTS, MESSAGES, REASONS};
use super::{Message, MessageKind, reasons};

/// Returns a pattern with its placeholders filled in.
fn sample(pattern: &str) -> String {
    let parts = pattern
        .split('{')
        .map(|part| part.split_once('}').map_or(part, |(_, literal)| literal));
    parts.collect::<Vec<_>>().join("x")
}

#[test]
fn patterns_are_lowercase_and_not_shadowed() {
    for row in MESSAGES {
        assert_eq!(
            Message::parse(&sample(row.pattern)).kind,
            row.kind,
            "{}",
            row.pattern
        );
    }
    for row in FAULTS {
        assert_eq!(
            Message::parse(&sample(row.pattern)).fault,
            row.kind,
            "{}",
            row.pattern
        );
    }
    for row in REASONS {
        assert_eq!(
            reasons(&format!("1 {}.", row.pattern))[0].kind,
            row.kind,
            "{}",
            row.pattern
        );
    }
}

#[test]
fn examples_have_their_meaning_and_captures() {
    for line in include_str!("examples.txt")
        .lines()
        .filter(|line| !line.starts_with('#'))
    {
        let [meaning, capture, text] = line.split('|').map(str::trim).collect::<Vec<_>>()[..]
        else {
            panic!("expected three columns: {line}");
        };
        let message = Message::parse(text);
        if let Some((name, value)) = capture.split_once('=') {
            let found = if name == "error" {
                Some(message.error())
            } else {
                message.get(name)
            };
            assert_eq!(found, Some(value), "{text}");
        }
        assert_eq!(
            format!("{:?} {:?}", message.kind, message.fault),
            meaning,
            "{text}"
        );
    }
}

#[test]
fn bare_rpc_error_is_classified_by_event_reason() {
    let error = "rpc error: code = ResourceExhausted desc = the pool has no room for 10Gi";
    assert_eq!(
        Message::from_event("Unhealthy", error).kind,
        MessageKind::Other
    );
    assert_eq!(
        Message::from_event("ProvisioningFailed", error).kind,
        MessageKind::ProvisioningFailed
    );
}

#[test]
fn a_name_in_single_quotation_marks_is_recognized() {
    let message = Message::parse("MountVolume.SetUp failed for volume 'data' : can't open 'a'");
    assert_eq!(message.kind, MessageKind::MountFailed);
    assert_eq!(message.get("volume"), Some("data"));
    assert_eq!(message.error(), "can't open 'a'");
    let unknown = "the disk 'data' is bent";
    assert_eq!(Message::parse(unknown).text, unknown);
}
