//! Recognizes the shell prompts that tutorials print before their commands.

/// Returns what follows the prompt at the start of a line, or `None` if it has none. A lone `#` is
/// not one, because it also starts a comment.
///
/// ```
/// use tsunagu_manifests::prompt::strip;
///
/// for prompt in ["$", "%", "me@box:~/a$", "[root@box ~]#", "me@mac a %", "(env) me@box$", "bash-4.2$", "/ #", r"PS C:\>"] {
///     assert_eq!(strip(&format!("{prompt} ls # a")), Some("ls # a"));
/// }
/// for line in ["# ls", "$HOME/a", "echo a@b # c", "A=a@b ls # c", "- me@box # a", "a@b: c # d", "\"$@\" # a"] {
///     assert_eq!(strip(line), None);
/// }
/// ```
#[must_use]
pub fn strip(line: &str) -> Option<&str> {
    let (before, sign, rest) =
        line.match_indices(['$', '%', '#', '>', '❯'])
            .find_map(|(start, sign)| {
                let rest = &line[start + sign.len()..];
                let ends_word = rest.is_empty() || rest.starts_with(char::is_whitespace);
                ends_word.then_some((&line[..start], sign, rest))
            })?;
    // A virtual environment puts its name in parentheses first.
    let words = before
        .split_whitespace()
        .skip_while(|word| word.starts_with('(') && word.ends_with(')'));
    let words = Vec::from_iter(words.take(3));
    let is_prompt = match (&words[..], sign) {
        (["PS", ..], ">") => true,
        ([], "#") | (_, ">") => false,
        ([] | ["/" | "~"], _) => true,
        ([shell], _) if shell.starts_with("bash-") || shell.starts_with("sh-") => true,
        ([login] | [login, _], _) => is_login(login),
        _ => false,
    };
    is_prompt.then(|| rest.trim_start())
}

/// Returns whether a word is `user@host`, possibly in a bracket or with `:directory`.
fn is_login(word: &str) -> bool {
    let is_name = |name: &str| {
        !name.is_empty()
            && name
                .chars()
                .all(|c| c.is_alphanumeric() || "-_.".contains(c))
    };
    let word = word.strip_prefix('[').unwrap_or(word);
    let login = word.split_once(':').map_or(word, |(login, _)| login);
    !word.ends_with(':')
        && login
            .split_once('@')
            .is_some_and(|(user, host)| is_name(user) && is_name(host))
}
