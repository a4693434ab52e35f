//! kubectl, as a program of the shell and a client of [`Cluster`].
//!
//! A command starts in [`Kubectl::run`], which [parses](parse) it into the types of [`args`], makes
//! sure that a [`server`] answers, and hands it to one of the [`verbs`]. For example,
//! `kubectl delete pod web` continues in `verbs/delete.rs`. The other modules are what verbs share:
//!
//! | Step | Modules |
//! |---|---|
//! | Reading manifests | [`files`], [`kustomize`], [`downloads`] |
//! | Finding objects | [`selection`], [`subresources`], [`containers`] |
//! | Writing them | [`send`] |
//! | Letting time pass | [`waiting`], [`connection`] |
//! | Printing | [`mod@print`], [`table`], [`functions`] |
//!
//! Source: kubectl v1.34.
//!
//! Not modeled: HTTP, authentication, and more than one cluster. A request is a method call.

pub(crate) mod args;
mod connection;
mod containers;
mod downloads;
mod files;
mod functions;
mod kustomize;
mod parse;
mod print;
mod selection;
mod send;
mod server;
mod subresources;
mod table;
mod verbs;
mod waiting;

pub(crate) use connection::Connection;
pub(crate) use functions::Formatter;
pub(crate) use parse::parse_arguments;

use crate::cluster::Cluster;
use crate::error::{Error, Result};
use crate::runtime::{Place, ProcessId};
use crate::why::Question;
use args::KubectlLine;
use std::fmt::Display;
use tsunagu_i18n::Text;
use tsunagu_shell::{Call, STDERR};

/// What kubectl and the terminal share from one call to the next.
#[derive(Clone, Default)]
pub(crate) struct Client {
    /// The namespace of the context.
    pub(crate) namespace: Option<String>,
    /// The chain of remote processes to which the terminal is connected, outermost first. Each
    /// nested `ssh` or `kubectl exec` adds one.
    pub(crate) connections: Vec<ProcessId>,
    /// What `kubectl why` has left for the diagnosis to answer.
    pub(crate) question: Option<Question>,
}

/// One call of kubectl.
pub(crate) struct Kubectl<'a, 'c> {
    pub(crate) cluster: &'a mut Cluster,
    pub(crate) client: &'a mut Client,
    /// Its arguments, its streams and its exit code.
    pub(crate) call: &'a mut Call<'c>,
    /// The workstation, or the node on which the reader has logged in.
    pub(crate) place: Place,
    /// The number of [`Client::connections`] between the terminal and `place`.
    pub(crate) depth: usize,
    /// The argument of `-n`.
    pub(crate) namespace: Option<String>,
}

impl Kubectl<'_, '_> {
    /// Runs the command. After an [`Error::Wait`], the shell calls this again with the same
    /// arguments, and a verb goes on from what it has [remembered](Call::remember).
    pub(crate) fn run(&mut self) -> Result {
        if let Some(connection) = self.call.recall() {
            return self.communicate(connection);
        }
        let Some(line) = parse_arguments::<KubectlLine>(self.call)? else {
            return Ok(());
        };
        self.namespace = line.namespace;

        if let Err(error) = self.reach_server(&line.verb) {
            self.call.status = line.verb.failure_status();
            return Err(error);
        }
        self.dispatch(line.verb)
    }

    /// Prints a failure, sets the exit code and returns `None`, so that the command can go on with
    /// the next object. A wait, or something that is not simulated, stays an error.
    pub(crate) fn tolerate<T>(&mut self, result: Result<T>) -> Result<Option<T>> {
        match result.map_err(|error| error.localize(self.cluster.runtime.lang)) {
            Err(Error::Failed(message)) => {
                self.warn(message);
                self.call.status = self.call.status.max(1);
                Ok(None)
            }
            result => result.map(Some),
        }
    }

    /// Returns whether this call has [tolerated](Self::tolerate) a failure.
    fn has_failed(&self) -> bool {
        self.call.status != 0
    }

    /// Returns the namespace of `-n`, or else of the context, or else `default`.
    fn namespace(&self) -> &str {
        self.namespace
            .as_deref()
            .or(self.client.namespace.as_deref())
            .unwrap_or("default")
    }

    fn formatter(&self) -> Formatter<'_> {
        Formatter {
            store: &self.cluster.store,
            now: self.cluster.now(),
        }
    }

    /// Writes a line to the standard output.
    fn print(&mut self, line: impl Display) {
        self.call.print(line);
    }

    /// Writes a line to the standard error.
    fn warn(&mut self, line: impl Display) {
        self.call.write(STDERR, format!("{line}\n"));
    }

    /// Tells the reader, in brackets, how the simulation differs from a real cluster.
    fn note(&mut self, text: &Text) {
        self.warn(format!("[{}]", text.get(self.cluster.runtime.lang)));
    }
}
