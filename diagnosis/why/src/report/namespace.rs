//! Names the namespace of a diagnosed object if another namespace has an object of the same name.

use crate::diagnostic::LocalizedDiagnostic;
use crate::text::localized;
use std::collections::{HashMap, HashSet};
use tsunagu_i18n::Lang;
use tsunagu_parser::message::MessageKind;
use tsunagu_parser::observed::{Kind, ObservedState};

/// Adds the namespace to the headline of each diagnostic whose object the input shows
/// in several namespaces.
pub(super) fn disambiguate(
    items: &mut [LocalizedDiagnostic],
    observed: &ObservedState,
    lang: Lang,
) {
    let namespaces = namespaces_by_object(observed);
    for item in items.iter_mut().filter(|item| !item.namespace.is_empty()) {
        let Some((kind, name)) = item.object.split_once('/') else {
            continue;
        };
        let kind = Kind::from_name(kind);
        let namespace = item.namespace.as_str();
        let mut known = namespaces.get(&(kind, name)).into_iter().flatten();
        if known.all(|other| *other == namespace) {
            continue;
        }

        let suffix = localized!("(Namespace {namespace})", " (namespace {namespace})");
        item.headline.push_str(suffix.get(lang));
    }
}

/// Returns the namespaces in which the input shows each kind and name.
fn namespaces_by_object(observed: &ObservedState) -> HashMap<(Kind, &str), HashSet<&str>> {
    let mut objects: Vec<(Kind, &str, &str)> = observed
        .objects()
        .map(|(kind, meta)| (kind, meta.name.as_str(), meta.namespace.as_str()))
        .collect();
    for event in &observed.events {
        let namespace = event.namespace.as_str();
        objects.push((event.kind, event.name.as_str(), namespace));
        // These events belong to a controller, and name its pod only in the message.
        if matches!(
            event.message.kind,
            MessageKind::PodCreated | MessageKind::CreateFailed
        ) && let Some(pod) = event.message.get("pod")
        {
            objects.push((Kind::Pod, pod, namespace));
        }
    }

    let mut namespaces: HashMap<(Kind, &str), HashSet<&str>> = HashMap::new();
    for (kind, name, namespace) in objects {
        if !namespace.is_empty() {
            namespaces
                .entry((kind, name))
                .or_default()
                .insert(namespace);
        }
    }
    namespaces
}
