//! The commands in a paste: they tell how to read what follows them.

use crate::situation::{Kind, Situation};

/// What shells print when a command has said all.
pub(crate) const PROMPTS: [&str; 4] = ["$", "#", "%", "❯"];

/// The command behind a prompt, or one that stands alone.
pub(crate) fn command(text: &str) -> Option<&str> {
    let at = ["kubectl ", "oc ", "etcdctl "].iter().filter_map(|tool| text.find(tool)).min();
    let short = || {
        text.find(" k ")
            .filter(|at| text[..*at].ends_with(['$', '#', '%', '❯']))
            .or_else(|| text.starts_with("k ").then_some(0))
    };
    let at = at.or_else(short)?;
    let before = text[..at].trim_end();
    let prompt = before.is_empty()
        || before.ends_with(['$', '#', '%', '>', '❯', '`', '~'])
        || before.ends_with("ETCDCTL_API=3")
        || before == "sudo";
    prompt.then(|| text[at..].trim_end_matches('`'))
}

/// What a command asked for.
#[derive(Debug, Default, PartialEq)]
pub(crate) struct Get<'t> {
    /// Such as `get`, `describe` or `logs`.
    pub(crate) verb: &'t str,
    /// The first object that it names, or empty.
    pub(crate) name: &'t str,
    /// The value of `-o`.
    pub(crate) output: &'t str,
    pub(crate) all_namespaces: bool,
    pub(crate) watch: bool,
    pub(crate) namespace: &'t str,
    pub(crate) context: &'t str,
    pub(crate) kinds: Vec<Kind>,
    /// It shows only some of them: by name, by selector, or through a pipe.
    pub(crate) filtered: bool,
}

impl Get<'_> {
    pub(crate) fn read(command: &str) -> Get<'_> {
        let mut get = Get::default();
        let own = command.split('|').next().unwrap_or_default();
        let (mut words, mut plain) = (own.split_whitespace().skip(1), Vec::new());
        while let Some(word) = words.next() {
            let short =
                || word.split_at_checked(2).filter(|_| word.starts_with('-') && !word.starts_with("--"));
            let (flag, value) = short().or(word.split_once('=')).unwrap_or((word, ""));
            let mut value = || {
                if value.is_empty() {
                    words.next().unwrap_or_default()
                } else {
                    value.trim_start_matches('=')
                }
            };
            match flag {
                "-n" | "--namespace" => get.namespace = value(),
                "--context" => get.context = value(),
                "-l" | "--selector" | "--field-selector" => get.filtered = true,
                "-A" | "--all-namespaces" => get.all_namespaces = true,
                "-w" | "--watch" => get.watch = true,
                "-o" | "--output" => get.output = value(),
                "-c" | "--container" | "--tail" | "--since" | "--kubeconfig" | "--sort-by" | "-L" => {
                    _ = value()
                }
                _ if word.starts_with('-') => {}
                _ => plain.push(word),
            }
        }
        let (verb, kinds, names) = match &plain[..] {
            ["logs", names @ ..] => ("logs", "pod", names),
            [verb @ ("get" | "describe"), kinds, names @ ..] => (*verb, *kinds, names),
            _ => return get,
        };
        let (kinds, name) =
            kinds.split_once('/').unwrap_or((kinds, names.first().copied().unwrap_or_default()));
        (get.verb, get.name) = (verb, name.trim_start_matches("pod/"));
        get.kinds = kinds.split(',').map(Kind::named).filter(|kind| *kind != Kind::Other).collect();
        get.filtered |= verb == "get" && (own != command || !name.is_empty());
        get
    }
}

/// The options of the commands that [`is_safe`] accepts.
const OPTIONS: &[&str] = &["-n", "-o", "-w", "-A", "--previous", "--all-containers", "--cluster"];

/// Whether a word needs no quoting and is not an option.
pub(crate) fn is_plain(word: &str) -> bool {
    !word.starts_with('-')
        && word.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-._/=:,@".contains(&byte))
}

/// Whether a command may be offered. Its names come from a paste, which may be a stranger's: none
/// may mean anything to a shell, or be an option.
pub(crate) fn is_safe(command: &str) -> bool {
    command.split(' ').all(|word| is_plain(word) || OPTIONS.contains(&word))
}

/// ` -n shop`, if the namespace is known. Even `default` need not be that of the current context.
pub(crate) fn in_namespace(namespace: &str) -> String {
    if namespace.is_empty() { String::new() } else { format!(" -n {namespace}") }
}

/// ` --context prod`: the options that direct kubectl to the cluster from which the input came.
pub(crate) fn cluster_options(input: &Situation) -> String {
    let options = [("kubeconfig", &input.kubeconfig), ("context", &input.context)];
    options
        .iter()
        .filter_map(|(name, value)| Some(format!(" --{name} {}", quoted(value.as_ref()?))))
        .collect()
}

/// One word for a shell, whatever it holds.
pub(crate) fn quoted(word: &str) -> String {
    if is_plain(word) { word.into() } else { format!("'{}'", word.replace('\'', r"'\''")) }
}

#[cfg(test)]
mod tests {
    use super::{Get, Kind};

    #[test]
    fn values_of_options_are_no_names() {
        for line in
            ["kubectl get -n shop pods -o wide", "k -nshop get po -owide", "kubectl get pod --namespace=shop"]
        {
            assert_eq!(
                Get { output: "", ..Get::read(line) },
                Get { verb: "get", namespace: "shop", kinds: vec![Kind::Pod], ..Get::default() },
                "{line}"
            );
        }
        for line in [
            "kubectl get pods -lapp=web",
            "kubectl get pod web-0",
            "kubectl get pods | head",
            "kubectl get pod/web-0",
        ] {
            assert!(Get::read(line).filtered, "{line}");
        }
    }
}
