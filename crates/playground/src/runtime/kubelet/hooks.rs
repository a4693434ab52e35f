//! Runs the `postStart` and `preStop` hooks of a container.
//!
//! Source: Kubernetes v1.34 `pkg/kubelet/lifecycle/handlers.go`.
//!
//! Not modeled: the actions `httpGet` and `sleep`.

use super::PodSync;
use crate::json::JsonExt;
use serde_json::Value;
use tsunagu_shell::ProcessGroup;

impl PodSync<'_> {
    /// Runs the command of a hook until it blocks. A null `hook` does nothing.
    pub(super) fn run_hook(&mut self, index: usize, hook: &Value) {
        let command: Vec<&str> = exec_command(hook).collect();
        if command.is_empty() {
            return;
        }
        let place = self.place(index);
        let group = ProcessGroup::new(&command, self.runtime.environment(place));
        let process = self.runtime.start(place, group, false, self.world.now());
        self.container_mut(index).hook = Some(process);
        self.runtime.run(self.store, self.world, process);
    }

    pub(super) fn has_hook_failed(&self, index: usize) -> bool {
        let exit_code = self.hook(index).and_then(ProcessGroup::exit_code);
        exit_code.is_some_and(|code| code != 0)
    }

    /// Returns whether a hook is still running. One that is not simulated counts as finished.
    pub(super) fn is_in_hook(&self, index: usize) -> bool {
        self.hook(index)
            .is_some_and(|hook| hook.exit_code().is_none() && hook.abort().is_none())
    }

    fn hook(&self, index: usize) -> Option<&ProcessGroup> {
        Some(&self.runtime.process(self.container(index).hook?)?.group)
    }
}

/// Returns the words of the `exec` action of a hook or a probe.
pub(super) fn exec_command(handler: &Value) -> impl Iterator<Item = &str> {
    let words = handler.items("/exec/command").iter();
    words.map(|word| word.text(""))
}
