//! Removes credentials from free text, such as the mount command that a CSI driver echoes in its
//! error.

mod scanner;
mod unnamed;

pub use unnamed::redact_unnamed;

use scanner::{Mark, Scanner};
use std::ops::Range;

const REDACTED: &str = "[REDACTED]";
/// Suffixes of parameter names whose value is a credential, in lowercase and without punctuation.
const CREDENTIAL_SUFFIXES: &[&str] = &[
    "password",
    "passwordin",
    "passwd",
    "passphrase",
    "pwd",
    "token",
    "signature",
    "credential",
    "clientsecret",
    "chapsecret",
    "keysecret",
    "secretkey",
    "accesskey",
    "accesskeyid",
    "accountkey",
    "apikey",
    "privatekey",
    "userkey",
    "adminkey",
    "encryptionkey",
];
/// The length of a Ceph key in base64.
const CEPH_KEY_LEN: usize = 40;
const AWS_ACCESS_KEY_ID_LEN: usize = 20;
/// The maximum number of digits in a numeric group ID.
const MAX_GROUP_ID_LEN: usize = 10;
/// The minimum length of a value that is redacted only because it looks random.
const MIN_RANDOM_LEN: usize = 16;
/// The escape sequences with which Go and JSON encode delimiters in a string, without the
/// backslash.
const ESCAPES: [&str; 4] = ["u0026", "n", "r", "t"];

/// Replaces passwords, keys and tokens with `[REDACTED]`.
///
/// Recognizes `name=value`, `name: value` and `--name value` by the name, as well as user info in
/// URLs and DSNs, `Authorization` headers, JWTs, PEM keys, AWS key pairs and Ceph keys. Names of
/// Secrets, keys within Secrets, and taints are kept, except after an unquoted `secret=`. A
/// credential that matches none of these patterns is not redacted.
///
/// Takes time linear in the length of the text.
#[must_use]
pub fn redact(text: &str) -> String {
    let is_name = |c: char| c.is_ascii_alphanumeric() || "_-.".contains(c);
    let scanner = Scanner::new(text);
    let mut redacted = String::new();
    let mut copied = 0;
    let mut position = 0;
    while let Some(offset) = text[position..].find(is_name) {
        let start = position + offset;
        position = text[start..]
            .find(|c| !is_name(c))
            .map_or(text.len(), |length| start + length);
        if let Some(credential) = find_credential(&scanner, start..position)
            && !credential.is_empty()
            && !text[credential.start..].starts_with(REDACTED)
        {
            redacted.extend([&text[copied..credential.start], REDACTED]);
            copied = credential.end;
            position = credential.end;
        }
    }
    redacted + &text[copied..]
}

/// Returns the range of a credential that starts at, or is introduced by, the word at `word_range`.
fn find_credential(scanner: &Scanner<'_>, word_range: Range<usize>) -> Option<Range<usize>> {
    let Range { start, end } = word_range;
    let word = &scanner.text[start..end];
    if let Some(length) = bare_token_length(&scanner.text[start..], word) {
        return Some(start..start + length);
    }
    // The MySQL clients take the password directly after `-p`.
    if word.starts_with("-p") && word.len() > 2 && scanner.first(Mark::Mysql, 0..start).is_some() {
        return Some(start + 2..value_range(scanner, start, ValueSyntax::Word).end);
    }
    unnamed_credential(scanner, start..end).or_else(|| named_credential(scanner, start..end))
}

/// Returns the length of the JWT or Ceph key at the start of `text`, whose first word is `word`.
fn bare_token_length(text: &str, word: &str) -> Option<usize> {
    // A JWT starts with `{"` in base64.
    if word.starts_with("eyJ") && word.contains('.') {
        return Some(word.len());
    }
    // A Ceph key starts with its type, which is `AQ` in base64.
    text.get(..CEPH_KEY_LEN)
        .filter(|key| key.starts_with("AQ") && key.ends_with("==") && !key.contains(' '))
        .map(str::len)
}

/// Returns the range of a credential that is recognized by its context, such as a URL or a command,
/// rather than by the name of a parameter.
fn unnamed_credential(scanner: &Scanner<'_>, word_range: Range<usize>) -> Option<Range<usize>> {
    let Range { start, end } = word_range;
    let text = scanner.text;
    let (before, word, rest) = (&text[..start], &text[start..end], &text[end..]);
    let value = |separator_len| value_range(scanner, end + separator_len, ValueSyntax::Word);
    let part_after = |delimiters: &[Mark], value: Range<usize>| {
        delimiters
            .iter()
            .filter_map(|&delimiter| scanner.first(delimiter, value.clone()))
            .min()
            .map(|offset| offset + 1..value.end)
    };
    match word {
        _ if rest.starts_with("://") => user_info_range(scanner, end + "://".len()),
        // JSON may escape the slashes of a URL.
        _ if rest.starts_with(r":\/\/") => user_info_range(scanner, end + r":\/\/".len()),
        "Bearer" | "bearer" | "Basic" if rest.starts_with(' ') => {
            Some(value(1)).filter(|range| !is_prose(&text[range.clone()]))
        }
        "-----BEGIN" => {
            let (label, body) = rest.split_once("-----")?;
            let start = text.len() - body.len();
            label
                .ends_with("PRIVATE KEY")
                .then(|| start..scanner.next(Mark::PemEnd, start))
        }
        // mount.cifs, smbclient and curl take the password together with the user name.
        _ if ["user", "username"]
            .iter()
            .any(|name| word.eq_ignore_ascii_case(name))
            && let Some(separator) = separator(word, rest) =>
        {
            part_after(&[Mark::Percent], value(separator.len()))
        }
        "-U" | "-u" | "--user" if rest.starts_with([' ', '=']) => {
            // In `docker run -u 1000:1000`, the second part is a group ID.
            part_after(&[Mark::Percent, Mark::Colon], value(1)).filter(|range| {
                range.len() > MAX_GROUP_ID_LEN || text[range.clone()].parse::<u32>().is_err()
            })
        }
        "-p" if before.ends_with("sshpass ") && rest.starts_with(' ') => Some(value(1)),
        // The password file of s3fs has `ACCESS_KEY_ID:SECRET`.
        _ if word.len() == AWS_ACCESS_KEY_ID_LEN
            && word.starts_with("AKIA")
            && rest.starts_with(':') =>
        {
            Some(value(1))
        }
        // `//user:password@host/share`, and Go's `user:password@tcp(host)/database`.
        _ if rest.starts_with(':') => {
            let at_sign = scanner.last(Mark::DsnAtSign, end..scanner.next(Mark::Space, end))?;
            let (password, host) = (end + 1..at_sign, &text[at_sign + 1..]);
            let is_connection_string = before
                .trim_end_matches(char::is_alphanumeric)
                .ends_with("//")
                || ["tcp(", "unix(", "("]
                    .iter()
                    .any(|prefix| host.starts_with(prefix));
            (is_connection_string && scanner.first(Mark::Slash, password.clone()).is_none())
                .then_some(password)
        }
        _ => None,
    }
}

/// Returns the range of the value of the parameter named at `name_range`, if that is a credential.
fn named_credential(scanner: &Scanner<'_>, name_range: Range<usize>) -> Option<Range<usize>> {
    let Range { start, end } = name_range;
    let text = scanner.text;
    let (before, name, rest) = (&text[..start], &text[start..end], &text[end..]);
    let separator = separator(name, rest)?;
    let unescaped = ESCAPES
        .iter()
        .find_map(|escape| name.strip_prefix(escape).filter(|_| before.ends_with('\\')));
    let last_part = unescaped.unwrap_or(name).rsplit(['_', '-', '.']).next()?;
    // Line wrapping may have split the name of a mount option, as in `,pass word=`.
    let fragment = before
        .strip_suffix(' ')
        .and_then(|before| before.rsplit(' ').next()?.rsplit_once(','))
        .map_or("", |(_, fragment)| fragment);
    let normalized = [fragment, name]
        .concat()
        .to_ascii_lowercase()
        .replace(['_', '-', '.'], "");
    let is_credential_name = is_credential_name(&normalized, last_part)
        // In a percent-encoded URL, `&sig` becomes `%26sig`, and the word starts after the `%`.
        || name == "26sig";
    // `secret` and `key` also introduce the name of a Secret and the key of a taint.
    let is_ambiguous_name = normalized.ends_with("secret") || normalized.ends_with("key");
    if !is_credential_name && !is_ambiguous_name {
        return None;
    }

    let syntax = if before.ends_with(',') || !fragment.is_empty() {
        ValueSyntax::MountOption
    } else {
        ValueSyntax::Word
    };
    let range = value_range(scanner, end + separator.len(), syntax);
    let value = &text[range.clone()];
    // A taint such as `key=value:NoSchedule` is not a credential.
    if value.ends_with("NoSchedule") || value.ends_with("NoExecute") || before.ends_with("taint {")
    {
        return None;
    }

    let is_quoted = range.start > end + separator.len();
    let is_assigned_credential = if separator.contains(':') {
        // A colon is weaker evidence than `=`, because it also follows object names, image names
        // and the clauses of a Go error. Unless the value is quoted, require that the name looks
        // like a field and that the value does not look like the rest of a sentence.
        let in_go_map = separator == ":"
            && scanner
                .last(Mark::Bracket, 0..start)
                .is_some_and(|offset| before[..=offset].ends_with("map["));
        let is_http_header = name.starts_with("X-");
        // This matches `db-password: Hunter2`, but not the image `auth-token:1.2.3`.
        let is_password_or_token =
            ["password", "token"].contains(&last_part) && separator != ":" && !is_prose(value);
        let may_be_field =
            !name.contains('-') || is_http_header || in_go_map || is_password_or_token;
        let may_be_value = normalized == "password" || separator == ":" || !is_prose(value);
        is_credential_name && (is_quoted || (may_be_field && may_be_value))
    } else {
        // An ambiguous name introduces a credential if it is a flag, an unquoted `secret=`, or an
        // item in a list of mount options, a connection string or a query string.
        is_credential_name
            || name.starts_with("--")
            || (unescaped.unwrap_or(name) == "secret" && !is_quoted)
            || before.ends_with([',', ';', '?', '&'])
            || before.ends_with("-o ")
    };
    // A name after a slash is part of a path or of a label key, as in `example.com/token=true`.
    let follows_slash = before.ends_with('/');
    ((is_assigned_credential && !follows_slash) || looks_random(scanner, range.clone()))
        .then_some(range)
}

/// Whether a parameter always holds a credential. `normalized` is its name in lowercase and without
/// punctuation, and `last_part` is the part of its name after the last punctuation mark.
fn is_credential_name(normalized: &str, last_part: &str) -> bool {
    let unnumbered = normalized.trim_end_matches(|c: char| c.is_ascii_digit());
    CREDENTIAL_SUFFIXES
        .iter()
        .any(|suffix| unnumbered.ends_with(suffix))
        || last_part.eq_ignore_ascii_case("pass")
        || last_part.eq_ignore_ascii_case("sig")
}

/// Returns the separator between a parameter's name and its value at the start of `rest`.
fn separator<'t>(name: &str, rest: &'t str) -> Option<&'t str> {
    // iscsiadm takes `-n name -v value`.
    for separator in ["=", "%3D", " = ", " -v ", " --value "] {
        if rest.starts_with(separator) {
            return Some(separator);
        }
    }
    let up_to = |value: &str| &rest[..rest.len() - value.trim_start().len()];

    // A protobuf map prints as `key:"name" value:"value"`.
    let unquoted = rest.trim_start_matches(['\\', '"', '\'']);
    if let Some(value) = unquoted
        .strip_prefix(':')
        .or(unquoted.strip_prefix(" value:"))
    {
        return Some(up_to(value));
    }

    // The value of a flag is the next argument, on a command line or in a list of quoted strings.
    let is_quoted = unquoted.len() < rest.len();
    let argument = unquoted
        .strip_prefix(' ')
        .or(unquoted.strip_prefix(',').filter(|_| is_quoted))?;
    let is_flag = argument
        .trim_start()
        .trim_start_matches(['\\', '"'])
        .starts_with('-');
    (name.starts_with("--") && !is_flag).then(|| up_to(argument))
}

/// Determines where an unquoted value ends.
#[derive(Clone, Copy, PartialEq, Eq)]
enum ValueSyntax {
    /// The value cannot contain whitespace.
    Word,
    /// The value is in a comma-separated list, and may contain spaces if another option follows.
    MountOption,
}

/// Returns the range of the value that begins at byte `start`, without its quotation marks.
fn value_range(scanner: &Scanner<'_>, start: usize, syntax: ValueSyntax) -> Range<usize> {
    quoted_range(scanner, start).unwrap_or_else(|| start..unquoted_end(scanner, start, syntax))
}

/// Returns the range inside the quotation marks or braces that open at byte `start`.
fn quoted_range(scanner: &Scanner<'_>, start: usize) -> Option<Range<usize>> {
    let text = scanner.text;
    let (open, close) = [
        ("\\\"", Mark::ClosingEscapedQuote),
        ("\"", Mark::ClosingDoubleQuote),
        ("'", Mark::ClosingSingleQuote),
        ("{", Mark::ClosingBrace),
    ]
    .into_iter()
    .find(|(open, _)| text[start..].starts_with(open))?;
    let start = start + open.len();
    let end = scanner.next(close, start);
    // A password can begin with braces too.
    if open == "{" && end < text.len() && text[end + 1..].starts_with(char::is_alphanumeric) {
        return None;
    }
    Some(start..end)
}

/// Returns the end of the unquoted value that begins at byte `start`.
fn unquoted_end(scanner: &Scanner<'_>, start: usize, syntax: ValueSyntax) -> usize {
    if syntax == ValueSyntax::MountOption {
        let options = start..scanner.next(Mark::MountOptionsEnd, start);
        if let Some(end) = scanner.first(Mark::NextMountOption, options) {
            return end;
        }
    }
    let word = start..scanner.next(Mark::Whitespace, start);
    scanner
        .first(Mark::NextOption, word.clone())
        .or_else(|| Some(scanner.last(Mark::NonPunctuation, word)? + 1))
        .unwrap_or(start)
}

/// Returns the range of `user:password` or of a token before the `@` of a URL whose scheme ends at
/// byte `start`.
fn user_info_range(scanner: &Scanner<'_>, start: usize) -> Option<Range<usize>> {
    let at_sign = scanner.last(Mark::UrlAtSign, start..scanner.next(Mark::UrlEnd, start))?;
    let (info, host) = (&scanner.text[start..at_sign], &scanner.text[at_sign + 1..]);
    // A slash before the `@` may be part of an unescaped secret key. It starts a path only if it
    // follows a host, as in `host:port/path@revision`.
    let in_path = info.split_once('/').is_some_and(|(authority, _)| {
        authority
            .split_once(':')
            .is_none_or(|(_, port)| port.parse::<u16>().is_ok())
    });
    // `name:tag@sha256:…` is an image reference.
    (!in_path && !host.starts_with("sha256:")).then_some(start..at_sign)
}

/// Whether a word looks like ordinary text rather than a credential: it is no longer than an HTTP
/// status code, or its first character is followed only by lowercase letters and trailing periods.
fn is_prose(word: &str) -> bool {
    const STATUS_CODE_LEN: usize = 3;
    word.len() <= STATUS_CODE_LEN
        || word
            .chars()
            .skip(1)
            .skip_while(char::is_ascii_lowercase)
            .all(|c| c == '.')
}

/// Whether a value looks like base64 or hex, and not like a Kubernetes name or an environment
/// variable.
fn looks_random(scanner: &Scanner<'_>, value: Range<usize>) -> bool {
    let has = |mark| scanner.first(mark, value.clone()).is_some();
    let is_base64 = || has(Mark::Uppercase) && has(Mark::Lowercase) && !has(Mark::Dot);
    value.len() >= MIN_RANDOM_LEN && has(Mark::Digit) && (is_base64() || !has(Mark::NonHexDigit))
}

#[cfg(test)]
mod tests {
    use super::{REDACTED, redact};

    #[test]
    fn a_long_credential_is_replaced_completely() {
        let text = format!("token={} was refused", "x".repeat(10_000));
        assert_eq!(redact(&text), "token=[REDACTED] was refused");
    }

    #[test]
    fn credentials_are_replaced_and_their_context_is_kept() {
        // `§` marks the position of the credential.
        let templates = [
            "-t cifs -o username=bob,password=§,vers=3.0 //files/share",
            "-o user=bob%§,vers=3.0",
            "-o pass=§ /mnt",
            "[-t ceph -o name=admin,secret=§]",
            "-o secret=§,name=admin",
            "rbd map --id admin --key=§ failed",
            "juicefs format --secret-key § --bucket b",
            "iscsiadm -n node.session.auth.password -v § failed",
            "AccountName=a;AccountKey=§;EndpointSuffix=core.windows.net",
            "AWS_SECRET_ACCESS_KEY=§ s3fs",
            "Get \"https://a.example/c?sv=2020&sig=§\": EOF",
            "https://s3.example/b?X-Amz-Credential=§&X-Amz-Signature=§",
            r#"{"user":"bob","password":"§","token": "§"}"#,
            r#"err="login password=\"§\" refused""#,
            "map[password:§ user:bob]",
            "PASSWORD: § was refused",
            "Authorization: Bearer §",
            r#"{"url":"https://a.example/c?sv=2020\u0026sig=§"}"#,
            r"failed\nsecret=§",
            "map[bucket:b secret-key:§ storage:minio]",
            "X-Auth-Token: § was refused",
            r#"["juicefs","format","--secret-key","§","--bucket","b"]"#,
            r#"["mount" "--s3-secret-access-key" "§" "--daemon"]"#,
            "juicefs auth --secretkey2=§",
            "iscsiadm --name node.session.auth.password --value § failed",
            r#"secrets:<key:"password" value:"§" >"#,
            "smbclient //files/share -U bob%§ failed",
            "curl -u admin:§ https://array/api",
            "sshpass -p § sshfs",
            "AKIAIOSFODNN7EXAMPLE:§ is invalid",
            "-----BEGIN RSA PRIVATE KEY-----§-----END RSA PRIVATE KEY----- is invalid",
            "-o username=bob,pass word=§,vers=3.0",
        ];
        for template in templates {
            for secret in [
                "hunter2",
                "p@ss,,w;rd&!x",
                "wJalr/K7MDENG+bPx==",
                "pässwört1",
            ] {
                let expected = template.replace('§', REDACTED);
                assert_eq!(redact(&template.replace('§', secret)), expected);
                assert_eq!(redact(&expected), expected);
            }
        }
    }

    #[test]
    fn credentials_with_a_special_syntax_are_replaced() {
        for (template, secret) in [
            ("redis://§@cache:6379/1", ":p@ss"),
            ("s3://§@bucket/path", "AKIA:wJalr/K7"),
            ("password='§' refused", "two words"),
            (
                "-o username=bob,password=§,vers=3.0 //files/share",
                "two words;x=1",
            ),
            (
                "token = {§} expired",
                r#""access_token": "a", "refresh_token": "b""#,
            ),
            ("open root:§@tcp(mysql:3306)/jfs", "p@ss"),
            ("//józef:§@files/share", "hunter2"),
            (r"https:\/\/§@files", "bob:hunter2"),
            ("USER=bob%§ smbclient", "hunter2"),
            ("username: bob%§", "hunter2"),
            ("password=§,vers=3.0", "{x7}Kp9zzQ"),
            (
                "-o user=bob,password=§ failed: Permission denied; tried vers=3.0,sec=ntlm",
                "hunter2",
            ),
            ("rejected § as expired", "eyJhbGciOiJ.eyJzdWIi.c2ln"),
            (
                "auth with § failed",
                "AQBm3ldf/AAAABAAk9+7Qx0pZ1c2Vy3Rlc3Qxw==",
            ),
            ("mysqldump -uroot -p§ shop", "hunter2"),
            ("denied, db-password: § was used", "Hunter2xyz"),
            ("denied, access-token: §", "Tok3nabc"),
            ("c%3Fsv%3D1%26sig%3D§ failed", "Hunter2xyz"),
            ("using key: §", "9f86d081884c7d659a2feaa0c55ad015"),
        ] {
            assert_eq!(
                redact(&template.replace('§', secret)),
                template.replace('§', REDACTED)
            );
        }
    }

    #[test]
    fn names_taints_and_error_text_are_kept() {
        for text in [
            r#"failed for volume "db-password" : secret "db-password" not found"#,
            r#"couldn't get secret shop/api-token: secrets "api-token": Get "https://10.0.0.1:443/api""#,
            "references non-existent secret key: S3_SECRET_ACCESS_KEY",
            "imagePullSecret=regcred key1=value1,key2=value2 missing flag --token, exiting",
            "docker run -u 1000:1000 app:1.2@sha256:9f86",
            "couldn't find key password in Secret shop/db",
            r#"secret="shop/ceph-1" secretName=ceph -o secretfile=/etc/ceph/key,credentials=/etc/cifs"#,
            "had untolerated taint {key: value}, taint {token: gpu-a100}",
            "Taints: a=b:NoSchedule,key=value:NoSchedule example.com/token=true key=CriticalAddonsOnly",
            "failed to fetch token: serviceaccounts \"a\" not found; invalid bearer token",
            "image \"auth-token:1.2.3\" from https://registry:5000/app@v1",
        ] {
            assert_eq!(redact(text), text);
        }
    }
}
