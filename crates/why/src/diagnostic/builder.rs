//! Builder-style methods that fill in a [`Diagnostic`].

use super::{Cause, Diagnostic, Fix, NextStep, Reason};
use tsunagu_convert::shell::is_safe;
use tsunagu_convert::text::{Text, format_time_range, localized};
use tsunagu_i18n::Lang;
use tsunagu_kubectl::Lines;

impl Diagnostic {
    /// Sets the earliest and latest time, in seconds, at which the problem resolves on its own, and
    /// replaces the outlook with a sentence that states this range.
    pub(crate) fn with_recovery_time(mut self, earliest: u64, latest: u64) -> Diagnostic {
        self.recovery_secs = Some([earliest, latest]);
        let ja = format_time_range(earliest, latest, Lang::Ja);
        let en = format_time_range(earliest, latest, Lang::En);
        // Unlike a controller's timer, an operation that is in progress can still fail.
        self.outlook = if matches!(self.cause, Cause::SlowButNormal | Cause::Resize) {
            localized!(
                "通常は{ja}自動的に解消します。",
                "This usually resolves on its own {en}."
            )
        } else {
            localized!(
                "待てば{ja}自動的に解消します。",
                "This will resolve on its own {en}."
            )
        };
        self
    }

    /// Replaces the outlook, the sentence that states whether and when the problem resolves.
    pub(crate) fn with_outlook(mut self, outlook: Text) -> Diagnostic {
        self.outlook = outlook;
        self
    }

    /// Appends a step to the causal chain.
    pub(crate) fn with_reason(
        mut self,
        message: Text,
        objects: &[String],
        lines: &[Lines],
    ) -> Diagnostic {
        self.reasons.push(Reason {
            message,
            objects: objects.to_vec(),
            lines: lines.to_vec(),
        });
        self
    }

    /// Adds a manual fix that the cluster model cannot simulate, so it has no recovery time.
    ///
    /// If any of the commands fails [`is_safe`], the fix is added without commands.
    pub(crate) fn with_manual_fix(
        mut self,
        description: Text,
        commands: &[String],
        risk: Option<Text>,
    ) -> Diagnostic {
        let commands = if commands.iter().all(|command| is_safe(command)) {
            commands.into()
        } else {
            Vec::new()
        };
        self.fixes.push(Fix {
            description,
            commands,
            risk,
            manual: true,
            ..Fix::default()
        });
        self
    }

    /// Adds a next step, unless its command is not safe to run.
    pub(crate) fn with_next_step(mut self, command: String, topic: Text) -> Diagnostic {
        self.next_steps.extend(NextStep::new(&command, topic));
        self
    }
}
