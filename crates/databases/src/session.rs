//! The connection of `psql` or `mysql` to its server.
//!
//! The client keeps the [`Login`], so a server has no state for its connections.
//!
//! Not modeled: limits on the number of connections, and their timeouts.

use crate::client::{Failure, Peer, request};
use crate::exit::{Attempt, Exit};
use crate::sql::catalog::Account;
use crate::sql::{self, Login, Outcome, Rejection, Transaction};
use crate::{Connection, Host, Release};
use tsunagu_i18n::localized;
use tsunagu_shell::Call;

/// A connection to a SQL server.
#[derive(Clone)]
pub(crate) struct Session {
    pub(crate) connection: Connection,
    pub(crate) release: Release,
    pub(crate) login: Login,
}

/// What a server answers to the statements of one request.
pub(crate) struct Response {
    /// The outcomes of the statements that have succeeded, even if a later error has rolled them
    /// back.
    pub(crate) outcomes: Vec<Outcome>,
    /// The error that has ended the request, if any.
    pub(crate) rejection: Option<Rejection>,
}

impl Session {
    /// Creates a session that has not logged in yet.
    pub(crate) fn new(call: &Call<'_>, peer: Peer) -> Session {
        Session {
            connection: peer.connection,
            release: peer.release,
            login: Login {
                account: Account::default(),
                database: None,
                generator: fastrand::Rng::with_seed(call.environment.seed),
            },
        }
    }

    /// Runs the statements in a text as one transaction.
    pub(crate) fn run(
        &mut self,
        call: &mut Call<'_>,
        host: &mut impl Host,
        text: &str,
    ) -> Attempt<Response> {
        let mut outcomes = Vec::new();
        let result = self.transact(call, host, text, |transaction| {
            transaction.run(text, &mut outcomes)
        });
        let rejection = match result {
            Ok(()) => None,
            Err(failure) => Some(failure.into_refusal()?),
        };
        if self.release.is_postgres() && outcomes.iter().any(Outcome::has_dropped_database) {
            host.note(localized!(
                "実際の PostgreSQL は、ほかのセッションが接続しているデータベースを削除しない。ここではそれを確認しない。",
                "A real PostgreSQL does not drop a database while another session is connected to it. That is not checked here."
            ));
        }
        Ok(Response {
            outcomes,
            rejection,
        })
    }

    /// Runs an action in a transaction. If the action is not simulated, the error message quotes
    /// `subject`.
    pub(crate) fn transact<T>(
        &mut self,
        call: &mut Call<'_>,
        host: &mut impl Host,
        subject: &str,
        action: impl FnOnce(Transaction<'_, '_>) -> sql::Result<T>,
    ) -> Result<T, Failure<Rejection>> {
        let lost = if self.release.is_postgres() {
            Exit::Code(2, "server closed the connection unexpectedly".into())
        } else {
            Exit::failed("ERROR 2013 (HY000): Lost connection to MySQL server during query")
        };
        let result = request(call, host, &self.connection, lost, |server, files| {
            Transaction::begin(&server.directory, &mut self.login, files).and_then(action)
        })?;
        result.or_else(|error| Err(Failure::Refused(error.into_rejection(subject)?)))
    }
}
