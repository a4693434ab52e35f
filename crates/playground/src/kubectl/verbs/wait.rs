//! `kubectl wait`.
//!
//! Source: kubectl v1.34 `pkg/cmd/wait`.

use crate::error::{Error, Result};
use crate::json::{JsonExt, plain};
use crate::kubectl::Kubectl;
use crate::kubectl::args::Targets;
use crate::kubectl::waiting::TIMED_OUT;
use crate::objects::ResourceExt;
use crate::store::Object;
use crate::template::jsonpath;
use tsunagu_model::time::Millis;

impl Kubectl<'_, '_> {
    /// Waits for one object after the other, each with the whole timeout. `condition` is the
    /// argument of `--for`.
    pub(super) fn wait(
        &mut self,
        mut targets: Targets,
        condition: &str,
        timeout: Millis,
    ) -> Result {
        // For this verb, a timeout of zero checks once.
        let timeout = Some(timeout.max(Millis(1)));
        match condition {
            "create" => self.wait_for_creation(&targets, timeout)?,
            "delete" => targets.ignore_not_found = true,
            _ => {}
        }

        self.for_each(&targets, |kubectl, object| {
            let key = &object.key;
            let is_done = |kubectl: &mut Self| match condition {
                "delete" => Ok(kubectl.is_gone(object)),
                _ => is_met(&kubectl.cluster.get(key)?, condition),
            };
            if !kubectl.try_wait_until(timeout, is_done)? {
                let plural = &key.kind.info().names[0];
                return Err(Error::client(format!(
                    "{TIMED_OUT} on {plural}/{}",
                    key.name
                )));
            }
            kubectl.print(format!("{key} condition met"));
            Ok(())
        })
    }

    /// Waits until each named object exists, or one that the selector matches.
    fn wait_for_creation(&mut self, targets: &Targets, timeout: Option<Millis>) -> Result {
        let scope = self.scope(targets)?;
        let expected = scope.keys.len().max(1);
        let quiet = Targets {
            ignore_not_found: true,
            ..targets.clone()
        };
        self.wait_until(timeout, |kubectl| {
            Ok(kubectl.select_in(&quiet, &scope)?.len() >= expected)
        })
    }
}

/// Evaluates `create`, `condition=TYPE[=STATUS]` or `jsonpath=PATH[=VALUE]` for an existing object.
fn is_met(object: &Object, condition: &str) -> Result<bool> {
    match condition.split_once('=').unwrap_or((condition, "")) {
        ("create", "") => Ok(true),
        ("condition", test) => {
            let (name, expected) = test.split_once('=').unwrap_or((test, "true"));
            let status = object.condition(name).text("/status");
            Ok(status.eq_ignore_ascii_case(expected))
        }
        ("jsonpath", test) => match test.rsplit_once('=') {
            // A `=` before a closing bracket is part of a filter in the path.
            Some((path, expected)) if !expected.contains(['}', ']']) => {
                let found = jsonpath::select(object, path)?;
                Ok(found.iter().any(|actual| plain(actual) == expected))
            }
            _ => Ok(!jsonpath::select(object, test)?.is_empty()),
        },
        _ => Err(Error::client(format!(
            "unrecognized condition: \"{condition}\""
        ))),
    }
}
