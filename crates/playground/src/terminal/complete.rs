//! Completes the word that is being typed.

use super::Terminal;
use super::sim::Sim;
use super::workstation::PROGRAMS;
use crate::kubectl::args::Kubectl;
use crate::runtime::Place;
use crate::store::Kind;
use clap::CommandFactory;

impl Terminal {
    /// Returns the words that can replace the last word of `line`, sorted. After a space, that word
    /// is empty. The name of a directory ends with a slash.
    #[must_use]
    pub fn complete(&self, line: &str) -> Vec<String> {
        let command = line
            .rsplit(['|', ';', '&', '(', '\n'])
            .next()
            .unwrap_or_default()
            .trim_start();
        let (head, partial) = command.rsplit_once(' ').unwrap_or(("", command));
        let words = Vec::from_iter(head.split_whitespace());
        let is_local = !matches!(self.foreground().1, Place::Container(..));
        let mut candidates = match words[..] {
            _ if self.foreground().0.program_prompt().is_some() => Vec::new(),
            [] => tsunagu_shell::utilities()
                .chain(PROGRAMS.iter().copied().filter(|it| is_local && *it != "k"))
                .map(Into::into)
                .collect(),
            [.., "-f" | "--filename" | "-k" | ">" | ">>" | "<"] => self.paths(partial),
            ["ssh"] => self.names(Kind::NODE, "", ""),
            ["etcdctl"] => ["endpoint", "member"].map(Into::into).into(),
            ["etcdctl", "endpoint"] => ["health", "status"].map(Into::into).into(),
            ["etcdctl", "member"] => vec!["list".into()],
            ["kubectl" | "k", ..] => {
                self.complete_arguments(Kubectl::command(), &words[1..], partial)
            }
            ["sim", ..] => self.complete_arguments(Sim::command(), &words[1..], partial),
            _ => self.paths(partial),
        };
        candidates.retain(|it| it.starts_with(partial) && Some(&it.as_str()) != words.last());
        candidates.sort();
        candidates
    }

    fn paths(&self, partial: &str) -> Vec<String> {
        let (group, place) = self.foreground();
        let Some((environment, _)) = group.shell_state() else {
            return Vec::new();
        };
        let (directory, name) = partial.split_at(partial.rfind('/').map_or(0, |it| it + 1));
        self.cluster
            .runtime
            .clone()
            .with_files(self.cluster.world(), place, environment, |files| {
                let names = files.list(&format!("{directory}.")).unwrap_or_default();
                let paths = names
                    .iter()
                    .filter(|it| !it.starts_with('.') || name.starts_with('.'))
                    .map(|it| format!("{directory}{it}"));
                paths
                    .map(|path| {
                        if files.is_directory(&path) {
                            path + "/"
                        } else {
                            path
                        }
                    })
                    .collect()
            })
    }

    fn names(&self, kind: Kind, namespace: &str, prefix: &str) -> Vec<String> {
        let keys = self.cluster.store.list(kind).map(|object| &object.key);
        keys.filter(|key| ["", namespace].contains(&&*key.namespace))
            .map(|key| format!("{prefix}{}", key.name))
            .collect()
    }

    fn complete_arguments(
        &self,
        mut root: clap::Command,
        words: &[&str],
        partial: &str,
    ) -> Vec<String> {
        root.build();
        let (mut command, mut kind, mut previous) = (&root, None, "");
        let mut namespace = self.namespace();
        for &word in words {
            match command.find_subcommand(word) {
                _ if word == "--" => return Vec::new(),
                _ if previous == "-n" => namespace = word,
                Some(subcommand) => command = subcommand,
                None => kind = kind.or(Kind::parse(word).ok()),
            }
            previous = word;
        }
        let names = |kind, prefix: &str| self.names(kind, namespace, prefix);
        let operand = command
            .get_positionals()
            .next()
            .map(|it| it.get_id().as_str());
        match (previous, operand, partial.split_once('/'), kind) {
            _ if partial.starts_with('-') => command
                .get_arguments()
                .filter_map(|it| Some(format!("--{}", it.get_long()?)))
                .collect(),
            ("-n" | "--namespace", ..) => names(Kind::NAMESPACE, ""),
            ("-o" | "--output", ..) => ["json", "name", "wide", "yaml"].map(Into::into).into(),
            (_, None, ..) => command
                .get_subcommands()
                .map(|it| it.get_name().into())
                .collect(),
            (_, Some("domains"), ..) => {
                let names = self.cluster.domains().placement().names();
                names.into_iter().map(Into::into).collect()
            }
            (_, Some("names"), ..) => names(Kind::NODE, ""),
            (_, Some("operands" | "pod"), Some((name, _)), _) => {
                Kind::parse(name).map_or(Vec::new(), |kind| names(kind, &format!("{name}/")))
            }
            (_, Some("pod"), ..) => names(Kind::POD, ""),
            (_, Some("operands"), _, Some(kind)) => names(kind, ""),
            // Each kind is offered once: by its plural, or else by its short name.
            (_, Some("operands"), ..) => Kind::all()
                .filter(|kind| self.cluster.store.serves(*kind))
                .filter_map(|kind| kind.info().names.iter().find(|it| it.starts_with(partial)))
                .cloned()
                .collect(),
            _ => Vec::new(),
        }
    }
}
