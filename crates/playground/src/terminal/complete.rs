//! Completes the word that is being typed, as bash does with kubectl's completion script.
//!
//! Not modeled: quotes and escapes. Every space ends a word.

use super::sim::Sim;
use super::workstation::PROGRAMS;
use super::{Foreground, Terminal};
use crate::kubectl::args::KubectlLine;
use crate::runtime::Place;
use crate::store::Kind;
use crate::typos::long_flags;
use clap::{Command, CommandFactory};

const NAMESPACE_FLAGS: [&str; 2] = ["-n", "--namespace"];

/// What the finished words of a call of `kubectl` or `sim` have chosen.
struct TypedArguments<'a> {
    /// The innermost subcommand.
    command: &'a Command,
    /// The first kind among the words.
    kind: Option<Kind>,
    namespace: &'a str,
    last_word: &'a str,
}

impl Terminal {
    /// Returns the words that can replace the last word of `line`, sorted. After a space, that word
    /// is empty. The name of a directory ends with a slash.
    #[must_use]
    pub fn complete(&self, line: &str) -> Vec<String> {
        // The client of a database has a language of its own.
        if self.foreground().group.program_prompt().is_some() {
            return Vec::new();
        }

        let command = line.rsplit(['|', ';', '&', '(', '\n']).next();
        let command = command.unwrap_or_default().trim_start();
        let (finished, partial) = command.rsplit_once(' ').unwrap_or(("", command));
        let words: Vec<_> = finished.split_whitespace().collect();

        let mut candidates = self.candidates(&words, partial);
        candidates.retain(|candidate| {
            candidate.starts_with(partial) && words.last() != Some(&candidate.as_str())
        });
        candidates.sort();
        candidates
    }

    /// Returns the words that can follow `words`. Not all of them start with `partial`.
    fn candidates(&self, words: &[&str], partial: &str) -> Vec<String> {
        match words {
            [] => self.program_names(),
            [.., "-f" | "--filename" | "-k" | ">" | ">>" | "<"] => self.paths(partial),
            ["ssh"] => self.object_names(Kind::NODE, "", ""),
            ["etcdctl"] => owned(&["endpoint", "member"]),
            ["etcdctl", "endpoint"] => owned(&["health", "status"]),
            ["etcdctl", "member"] => owned(&["list"]),
            ["kubectl" | "k", rest @ ..] => self.arguments(KubectlLine::command(), rest, partial),
            ["sim", rest @ ..] => self.arguments(Sim::command(), rest, partial),
            _ => self.paths(partial),
        }
    }

    fn program_names(&self) -> Vec<String> {
        let mut names: Vec<String> = tsunagu_shell::utilities().map(Into::into).collect();
        if !matches!(self.foreground().place, Place::Container(..)) {
            // Without its alias, `k` completes to `kubectl`.
            let programs = PROGRAMS.iter().filter(|name| **name != "k");
            names.extend(programs.map(|name| name.to_string()));
        }
        names
    }

    /// Returns the paths in the directory of `partial`. A hidden one needs its dot typed.
    fn paths(&self, partial: &str) -> Vec<String> {
        let Foreground { group, place } = self.foreground();
        let Some((environment, _)) = group.shell_state() else {
            return Vec::new();
        };
        let name_start = partial.rfind('/').map_or(0, |slash| slash + 1);
        let (directory, partial_name) = partial.split_at(name_start);

        // Even reading needs mutable access to the disks.
        let mut runtime = self.cluster.runtime.clone();
        runtime.with_files(self.cluster.world(), place, environment, |files| {
            let mut paths = Vec::new();
            for name in files.list(&format!("{directory}.")).unwrap_or_default() {
                if name.starts_with('.') && !partial_name.starts_with('.') {
                    continue;
                }
                let mut path = format!("{directory}{name}");
                if files.is_directory(&path) {
                    path.push('/');
                }
                paths.push(path);
            }
            paths
        })
    }

    /// Returns the flags, subcommands or operands that can follow the arguments of a program.
    fn arguments(&self, mut program: Command, words: &[&str], partial: &str) -> Vec<String> {
        // The rest is a command for a container.
        if words.contains(&"--") {
            return Vec::new();
        }
        program.build();
        let typed = TypedArguments::parse(&program, words, self.namespace());

        if partial.starts_with('-') {
            return long_flags(typed.command).collect();
        }
        match (typed.last_word, typed.command.get_positionals().next()) {
            (flag, _) if NAMESPACE_FLAGS.contains(&flag) => {
                self.object_names(Kind::NAMESPACE, typed.namespace, "")
            }
            ("-o" | "--output", _) => owned(&["json", "name", "wide", "yaml"]),
            (_, Some(operand)) => self.operands(operand.get_id().as_str(), &typed, partial),
            (_, None) => {
                let subcommands = typed.command.get_subcommands();
                subcommands.map(|verb| verb.get_name().into()).collect()
            }
        }
    }

    /// Returns the values of an operand. `field` is its name in the struct that clap parses.
    fn operands(&self, field: &str, typed: &TypedArguments<'_>, partial: &str) -> Vec<String> {
        let names = |kind, prefix: &str| self.object_names(kind, typed.namespace, prefix);
        match (field, partial.split_once('/')) {
            ("domains", _) => owned(&self.cluster.domains().placement().names()),
            ("names", _) => names(Kind::NODE, ""),
            ("operands" | "pod", Some((kind_name, _))) => match Kind::parse(kind_name) {
                Ok(kind) => names(kind, &format!("{kind_name}/")),
                Err(_) => Vec::new(),
            },
            ("pod", None) => names(Kind::POD, ""),
            ("operands", None) => match typed.kind {
                Some(kind) => names(kind, ""),
                None => self.kind_names(partial),
            },
            _ => Vec::new(),
        }
    }

    /// Returns one name of each kind that `partial` can become: its plural, or else a shorter one.
    fn kind_names(&self, partial: &str) -> Vec<String> {
        Kind::all()
            .filter(|kind| self.cluster.store.serves(*kind))
            .filter_map(|kind| {
                let mut names = kind.info().names.iter();
                names.find(|name| name.starts_with(partial))
            })
            .cloned()
            .collect()
    }

    /// Returns the names of the objects in a namespace or in none, each after `prefix`.
    fn object_names(&self, kind: Kind, namespace: &str, prefix: &str) -> Vec<String> {
        let keys = self.cluster.store.list(kind).map(|object| &object.key);
        keys.filter(|key| key.namespace.is_empty() || *key.namespace == *namespace)
            .map(|key| format!("{prefix}{}", key.name))
            .collect()
    }
}

impl<'a> TypedArguments<'a> {
    /// Reads what it can from words that clap would reject as incomplete.
    fn parse(program: &'a Command, words: &[&'a str], namespace: &'a str) -> TypedArguments<'a> {
        let mut typed = TypedArguments {
            command: program,
            kind: None,
            namespace,
            last_word: "",
        };
        for &word in words {
            if NAMESPACE_FLAGS.contains(&typed.last_word) {
                typed.namespace = word;
            } else if let Some(namespace) = attached_namespace(word) {
                typed.namespace = namespace;
            } else if let Some(subcommand) = typed.command.find_subcommand(word) {
                typed.command = subcommand;
            } else if typed.kind.is_none() {
                typed.kind = Kind::parse(word).ok();
            }
            typed.last_word = word;
        }
        typed
    }
}

/// Returns the namespace in a word such as `--namespace=shop` or `-nshop`.
fn attached_namespace(word: &str) -> Option<&str> {
    let rest = NAMESPACE_FLAGS
        .iter()
        .find_map(|flag| word.strip_prefix(flag))?;
    let namespace = rest.trim_start_matches('=');
    (!namespace.is_empty()).then_some(namespace)
}

fn owned(words: &[&str]) -> Vec<String> {
    words.iter().map(|word| word.to_string()).collect()
}
