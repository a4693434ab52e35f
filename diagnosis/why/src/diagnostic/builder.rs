//! Builder-style methods that fill in a [`Diagnostic`].

use super::action::Advice;
use super::plan::PlannedStep;
use super::{Diagnostic, ManualStep, NextStep, Plan, Reason, RiskKind};
use tsunagu_convert::shell::is_safe;
use tsunagu_i18n::Text;
use tsunagu_parser::Lines;

impl Diagnostic {
    /// Replaces the outlook, the sentence that states whether and when the problem resolves.
    pub(crate) fn with_outlook(mut self, outlook: Text) -> Diagnostic {
        self.outlook = Some(outlook);
        self
    }

    /// Appends a step to the causal chain.
    pub(crate) fn with_reason(mut self, message: Text) -> Diagnostic {
        self.reasons.push(Reason::new(message));
        self
    }

    /// Sets the objects that the latest reason involves.
    pub(crate) fn about(mut self, objects: &[String]) -> Diagnostic {
        if let Some(reason) = self.reasons.last_mut() {
            reason.objects = objects.to_vec();
        }
        self
    }

    /// Sets the input lines that support the latest reason.
    pub(crate) fn citing(mut self, lines: &[Lines]) -> Diagnostic {
        if let Some(reason) = self.reasons.last_mut() {
            reason.lines = lines.to_vec();
        }
        self
    }

    /// Adds a manual fix that the cluster model cannot simulate, so it has no recovery time. It
    /// must do nothing to pods, PVCs or PVs.
    ///
    /// `command` is left out unless it passes [`is_safe`].
    pub(crate) fn with_manual_fix(
        mut self,
        description: Text,
        command: Option<String>,
        data_loss: Option<Text>,
    ) -> Diagnostic {
        let advice = Advice {
            command: command.filter(|command| is_safe(command)),
            ..Advice::new(ManualStep::Other)
        };
        let plan = Plan::from_steps([PlannedStep::main(description, advice)]);
        (self.fixes.push_mut(plan)).warn_about(RiskKind::DataLoss, data_loss);
        self
    }

    /// Adds a next step, unless its command is not safe to run.
    pub(crate) fn with_next_step(mut self, command: String, topic: Text) -> Diagnostic {
        self.next_steps.extend(NextStep::new(&command, topic));
        self
    }
}
