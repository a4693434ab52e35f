//! Removes credentials from free text, such as the mount command that a CSI driver echoes in its error.

use std::ops::Range;

const REDACTED: &str = "[REDACTED]";
/// Longest value that is examined, in bytes. Keeps the scan linear on hostile input.
const MAX_VALUE: usize = 8192;
/// Suffixes of parameter names whose value is a credential, in lowercase and without punctuation.
const CREDENTIAL_SUFFIXES: &str = "password password2 passwordin passwd passphrase pwd token signature \
    credential clientsecret chapsecret keysecret secretkey accesskey accesskeyid accountkey apikey privatekey \
    userkey adminkey encryptionkey";

/// Replaces passwords, keys and tokens with `[REDACTED]`.
///
/// Recognizes `name=value`, `name: value` and `--name value` by the name, as well as user info in URLs,
/// `Authorization` headers, JWTs and Ceph keys. Names of Secrets, keys within Secrets, and taints are kept.
/// A credential that none of these patterns marks cannot be recognized.
#[must_use]
pub fn redact(text: &str) -> String {
    let is_name = |letter: char| letter.is_ascii_alphanumeric() || "_-.".contains(letter);
    let (mut redacted, mut copied, mut at) = (String::new(), 0, 0);
    while let Some(start) = text[at..].find(is_name).map(|offset| at + offset) {
        at = text[start..].find(|letter| !is_name(letter)).map_or(text.len(), |length| start + length);
        let (word, rest) = (&text[start..at], &text[at..text.floor_char_boundary(at + MAX_VALUE)]);
        let found = bare_token(&text[start..], word)
            .map(|length| start..start + length)
            .or_else(|| credential(&text[..start], word, rest).map(|range| at + range.start..at + range.end));
        if let Some(range) =
            found.filter(|range| !range.is_empty() && !text[range.start..].starts_with(REDACTED))
        {
            redacted.extend([&text[copied..range.start], REDACTED]);
            (copied, at) = (range.end, range.end);
        }
    }
    redacted + &text[copied..]
}

/// The length of the JWT or Ceph key at the start of `text`, whose first word is `word`.
fn bare_token(text: &str, word: &str) -> Option<usize> {
    if word.starts_with("eyJ") && word.contains('.') {
        return Some(word.len());
    }
    text.get(..40)
        .filter(|key| key.starts_with("AQ") && key.ends_with("==") && !key.contains(' '))
        .map(str::len)
}

/// The position in `rest` of the credential that the word `name` introduces.
fn credential(before: &str, name: &str, rest: &str) -> Option<Range<usize>> {
    if let Some(url) = rest.strip_prefix("://") {
        return user_info(url).map(|length| 3..3 + length);
    }
    if matches!(name, "Bearer" | "bearer" | "Basic") && rest.starts_with(' ') {
        return Some(value(rest, 1)).filter(|range| !is_prose(&rest[range.clone()]));
    }
    let separator = separator(name, rest)?;
    let plain = name.to_ascii_lowercase().replace(['_', '-', '.'], "");
    if matches!(plain.as_str(), "user" | "username") {
        // mount.cifs accepts `user=name%password`.
        let range = value(rest, separator.len());
        return rest[range.clone()].find('%').map(|at| range.start + at + 1..range.end);
    }
    let last_part = name.rsplit(['_', '-', '.']).next()?;
    let certain = CREDENTIAL_SUFFIXES.split(' ').any(|suffix| plain.ends_with(suffix))
        || ["pass", "sig"].iter().any(|part| last_part.eq_ignore_ascii_case(part));
    // `secret` and `key` also introduce the name of a Secret and the key of a taint.
    if !(certain || plain.ends_with("secret") || plain.ends_with("key")) {
        return None;
    }
    let range = value(rest, separator.len());
    let (value, quoted) = (&rest[range.clone()], range.start > separator.len());
    let taint = value.ends_with("NoSchedule") || value.ends_with("NoExecute") || before.ends_with("taint {");
    let marked = if separator.contains(':') {
        // A colon also follows object names, image names and the clauses of a Go error.
        let field = !name.contains('-') && (plain == "password" || separator == ":" || !is_prose(value));
        certain && (quoted || field)
    } else {
        certain || name.starts_with("--") || before.ends_with([',', ';', '?', '&']) || before.ends_with("-o ")
    };
    (!taint && (marked && !before.ends_with('/') || looks_random(value))).then_some(range)
}

/// What separates a parameter's name from its value at the start of `rest`.
fn separator<'t>(name: &str, rest: &'t str) -> Option<&'t str> {
    let unquoted = rest.trim_start_matches(['\\', '"', '\'']);
    // iscsiadm takes `-n name -v value`.
    let value = (["=", " = ", " -v "].iter().find_map(|separator| rest.strip_prefix(separator)))
        .or_else(|| unquoted.strip_prefix(':').map(str::trim_start))
        .or_else(|| {
            rest.strip_prefix(' ').filter(|value| name.starts_with("--") && !value.starts_with('-'))
        })?;
    Some(&rest[..rest.len() - value.len()])
}

/// The value that begins at byte `start`, without its quotation marks.
fn value(text: &str, start: usize) -> Range<usize> {
    let text = &text[start..];
    for quote in ["\\\"", "\"", "'"] {
        if let Some(inner) = text.strip_prefix(quote) {
            let close = inner.match_indices(quote).find(|(at, _)| !inner[..*at].ends_with('\\'));
            let start = start + quote.len();
            return start..start + close.map_or(inner.len(), |(at, _)| at);
        }
    }
    let word = text.split(char::is_whitespace).next().unwrap_or_default();
    // A password may contain a delimiter, so only one that starts another `name=` ends it.
    let next_option = word.match_indices([',', ';', '&']).map(|(at, _)| at).find(|at| {
        word[at + 1..]
            .trim_start_matches(|letter: char| letter.is_alphanumeric() || "_-".contains(letter))
            .starts_with('=')
    });
    start
        ..start
            + next_option.unwrap_or(word.trim_end_matches(['"', '\'', '\\', ')', ']', '}', ',', ':']).len())
}

/// The length of `user:password` or of a token before the `@` of a URL without its scheme.
fn user_info(url: &str) -> Option<usize> {
    let (info, host) = url.split([' ', '\n', '"', '\'']).next()?.rsplit_once('@')?;
    // Unescaped secret keys contain slashes, but so does `host:port/path@revision`.
    let in_path = info.split_once('/').is_some_and(|(authority, _)| {
        authority.split_once(':').is_none_or(|(_, port)| port.parse::<u16>().is_ok())
    });
    (!in_path && !host.starts_with("sha256:")).then_some(info.len())
}

/// Whether a word reads as part of a sentence, or as a status code.
fn is_prose(word: &str) -> bool {
    word.len() <= 3 || word.trim_end_matches('.').chars().skip(1).all(|letter| letter.is_ascii_lowercase())
}

/// Whether a value looks like base64 or hex, and not like a Kubernetes name or an environment variable.
fn looks_random(value: &str) -> bool {
    let has = |class: fn(&u8) -> bool| value.as_bytes().iter().any(class);
    let mixed = has(u8::is_ascii_uppercase) && has(u8::is_ascii_lowercase) && !value.contains('.');
    value.len() >= 16
        && has(u8::is_ascii_digit)
        && (mixed || value.bytes().all(|byte| byte.is_ascii_hexdigit()))
}

#[cfg(test)]
mod tests {
    use super::{REDACTED, redact};

    #[test]
    fn credentials_are_replaced_and_their_context_is_kept() {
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
        ];
        for template in templates {
            for secret in ["hunter2", "p@ss,,w;rd&!x", "wJalr/K7MDENG+bPx==", "pässwört1"] {
                let expected = template.replace('§', REDACTED);
                assert_eq!(redact(&template.replace('§', secret)), expected);
                assert_eq!(redact(&expected), expected);
            }
        }
        for (template, secret) in [
            ("redis://§@cache:6379/1", ":p@ss"),
            ("s3://§@bucket/path", "AKIA:wJalr/K7"),
            ("password='§' refused", "two words"),
            ("rejected § as expired", "eyJhbGciOiJ.eyJzdWIi.c2ln"),
            ("auth with § failed", "AQBm3ldf/AAAABAAk9+7Qx0pZ1c2Vy3Rlc3Qxw=="),
            ("using key: §", "9f86d081884c7d659a2feaa0c55ad015"),
        ] {
            assert_eq!(redact(&template.replace('§', secret)), template.replace('§', REDACTED));
        }
    }

    #[test]
    fn names_taints_and_error_text_are_kept() {
        for text in [
            r#"failed for volume "db-password" : secret "db-password" not found"#,
            r#"couldn't get secret shop/api-token: secrets "api-token": Get "https://10.0.0.1:443/api""#,
            "references non-existent secret key: S3_SECRET_ACCESS_KEY",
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
