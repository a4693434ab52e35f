//! Names the records in the storage for the reader, and finds the links that open them.

use crate::state::State;
use crate::storage::Key;
use crate::storage::transfer::{Fate, Imported};
use crate::target::{LINKED, OWN, PREVIEW};
use crate::text::Text;
use crate::work::Work;
use std::collections::BTreeSet;
use tsunagu_i18n::template::fill;
use tsunagu_protocol::Permalink;

/// The number of names in each line of an import's result.
const NAMES: usize = 30;
/// The length of a name, in characters. An imported file can have any key and any title.
const NAME_LENGTH: usize = 100;

/// Returns the name of a record. `work` is `None` if it cannot be read.
pub(crate) fn title(state: &State, key: &Key, work: Option<&Work>) -> String {
    let name = key.name.strip_prefix(OWN);
    let received = work.and_then(|work| work.received.as_ref());
    let link = received.map(|received| Permalink::parse(&received.link));
    let start = name.or(link.map(|link| link.start));
    let listing = state.task.course.iter().find(|it| Some(&*it.name) == start);
    let written = work.and_then(|work| work.source.as_ref());
    let stored = (written.map(|it| &it.title)).or(received.map(|it| &it.title));
    let title = match listing
        .map(|it| &it.title)
        .or(stored.filter(|it| !it.is_empty()))
    {
        Some(title) => title,
        None if key.name == state.target.key => &state.task.title,
        None if key.name.starts_with(LINKED) => state.text(Text::LinkedWork),
        None if name.is_some_and(|name| name.starts_with(PREVIEW)) => {
            state.text(Text::OwnChallenge)
        }
        None if name.is_some_and(is_figure) => state.text(Text::FigureWork),
        None if work.is_some() => state.text(Text::EmbeddedWork),
        None => &key.name,
    };
    let mut title: String = title.chars().take(NAME_LENGTH).collect();
    if link.is_some_and(|link| !link.steps.is_empty()) {
        title += state.text(Text::FromLinkMark);
    }
    numbered(title, key)
}

/// Adds the number of a record to the title of its challenge, unless it is the first.
pub(crate) fn numbered(title: String, key: &Key) -> String {
    match key.is_first() {
        true => title,
        false => format!("{title} ({})", key.number),
    }
}

/// Returns the link or the name that opens the challenge of a record, if this playground has one.
pub(crate) fn code<'a>(state: &'a State, key: &'a Key, work: &'a Work) -> Option<&'a str> {
    if key.name == state.target.key {
        return Some(&state.target.code);
    }
    let is_known = |name: &&str| {
        work.source.is_some()
            || is_figure(name)
            || state.task.course.iter().any(|it| it.name == *name)
    };
    let own = key.name.strip_prefix(OWN).filter(is_known);
    own.or(work.received.as_ref().map(|received| &*received.link))
}

/// Returns whether this is the name of a challenge that continues a figure, which is that figure's
/// permalink.
fn is_figure(name: &str) -> bool {
    name.contains('.')
}

/// Returns the result of an import, with one line for each [`Fate`] that occurs.
pub(crate) fn import_result(state: &State, items: &[Imported]) -> String {
    let lines = [
        (Fate::NotSaved, Text::ImportNotSaved),
        (Fate::Unreadable, Text::ImportUnreadable),
        (Fate::Added, Text::ImportAdded),
    ];
    let line = |(fate, text)| {
        let items = Vec::from_iter(items.iter().filter(|item| item.fate == fate));
        // The mark of a solved challenge is named only if it has come without work.
        let with_work = BTreeSet::from_iter(
            items
                .iter()
                .filter(|it| it.work.is_some())
                .map(|it| &it.key.name),
        );
        let named = items
            .iter()
            .filter(|it| it.work.is_some() || !with_work.contains(&it.key.name));
        let mut names = Vec::from_iter(named.map(|it| title(state, &it.key, it.work.as_ref())));
        if names.len() > NAMES {
            let count = names.drain(NAMES..).count().to_string();
            names.push(fill(state.text(Text::More), &[("count", &count)]));
        }
        let names = Some(names.join(state.text(Text::Separator))).filter(|it| !it.is_empty())?;
        Some(format!("{}{names}", state.text(text)))
    };
    match Vec::from_iter(lines.into_iter().filter_map(line)) {
        lines if lines.is_empty() => state.text(Text::ImportNothing).into(),
        lines => lines.join("\n"),
    }
}
