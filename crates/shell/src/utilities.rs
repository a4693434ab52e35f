//! The programs that every machine has, in the forms that tutorials use.
//!
//! Source: POSIX.1-2024, and the messages and formats of BusyBox 1.35.

mod archives;
mod awk;
mod builtins;
mod diff;
mod files;
mod filters;
mod listing;
mod printing;
mod sed;
mod system;
mod test;

pub use archives::decompressed;
pub use diff::unified_diff;
pub use filters::md5;
pub(crate) use system::run_script;
pub(crate) use test::{binary, unary};

use crate::call::Call;
use crate::data::Data;
use crate::error::Result;
use crate::files::Files;
use crate::options::Options;

pub(crate) type Utility = fn(&mut Call<'_>, &mut Files<'_>) -> Result;

/// The names of each utility, separated by spaces.
type Table = &'static [(&'static str, Utility)];

const BUILTINS: Table = &[
    (": true", |_, _| Ok(())),
    (". source", builtins::source),
    ("alias", builtins::alias),
    ("break continue", builtins::leave_loop),
    ("cd", builtins::cd),
    ("command type which", builtins::command),
    ("echo", printing::echo),
    ("eval", builtins::eval),
    ("exec", builtins::exec),
    ("exit logout return", builtins::exit),
    ("export local", builtins::declare),
    ("false", builtins::fail),
    ("history", builtins::history),
    ("kill wait", builtins::jobs),
    ("printf", printing::printf),
    ("pwd", builtins::pwd),
    ("read", builtins::read),
    ("set", builtins::set),
    ("shift", builtins::shift),
    ("test [", test::test),
    ("trap", builtins::trap),
    ("umask", builtins::umask),
    ("unalias unset", builtins::unset),
];

const PROGRAMS: Table = &[
    ("awk", awk::awk),
    ("base64", filters::base64),
    ("basename dirname", printing::path_part),
    ("blockdev", listing::blockdev),
    ("cat less more", filters::cat),
    ("chgrp chown", files::chown),
    ("chmod", files::chmod),
    ("cp mv", files::copy),
    ("cut", filters::cut),
    ("date", printing::date),
    ("dd", files::dd),
    ("df", listing::df),
    ("diff cmp", diff::compare),
    ("du", listing::du),
    ("env printenv", system::env),
    ("envsubst", system::envsubst),
    ("expr", printing::expr),
    ("fallocate", files::fallocate),
    ("find", listing::find),
    ("grep egrep", filters::grep),
    ("head", filters::head),
    ("hexdump", filters::hexdump),
    ("hostname uname", system::hostname),
    ("id whoami", system::id),
    ("ln", files::ln),
    ("ls", listing::ls),
    ("lsblk", listing::lsblk),
    ("md5sum sha256sum", filters::checksum),
    ("mkdir", files::mkdir),
    ("mount", listing::mount),
    ("mountpoint", listing::mountpoint),
    ("readlink realpath", listing::readlink),
    ("rm", files::rm),
    ("rmdir", files::rmdir),
    ("rsync", archives::rsync),
    ("sed", sed::sed),
    ("seq", printing::seq),
    ("sh ash bash", system::sh),
    ("sleep", system::sleep),
    ("sort", filters::sort),
    ("stat", listing::stat),
    ("su", system::su),
    ("sudo", system::sudo),
    // Writes reach the disk at once, and the output cannot be redrawn.
    ("clear sync", |_, _| Ok(())),
    ("tail", filters::tail),
    ("tar", archives::tar),
    ("tee", filters::tee),
    ("timeout", system::timeout),
    ("touch", files::touch),
    ("tr", filters::tr),
    ("truncate", files::truncate),
    ("uniq", filters::uniq),
    ("watch", system::watch),
    ("wc", filters::wc),
    ("xargs", system::xargs),
    ("yes", printing::yes),
];

/// Returns the names of the built-in commands and the utilities.
pub fn names() -> impl Iterator<Item = &'static str> {
    BUILTINS
        .iter()
        .flat_map(|(names, _)| names.split(' '))
        .chain(programs())
}

/// Returns the names of the utilities.
pub(crate) fn programs() -> impl Iterator<Item = &'static str> {
    PROGRAMS.iter().flat_map(|(names, _)| names.split(' '))
}

fn lookup(table: Table, name: &str) -> Option<Utility> {
    table
        .iter()
        .find(|(names, _)| names.split(' ').any(|it| it == name))
        .map(|it| it.1)
}

pub(crate) fn find(name: &str) -> Option<Utility> {
    lookup(BUILTINS, name).or_else(|| lookup(PROGRAMS, name))
}

pub(crate) fn is_builtin(name: &str) -> bool {
    lookup(BUILTINS, name).is_some()
}

/// Quotes each word for the shell, and joins them into a command line.
#[must_use]
pub fn quote_all(words: &[String]) -> String {
    Vec::from_iter(words.iter().flat_map(|word| shlex::try_quote(word))).join(" ")
}

impl Call<'_> {
    /// Returns the name and the contents of each file. `-` is the whole standard input. A file
    /// that cannot be read is reported with `message`, in which `{}` stands for its name.
    fn read_all(
        &mut self,
        files: &Files<'_>,
        names: &[String],
        message: &str,
    ) -> Result<Vec<(String, Data)>> {
        let is_input = |name: &String| name == "-" || name == "/dev/stdin";
        let mut input = names
            .iter()
            .any(is_input)
            .then(|| self.input.take_all())
            .transpose()?;
        let mut contents = Vec::new();
        for name in names {
            match if is_input(name) {
                Ok(input.take().unwrap_or_default())
            } else {
                files.read(name)
            } {
                Ok(data) => contents.push((name.clone(), data)),
                Err(errno) => self.complain(format!("{}: {errno}", message.replace("{}", name))),
            }
        }
        Ok(contents)
    }

    /// Returns the text of the operands, or without any the complete lines that have arrived on the
    /// standard input. The utility must end with [`Call::wait_for_lines`].
    fn read_lines(&mut self, files: &Files<'_>, options: &Options) -> Result<String> {
        if options.operands.is_empty() {
            return self.input.take_lines();
        }
        self.read_text(files, &options.operands)
    }

    fn wait_for_lines(&self, options: &Options) -> Result {
        if options.operands.is_empty() {
            self.wait_for_more()
        } else {
            Ok(())
        }
    }

    /// Returns the text of the files, each of which starts a line.
    fn read_text(&mut self, files: &Files<'_>, names: &[String]) -> Result<String> {
        let mut all = String::new();
        for (_, data) in self.read_all(files, names, "{}")? {
            all.extend((!all.is_empty() && !all.ends_with('\n')).then_some('\n'));
            all += &data.text()?;
        }
        Ok(all)
    }
}
