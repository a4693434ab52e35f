//! Keeps the work in step with its [`Record`], which other tabs, other embeds and imports change
//! too. The storage decides where the work can be saved, and this module tells the reader.

use super::{Context, State};
use crate::saved;
use crate::storage::{Record, Storage};
use crate::text::Text;
use tsunagu_protocol::{EXAMPLE, Request};

impl State {
    pub(super) fn notify(&mut self, notice: Text) {
        let text = self.text(notice);
        self.notice = Some(match self.notice.take() {
            Some(earlier) if !earlier.contains(text) => format!("{earlier}\n{text}"),
            earlier => earlier.unwrap_or(text.into()),
        });
    }

    /// Opens the record of the target, and takes its work.
    pub(super) fn load(&mut self, cx: &Context<'_>) {
        self.record = Record::open(cx.storage, &self.target.key, self.target.number);
        self.target
            .number
            .take_if(|number| *number != self.record.key.number);
        self.work = self.record.work().cloned().unwrap_or_default();
        self.has_other_records = cx.storage.has_others(&self.record.key);
        if self.record.work().is_none() && !self.record.key.is_first() {
            self.notify(Text::Unreadable);
        }
    }

    pub(super) fn save(&mut self, cx: &Context<'_>) {
        let has_moved = !self.is_intro() && self.record.save(cx.storage, &self.work);
        if has_moved {
            (self.target.number, self.has_other_records) = (Some(self.record.key.number), true);
            self.notify(Text::Moved);
        }
        // A link that the reader has only looked at does not become their last challenge.
        if has_moved || !self.target.is_own() && !self.work.is_empty() {
            self.remember_as_last(cx);
        }
    }

    /// Returns whether [`Action::Refresh`](super::Action::Refresh) has nothing to do.
    pub(crate) fn is_fresh(&self, storage: &Storage) -> bool {
        self.is_saved && storage.flush() && !self.record.is_outdated(storage)
    }

    /// Continues with what somebody else has saved in the record. If this playground has work that
    /// the record lacks, it saves that instead, which keeps both.
    pub(super) fn refresh(&mut self, cx: &Context<'_>) {
        // A change that is under way is saved when it ends.
        let is_changing = self
            .queue
            .has(|request| matches!(request, Request::Change(_)));
        if self.is_intro() || is_changing || !self.record.is_outdated(cx.storage) {
            return;
        }
        let Some(work) = self.record.follow(cx.storage) else {
            return self.save(cx);
        };
        let earlier = std::mem::replace(&mut self.work, work);
        if !self.work.has_same_session(&earlier) || self.work.stop_at != earlier.stop_at {
            self.is_following = true;
            self.request_opening();
        }
    }

    pub(super) fn import(&mut self, file: &str, cx: &mut Context<'_>) {
        let items = match cx.storage.import(file) {
            Ok(items) => items,
            Err(error) => {
                let reason = error.to_string();
                let error = format!("{} ({reason:.200})", self.text(Text::NotExport));
                (self.error, self.notice) = (Some(error), None);
                return;
            }
        };
        (self.error, self.notice) = (None, Some(saved::import_result(self, &items)));
        self.has_other_records = cx.storage.has_others(&self.record.key);
        if self.is_intro() {
            self.choose(cx.storage.last().unwrap_or(EXAMPLE.into()).into(), cx);
        } else {
            self.refresh(cx);
        }
    }

    /// Records this challenge as the last one, which the playground opens if its URL names no
    /// challenge.
    pub(super) fn remember_as_last(&self, cx: &Context<'_>) {
        if self.can_choose() && !self.is_intro() {
            cx.storage.set_last(&self.target.fragment());
        }
    }

    /// Ticks a built-in or received challenge, unless somebody's link has solved it.
    pub(super) fn mark_if_solved(&self, cx: &Context<'_>) {
        let is_listed = self.listing().is_some() || self.target.is_shared();
        if self.view.progress.is_solved() && self.target.steps.is_empty() && is_listed {
            cx.storage.mark_solved(&self.target.key);
        }
    }
}
