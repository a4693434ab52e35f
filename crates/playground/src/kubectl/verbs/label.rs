//! `kubectl label` and `kubectl annotate`.
//!
//! Source: kubectl v1.34 `pkg/cmd/label` and `pkg/cmd/annotate`.

use crate::error::{Error, Result};
use crate::json::JsonExt;
use crate::kubectl::Kubectl;
use crate::kubectl::args::Changes;
use crate::kubectl::send::UpdateWords;
use crate::objects::meta;
use serde_json::Value;

impl Kubectl<'_, '_> {
    pub(super) fn label(&mut self, mut args: Changes) -> Result {
        let changes = args.targets.take_changes()?;
        let sets_any = changes.iter().any(|change| change.contains('='));
        let words = UpdateWords {
            changed: if sets_any { "labeled" } else { "unlabeled" },
            unchanged: "not labeled",
        };
        self.change_metadata(meta::LABELS, &changes, &args, words)
    }

    pub(super) fn annotate(&mut self, mut args: Changes) -> Result {
        let changes = args.targets.take_changes()?;
        let words = UpdateWords::always("annotated");
        self.change_metadata(meta::ANNOTATIONS, &changes, &args, words)
    }

    /// Changes the mapping at the pointer `mapping` in each selected object.
    fn change_metadata(
        &mut self,
        mapping: &str,
        changes: &[String],
        args: &Changes,
        words: UpdateWords,
    ) -> Result {
        self.for_each(&args.targets, |kubectl, object| {
            let mut manifest = Value::clone(object);
            for change in changes {
                let (name, new) = parse_change(change)?;
                let pointer = format!("{mapping}/{}", name.replace('/', "~1"));
                if let Some(old) = manifest.at(&pointer).as_str()
                    && new.is_some_and(|new| new != old)
                    && !args.overwrite
                {
                    return Err(Error::client(format!(
                        "'{name}' already has a value ({old}), and --overwrite is false"
                    )));
                }
                manifest.set(&pointer, new);
            }
            kubectl.update_and_report(&object.key, manifest, &args.sending, words)
        })
    }
}

/// Splits `KEY=VALUE`, or `KEY-`, which has no value.
pub(super) fn parse_change(change: &str) -> Result<(&str, Option<&str>)> {
    if let Some((name, new)) = change.split_once('=') {
        Ok((name, Some(new)))
    } else if let Some(name) = change.strip_suffix('-') {
        Ok((name, None))
    } else {
        Err(Error::client(format!("invalid format: {change}")))
    }
}
