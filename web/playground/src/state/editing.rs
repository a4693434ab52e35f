//! The texts in the editor: what the reader types, and what a button puts in its place.

use super::{Context, Field, SOURCE, State};
use std::rc::Rc;
use tsunagu_protocol::{Draft, Request, challenge_file};

/// A text that a button has put in the editor, and the draft that it has replaced.
#[derive(Clone)]
pub(super) struct Replacement {
    text: Rc<str>,
    typed: Rc<str>,
}

impl State {
    pub(super) fn edit(&mut self, name: &str, text: &str, cx: &mut Context<'_>) {
        match &mut self.work.source {
            Some(source) if name == SOURCE => source.edited = text.into(),
            _ => {
                self.work.drafts.insert(name.into(), Draft::new(text));
                self.files.insert(name.into(), text.into());
                self.queue.push(Request::Edit {
                    name: name.into(),
                    text: text.into(),
                });
            }
        }
        self.screen.panel = None;
        self.save(cx);
    }

    /// A text does not change the cluster, so the steps so far stay valid.
    pub(super) fn describe(&mut self, path: &[&str], text: &str, cx: &mut Context<'_>) {
        if let Some(source) = &mut self.work.source {
            for file in [&mut source.edited, &mut source.previewed] {
                if let Some(changed) =
                    challenge_file::set_text(file, path, self.props.lang.tag(), text)
                {
                    *file = changed.into();
                }
            }
        }
        self.screen.panel = None;
        self.save(cx);
    }

    pub(super) fn replace(&mut self, name: String, text: &str, cx: &mut Context<'_>) {
        if let Some(typed) = self.replaced_text(&name).or(self.draft(&name)).cloned() {
            let text = text.into();
            (self.screen.replacements).insert(name.clone(), Replacement { text, typed });
        }
        self.edit(&name, text, cx);
        self.show_file(name);
        self.screen.focus = Some(Field::Editor);
    }

    /// Returns the text of a file in the editor, which may be the author's challenge.
    pub(crate) fn file(&self, name: &str) -> Option<&Rc<str>> {
        self.source_text(name).or(self.files.get(name))
    }

    fn source_text(&self, name: &str) -> Option<&Rc<str>> {
        let source = self.work.source.as_ref().filter(|_| name == SOURCE);
        source.map(|source| &source.edited)
    }

    /// Returns the editor's last text of a file, even if a command has since overwritten or removed
    /// the file. A file that was never edited has its own text.
    fn draft(&self, name: &str) -> Option<&Rc<str>> {
        let draft = self.work.drafts.get(name).map(|draft| &draft.text);
        self.source_text(name).or(draft).or(self.files.get(name))
    }

    /// Returns the draft that a button has replaced, for as long as the button's text is the draft.
    pub(crate) fn replaced_text(&self, name: &str) -> Option<&Rc<str>> {
        let Replacement { text, typed } = self.screen.replacements.get(name)?;
        (text != typed && self.draft(name) == Some(text)).then_some(typed)
    }
}
