//! The entry points that diagnose the observed state and return the answers in one language.

use super::next_step::next_steps;
use crate::answer::{Answer, Answers, LocalizedAnswer, LocalizedAsk};
use crate::shell::cluster_options;
use crate::triage;
use tsunagu_kubectl::observed::Situation;
use tsunagu_words::Lang;

/// Diagnoses every blocked object, in one language.
#[must_use]
pub fn answer(seen: &Situation, lang: Lang) -> Answers {
    Answers::new(&triage::answers(seen), seen, lang)
}

/// Diagnoses the given objects, such as `pod/web-0`, `pvc/data` or `pv/old`, whether or not they
/// are blocked.
///
/// # Errors
/// Returns the first object that is not in the input.
pub fn answer_about<'o>(seen: &Situation, objects: &[&'o str], lang: Lang) -> Result<Answers, &'o str> {
    let answers: Result<Vec<_>, _> =
        objects.iter().map(|object| triage::about(seen, object).ok_or(*object)).collect();
    Ok(Answers::new(&answers?, seen, lang))
}

/// Diagnoses every blocked PVC, PV and pod with a PVC. Problems that will not recover without
/// action come first.
#[must_use]
pub fn waits(seen: &Situation, lang: Lang) -> Vec<LocalizedAnswer> {
    Answers::new(&triage::storage_waits(seen), seen, lang).answers
}

impl Answers {
    fn new(answers: &[Answer], seen: &Situation, lang: Lang) -> Answers {
        let mut ask: Vec<LocalizedAsk> = Vec::new();
        for one in answers.iter().flat_map(|answer| next_steps(answer, seen)) {
            let said = LocalizedAsk { command: one.command.clone(), settles: one.settles.get(lang).into() };
            if !ask.iter().any(|known| known.command == said.command) {
                ask.push(said);
            }
        }
        let answers: Vec<LocalizedAnswer> = answers.iter().map(|answer| answer.localized(lang)).collect();
        let cluster = cluster_options(seen);
        let commands = ask.iter_mut().map(|ask| &mut ask.command);
        commands.filter(|command| command.starts_with("kubectl")).for_each(|command| *command += &cluster);
        Answers { answers, ask, unread: seen.unread.clone() }
    }
}
