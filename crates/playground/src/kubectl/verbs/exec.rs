//! `kubectl exec`.
//!
//! Source: kubectl v1.34 `pkg/cmd/exec`.
//!
//! Not modeled: the error for a command without `--`. Older tutorials leave that out, so it only
//! gets a note.

use crate::error::Result;
use crate::kubectl::args::Exec;
use crate::kubectl::containers::ContainerChoice;
use crate::kubectl::{Connection, Kubectl};
use tsunagu_i18n::localized;

impl Kubectl<'_, '_> {
    pub(super) fn exec(&mut self, args: &Exec) -> Result {
        if !self.call.arguments.iter().any(|word| word == "--") {
            self.note(&localized!(
                "現在の kubectl では、コマンドの前に -- が必要だ。",
                "Current versions of kubectl need -- before the command."
            ));
        }
        let choice = match args.container.as_deref() {
            None if args.streams.quiet => ContainerChoice::QuietDefault,
            name => ContainerChoice::from_flag(name),
        };
        let place = self.enter(&args.pod, choice)?;

        let connection = Connection {
            sends_input: args.streams.stdin,
            lacks_tty: !args.streams.tty,
            ..Connection::default()
        };
        self.connect(place, &args.words, connection)
    }
}
