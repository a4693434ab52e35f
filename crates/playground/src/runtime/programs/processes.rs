//! `ps`, `pkill` and `killall`, for the command of a container, which is its PID 1.
//!
//! Not modeled:
//! - Any other process, and so all those of a node.
//! - Options, including the choice of a signal.

use super::unsupported;
use crate::runtime::{Container, Host, Place};
use tsunagu_i18n::localized;
use tsunagu_shell::{Call, Result, STDERR, Stop};

/// Lists PID 1 in the format of BusyBox.
pub(super) fn ps(host: &Host<'_>, call: &mut Call<'_>) -> Result {
    let container = host.container().ok_or_else(|| Stop::unsupported("ps"))?;

    // The entry point of a database may have switched to another user.
    let uid = match &container.server {
        Some(server) => server.environment().user.uid,
        None => container.environment.user.uid,
    };
    let user = match uid {
        0 => "root".into(),
        _ => uid.to_string(),
    };
    call.print(format!(
        "PID   USER     TIME  COMMAND\n    1 {user:9} 0:00 {}",
        container.command.join(" ")
    ));

    let note = localized!(
        "[コンテナのコマンドだけを表示する。]\n",
        "[Only the container's own command is listed.]\n"
    );
    call.write(STDERR, note.get(host.runtime.lang));
    Ok(())
}

/// Sends PID 1 its stop signal. The shell turns `kill 1` into `pkill 1`.
pub(super) fn kill(host: &mut Host<'_>, call: &Call<'_>) -> Result {
    match (host.place, host.container(), call.arguments) {
        (Place::Container(pod, _), Some(container), [name]) if names_command(name, container) => {
            host.runtime.terminate(host.world, host.place);
            host.runtime.mark_dirty(pod);
            Ok(())
        }
        _ => Err(unsupported(call)),
    }
}

/// Returns whether `name` is the PID of a container's command, or its program without a directory.
fn names_command(name: &str, container: &Container) -> bool {
    let path = container.command.first();
    name == "1" || path.is_some_and(|path| path.rsplit('/').next() == Some(name))
}
