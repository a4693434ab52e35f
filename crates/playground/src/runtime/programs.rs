//! The programs that a machine has in addition to the shell's utilities.

mod databases;
mod editor;
pub(crate) mod etcdctl;
mod fetch;
mod jq;
mod mount;
mod nginx;
mod nsenter;
mod nslookup;
mod processes;
mod umount;

use super::Host;
use std::sync::LazyLock;
use tsunagu_databases::{CLIENTS, SERVERS};
use tsunagu_i18n::localized;
use tsunagu_shell::{Call, Result, STDERR, Stop, Wait};

/// The programs of every node and container.
pub(super) static PROGRAMS: LazyLock<Vec<&str>> = LazyLock::new(|| {
    let own = [
        "apk", "apt", "apt-get", "curl", "dnf", "etcdctl", "jq", "killall", "mount", "nano",
        "nginx", "nsenter", "nslookup", "pkill", "ps", "umount", "vi", "vim", "wget", "yum",
    ];
    [&own[..], &CLIENTS].concat()
});
/// Those of the image of a database.
pub(super) static DATABASE_PROGRAMS: LazyLock<Vec<&str>> =
    LazyLock::new(|| [&PROGRAMS[..], &SERVERS].concat());
/// The programs that only the terminal can run, because they act on the whole cluster.
pub(crate) const TERMINAL_PROGRAMS: [&str; 5] = ["help", "k", "kubectl", "sim", "ssh"];
/// The programs of a node for a user who is logged in.
pub(crate) static NODE_PROGRAMS: LazyLock<Vec<&str>> =
    LazyLock::new(|| [&PROGRAMS[..], &TERMINAL_PROGRAMS].concat());

impl Host<'_> {
    pub(super) fn run_program(&mut self, call: &mut Call<'_>) -> Result {
        match call.name {
            // The terminal wakes the process, and runs it.
            name if TERMINAL_PROGRAMS.contains(&name) => Err(Stop::Wait(Wait::Forever)),
            name if CLIENTS.contains(&name) || SERVERS.contains(&name) => self.run_database(call),
            "curl" | "wget" => fetch::run(self, call),
            "etcdctl" => etcdctl::run(self, call),
            "mount" => self.mount(call),
            "nsenter" => self.nsenter(call),
            "umount" => self.umount(call),
            "jq" => jq::run(call, &self.files(call.environment)),
            "killall" | "pkill" => self.kill(call),
            "nano" | "vi" | "vim" => self.edit(call),
            "nginx" => self.nginx(call),
            "nslookup" => nslookup::run(self, call),
            "ps" => self.ps(call),
            _ => {
                let name = call.name;
                let text = localized!(
                    "[{name} は何もインストールしない。curl などのシミュレート対象のプログラムは最初から使える。]\n",
                    "[{name} installs nothing. The simulated programs, such as curl, are already there.]\n"
                );
                call.write(STDERR, text.get(self.runtime.lang));
                Ok(())
            }
        }
    }
}

/// Refuses a whole command line as not simulated.
fn unsupported(call: &Call<'_>) -> Stop {
    Stop::unsupported(format!("{} {}", call.name, call.arguments.join(" ")))
}
