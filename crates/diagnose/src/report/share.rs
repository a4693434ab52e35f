//! Minimizes the input of a diagnostic so that it fits in a shareable URL. Only the names and
//! states of the objects are kept, along with their events without any free-form text.

mod anonymize;
mod print;

use super::localized;
use crate::diagnostic::LocalizedDiagnostic;
pub use anonymize::NameStyle;
use print::{Item, items, print};
use tsunagu_i18n::Lang;
use tsunagu_kubectl::observed::ObservedState;
use tsunagu_kubectl::read;

/// Returns the part of the observed state that a diagnostic depends on, as `kubectl` and `etcdctl`
/// print it.
///
/// No text is copied from the input: every line is regenerated, and a free-form error is reduced to
/// the catalog's pattern for it. Returns `None` if the result does not lead to the same cause, rule
/// and resolution.
#[must_use]
pub fn minimize(
    observed: &ObservedState,
    diagnostic: &LocalizedDiagnostic,
    names: NameStyle,
) -> Option<String> {
    let anonymizer = anonymize::Anonymizer::new(names);
    let object = match diagnostic.object.split_once('/') {
        Some((kind, name)) => format!("{kind}/{}", anonymizer.anonymize(name)),
        None => diagnostic.object.clone(),
    };
    let diagnose = |items: &[Item], trailing_prompt| {
        let text = print(observed, items, trailing_prompt);
        let diagnostics = localized::diagnose_all(&read(&text), Lang::En).items;
        let mut found = diagnostics
            .into_iter()
            .find(|candidate| candidate.object == object)?;
        // Line numbers change whenever an item is dropped, so they must not be compared.
        for reason in &mut found.reasons {
            reason.lines.clear();
        }
        Some(found)
    };
    let mut items = items(observed, diagnostic, &anonymizer);
    let is_equivalent = |other: &LocalizedDiagnostic| {
        (other.cause, other.resolution, &other.rule)
            == (diagnostic.cause, diagnostic.resolution, &diagnostic.rule)
    };
    // A trailing shell prompt marks the events as complete. Omit it if that changes the diagnosis.
    let (trailing_prompt, expected) = [true, false].into_iter().find_map(|trailing_prompt| {
        let found = diagnose(&items, trailing_prompt).filter(is_equivalent)?;
        Some((trailing_prompt, found))
    })?;

    // Drop everything that does not affect the diagnostic, so that it is not shared.
    for index in (0..items.len()).rev() {
        let item = items.remove(index);
        if item.is_required || diagnose(&items, trailing_prompt).as_ref() != Some(&expected) {
            items.insert(index, item);
        }
    }
    Some(print(observed, &items, trailing_prompt))
}
