//! Recognizes a loop that only polls, such as `until [ -f ready ]; do sleep 0.05; done`. It would
//! take 1.7 million iterations a day, so it is suspended until a file changes.

use crate::disk::{Disks, Inode};
use crate::environment::Variable;
use crate::mount::Mount;
use std::collections::BTreeMap;
use std::rc::Rc;

/// The longest time that one iteration of a polling loop can take for the loop to be suspended, in
/// milliseconds. The loop resumes as soon as a file changes, which can be up to this much earlier
/// than a real loop would notice.
pub(crate) const MAX_PERIOD: u64 = 1_000;

/// The programs that depend on nothing but their arguments, their input and the files.
pub(crate) const PURE_PROGRAMS: [&str; 13] = [
    ":",
    "[",
    "cat",
    "continue",
    "false",
    "grep",
    "ls",
    "mount",
    "mountpoint",
    "sleep",
    "test",
    "true",
    "wc",
];

/// A snapshot of the files that a process can see.
#[derive(PartialEq)]
pub struct View(Vec<(Mount, Option<Inode>)>);

fn root<'d>(disks: &'d Disks, mount: &Mount) -> Option<&'d Inode> {
    disks.get(&mount.disk)?.get(&mount.source)
}

impl View {
    /// Records the contents of these mounts. The inodes are shared, not copied.
    pub fn new<'m>(disks: &Disks, mounts: impl Iterator<Item = &'m Mount>) -> View {
        View(
            mounts
                .map(|it| (it.clone(), root(disks, it).cloned()))
                .collect(),
        )
    }

    /// Returns whether the mounts and their contents are still the same as in this snapshot.
    pub fn is_current<'m>(&self, disks: &Disks, mounts: impl Iterator<Item = &'m Mount>) -> bool {
        let seen = self.0.iter().map(|(mount, root)| (mount, root.as_ref()));
        seen.eq(mounts.map(|it| (it, root(disks, it))))
    }

    /// Like [`View::is_current`], but ignores what is written in the files, and when.
    pub fn has_same_paths<'m>(
        &self,
        disks: &Disks,
        mut mounts: impl Iterator<Item = &'m Mount>,
    ) -> bool {
        let are_kept = self.0.iter().all(|(mount, seen)| {
            mounts.next() == Some(mount)
                && match (seen, root(disks, mount)) {
                    (Some(seen), Some(root)) => seen.has_same_paths(root),
                    (seen, root) => seen.as_ref() == root,
                }
        });
        are_kept && mounts.next().is_none()
    }
}

/// What is recorded at the start of a loop's iteration, to find out whether the loop only polls.
#[derive(Clone)]
pub(crate) struct Iteration {
    pub(crate) started_at: u64,
    /// The group's count of side effects when the iteration started.
    pub(crate) effects: u64,
    /// Everything that the iteration depends on. It is recorded only if the previous iteration was
    /// short and had no side effect.
    pub(crate) state: Option<Rc<State>>,
}

#[derive(PartialEq)]
pub(crate) struct State {
    pub(crate) status: u8,
    pub(crate) variables: Rc<BTreeMap<Rc<str>, Variable>>,
    pub(crate) files: View,
}

#[cfg(test)]
mod tests {
    use super::{Disks, Inode, Mount, View};
    use crate::disk::{Content, Disk};

    #[test]
    fn only_a_change_of_contents_keeps_the_same_paths() {
        let file = |text: &str, time| Inode::file(text, 0o644, time);
        let link = |target: &str| Inode::new(Content::Symlink(target.into()), 0o777, 0);
        let mut disk = Disk::new("tmpfs", "tmpfs", 100, Inode::directory(0o755, 0));
        disk.install("/a/log", file("1", 0)).expect("it fits");
        disk.install("/a/link", link("log")).expect("it fits");
        let disks = |disk: &Disk| Disks::from([("d".into(), disk.clone())]);
        let mounts = [Mount::root("d".into())];
        let view = View::new(&disks(&disk), mounts.iter());

        for (path, inode, is_same) in [
            ("/a/log", file("12", 1), true),
            ("/a/new", file("", 0), false),
            ("/a/log", Inode::directory(0o644, 0), false),
            ("/a/link", link("other"), false),
        ] {
            let mut changed = disk.clone();
            changed.install(path, inode).expect("it fits");
            let actual = view.has_same_paths(&disks(&changed), mounts.iter());
            assert_eq!(actual, is_same, "{path}");
        }
        assert!(!view.has_same_paths(&disks(&disk), mounts.iter().chain(&mounts)));
    }
}
