//! `kubectl events`, which prints the table of `kubectl get events` here.
//!
//! Source: kubectl v1.34 `pkg/cmd/events`.

use crate::error::{Error, Result};
use crate::json::JsonExt;
use crate::kubectl::Kubectl;
use crate::kubectl::args::{Get, Targets};
use crate::store::Kind;
use tsunagu_shell::STDOUT;

impl Kubectl<'_, '_> {
    /// Lists events, oldest first. `subject` is the `TYPE/NAME` of `--for`, and empty `types` stand
    /// for all.
    pub(super) fn events(
        &mut self,
        subject: Option<&str>,
        types: &[String],
        all_namespaces: bool,
    ) -> Result {
        let mut targets = Targets {
            operands: vec!["events".into()],
            all: true,
            all_namespaces,
            ..Targets::default()
        };
        if let Some(subject) = subject {
            targets.field_selector = field_selector(subject)?;
        }

        let mut events = self.select(&targets)?;
        if !types.is_empty() {
            let is_wanted = |own: &str| types.iter().any(|wanted| wanted.eq_ignore_ascii_case(own));
            events.retain(|event| is_wanted(event.text("/type")));
        }
        if events.is_empty() {
            self.warn_empty("events", !all_namespaces);
            return Ok(());
        }

        let args = Get {
            targets,
            ..Get::default()
        };
        let text = self.format_tables(&self.seen_now(events), &args, &[Kind::EVENT])?;
        self.call.write(STDOUT, text);
        Ok(())
    }
}

/// Returns the tests that select the events about `TYPE/NAME`.
fn field_selector(subject: &str) -> Result<Vec<String>> {
    let Some((kind, name)) = subject.split_once('/') else {
        return Err(Error::client("--for must be in resource/name form"));
    };
    Ok(vec![
        format!("involvedObject.kind={}", Kind::parse(kind)?.name()),
        format!("involvedObject.name={name}"),
    ])
}
