//! Makes the view of a session. It is cut to what a page can lay out without a pause.

use crate::text::Text;
use crate::{picture, steps};
use std::collections::BTreeMap;
use std::rc::Rc;
use std::sync::LazyLock;
use tsunagu_i18n::Lang;
use tsunagu_i18n::template::fill;
use tsunagu_playground::{
    CHALLENGES, Challenge, FREE_PLAY, Prose, ScriptStep, Session, Terminal, Workspace,
};
use tsunagu_protocol::{Debrief, Entry, Input, Listing, Status, Task, Update, View};

/// The size of the transcript after which older entries are left out, and of one output. A character
/// of ASCII has size 1, and the others are roughly what they take to lay out.
const SCROLLBACK: usize = 60_000;
const LINE_SIZE: usize = 20;
const NON_ASCII_SIZE: usize = 20;
const ENTRY_SIZE: usize = 600;
const DIAGNOSIS_SIZE: usize = 10_000;
/// The length of an input in the transcript, in characters.
const ECHO_LENGTH: usize = 4_000;
/// The length of a prompt or a label, in characters.
pub(crate) const LABEL_LENGTH: usize = 200;
/// The number of files in the editor, besides those that the reader is editing.
const FILES: usize = 40;
/// The number of completions.
const COMPLETIONS: usize = 120;

/// Cuts a text to a number of characters, and marks the cut.
pub(crate) fn clip(text: &str, length: usize) -> String {
    match text.char_indices().nth(length) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text.into(),
    }
}

/// Returns [`Task::course`].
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
            unit: challenge.unit.as_ref().map(|it| it.get(lang).into()),
            difficulty: challenge.difficulty,
            lesson: challenge.lesson.clone(),
        })
        .collect()
}

pub(crate) fn task(session: &Session) -> Task {
    let (challenge, lang) = (session.challenge(), session.terminal().lang());
    let text = |it: &Prose| it.get(lang).to_owned();
    let checks = challenge.checks.iter();
    Task {
        title: clip(challenge.title.get(lang), LABEL_LENGTH / 2),
        description: text(&challenge.description),
        checks: checks
            .clone()
            .map(|it| {
                (
                    clip(it.text.get(lang), LABEL_LENGTH),
                    it.instruction.as_ref().map(text),
                )
            })
            .collect(),
        is_guided: challenge.guided,
        hints: challenge.hints.iter().map(text).collect(),
        solution: challenge.solution.iter().map(ScriptStep::input).collect(),
        debrief: challenge
            .debrief
            .as_ref()
            .map_or_else(Debrief::default, |debrief| Debrief {
                cause: text(&debrief.cause),
                trap: debrief.trap.as_ref().map(text).unwrap_or_default(),
                production: debrief.production.as_ref().map(text).unwrap_or_default(),
            }),
        files: checks
            .flat_map(|it| it.files.clone())
            .chain(session.origin().files())
            .take(FILES)
            .collect(),
        course: course(lang),
        ..Task::default()
    }
}

/// `before` is the session that the page has shown so far.
pub(crate) fn update(workspace: &Workspace, before: &Session) -> Update {
    let session = workspace.session();
    let (terminal, mut progress) = (session.terminal(), session.progress().clone());
    progress.loss = progress.loss.map(|it| clip(&it, 2 * LABEL_LENGTH));
    for reason in progress.reasons.iter_mut().flatten() {
        *reason = clip(reason, LABEL_LENGTH);
    }
    let improves_with_time = !progress.is_over() && session.improves_with_time();
    let view = View {
        picture: picture::draw(session, before),
        reasons: picture::reasons(terminal),
        improves_with_time,
        awaited_step: steps::awaited(terminal.cluster(), terminal.lang()),
        can_skip_ahead: improves_with_time || session.is_waiting() && !progress.is_over(),
        progress,
        input_count: session.entries().len(),
        entries: transcript(session),
        prompt: clip(&terminal.prompt(), LABEL_LENGTH),
        is_occupied: !terminal.is_idle(),
        edited_file: terminal.edited_file().map(Into::into),
        is_full: session.is_full(),
    };
    Update {
        view: view.into(),
        files: files(workspace),
        drafts: workspace.drafts().clone(),
        steps: session.encode().into(),
        is_change: false,
        frames: Rc::default(),
        is_rejected: false,
    }
}

fn files(workspace: &Workspace) -> BTreeMap<String, Rc<str>> {
    let edited = workspace.session().terminal().edited_file();
    let files = workspace
        .files()
        .into_iter()
        .enumerate()
        .filter(|(index, (name, _))| {
            *index < FILES && name.len() <= LABEL_LENGTH
                || Some(&**name) == edited
                || workspace.drafts().contains_key(name)
        });
    files.map(|(_, (name, text))| (name, text.into())).collect()
}

/// The last word stays, so that the common prefix is still that of all.
pub(crate) fn completions(terminal: &Terminal, line: &str) -> Rc<[String]> {
    let mut words = terminal.complete(line);
    if words.len() > COMPLETIONS {
        words.drain(COMPLETIONS - 1..words.len() - 1);
    }
    words.into()
}

fn transcript(session: &Session) -> Vec<Entry> {
    let (lang, mut entries, mut total) = (session.terminal().lang(), Vec::new(), 0);
    for (index, entry) in session.entries().iter().enumerate().rev() {
        let (prompt, output, line) = (&entry.prompt, &entry.output, entry.input.line().trim());
        if total >= SCROLLBACK || entry.is_command && line == "clear" {
            break;
        }
        let echo = match &entry.input {
            Input::Run(line) => format!("{prompt} {line}"),
            Input::Click(line) => format!("$ {line}"),
            Input::Interrupt => format!("{prompt} ^C"),
            Input::EndOfFile => format!("{prompt} ^D"),
            Input::Save(name, _) => format!("# {name} {}", Text::Edited.text(lang)),
        };
        let shown = Entry {
            index,
            echo: clip(&echo, ECHO_LENGTH),
            command: (entry.is_command && output.status == Status::Success).then(|| line.into()),
            output: tail(&output.text, lang).into(),
            status: output.status,
            question: output
                .question
                .as_ref()
                .map(|it| serde_json::json!(it).to_string().into()),
        };
        total += shown
            .echo
            .chars()
            .chain(shown.output.chars())
            .map(size)
            .sum::<usize>();
        total += if shown.question.is_some() {
            DIAGNOSIS_SIZE
        } else {
            ENTRY_SIZE
        };
        entries.push(shown);
    }
    entries.reverse();
    entries
}

fn size(character: char) -> usize {
    match character {
        '\n' => LINE_SIZE,
        ' '..='~' => 1,
        _ => NON_ASCII_SIZE,
    }
}

/// Returns the end of an output, after a line that says what is missing.
fn tail(text: &str, lang: Lang) -> String {
    let mut total = 0;
    let cut = text.char_indices().rev().find(|it| {
        total += size(it.1);
        total > SCROLLBACK
    });
    match cut {
        Some((start, _)) => format!(
            "{}\n{}",
            fill(Text::Cut.text(lang), &[("count", &start.to_string())]),
            &text[start..]
        ),
        None => text.into(),
    }
}
