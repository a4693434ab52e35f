//! Recognizes shell prompts and the commands that follow them.

/// Common shell prompts. A line that contains only a prompt ends the previous command's output.
pub(crate) const PROMPTS: [&str; 4] = ["$", "#", "%", "❯"];

/// Returns the `kubectl`, `oc` or `etcdctl` command on a line, without any prompt before it. The
/// alias `k` is recognized too. Returns `None` for any other line, including other commands.
pub(crate) fn command(text: &str) -> Option<&str> {
    let start = ["kubectl ", "oc ", "etcdctl "]
        .iter()
        .filter_map(|tool| text.find(tool))
        .min();
    let find_alias = || {
        text.find(" k ")
            .filter(|start| text[..*start].ends_with(['$', '#', '%', '❯']))
            .or_else(|| text.starts_with("k ").then_some(0))
    };
    let start = start.or_else(find_alias)?;

    let before = text[..start].trim_end();
    let follows_prompt = before.is_empty()
        || before.ends_with(['$', '#', '%', '>', '❯', '`', '~'])
        || before.ends_with("ETCDCTL_API=3")
        || before == "sudo";
    follows_prompt.then(|| text[start..].trim_end_matches('`'))
}

/// Returns whether a line is a prompt followed by any command, such as `root@node-a:~# dmesg`.
pub(crate) fn is_shell_command(text: &str) -> bool {
    // `user@host:~/dir$ ` or `[user@host dir]# `.
    let has_user_prompt = || {
        let Some((prompt, rest)) = text.split_once(['$', '#']) else {
            return false;
        };
        let is_one_word =
            !prompt.contains(' ') || (prompt.starts_with('[') && prompt.ends_with(']'));
        prompt.contains('@') && is_one_word && rest.starts_with(' ')
    };
    text.starts_with("$ ") || text.starts_with("❯ ") || has_user_prompt() || command(text).is_some()
}
