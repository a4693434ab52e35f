use super::{quote, quote_match, separate_hints};

fn quote_around(text: &str, pattern: &str) -> String {
    quote_match(text, &pattern.to_owned().into())
}

#[test]
fn a_message_is_taken_out_of_its_log_or_table() {
    for text in [
        "E0927 15:58:28.337564 1 node.go:95] mount: disk is bent I0927 15:58:29.1 1 node.go:7] ok",
        "2025-03-14 16:12:32.303933 ERROR node/node.go:95 mount: disk is bent",
        r#"{"level":"error","msg":"mount","error":"disk is bent","stacktrace":"main.main"}"#,
        r#"time="2025-03-14T16:12:32Z" level=error msg="mount: disk is bent" pod="shop/db""#,
        "Event(v1.ObjectReference{}): type: 'Warning' reason: 'FailedMount' mount: disk is bent",
        "Warning | FailedMount | mount: disk is bent | 2m ago -- | -- | --",
        "Error: `mount: disk is bent`",
        "Message: rpc error: code = Internal desc = mount: disk is bent",
        "exit status 32 Output: Running scope as unit run-8.scope. mount: disk is bent",
        "Nov 14 16:41:09 node-a kubelet: mount: disk is bent",
        "ID: 112 Req-ID: 0001-0009-rook-ceph mount: disk is bent",
        "Step #7: Error: UPGRADE FAILED: mount: disk is bent",
        "mount: disk is bent Refer to the mount.cifs(8) manual page (e.g. man mount.cifs)",
    ] {
        assert_eq!(quote(text), "mount: disk is bent", "{text}");
        assert_eq!(quote_around(text, "is bent"), "mount: disk is bent");
    }
}

#[test]
fn a_short_message_is_quoted_whole() {
    for text in [
        r#"rbd: map failed, try "dmesg | tail". rbd: timed out"#,
        r#"secret "login" not found in namespace "shop""#,
        r#""fsck" failed for volumes ["a","b"]"#,
        r#""fsck" failed for volume "a""#,
        "10.0.0.5:2049 is unreachable",
        "failed to execute the volume helper command `zfs mount tank/a`: I/O is suspended",
        "`zfs mount tank/a` failed, so run `zpool clear`",
        "command lsblk --noheadings --output NAME,SERIAL | grep abc failed: pool is suspended",
        "lsblk | grep failed",
        "pool tank is suspended after I/O failures. Output: none",
    ] {
        assert_eq!(quote(text), text);
    }
}

#[test]
fn an_unknown_error_keeps_its_root_cause() {
    let [info, warning, error, fatal] =
        ['I', 'W', 'E', 'F'].map(|level| format!("{level}0927 15:58:28.337564 1 main.go:9]"));
    for (text, expected) in [
        (
            format!("helper failed: {info} starting with the default options {error} frozen"),
            "frozen",
        ),
        (
            format!("{error} frozen {info} cleaning up {fatal} exiting"),
            "frozen … exiting",
        ),
        (
            format!("{info} starting the helper {warning} frozen"),
            "starting the helper … frozen",
        ),
        (
            format!("the pool is frozen {error} exiting"),
            "the pool is frozen … exiting",
        ),
        (
            "Warning | lsblk --all | grep a: frozen | a minute ago".into(),
            "lsblk --all | grep a: frozen",
        ),
        (
            "`rpc error: code = Internal desc = frozen`".into(),
            "frozen",
        ),
        (
            "status 32 Mounting command: mount Output: frozen. Output: none".into(),
            "frozen. Output: none",
        ),
    ] {
        assert_eq!(quote(&text), expected, "{text}");
    }
}

#[test]
fn a_long_first_clause_keeps_its_leading_words() {
    let filler = "the call failed again ".repeat(30);
    let quote = quote(&format!(
        "cannot attach the disk because {filler}today: out of space"
    ));
    assert!(
        quote.starts_with("cannot attach the disk because the call failed again the … ")
            && quote.ends_with("today: out of space"),
        "{quote}"
    );
}

#[test]
fn a_wrapper_is_kept_if_the_match_includes_it() {
    let text = "failed to provision: rpc error: code = Aborted desc = busy";
    assert_eq!(quote_around(text, "provision*code = Aborted"), text);
}

#[test]
fn a_bytes_literal_is_unwrapped_only_if_it_contains_the_match() {
    let text = "no watchdog b'mount: disk is bent' Warning: old config";
    assert_eq!(quote_around(text, "is bent"), "mount: disk is bent");
    assert_eq!(quote_around(text, "no watchdog"), text);
    assert_eq!(quote(text), text);
}

#[test]
fn a_mount_command_is_omitted_unless_the_match_ends_in_it() {
    let text = "status 32 Mounting command: mount Mounting arguments: -t nfs /a /b Output: bent";
    assert_eq!(
        quote_around(text, "-t nfs*bent"),
        "status 32 … Output: bent"
    );
    assert_eq!(quote_around(text, "status 32*-t nfs"), text);
}

#[test]
fn the_label_of_an_empty_mount_output_is_omitted() {
    let text = "status 255 Mounting command: mount Mounting arguments: -t efs /a /b Output:";
    assert_eq!(quote_around(text, "status 255"), "status 255");
}

#[test]
fn a_long_path_is_abbreviated_before_a_clause_is_omitted() {
    let path = format!("/var/lib/kubelet/pods/{}/mount", "1f0c".repeat(120));
    assert_eq!(
        quote(&format!("lstat {path}: not found")),
        "lstat /var/lib/kubelet/pods/…/mount: not found"
    );
}

#[test]
fn a_long_message_keeps_the_match_and_the_root_cause() {
    let filler = format!("the call failed ({}): ", "after a retry, ".repeat(28));
    let text = format!("{filler}the limit is reached, Limit: 16, {filler}out of space");
    assert_eq!(
        quote_around(&text, "limit is reached"),
        "… the limit is reached, Limit: 16 … out of space"
    );
    assert_eq!(
        quote(&format!("cannot attach the disk: {filler}out of space")),
        "cannot attach the disk … out of space"
    );
}

#[test]
fn a_trailer_in_brackets_is_kept() {
    let text = "failed [output=disk is bent Refer to the mount.cifs(8) manual page ]: status 32";
    assert_eq!(quote(text), text);
}

#[test]
fn an_omitted_opening_quotation_mark_is_restored() {
    let filler = "the call failed again ".repeat(19);
    let text = format!(r#"update: "{filler}today: the spare disk is bent and cracked". Retrying"#);
    assert_eq!(
        quote_around(&text, "is bent"),
        r#""… the spare disk is bent and cracked". Retrying"#
    );
}

#[test]
fn the_closing_marks_of_omitted_quotes_are_removed() {
    let filler = "the call failed again ".repeat(18);
    let cause = r#"open "" caused "stat: no such file or directory"#;
    let text = format!(
        r#"cannot start the container: run caused "init caused "{filler}today: {cause}""": bad"#
    );
    assert_eq!(
        quote(&text),
        format!(r#"cannot start the container … {cause}": bad"#)
    );
}

#[test]
fn a_hint_is_separated_from_the_error_above_it() {
    for (entry, expected) in [
        ("mount: bad disk\nCheck it.", "mount: bad disk. Check it."),
        ("mount: bad disk.\nCheck it.", "mount: bad disk. Check it."),
        ("mount: bad\ndisk", "mount: bad disk"),
    ] {
        assert_eq!(separate_hints(quote(entry), entry), expected);
    }
}

#[test]
fn a_diff_keeps_only_the_changed_fields() {
    assert_eq!(
        quote("immutable PodSpec{ Selector: nil, - Size: 1, + Size: 2, Mode: nil, }"),
        "immutable PodSpec{ … - Size: 1, + Size: 2, … }"
    );
    assert_eq!(
        quote("immutable PodSpec{ Modes: { - RWO, + RWX, }, Size: 1, }"),
        "immutable PodSpec{ … Modes: { - RWO, + RWX, … }"
    );
}

#[test]
fn credentials_are_redacted() {
    let quote = quote(r#"msg="login failed" error="bad option password=hunter2 in request""#);
    assert!(quote.contains("[REDACTED]") && !quote.contains("hunter2"));
}

#[test]
fn a_huge_repetitive_message_gives_a_short_quote() {
    for unit in [
        "é",
        "a ",
        "\"",
        "=\"",
        "a=\"",
        "msg=\"",
        "(",
        "a, ",
        " | ",
        "code = ",
        "E0927 15:58:28 ",
    ] {
        let text = format!("{} disk is bent", unit.repeat(100_000 / unit.len()));
        assert!(quote(&text).len() < 600, "{unit}");
        assert!(quote_around(&text, "is bent").contains("is bent"), "{unit}");
    }
}
