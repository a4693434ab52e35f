//! Minimizes the input behind a diagnostic so that it fits in a link: the names and states of its
//! objects, and its events in the fixed wording of Kubernetes.

mod anonymize;
mod print;

use super::localized;
use crate::answer::LocalizedAnswer;
pub use anonymize::Names;
use print::{Item, items, print};
use tsunagu_kubectl::observed::Situation;
use tsunagu_kubectl::read;
use tsunagu_words::Lang;

/// Returns the part of the observed state that a diagnostic depends on, as `kubectl` and `etcdctl`
/// print it.
///
/// No text is copied from the input: every line is regenerated, and free-form driver errors are
/// omitted. Returns `None` if the result does not lead to the same cause and resolution.
#[must_use]
pub fn reduced(seen: &Situation, answer: &LocalizedAnswer, names: Names) -> Option<String> {
    let names = anonymize::Dictionary::new(names);
    let object = match answer.object.split_once('/') {
        Some((kind, name)) => format!("{kind}/{}", names.of(name)),
        None => answer.object.clone(),
    };
    let judged = |items: &[Item], prompt| {
        let all = localized::answer(&read(&print(seen, items, prompt)), Lang::En).answers;
        let mut found = all.into_iter().find(|one| one.object == object)?;
        found.because.iter_mut().for_each(|because| because.lines.clear());
        Some(found)
    };
    let mut items = items(seen, answer, &names);
    let same = |again: &LocalizedAnswer| (again.cause, again.ends) == (answer.cause, answer.ends);
    let (prompt, whole) =
        [true, false].into_iter().find_map(|prompt| Some((prompt, judged(&items, prompt).filter(same)?)))?;
    // Drop everything that does not affect the diagnostic, so that it is not shared.
    for at in (0..items.len()).rev() {
        let item = items.remove(at);
        if item.needed || judged(&items, prompt).as_ref() != Some(&whole) {
            items.insert(at, item);
        }
    }
    Some(print(seen, &items, prompt))
}
