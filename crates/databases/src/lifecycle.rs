//! Starts, runs and stops a server as its product does.
//!
//! The program of a server only starts it. It hands the [`Server`] to the host, and then waits
//! until the host has removed it.
//!
//! Not modeled: the time that a start or a shutdown takes, and servers in background jobs.

use crate::exit::Attempt;
use crate::gap::Gap;
use crate::redis::FinalSnapshot;
use crate::server::Phase;
use crate::{Host, Product, Release, Server, mysql, postgres, redis};
use tsunagu_shell::{Call, Files, Result, STDERR, Stop, Wait};

/// The marker that a server's program stores between calls while the server runs.
#[derive(Clone)]
pub(crate) struct Serving;

/// Runs the program of a server, which exits with the real messages if it cannot start.
pub(crate) fn run(call: &mut Call<'_>, host: &mut impl Host, release: Release) -> Result {
    if call.is_background {
        return Err(Gap::Background.into());
    }
    // One that is still initializing is the entry point's, and this one replaces it.
    if host
        .server()
        .is_some_and(|server| server.phase == Phase::Ready)
    {
        return Err(Gap::SecondServer.into());
    }

    let mut server = match start(call, host, release) {
        Ok(server) => server,
        Err(exit) => return exit.report(call),
    };
    let is_port_taken = host.connect(Some("127.0.0.1"), server.port).is_ok();
    if is_port_taken {
        return Err(Gap::SecondServer.into());
    }

    call.write(STDERR, server.take_log());
    host.listen(server);
    call.remember(Serving);
    Err(Stop::Wait(Wait::Forever))
}

/// Continues the program of a server after it was woken. It ends once the server is gone.
pub(crate) fn wait_until_stopped(host: &impl Host) -> Result {
    match host.server() {
        Some(_) => Err(Stop::Wait(Wait::Forever)),
        None => Ok(()),
    }
}

fn start(call: &mut Call<'_>, host: &mut impl Host, release: Release) -> Attempt<Server> {
    // `mysqld --user` changes the user, which must not outlast this call.
    let caller = call.environment.user.clone();
    let started = match release.product {
        Product::Postgres => postgres::start(call, host, release),
        Product::MySql | Product::MariaDb => mysql::start(call, host, release),
        Product::Redis => redis::start(call, host, release),
    };
    call.environment.user = caller;
    started
}

impl Server {
    /// Does the server's background work, and returns when to call this again, in Unix
    /// milliseconds. It also has to be called after a change of the server or its files.
    pub fn tick(&mut self, files: &mut Files<'_>) -> Option<u64> {
        match (self.phase, self.release().product) {
            (Phase::Ready, Product::Postgres) => postgres::check_lock_file(self, files),
            (Phase::Ready, Product::Redis) => redis::tick(self, files),
            _ => {}
        }
        self.timer.filter(|_| !self.has_stopped())
    }

    /// Sends the server the stop signal of its image. Redis keeps running if it cannot save.
    pub fn terminate(&mut self, files: &mut Files<'_>) {
        if self.phase != Phase::Ready {
            return;
        }
        match self.release().product {
            Product::Postgres => postgres::shut_down(self, files),
            Product::MySql | Product::MariaDb => mysql::shut_down(self, files),
            Product::Redis => redis::shut_down(self, files, FinalSnapshot::AsConfigured),
        }
    }
}
