//! Tracks which cluster the commands in the input were run against, so that suggested commands can
//! target the same one.

use super::command::KubectlArgs;
use crate::observed::{ClusterAmbiguity, ObservedState};
use crate::syntax::prompt::{command_prefix, is_shell_command, split_words};
use std::collections::HashMap;

/// The characters that show that a word was not passed to kubectl as written.
const SHELL_SYNTAX: [char; 6] = ['$', '`', '*', ';', '&', '<'];

/// A kubeconfig and a context in it, as written in the input. `None` stands for the default.
#[derive(Clone, Default, PartialEq)]
struct Selection {
    kubeconfig: Option<String>,
    context: Option<String>,
}

/// The state of the user's shell that determines which cluster kubectl connects to.
#[derive(Default)]
pub(super) struct ClusterTracker {
    /// The exported value of `KUBECONFIG`.
    exported: Option<String>,
    /// The context that `kubectl config use-context` has set in each kubeconfig.
    current_contexts: HashMap<Option<String>, String>,
    /// The selection that produced the latest output.
    latest: Option<Selection>,
    ambiguity: Option<ClusterAmbiguity>,
}

impl ClusterTracker {
    /// Records that the input has output. Unless a command preceded it, it is attributed to the
    /// current selection of the shell.
    pub(super) fn record_output(&mut self) {
        if self.latest.is_none() {
            self.latest = Some(self.select(None, None));
        }
    }

    /// Reads a line that runs kubectl with `args`.
    pub(super) fn read_kubectl(&mut self, line: &str, args: &KubectlArgs) {
        let prefix = command_prefix(line);
        // As in a shell, the last assignment wins.
        let variable = prefix.iter().rev().find_map(|word| assigned_path(word));
        let kubeconfig = args.kubeconfig.as_deref().or(variable);
        let selection = self.select(kubeconfig, args.context.as_deref());

        let uses_root_kubeconfig = kubeconfig.is_none() && prefix.contains(&"sudo".into());
        let has_several_commands = line.matches("kubectl ").count() > 1;
        if args.may_override_cluster
            || uses_root_kubeconfig
            || (has_several_commands && mentions_selection(line))
        {
            self.ambiguity.get_or_insert(ClusterAmbiguity::Unrepeatable);
        }

        if args.verb != "config" {
            self.switch_to(&selection);
            self.latest = Some(selection);
        } else if !args.name.is_empty() {
            self.switch_to(&self.select(kubeconfig, Some(&args.name)));
            self.current_contexts
                .insert(selection.kubeconfig, args.name.clone());
        }
    }

    /// Reads a line that runs any other command.
    pub(super) fn read_shell_command(&mut self, line: &str) {
        let words = split_words(line);
        let words: Vec<&str> = words.iter().map(String::as_str).collect();
        self.exported = match words[..] {
            [.., "export", word] if let Some(path) = assigned_path(word) => Some(path.into()),
            [.., "unset", "KUBECONFIG"] => None,
            _ => {
                if mentions_selection(line) {
                    self.ambiguity.get_or_insert(ClusterAmbiguity::Unrepeatable);
                }
                return;
            }
        };
        self.switch_to(&self.select(None, None));
    }

    /// Checks whether a line selects a cluster although it is not recognized as a command, for
    /// example because of an unusual prompt. Indented lines are skipped, because they may be part
    /// of a script in a manifest.
    pub(super) fn check_unrecognized(&mut self, line: &str) {
        if !line.starts_with(' ') && mentions_selection(line) && !is_shell_command(line) {
            self.ambiguity.get_or_insert(ClusterAmbiguity::Unrepeatable);
        }
    }

    /// Stores the latest selection in `observed`, without the parts that an option cannot repeat.
    pub(super) fn finish(mut self, observed: &mut ObservedState) {
        let latest = self.latest.take();
        let latest = latest.unwrap_or_else(|| self.select(None, None));
        observed.kubeconfig = latest.kubeconfig.as_deref().and_then(literal_path);
        observed.context = latest.context.clone().filter(|name| is_literal(name));

        let is_incomplete = observed.kubeconfig.is_some() != latest.kubeconfig.is_some()
            || observed.context != latest.context;
        observed.cluster_ambiguity = self
            .ambiguity
            .or(is_incomplete.then_some(ClusterAmbiguity::Unrepeatable));
    }

    /// Returns the selection of a command with these options, in the current state of the shell.
    fn select(&self, kubeconfig: Option<&str>, context: Option<&str>) -> Selection {
        let kubeconfig = kubeconfig.or(self.exported.as_deref()).map(String::from);
        let current = self.current_contexts.get(&kubeconfig).map(String::as_str);
        Selection {
            context: context.or(current).map(String::from),
            kubeconfig,
        }
    }

    /// Marks the input as mixed if it has output from a selection other than `next`.
    fn switch_to(&mut self, next: &Selection) {
        if self.latest.as_ref().is_some_and(|latest| latest != next) {
            self.ambiguity = Some(ClusterAmbiguity::Mixed);
        }
    }
}

/// Returns the value of a word that assigns to `KUBECONFIG`.
fn assigned_path(word: &str) -> Option<&str> {
    word.strip_prefix("KUBECONFIG=")
}

/// Returns whether a line appears to select a kubeconfig or a context.
fn mentions_selection(line: &str) -> bool {
    let has_any = |fragments: &[&str]| fragments.iter().any(|fragment| line.contains(fragment));
    has_any(&["KUBECONFIG=", "kubectx "])
        || (line.contains("kubectl ") && has_any(&["--kubeconfig", "--context", "use-context"]))
}

fn is_literal(word: &str) -> bool {
    !word.is_empty() && !word.contains(SHELL_SYNTAX)
}

/// Returns a path with `~/` for the home directory, or `None` if it depends on the shell in any
/// other way or is a list of paths, which `--kubeconfig` does not accept.
fn literal_path(path: &str) -> Option<String> {
    let homes = ["$HOME/", "${HOME}/"];
    let path = match homes.iter().find_map(|home| path.strip_prefix(home)) {
        Some(relative) => format!("~/{relative}"),
        None => path.into(),
    };
    (is_literal(&path) && !path.contains(':')).then_some(path)
}
