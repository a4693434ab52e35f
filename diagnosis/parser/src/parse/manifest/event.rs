//! Reads Events of the `v1` and `events.k8s.io/v1` APIs.

use super::timestamp;
use crate::message::Message;
use crate::observed::{Kind, ObservedState, ObservedTime};
use crate::parse::event::new_event;
use crate::syntax::tree::YamlNode;

/// The fields that show when an event was last seen, in order of preference.
const LAST_SEEN: &[&[&str]] = &[
    &["series", "lastObservedTime"],
    &["lastTimestamp"],
    &["deprecatedLastTimestamp"],
    &["eventTime"],
    &["metadata", "creationTimestamp"],
];

/// The fields that show when an event was first seen, in order of preference.
const FIRST_SEEN: &[&[&str]] = &[
    &["firstTimestamp"],
    &["deprecatedFirstTimestamp"],
    &["eventTime"],
    &["metadata", "creationTimestamp"],
];

/// The fields that show how often an event occurred, in order of preference.
const COUNT: &[&[&str]] = &[&["series", "count"], &["count"], &["deprecatedCount"]];

pub(super) fn add_event(manifest: &YamlNode<'_>, observed: &mut ObservedState) {
    let object = manifest
        .at(&["involvedObject"])
        .or(manifest.at(&["regarding"]));
    let object_field = |key| {
        object
            .and_then(|object| object.text_at(&[key]))
            .unwrap_or_default()
    };
    let message = manifest.at(&["message"]).or(manifest.at(&["note"]));
    let line = message.unwrap_or(manifest).line;
    let first_seen = FIRST_SEEN.iter().find_map(|path| timestamp(manifest, path));
    let last_seen = LAST_SEEN.iter().find_map(|path| timestamp(manifest, path));

    let mut event = new_event(
        Kind::from_name(object_field("kind")),
        object_field("namespace"),
        object_field("name"),
        (line, line),
    );
    event.uid = object_field("uid").into();
    event.reason = manifest.text_at(&["reason"]).unwrap_or_default().into();
    event.message = Message::from_event(
        &event.reason,
        message.and_then(YamlNode::text).unwrap_or_default(),
    );
    event.first_seen = ObservedTime::from_timestamp(first_seen);
    event.last_seen = ObservedTime::from_timestamp(last_seen);
    event.count = COUNT.iter().find_map(|path| manifest.parsed_at(path));

    observed.record_recent_timestamp(last_seen);
    observed.events.push(event);
}
