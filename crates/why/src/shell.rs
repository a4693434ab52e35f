//! The commands in a paste: they tell how to read what follows them.

use crate::situation::Kind;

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
    pub(crate) namespace: &'t str,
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
                "-l" | "--selector" | "--field-selector" => get.filtered = true,
                "-o" | "--output" | "--context" | "--kubeconfig" | "--sort-by" | "-L" => _ = value(),
                _ if word.starts_with('-') => {}
                _ => plain.push(word),
            }
        }
        if let ["get", kinds, names @ ..] = &plain[..] {
            get.kinds = kinds.split(',').map(Kind::named).filter(|kind| *kind != Kind::Other).collect();
            get.filtered |= own != command || kinds.contains('/') || !names.is_empty();
        }
        get
    }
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
                Get::read(line),
                Get { namespace: "shop", kinds: vec![Kind::Pod], filtered: false },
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
