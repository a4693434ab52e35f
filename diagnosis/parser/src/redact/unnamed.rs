//! Hides what may be a credential although nothing names it as one.

use super::{MIN_RANDOM_LEN, REDACTED};
use crate::observed::{ObservedState, text};

/// What starts a parameter of a URL or a form. Go's JSON encoder escapes the ampersand.
const PARAMETER_STARTS: [&str; 5] = ["?", "&", r"\u0026", "%3F", "%26"];

/// The prefixes of the names that Kubernetes and AWS generate for volumes, snapshots and machines.
const ID_PREFIXES: [&str; 8] = [
    "fs-",
    "fsap-",
    "i-",
    "pvc-",
    "snap-",
    "snapcontent-",
    "snapshot-",
    "vol-",
];

/// Replaces the values in the query string of a URL, and long words that look random, with
/// `[REDACTED]`, unless they name an object in `input`. This is for a message that is shown.
///
/// If the message `is_known`, the IDs that its fix may refer to stay, such as UUIDs.
#[must_use]
pub fn redact_unnamed(message: &str, input: &ObservedState, is_known: bool) -> String {
    let message = hide_parameters(message, input);
    let is_outside_base64 = |c: char| !c.is_ascii_alphanumeric() && !"+/".contains(c);
    let message = replace_runs(&message, is_outside_base64, |run| {
        let is_hidden = run.contains('/') && looks_like_base64(run) && !names_object(run, input);
        if is_hidden { REDACTED } else { run }.into()
    });
    let is_delimiter = |c: char| !c.is_ascii_alphanumeric() && !"-_+".contains(c);
    replace_runs(&message, is_delimiter, |word| {
        let is_id = !word.contains(char::is_uppercase)
            && (word.contains('-') || word.len() <= MIN_RANDOM_LEN);
        let is_hidden = !(is_known && is_id) && looks_random(word) && !names_object(word, input);
        if is_hidden { REDACTED } else { word }.into()
    })
}

/// Replaces each part of `text` that lies between delimiters.
fn replace_runs(
    text: &str,
    is_delimiter: impl Fn(char) -> bool + Copy,
    replace: impl Fn(&str) -> String,
) -> String {
    let runs = text.split_inclusive(is_delimiter).map(|part| {
        let run = part.trim_end_matches(is_delimiter);
        replace(run) + &part[run.len()..]
    });
    runs.collect()
}

fn hide_parameters(mut rest: &str, input: &ObservedState) -> String {
    let next_start = |text: &str| {
        let starts = PARAMETER_STARTS.iter();
        starts
            .filter_map(|it| Some((text.find(it)?, it.len())))
            .min()
    };
    let mut shown = String::new();
    while let Some((position, len)) = next_start(rest) {
        let is_encoded = rest[position..].starts_with('%');
        let is_name =
            |c: char| c.is_ascii_alphanumeric() || "_.-[]".contains(c) || (c == '%' && !is_encoded);
        let after_name = rest[position + len..].trim_start_matches(is_name);
        let value = (after_name.strip_prefix('=')).or_else(|| after_name.strip_prefix("%3D"));
        let tail = value.map_or(after_name, |it| it.trim_start_matches(['"', '\'']));
        shown += &rest[..rest.len() - tail.len()];
        let word = tail
            .split(|c: char| c.is_whitespace() || "\"'<>".contains(c))
            .next();
        let word = word.filter(|_| value.is_some()).unwrap_or_default();
        let separators = if is_encoded {
            &["%26"][..]
        } else {
            &["&", r"\u0026"]
        };
        let end = separators.iter().filter_map(|it| word.find(it)).min();
        let word = &word[..end.unwrap_or(word.len())];
        let word = word.trim_end_matches([':', ',', '.', ';', ')', '\\']);
        let is_shown = word.is_empty() || names_object(word, input);
        shown += if is_shown { word } else { REDACTED };
        rest = &tail[word.len()..];
    }
    shown + rest
}

/// Returns whether a long run has more capital letters and fewer slashes than a path does.
fn looks_like_base64(run: &str) -> bool {
    let count = |class: fn(&u8) -> bool| run.bytes().filter(class).count();
    run.len() >= 2 * MIN_RANDOM_LEN
        && count(|it| *it == b'/') * 10 < run.len()
        && count(u8::is_ascii_uppercase) * 5 > run.len()
        && count(u8::is_ascii_lowercase) * 5 > run.len()
}

/// Returns whether a word is or has a UUID, or a long run in which digits and letters, or small and
/// capital letters, alternate more often than they do in an identifier.
fn looks_random(word: &str) -> bool {
    let is_mixed = |run: &str| {
        let changes = run.as_bytes().array_windows().filter(|[a, b]| {
            let is_alphanumeric = a.is_ascii_alphanumeric() && b.is_ascii_alphanumeric();
            (is_alphanumeric && a.is_ascii_digit() != b.is_ascii_digit())
                || (a.is_ascii_lowercase() && b.is_ascii_uppercase())
        });
        let has_digit = run.contains(|c: char| c.is_ascii_digit());
        run.len() >= MIN_RANDOM_LEN && changes.count() * if has_digit { 6 } else { 4 } > run.len()
    };
    if word.len() < MIN_RANDOM_LEN {
        return false;
    }
    // The name of a pod is lowercase, and has only short random parts.
    let parts = Vec::from_iter(word.split(['-', '_', '+']));
    let is_uuid = |parts: &[&str; 5]| {
        parts.map(str::len) == [8, 4, 4, 4, 12]
            && parts.concat().chars().all(|c| c.is_ascii_hexdigit())
    };
    (word.contains(char::is_uppercase) && is_mixed(word))
        || parts.iter().any(|part| is_mixed(part))
        || parts.array_windows().any(is_uuid)
}

/// Returns whether a word is the name or the UID of an object, or part of the handle of a volume.
fn names_object(word: &str, input: &ObservedState) -> bool {
    let mut handles = input.volumes.iter().filter_map(|it| text(&it.handle));
    let is_long = word.len() >= MIN_RANDOM_LEN;
    let id = ID_PREFIXES.iter().find_map(|it| word.strip_prefix(it));
    id.is_some_and(|id| id.chars().all(|c| c == '-' || c.is_ascii_hexdigit()))
        || (input.objects()).any(|(_, it)| it.name == word || it.uid.as_deref() == Some(word))
        || handles.any(|it| it == word || (is_long && it.contains(word)))
        || (input.events.iter()).any(|it| it.message.get("volume") == Some(word))
}

#[cfg(test)]
mod tests {
    use super::{REDACTED, redact_unnamed};
    use crate::ObservedState;

    #[test]
    fn query_values_and_random_words_are_hidden() {
        for (template, secret) in [
            (r#"Get "http://nas:5000/entry.cgi?_sid=§": EOF"#, "abc"),
            ("https://nas/login?user=§&pw=§: refused", "hunter2"),
            (r"https://nas/login?a=§\u0026b=§ failed", "x"),
            ("https://nas/api%3Fsid%3D§ broke", "hunter2"),
            (r#"https://nas/api?account="§"&pw="§" broke"#, "hunter2"),
            ("body account=bob&_sid=§ broke", "i-love-cats"),
            ("bad key § here", "wJalrXUtnFEMI/K7MDENG/bPxRfiCYEXAMPLEKEY"),
            (
                "GET /api?filter[name]=§&user%5Bpw%5D=§ failed",
                "hunter%26two",
            ),
            ("session § has expired", "Zq7Xk29fLm4Rt8Vb1Nw6"),
            (
                "cookie SID=§; was refused",
                "9f86d081884c7d659a2feaa0c55ad015",
            ),
            ("POST /hooks/§/send", "ghp_a8Kd-02LmQ_z7RtY4u1"),
            (
                "the key § is revoked",
                "3f2504e0-4f89-41d3-9a0c-0305e82c3301",
            ),
            ("login with § failed", "kQzRmWpXcVbNtYuLoPaS"),
        ] {
            let hidden = redact_unnamed(
                &template.replace('§', secret),
                &ObservedState::default(),
                false,
            );
            assert_eq!(hidden, template.replace('§', REDACTED));
        }
    }

    #[test]
    fn identifiers_and_the_names_of_objects_are_kept() {
        let input = crate::read(
            "apiVersion: v1\nkind: PersistentVolume\n\
             metadata: {name: share, uid: 3f2504e0-4f89-41d3-9a0c-0305e82c3301}\n\
             spec: {csi: {volumeHandle: 'pool/9f86d081884c7d659a2f'}}\nstatus: {phase: Bound}\n",
        );
        for message in [
            "GET https://nas/api?volume=share failed. Is it up?",
            "3f2504e0-4f89-41d3-9a0c-0305e82c3301 has no 9f86d081884c7d659a2f",
            "ControllerPublishVolume: InvalidVolume.NotFound for vol-0a1b2c3d4e5f60718",
            "pvc-0b7d5e2a-91c4-4f3e-8a61-5c2e9d7f1b30 of ebs-csi-node-5d6f7c8b9-x2k4p",
            "/subscriptions/s/resourceGroups/Shop/providers/Microsoft.Compute/disks/data && exit",
            "/mnt/TANK/K8S/NFS/volumes/postgres/data //FILESRV01/DEPT/Finance/Reports/Archive",
            "ip-10-0-12-34.ec2.internal: x509 ERR_SSL_TLSV1_ALERT_UNKNOWN_CA",
        ] {
            assert_eq!(redact_unnamed(message, &input, false), message);
        }
    }

    #[test]
    fn a_known_error_keeps_its_ids_but_not_its_tokens() {
        let message = "disk 3f2504e0-4f89-41d3-9a0c-0305e82c3301: session § at /login?sid=§";
        let input = ObservedState::default();
        let hidden = redact_unnamed(&message.replace('§', "Zq7Xk29fLm4Rt8Vb1Nw6"), &input, true);
        assert_eq!(hidden, message.replace('§', REDACTED));
    }
}
