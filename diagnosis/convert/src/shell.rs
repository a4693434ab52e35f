//! Builds suggested commands and checks that they are safe to paste into a shell.

use tsunagu_i18n::{Text, localized};
use tsunagu_parser::observed::{ClusterAmbiguity, ObservedState};

/// The options of the commands that [`is_safe`] accepts.
const OPTIONS: &[&str] = &[
    "-n",
    "-o",
    "-w",
    "-A",
    "--previous",
    "--all-containers",
    "--ignore-errors",
    "--cluster",
];

/// The [`patch`] that keeps a PV and its data when its PVC is deleted.
pub const RETAIN_PATCH: &str = r#"{"persistentVolumeReclaimPolicy":"Retain"}"#;

/// Returns whether a word needs no quoting and is not an option.
pub fn is_plain(word: &str) -> bool {
    !word.starts_with('-')
        && word
            .bytes()
            .all(|byte| byte.is_ascii_alphanumeric() || b"-._/=:,@".contains(&byte))
}

/// Returns whether a word can be the name of a Kubernetes object. Such a name is safe anywhere in a
/// command, even in a path.
pub fn is_object_name(word: &str) -> bool {
    word.starts_with(|c: char| c.is_ascii_alphanumeric())
        && word
            .chars()
            .all(|c| c.is_ascii_alphanumeric() || "-.".contains(c))
}

/// Returns whether a command is safe to suggest. The object names in it come from untrusted input,
/// so they must not look like options or contain shell metacharacters.
pub fn is_safe(command: &str) -> bool {
    command
        .split(' ')
        .all(|word| is_plain(word) || OPTIONS.contains(&word))
}

/// Returns `name` if it can be used in a command without quoting.
pub fn safe_name(name: &str) -> Option<&str> {
    (is_plain(name) && !name.is_empty() && !name.contains(['/', ',', '='])).then_some(name)
}

/// Returns the arguments that patch the `spec` of an object.
pub fn patch(object: &str, spec: &str) -> String {
    format!(r#"patch {object} -p '{{"spec":{spec}}}'"#)
}

/// Returns the command that writes the output of `command` to a new file that only its owner can
/// read, because a manifest may hold passwords. It fails if the file exists: a plain redirection
/// would empty it, even if the object that it holds is gone by then.
pub fn save(command: &str, file: &str) -> String {
    format!("(set -C; umask 077; {command} > {file})")
}

/// Returns ` -n NAMESPACE`, or an empty string if the namespace is unknown. Even `default` is
/// passed explicitly, because the current context may use another namespace.
pub fn namespace_option(namespace: &str) -> String {
    if namespace.is_empty() {
        String::new()
    } else {
        format!(" -n {namespace}")
    }
}

/// Returns the options that direct kubectl to the cluster that the input came from, such as
/// ` --context prod`. If the input mixes clusters, the context is a placeholder, so that a command
/// fails until the user has chosen one.
#[must_use]
pub fn cluster_options(input: &ObservedState) -> String {
    if input.cluster_ambiguity == Some(ClusterAmbiguity::Mixed) {
        return " --context CONTEXT".into();
    }
    let options = [
        ("kubeconfig", input.kubeconfig.as_deref().map(quoted_path)),
        ("context", input.context.as_deref().map(quoted)),
    ];
    options
        .into_iter()
        .filter_map(|(name, value)| Some(format!(" --{name} {}", value?)))
        .collect()
}

/// Returns a warning if the [`cluster_options`] might not select the cluster of the input.
pub fn cluster_warning(input: &ObservedState) -> Option<Text> {
    Some(match input.cluster_ambiguity? {
        ClusterAmbiguity::Mixed => localized!(
            "入力の途中で kubeconfig またはコンテキストが変わっているため、複数のクラスターの出力が混在している可能性があります。クラスターごとに診断し直すか、CONTEXT を問題のあるクラスターのコンテキストに置き換えてください。",
            "The input switches to another kubeconfig or context, so it may mix output from different clusters. Diagnose each cluster separately, or replace CONTEXT with the context of the affected cluster."
        ),
        ClusterAmbiguity::Unrepeatable => localized!(
            "入力では、環境変数やコンテキストの切り替えなど、これらのコマンドには反映されない方法でクラスターが選択されています。変更を加える前に、kubectl の接続先が同じクラスターであることを確認してください。",
            "The input selects its cluster in a way that these commands do not repeat, such as with an environment variable or by switching contexts. Before you change anything, make sure that kubectl targets the same cluster."
        ),
    })
}

/// Quotes a path as a single shell word, in which the shell expands only a leading home directory.
fn quoted_path(path: &str) -> String {
    match path.strip_prefix("~/") {
        Some(relative) => format!("~/{}", quoted(relative)),
        None => quoted(path),
    }
}

/// Adds the [`cluster_options`] to a command if it runs kubectl or Helm. They go before any pipe or
/// redirection, and before the `--` of `kubectl exec`.
pub fn with_cluster_options(command: &str, input: &ObservedState) -> String {
    if command.starts_with("helm ") {
        let options = cluster_options(input).replace(" --context ", " --kube-context ");
        return format!("{command}{options}");
    }
    if !command.starts_with("kubectl ") {
        return command.into();
    }
    let ends = [" -- ", " | ", " > "].into_iter();
    let end = ends.filter_map(|separator| command.find(separator)).min();
    let (kubectl, rest) = command.split_at(end.unwrap_or(command.len()));
    format!("{kubectl}{}{rest}", cluster_options(input))
}

/// Quotes any text as a single shell word.
pub fn quoted(word: &str) -> String {
    if is_plain(word) && !word.is_empty() {
        word.into()
    } else {
        format!("'{}'", word.replace('\'', r"'\''"))
    }
}
