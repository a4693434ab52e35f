//! The process of a running server, of any product. The [`Host`](crate::Host) keeps it between
//! calls.

use crate::exit::Exit;
use crate::redis::memory::Memory;
use crate::sql::directory::DataDirectory;
use crate::{Product, Release};
use std::fmt::Display;
use tsunagu_shell::{Call, Environment, User};

/// All that a running server has in memory.
#[derive(Clone, PartialEq, Eq)]
pub struct Server {
    pub(crate) directory: DataDirectory,
    /// The port that is configured, even while the server does not listen on it.
    pub(crate) port: u16,
    pub(crate) phase: Phase,
    user: User,
    /// The lines that the host has not taken yet.
    log: String,
    /// When it next acts by itself, in Unix milliseconds.
    pub(crate) timer: Option<u64>,
    /// Whether PostgreSQL lets other machines in without a password.
    pub(crate) trusts_all: bool,
    /// The keys and settings of Redis. It stays empty in the other products.
    pub(crate) redis: Memory,
}

/// Which connections a server accepts.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Phase {
    /// It has only its Unix socket, for the image's init scripts.
    Initializing,
    /// It has its TCP port too.
    Ready,
    /// It has shut down, and waits for the host to remove it.
    Stopped,
}

impl Server {
    /// Creates a server that is ready, and runs as the user of the calling process. `directory` may
    /// be relative to the working directory.
    pub(crate) fn new(call: &Call<'_>, release: Release, directory: &str, port: u16) -> Server {
        Server {
            directory: DataDirectory {
                release,
                path: call.environment.absolute(directory),
                ignored: String::new(),
            },
            port,
            phase: Phase::Ready,
            user: call.environment.user.clone(),
            log: String::new(),
            timer: None,
            trusts_all: false,
            redis: Memory::default(),
        }
    }

    /// Returns the product and the version that this server simulates.
    #[must_use]
    pub fn release(&self) -> &Release {
        &self.directory.release
    }

    /// Returns the absolute path of its data directory.
    #[must_use]
    pub fn directory(&self) -> &str {
        &self.directory.path
    }

    /// Returns the TCP port on which it accepts connections now.
    #[must_use]
    pub fn port(&self) -> Option<u16> {
        (self.phase == Phase::Ready).then_some(self.port)
    }

    /// Returns the user and the umask with which it uses files.
    #[must_use]
    pub fn environment(&self) -> Environment {
        let mut environment = Environment::default();
        environment.user = self.user.clone();
        environment.umask = match self.release().product {
            Product::Postgres | Product::Redis => 0o077,
            Product::MySql => 0o027,
            Product::MariaDb => 0o007,
        };
        environment
    }

    /// Returns whether it has shut down.
    #[must_use]
    pub fn has_stopped(&self) -> bool {
        self.phase == Phase::Stopped
    }

    /// Removes and returns the lines that it has logged since it started listening.
    pub fn take_log(&mut self) -> String {
        std::mem::take(&mut self.log)
    }

    /// Adds one or more lines to the log. `now` is in Unix milliseconds.
    pub(crate) fn log(&mut self, now: u64, text: impl Display) {
        self.log += &self.stamp(now, text);
    }

    /// Returns the exit for a server that cannot start. It prints the log so far, and then
    /// `reason`.
    pub(crate) fn fatal(&self, now: u64, reason: impl Display) -> Exit {
        let log = self.log.clone() + &self.stamp(now, reason);
        Exit::failed(log.trim_end())
    }

    /// Starts each line with the time, in the format of the real server.
    fn stamp(&self, now: u64, text: impl Display) -> String {
        let prefix = crate::utc(now).strftime(match self.release().product {
            Product::Postgres => "%F %T%.3f UTC [1]",
            Product::MySql => "%FT%T%.6fZ 0",
            Product::MariaDb => "%F %k:%M:%S 0",
            Product::Redis => "1:M %d %b %Y %T%.3f",
        });
        text.to_string()
            .lines()
            .map(|line| format!("{prefix} {line}\n"))
            .collect()
    }
}
