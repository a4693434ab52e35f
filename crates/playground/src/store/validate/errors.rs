//! The list of what is wrong with an object. The other modules add their checks to it as methods.
//!
//! Source: Kubernetes v1.34 `apimachinery/pkg/util/validation/field`.

use crate::error::Result;
use crate::store::Key;
use serde_json::Value;
use std::fmt::Display;

/// The number of errors that are reported for one object.
const MAX_ERRORS: usize = 30;

/// What is wrong with an object. A path in it has the form `spec.containers[0].name`.
#[derive(Default)]
pub(super) struct Errors {
    /// The error messages, each in the form `PATH: REASON`.
    pub(super) messages: Vec<String>,
    /// The path of a field that is not simulated.
    pub(super) refused: Option<String>,
}

impl Errors {
    /// Adds an error, unless the list already has the same error, or a `Required value` error for
    /// the same field.
    pub(super) fn add(&mut self, path: &str, reason: impl Display) {
        let message = format!("{path}: {reason}");
        let missing = format!("{path}: Required value");
        let makes_redundant =
            |earlier: &String| *earlier == message || earlier.starts_with(&missing);
        if self.messages.len() < MAX_ERRORS && !self.messages.iter().any(makes_redundant) {
            self.messages.push(message);
        }
    }

    /// Adds an error that quotes the value of the field.
    pub(super) fn invalid(&mut self, path: &str, value: &Value, detail: impl Display) {
        self.add(path, format!("Invalid value: {value}: {detail}"));
    }

    /// Fails as not simulated if a field is `refused`. Otherwise fails if there are error messages,
    /// and lists them as kubectl does.
    pub(super) fn into_result(self, key: &Key) -> Result {
        if let Some(field) = self.refused {
            return Err(key.not_simulated(&field));
        }
        match &self.messages[..] {
            [] => Ok(()),
            [message] => Err(key.invalid(message)),
            messages => Err(key.invalid(format!("\n* {}", messages.join("\n* ")))),
        }
    }
}
