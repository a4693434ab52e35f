//! `ps`, `pkill` and `killall`.

use crate::runtime::{Host, Place};
use tsunagu_i18n::localized;
use tsunagu_shell::{Call, Result, STDERR, Stop};

impl Host<'_> {
    /// Shows only the command of a container.
    pub(super) fn ps(&mut self, call: &mut Call<'_>) -> Result {
        let container = self
            .runtime
            .container(self.place)
            .ok_or_else(|| Stop::unsupported("ps"))?;
        let server = container.server.as_ref().map(|it| it.environment());
        let user = Some(server.as_ref().unwrap_or(&container.environment).user.uid)
            .filter(|it| *it != 0)
            .map_or("root".into(), |it| it.to_string());
        call.print(format!(
            "PID   USER     TIME  COMMAND\n    1 {user:9} 0:00 {}",
            container.command.join(" ")
        ));
        let note = localized!(
            "[コンテナのコマンドだけを表示する。]\n",
            "[Only the container's own command is listed.]\n"
        );
        call.write(STDERR, note.get(self.runtime.lang));
        Ok(())
    }

    /// Signals the command of a container.
    pub(super) fn kill(&mut self, call: &mut Call<'_>) -> Result {
        let unsupported =
            || Stop::unsupported(format!("{} {}", call.name, call.arguments.join(" ")));
        let container = self.runtime.container(self.place).ok_or_else(unsupported)?;
        let program = container
            .command
            .first()
            .and_then(|it| it.rsplit('/').next());
        if !matches!(call.arguments, [name] if name == "1" || Some(name.as_str()) == program) {
            return Err(unsupported());
        }
        self.runtime.terminate(self.world, self.place);
        if let Place::Container(pod, _) = self.place {
            self.runtime.mark_dirty(pod);
        }
        Ok(())
    }
}
