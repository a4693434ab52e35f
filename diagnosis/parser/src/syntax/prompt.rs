//! Recognizes shell prompts and the commands that follow them.

/// Common shell prompts. A line that contains only a prompt ends the previous command's output.
pub(crate) const PROMPTS: [&str; 4] = ["$", "#", "%", "❯"];

/// The characters that can end a prompt, or the markup before a command.
const PROMPT_ENDS: [char; 7] = ['$', '#', '%', '>', '❯', '`', '~'];

/// Returns the `kubectl`, `oc` or `etcdctl` command on a line, without any prompt or environment
/// variables before it. The alias `k` is recognized too. Returns `None` for any other line,
/// including other commands.
pub(crate) fn command(text: &str) -> Option<&str> {
    Some(text[command_start(text)?..].trim_end_matches('`'))
}

/// Returns the words before the [`command`] on a line: the prompt and any environment variables.
pub(crate) fn command_prefix(text: &str) -> Vec<String> {
    split_prompt(&text[..command_start(text).unwrap_or(0)])
}

/// Splits the text before a command into words. There, `#` is a root prompt and not a comment.
fn split_prompt(text: &str) -> Vec<String> {
    split_words(&text.replace('#', "$"))
}

/// Splits text into words as a POSIX shell does, or at whitespace if a quote is not closed.
pub(crate) fn split_words(text: &str) -> Vec<String> {
    shlex::split(text).unwrap_or_else(|| text.split_whitespace().map(String::from).collect())
}

/// Returns the byte offset of the [`command`] on a line. For the alias `k`, the command includes
/// the preceding space, if any.
fn command_start(text: &str) -> Option<usize> {
    let starts_word = |start: &usize| {
        let previous = text[..*start].chars().next_back();
        previous.is_none_or(|c| c.is_whitespace() || PROMPT_ENDS.contains(&c))
    };
    let start = ["kubectl ", "oc ", "etcdctl "]
        .into_iter()
        .filter_map(|tool| {
            text.match_indices(tool)
                .map(|(start, _)| start)
                .find(starts_word)
        })
        .min();
    let find_alias = || {
        let precedes_command =
            |before: &str| before.ends_with(['$', '#', '%', '❯']) || before.contains("KUBECONFIG=");
        text.find(" k ")
            .filter(|start| precedes_command(&text[..*start]))
            .or_else(|| text.starts_with("k ").then_some(0))
    };
    let start = start.or_else(find_alias)?;

    let before = text[..start].trim_end();
    let prompt = split_prompt(before)
        .into_iter()
        .rfind(|word| !is_command_prefix(word));
    let follows_prompt = prompt.is_none_or(|prompt| prompt.ends_with(PROMPT_ENDS));
    // This assignment identifies a command even if the prompt is not recognized.
    let sets_etcdctl_api = before.ends_with("ETCDCTL_API=3");
    (follows_prompt || sets_etcdctl_api).then_some(start)
}

/// Returns whether a word is `sudo`, `env` or a complete assignment to an environment variable.
fn is_command_prefix(word: &str) -> bool {
    let is_assignment = word.split_once('=').is_some_and(|(name, value)| {
        let has_open_quote = value.matches(['"', '\'']).count() % 2 == 1;
        let is_name = name
            .chars()
            .all(|c| matches!(c, 'A'..='Z' | '0'..='9' | '_'));
        !name.is_empty() && is_name && !has_open_quote
    });
    is_assignment || matches!(word, "sudo" | "env")
}

/// Returns whether a line is a prompt followed by any command, such as `root@node-a:~# dmesg`, or
/// a command that is recognized without a prompt.
pub(crate) fn is_shell_command(text: &str) -> bool {
    // `user@host:~/dir$ ` or `[user@host dir]# `, with any decoration. The playground has to be
    // stricter, because it runs what follows a prompt.
    let has_user_prompt = || {
        let Some((prompt, rest)) = text.split_once(['$', '#']) else {
            return false;
        };
        let is_one_word =
            !prompt.contains(' ') || (prompt.starts_with('[') && prompt.ends_with(']'));
        prompt.contains('@') && is_one_word && rest.starts_with(' ')
    };
    let starts = ["$ ", "❯ ", "export KUBECONFIG=", "unset KUBECONFIG"];
    starts.iter().any(|start| text.starts_with(start))
        || has_user_prompt()
        || command(text).is_some()
}

#[cfg(test)]
mod tests {
    #[test]
    fn a_login_prompt_may_be_decorated() {
        for prompt in [
            "me@corp.example@box:~$",
            r"CORP\me@box:~$",
            "[10:01 me@box ~]$",
            "root@box[~]#",
        ] {
            assert!(
                super::is_shell_command(&format!("{prompt} dmesg")),
                "{prompt}"
            );
        }
    }
}
