//! Parses the command lines in the input, which determine how their output is interpreted.

use crate::observed::Kind;
use crate::syntax::prompt::split_words;

/// The parsed arguments of a kubectl command.
#[derive(Debug, Default, PartialEq)]
pub struct KubectlArgs {
    /// The verb, such as `get`, `describe` or `logs`.
    pub verb: String,
    /// The name of the first requested object, or empty.
    pub name: String,
    /// The number of object names on the command line.
    pub name_count: usize,
    /// The value of `-o`.
    pub output: String,
    /// Whether `-A` is set.
    pub all_namespaces: bool,
    /// Whether `-w` is set.
    pub watch: bool,
    /// The value of `-n`, or empty.
    pub namespace: String,
    /// The value of `--context`.
    pub context: Option<String>,
    /// The value of `--kubeconfig`.
    pub kubeconfig: Option<String>,
    /// Whether the command may connect to a cluster other than that of its context, because it has
    /// `--server` or `--cluster`, or because its options continue on the next line.
    pub may_override_cluster: bool,
    /// The requested kinds that are recognized.
    pub kinds: Vec<Kind>,
    /// Whether the output may omit objects, because the command has a selector, or is a `get` that
    /// has an object name or is piped into another command.
    pub filtered: bool,
}

impl KubectlArgs {
    /// Parses a kubectl command line. `verb` is empty for any command other than `get`, `describe`,
    /// `logs` and `config`.
    pub fn parse(command: &str) -> KubectlArgs {
        let mut args = KubectlArgs::default();
        let first_command = command.split('|').next().unwrap_or_default();
        let words = split_words(first_command);
        let mut words = words.iter().map(String::as_str).skip(1);
        let mut positional = Vec::new();
        while let Some(word) = words.next() {
            let (flag, attached_value) = split_flag(word);
            let mut take_value = || {
                if attached_value.is_empty() {
                    words.next().unwrap_or_default()
                } else {
                    attached_value.trim_start_matches('=')
                }
            };
            match flag {
                "-n" | "--namespace" => args.namespace = take_value().into(),
                "--context" => args.context = Some(take_value().into()),
                "--kubeconfig" => args.kubeconfig = Some(take_value().into()),
                "-s" | "--server" | "--cluster" => {
                    take_value();
                    args.may_override_cluster = true;
                }
                "\\" => args.may_override_cluster = true,
                // The rest is the command that `kubectl exec` runs.
                "--" => break,
                "-l" | "--selector" | "--field-selector" => {
                    take_value();
                    args.filtered = true;
                }
                "-A" | "--all-namespaces" => args.all_namespaces = true,
                "-w" | "--watch" => args.watch = true,
                "-o" | "--output" => args.output = take_value().into(),
                // Skip the values of these options, so that they are not parsed as names.
                "-c" | "--container" | "--tail" | "--since" | "--sort-by" | "-L" => {
                    take_value();
                }
                _ if word.starts_with('-') => {}
                _ => positional.push(word),
            }
        }

        let (verb, kinds, names) = match &positional[..] {
            ["logs", names @ ..] => ("logs", "pod", names),
            [verb @ ("get" | "describe"), kinds, names @ ..] => (*verb, *kinds, names),
            ["config", ..] => ("config", "", &[][..]),
            _ => return args,
        };
        args.name_count = names.len() + usize::from(kinds.contains('/'));
        let (kinds, name) = kinds
            .split_once('/')
            .unwrap_or((kinds, names.first().copied().unwrap_or_default()));
        args.verb = verb.into();
        args.name = name.trim_start_matches("pod/").into();
        args.kinds = kinds
            .split(',')
            .map(Kind::from_name)
            .filter(|kind| *kind != Kind::Other)
            .collect();
        let is_piped = command.contains('|');
        args.filtered |= verb == "get" && (is_piped || !name.is_empty());
        args
    }
}

/// Splits `-nshop` or `--namespace=shop` into the flag and its value, which may be empty.
fn split_flag(word: &str) -> (&str, &str) {
    let is_short = word.starts_with('-') && !word.starts_with("--");
    word.split_at_checked(2)
        .filter(|_| is_short)
        .or(word.split_once('='))
        .unwrap_or((word, ""))
}

#[cfg(test)]
mod tests {
    use super::{Kind, KubectlArgs};

    #[test]
    fn option_values_are_not_parsed_as_names() {
        for line in [
            "kubectl get -n shop pods -o wide",
            "kubectl get pods -n 'shop'",
            "k -nshop get po -owide",
            "kubectl get pod --namespace=shop",
        ] {
            assert_eq!(
                KubectlArgs {
                    output: String::new(),
                    ..KubectlArgs::parse(line)
                },
                KubectlArgs {
                    verb: "get".into(),
                    namespace: "shop".into(),
                    kinds: vec![Kind::Pod],
                    ..KubectlArgs::default()
                },
                "{line}"
            );
        }
    }

    #[test]
    fn selectors_names_and_pipes_filter_the_output() {
        for line in [
            "kubectl get pods -lapp=web",
            "kubectl get pod web-0",
            "kubectl get pods | head",
            "kubectl get pod/web-0",
        ] {
            assert!(KubectlArgs::parse(line).filtered, "{line}");
        }
    }
}
