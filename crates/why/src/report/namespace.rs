//! Names the namespace of a diagnosed object if another namespace has an object of the same name.

use crate::diagnostic::LocalizedDiagnostic;
use std::collections::{HashMap, HashSet};
use tsunagu_convert::text::{format_object, localized};
use tsunagu_i18n::Lang;
use tsunagu_kubectl::message::MessageKind;
use tsunagu_kubectl::observed::{Kind, ObservedState};

/// Adds the namespace to the headline and the fixes of each diagnostic whose object the input shows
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

        let object = format_object(kind, name);
        let qualified = localized!(
            "Namespace {namespace} の {object}",
            "{object} in namespace {namespace}"
        );
        if !replace_first_mention(&mut item.headline, &object, qualified.get(lang)) {
            let sentence = localized!(
                "{object} の Namespace は {namespace} です。",
                " {object} is in namespace {namespace}."
            );
            item.headline.push_str(sentence.get(lang));
        }
        for fix in &mut item.fixes {
            replace_first_mention(&mut fix.description, &object, qualified.get(lang));
        }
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

/// Replaces the first mention of `object`, such as `PVC data`, that is not the start of a longer
/// name or of a possessive. Returns `false` if there is none.
fn replace_first_mention(text: &mut String, object: &str, replacement: &str) -> bool {
    let found = text
        .match_indices(object)
        .map(|(start, _)| start)
        .find(|&start| {
            let rest = text[start + object.len()..].trim_start_matches('.');
            !rest.starts_with(|c: char| c.is_ascii_alphanumeric() || matches!(c, '-' | '/' | '\''))
        });
    if let Some(start) = found {
        text.replace_range(start..start + object.len(), replacement);
    }
    found.is_some()
}

#[cfg(test)]
mod tests {
    use super::replace_first_mention;

    #[test]
    fn a_longer_name_is_not_a_mention() {
        let mut text = String::from("Copy PVC data-0 and PVC data.old to PVC data.");
        assert!(replace_first_mention(&mut text, "PVC data", "it"));
        assert_eq!(text, "Copy PVC data-0 and PVC data.old to it.");
        assert!(!replace_first_mention(&mut text, "PVC data", "it"));
    }
}
