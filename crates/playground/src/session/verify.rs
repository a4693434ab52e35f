//! Tries a challenge for its author, with the inputs that a reader would type.

use super::{Entry, Session};
use crate::challenge::run_script;
use tsunagu_i18n::{Text, localized};

impl Session {
    /// Runs the solution and the mistake on copies of a new session.
    ///
    /// # Errors
    /// Describes the first problem: the start already reaches the goal, the solution fails or does
    /// not reach it, or the mistake loses no data.
    pub fn verify(&self) -> Result<(), Text> {
        self.verify_start()?;

        let solved = self.play(&self.challenge.solution);
        solved.verify_commands()?;
        solved.verify_goal()?;

        self.verify_mistake()
    }

    /// Fails unless there is something to solve, and a solution to try.
    fn verify_start(&self) -> Result<(), Text> {
        if self.progress().is_solved() {
            return Err(localized!(
                "最初からすべてのチェックに合格している。setup で何かを壊すか、checks を変えよう。",
                "Every check already passes at the start. Break something in setup, or change the checks."
            ));
        }
        if self.challenge.checks.is_empty() {
            return Err(localized!(
                "checks がない。",
                "The challenge has no checks."
            ));
        }
        if self.challenge.solution.is_empty() {
            return Err(localized!(
                "一度解いて、解答を記録しよう。",
                "Solve it once here, to record its solution."
            ));
        }
        Ok(())
    }

    /// Fails if a command of the solution, which this session has played, has failed unexpectedly.
    fn verify_commands(&self) -> Result<(), Text> {
        for (step, entry) in self.challenge.solution.iter().zip(self.entries()) {
            if !step.allows(entry.output.status) && !self.is_asked_for(entry) {
                let (line, output) = (entry.input.line(), &entry.output.text);
                return Err(localized!(
                    "solution のコマンドが失敗する。\n$ {line}\n{output}",
                    "A command of the solution fails.\n$ {line}\n{output}"
                ));
            }
        }
        Ok(())
    }

    /// Returns whether an entry shows what its step of a guided challenge wants the reader to see,
    /// which may be an error.
    fn is_asked_for(&self, entry: &Entry) -> bool {
        let step = self.challenge.checks.get(entry.steps_done);
        step.is_some_and(|step| !step.seen.is_empty() && step.is_seen_in(&entry.transcript()))
    }

    /// Fails unless this session, which has played the solution, is solved.
    fn verify_goal(&self) -> Result<(), Text> {
        let progress = self.progress();
        if let Some(loss) = &progress.loss {
            return Err(localized!(
                "solution でデータが失われる。{loss}",
                "The solution loses data. {loss}"
            ));
        }
        if let Some(check) = self.challenge.checks.get(progress.completed_steps()) {
            let text = check.text.get(self.terminal.lang());
            let output = run_script(&check.command, &self.terminal).text;
            return Err(localized!(
                "solution の後も、このチェックに合格しない: {text}\n{output}",
                "After the solution, this check still fails: {text}\n{output}"
            ));
        }
        if let Some(trap) = &progress.trap {
            return Err(localized!(
                "solution が traps に該当する。{trap}",
                "The solution triggers one of the traps. {trap}"
            ));
        }
        Ok(())
    }

    /// Fails if there is a mistake, and it loses no data.
    fn verify_mistake(&self) -> Result<(), Text> {
        let mistake = &self.challenge.mistake;
        if !mistake.is_empty() && self.play(mistake).progress().loss.is_none() {
            return Err(localized!(
                "mistake を実行しても、data のファイルが失われない。",
                "The mistake loses none of the files listed in data."
            ));
        }
        Ok(())
    }
}
