//! Links of the lesson's earlier form, which told every press: settings and a letter for each press, as in
//! `HostToContainer.2.Immediate.nfs.cvspbrwdtuf`. What went wrong there goes wrong again.

use super::{Change, Step};
use crate::permalink::{self, BadLink};

/// What could be chosen, and what the second and third choice come to.
const SETTINGS: [&[(&str, Change)]; 4] = [
    &[
        ("HostToContainer", Change::None),
        ("None", Change::LeftOut(Step::Mount)),
        ("not-shared", Change::LeftOut(Step::Ready)),
    ],
    &[("2", Change::None), ("0", Change::None)],
    &[("Immediate", Change::None), ("WaitForFirstConsumer", Change::LeftOut(Step::Mount))],
    &[("nfs", Change::None), ("bind", Change::None)],
];

/// Every press had a letter; `-` before it went past a guard.
const LETTERS: &str = "cvspbrywdtulfkomxgeqOjXinazh1234567890BPARDMLUWCFSENG";

/// Ends of the pod that ask nobody: drain, eviction, deletion and the like.
const ENDS: &str = "geqXina";

/// The letters of each step, those that cost most first.
const STEPS: [(Step, &str); 6] = [
    (Step::Unmount, "ul"),
    (Step::StopAgent, "t"),
    (Step::Mount, "bo"),
    (Step::Ready, "rm"),
    (Step::PodFinalizer, "p"),
    (Step::Release, "f"),
];

pub(super) fn read(body: &str) -> Result<Change, BadLink> {
    let mut parts = body.split(permalink::dot);
    let mut found = Change::None;
    for (at, choices) in SETTINGS.iter().enumerate() {
        let part = parts.next().unwrap_or_default();
        let choice = choices.iter().find(|(name, _)| *name == part);
        let (_, change) = choice.ok_or(BadLink::Unknown { part: at + 1 })?;
        if found == Change::None {
            found = *change;
        }
    }
    let presses = parts.next().unwrap_or_default();
    let twice = presses.contains("--") || presses.ends_with('-');
    if twice || presses.chars().any(|press| press != '-' && !LETTERS.contains(press)) {
        return Err(BadLink::Unknown { part: 5 });
    }
    match parts.next() {
        Some(_) => Err(BadLink::Unknown { part: 6 }),
        None if found != Change::None => Ok(found),
        None => Ok(change(presses)),
    }
}

/// In what the first session was not a careful one.
fn change(presses: &str) -> Change {
    let place = |letters: &str| presses.find(|press| letters.contains(press));
    // Up to where it was let go, or to the end.
    let until = place("f").map_or(presses.len(), |at| at + 1);
    let (session, rest) = presses.split_at(until);
    let made = |letters: &str| session.contains(|press| letters.contains(press));
    if session.starts_with('k') {
        return Change::LeftOut(Step::ClaimFinalizer);
    }
    let mounted = made("bo") && !made("ul");
    if mounted && made(ENDS) {
        return Change::Drained;
    }
    // A step is left out where a later one was made.
    let later =
        |step: Step| STEPS.iter().any(|(other, letters)| *other > step && made(letters)) || !rest.is_empty();
    let left_out = STEPS.iter().find(|(step, letters)| !made(letters) && later(*step));
    left_out.map_or(Change::None, |(step, _)| Change::LeftOut(*step))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_an_earlier_link_left_out_is_left_out() {
        let found = |settings: &str, presses: &str| read(&[settings, ".", presses].concat());
        let plain = "HostToContainer.2.Immediate.nfs";
        for (presses, change) in [
            ("", Change::None),
            ("cvspbrw", Change::None),
            ("cvspbrwdtuf", Change::None),
            ("cvspbrwdtufcspbrw", Change::None),
            ("cvspbdtuf", Change::LeftOut(Step::Ready)),
            ("cvspbrwd-f", Change::LeftOut(Step::Unmount)),
            ("cvspbrwd-lf", Change::LeftOut(Step::StopAgent)),
            ("cvs-brwdtuf", Change::LeftOut(Step::PodFinalizer)),
            ("kvspbrwd", Change::LeftOut(Step::ClaimFinalizer)),
            ("cvspbrw-n", Change::Drained),
            ("cvspbrwa", Change::Drained),
        ] {
            assert_eq!(found(plain, presses), Ok(change), "{presses}");
        }
        assert_eq!(found("None.2.Immediate.nfs", "cvsp-br"), Ok(Change::LeftOut(Step::Mount)));
        assert_eq!(found("not-shared.0.Immediate.bind", "cvsp-br"), Ok(Change::LeftOut(Step::Ready)));
    }

    #[test]
    fn what_was_never_one_is_told_by_its_part() {
        for (body, part) in [
            ("", 1),
            ("HostToContainer.9.Immediate.nfs.c", 2),
            ("HostToContainer.2.Later.nfs.c", 3),
            ("HostToContainer.2.Immediate.smb.c", 4),
            ("HostToContainer.2.Immediate.nfs.V", 5),
            ("HostToContainer.2.Immediate.nfs.c-", 5),
            ("HostToContainer.2.Immediate.nfs.--c", 5),
            ("HostToContainer.2.Immediate.nfs.c.v", 6),
        ] {
            assert_eq!(read(body), Err(BadLink::Unknown { part }), "{body}");
        }
    }
}
