//! Minimizes the input behind a diagnostic so that it fits in a link: the names and states of its
//! objects, and its events in the fixed wording of Kubernetes.

mod anonymize;
mod print;

use super::localized;
use crate::diagnostic::LocalizedDiagnostic;
pub use anonymize::Names;
use print::{Item, items, print};
use tsunagu_i18n::Lang;
use tsunagu_kubectl::observed::ObservedState;
use tsunagu_kubectl::read;

/// Returns the part of the observed state that a diagnostic depends on, as `kubectl` and `etcdctl`
/// print it.
///
/// No text is copied from the input: every line is regenerated, and free-form driver errors are
/// omitted. Returns `None` if the result does not lead to the same cause and resolution.
#[must_use]
pub fn minimize(
    observed: &ObservedState,
    diagnostic: &LocalizedDiagnostic,
    names: Names,
) -> Option<String> {
    let names = anonymize::Anonymizer::new(names);
    let object = match diagnostic.object.split_once('/') {
        Some((kind, name)) => format!("{kind}/{}", names.anonymize(name)),
        None => diagnostic.object.clone(),
    };
    let diagnose = |items: &[Item], prompt| {
        let diagnostics =
            localized::diagnose_all(&read(&print(observed, items, prompt)), Lang::En).items;
        let mut found = diagnostics
            .into_iter()
            .find(|candidate| candidate.object == object)?;
        for reason in &mut found.reasons {
            reason.lines.clear();
        }
        Some(found)
    };
    let mut items = items(observed, diagnostic, &names);
    let is_equivalent = |other: &LocalizedDiagnostic| {
        (other.cause, other.resolution) == (diagnostic.cause, diagnostic.resolution)
    };
    let (prompt, expected) = [true, false]
        .into_iter()
        .find_map(|prompt| Some((prompt, diagnose(&items, prompt).filter(is_equivalent)?)))?;

    // Drop everything that does not affect the diagnostic, so that it is not shared.
    for index in (0..items.len()).rev() {
        let item = items.remove(index);
        if item.needed || diagnose(&items, prompt).as_ref() != Some(&expected) {
            items.insert(index, item);
        }
    }
    Some(print(observed, &items, prompt))
}
