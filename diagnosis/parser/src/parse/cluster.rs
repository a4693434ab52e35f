//! Determines which cluster the output in the input came from, so that suggested commands can
//! target the same one.
//!
//! Only what is written on a kubectl command line is repeated. The state of the user's shell is not
//! tracked, because any alias or tool can change it, and repeating an outdated context would
//! redirect a destructive command to the wrong cluster.

use super::command::KubectlArgs;
use crate::observed::{ClusterAmbiguity, ObservedState};
use crate::syntax::prompt::{command, command_prefix};

/// The characters that show that a word was not passed to kubectl as written.
const SHELL_SYNTAX: [char; 10] = ['$', '`', '*', ';', '&', '<', '>', '%', '\'', '"'];

/// Fragments of the commands that select a cluster in another way, and of their output.
const SWITCHES: [&str; 11] = [
    "--kube-context",
    "HELM_KUBECONTEXT",
    "export KUBECONFIG",
    "config use-context",
    "config use ",
    "kubectl ctx",
    "kubectx",
    "Switched to context",
    "eks update-kubeconfig",
    " get-credentials ",
    "oc login",
];

/// A kubeconfig and a context in it, as written on a command line. `None` stands for the default.
#[derive(Clone, Default, PartialEq)]
struct Selection {
    kubeconfig: Option<String>,
    context: Option<String>,
}

/// Attributes each piece of output to the cluster that the command before it selected.
#[derive(Default)]
pub(super) struct ClusterTracker {
    /// The selection of the latest kubectl command.
    current: Selection,
    /// Whether the latest command does not query a cluster, such as `cat` or `kubectl config view`.
    is_local_command: bool,
    /// The line number and the selection of the first output from a cluster.
    first_output: Option<(u32, Selection)>,
    ambiguity: Option<ClusterAmbiguity>,
}

impl ClusterTracker {
    /// Records that the latest command printed objects, events or logs, starting at `line_number`.
    pub(super) fn record_output(&mut self, line_number: u32) {
        if self.is_local_command {
            return;
        }
        let (_, first) = self
            .first_output
            .get_or_insert_with(|| (line_number, self.current.clone()));
        if *first != self.current {
            self.ambiguity = Some(ClusterAmbiguity::Mixed);
        }
    }

    /// Reads a line that runs kubectl with `args`.
    pub(super) fn read_kubectl(&mut self, line: &str, args: &KubectlArgs) {
        self.is_local_command = args.verb == "config";
        if self.is_local_command {
            return;
        }
        let prefix = command_prefix(line);
        // As in a shell, the last assignment wins.
        let mut assignments = prefix.iter().rev();
        let variable = assignments.find_map(|word| word.strip_prefix("KUBECONFIG="));
        let kubeconfig = args.kubeconfig.as_deref().or(variable);
        // Splitting the line into words has removed the separators of a Windows path.
        let is_mangled = line.contains('\\');
        self.current = Selection {
            kubeconfig: kubeconfig.filter(|_| !is_mangled).map(String::from),
            context: args.context.clone(),
        };

        let uses_root_kubeconfig = kubeconfig.is_none() && prefix.contains(&"sudo".into());
        let has_several_commands = line.matches("kubectl ").count() > 1;
        if args.may_override_cluster
            || uses_root_kubeconfig
            || (is_mangled && kubeconfig.is_some())
            || (has_several_commands && (has_cluster_option(line) || line.contains("KUBECONFIG")))
        {
            self.ambiguity.get_or_insert(ClusterAmbiguity::Unrepeatable);
        }
    }

    /// Reads a line that runs any other command, which may be an alias of kubectl.
    pub(super) fn read_other_command(&mut self, line: &str) {
        self.is_local_command = !resembles_kubectl(line);
        if !self.is_local_command {
            self.current = Selection::default();
        }
    }

    /// Checks whether a line selects a cluster in a way that is not repeated. Indented lines without
    /// a prompt are skipped, because they may be part of a script in a manifest.
    pub(super) fn check_line(&mut self, line_number: u32, line: &str) {
        if line.starts_with(' ') && !line.trim_start().starts_with("$ ") {
            return;
        }
        let is_unrecognized = || command(line).is_none();
        let switches = SWITCHES.iter().any(|fragment| line.contains(fragment))
            || (line.contains("KUBECONFIG") && is_unrecognized());
        let follows_output = matches!(self.first_output, Some((first, _)) if first < line_number);
        if switches && follows_output {
            self.ambiguity = Some(ClusterAmbiguity::Mixed);
        } else if switches
            || (has_cluster_option(line) && resembles_kubectl(line) && is_unrecognized())
        {
            self.ambiguity.get_or_insert(ClusterAmbiguity::Unrepeatable);
        }
    }

    /// Stores the selection in `observed`, without the parts that an option cannot repeat.
    pub(super) fn finish(self, observed: &mut ObservedState) {
        observed.cluster_ambiguity = self.ambiguity;
        if self.ambiguity == Some(ClusterAmbiguity::Mixed) {
            return;
        }
        let selection = self.first_output.map_or(self.current, |(_, first)| first);
        observed.kubeconfig = selection.kubeconfig.as_deref().and_then(literal_path);
        observed.context = selection.context.clone().filter(|name| is_literal(name));
        if observed.kubeconfig.is_some() != selection.kubeconfig.is_some()
            || observed.context != selection.context
        {
            observed.cluster_ambiguity = Some(ClusterAmbiguity::Unrepeatable);
        }
    }
}

fn resembles_kubectl(line: &str) -> bool {
    ["kubectl ", " get ", " describe ", " logs "]
        .iter()
        .any(|word| line.contains(word))
}

fn has_cluster_option(line: &str) -> bool {
    line.contains("--kubeconfig") || line.contains("--context")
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
