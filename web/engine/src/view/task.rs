//! The part of the view that stays the same throughout a session: its challenge, and the course.

use super::{LABEL_LENGTH, MAX_FILES, clip};
use std::rc::Rc;
use std::sync::LazyLock;
use tsunagu_i18n::Lang;
use tsunagu_playground::{CHALLENGES, Challenge, Check, FREE_PLAY, Prose, ScriptStep, Session};
use tsunagu_protocol::{ChecklistItem, Debrief, Listing, Task};

/// Lists the built-in challenges in the order in which they are meant to be solved, followed by
/// free play in each scenario. This list is the [`Task::course`].
///
/// # Panics
/// If a built-in challenge does not parse, which a test rules out.
#[must_use]
pub fn course(lang: Lang) -> Rc<[Listing]> {
    static STARTS: LazyLock<Vec<(&str, Challenge)>> = LazyLock::new(|| {
        let all = CHALLENGES.into_iter().chain(FREE_PLAY);
        all.map(|(name, source)| (name, Challenge::parse(source).expect(name)))
            .collect()
    });
    (1..)
        .zip(&*STARTS)
        .map(|(number, (name, challenge))| Listing {
            name: name.to_string(),
            title: challenge.title.get(lang).into(),
            description: challenge.description.get(lang).replace('`', ""),
            number: (number <= CHALLENGES.len()).then_some(number),
            unit: challenge.unit.as_ref().map(|unit| unit.get(lang).into()),
            difficulty: challenge.difficulty,
            lesson: challenge.lesson.clone(),
        })
        .collect()
}

/// Returns the session's challenge as a [`Task`], in the session's language. The caller fills in
/// `source`, `has_started` and `error`, which depend on how the session was opened.
pub(crate) fn task(session: &Session) -> Task {
    let (challenge, lang) = (session.challenge(), session.terminal().lang());
    let text = |prose: &Prose| prose.get(lang).to_owned();
    let checklist_item = |check: &Check| ChecklistItem {
        text: clip(check.text.get(lang), LABEL_LENGTH),
        instruction: check.instruction.as_ref().map(text),
    };
    let debrief = challenge.debrief.as_ref().map(|debrief| Debrief {
        cause: text(&debrief.cause),
        trap: debrief.trap.as_ref().map(text).unwrap_or_default(),
        production: debrief.production.as_ref().map(text).unwrap_or_default(),
    });
    let step_files = challenge.checks.iter().flat_map(|step| step.files.clone());
    let files = step_files.chain(session.origin().files());

    Task {
        title: clip(challenge.title.get(lang), LABEL_LENGTH / 2),
        description: text(&challenge.description),
        checks: challenge.checks.iter().map(checklist_item).collect(),
        is_guided: challenge.guided,
        hints: challenge.hints.iter().map(text).collect(),
        solution: challenge.solution.iter().map(ScriptStep::input).collect(),
        debrief: debrief.unwrap_or_default(),
        files: files.take(MAX_FILES).collect(),
        course: course(lang),
        ..Task::default()
    }
}
