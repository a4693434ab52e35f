//! Tries a challenge for its author, with the inputs that a reader would type.

use super::{Entry, Session};
use crate::ScriptStep;
use crate::challenge::run_script;
use tsunagu_i18n::{Text, localized};

impl Session {
    /// Runs the solution and the mistake on copies of a new session.
    ///
    /// # Errors
    /// Describes the first problem: the start already reaches the goal, the solution fails or does
    /// not reach it, or the mistake loses no data.
    pub fn verify(&self) -> Result<(), Text> {
        let challenge = self.challenge();
        if self.progress().is_solved() {
            return Err(localized!(
                "最初からすべてのチェックに合格している。setup で何かを壊すか、checks を変えよう。",
                "Every check already passes at the start. Break something in setup, or change the checks."
            ));
        }
        if challenge.checks.is_empty() {
            return Err(localized!("checks がない。", "It has no checks."));
        }
        if challenge.solution.is_empty() {
            return Err(localized!(
                "一度解いて、解答を記録しよう。",
                "Solve it once here, to record its solution."
            ));
        }
        let end = self.play(&challenge.solution);
        let mut results = challenge.solution.iter().zip(end.entries());
        // A step may ask for a command that fails.
        let is_expected = |step: &ScriptStep, entry: &Entry| {
            step.allows(entry.output.status)
                || challenge
                    .checks
                    .get(entry.steps_done)
                    .is_some_and(|it| !it.seen.is_empty() && it.is_seen_in(&entry.transcript()))
        };
        if let Some((_, entry)) = results.find(|it| !is_expected(it.0, it.1)) {
            let (line, output) = (entry.input.line(), &entry.output.text);
            return Err(localized!(
                "solution のコマンドが失敗する。\n$ {line}\n{output}",
                "A command of the solution fails.\n$ {line}\n{output}"
            ));
        }
        if let Some(loss) = &end.progress().loss {
            return Err(localized!(
                "solution でデータが失われる。{loss}",
                "The solution loses data. {loss}"
            ));
        }
        if let Some(check) = challenge.checks.get(end.progress().leading()) {
            let text = check.text.get(end.terminal.lang());
            let output = run_script(&check.command, &end.terminal).text;
            return Err(localized!(
                "solution の後も、このチェックに合格しない: {text}\n{output}",
                "After the solution, this check still fails: {text}\n{output}"
            ));
        }
        if let Some(trap) = &end.progress().trap {
            return Err(localized!(
                "solution が traps に該当する。{trap}",
                "The solution is one of the traps. {trap}"
            ));
        }
        if !challenge.mistake.is_empty() && self.play(&challenge.mistake).progress().loss.is_none()
        {
            return Err(localized!(
                "mistake を実行しても、data のファイルが失われない。",
                "The mistake loses no file of data."
            ));
        }
        Ok(())
    }
}
