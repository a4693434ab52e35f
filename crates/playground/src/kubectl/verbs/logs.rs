//! `kubectl logs`.
//!
//! Source: kubectl v1.34 `pkg/cmd/logs`, and `validateContainerLogStatus` in the kubelet.
//!
//! Not modeled: timestamps, and so `--since`.

use crate::error::{Error, Result};
use crate::json::JsonExt;
use crate::kubectl::Kubectl;
use crate::kubectl::args::{Logs, Targets};
use crate::kubectl::containers::{ContainerChoice, container_name};
use crate::objects::{PodExt, PodSpecExt, ResourceExt};
use crate::runtime::{Place, to_unix};
use crate::store::Object;
use tsunagu_shell::{STDOUT, Wait};

/// How often `--follow` looks for new lines, in milliseconds.
const POLL_INTERVAL: u64 = 1000;
/// The default of `--tail` with a selector. Otherwise it is the whole log.
const SELECTOR_TAIL: usize = 10;

/// How much of the log of a container has been printed. `--follow` remembers this while it waits.
#[derive(Clone)]
struct LogCursor {
    place: Place,
    /// In bytes.
    offset: u64,
}

impl Kubectl<'_, '_> {
    /// Prints logs. With `--follow`, it waits and is called again while any of the containers runs.
    pub(super) fn logs(&mut self, args: &Logs) -> Result {
        let mut cursors = match self.call.recall::<Vec<LogCursor>>() {
            Some(cursors) => cursors,
            None => self.print_logs(args)?,
        };
        if args.previous {
            return Ok(());
        }

        let mut is_any_running = false;
        for cursor in &mut cursors {
            let container = self.cluster.runtime.container(cursor.place);
            let news = container.map(|container| container.log.since(cursor.offset));
            let (text, end) = news.unwrap_or_default();
            self.call.write(STDOUT, text);
            cursor.offset = end;
            is_any_running |= container.is_some_and(|container| container.process().is_some());
        }

        if args.follow && is_any_running {
            self.call.remember(cursors);
            let next_poll = to_unix(self.cluster.now()) + POLL_INTERVAL;
            return Err(Error::Wait(Wait::Poll(next_poll)));
        }
        Ok(())
    }

    /// Prints what the selected containers have logged so far. A pod without a node is skipped.
    fn print_logs(&mut self, args: &Logs) -> Result<Vec<LogCursor>> {
        let pods = match &args.pod {
            Some(operand) => vec![self.find_pod(operand)?],
            None => self.select(&Targets {
                operands: vec!["pods".into()],
                selector: args.selector.clone(),
                ..Targets::default()
            })?,
        };
        if pods.is_empty() {
            self.warn_empty("resources", true);
        }

        let mut cursors = Vec::new();
        for pod in pods.iter().filter(|pod| pod.node_name().is_some()) {
            let names = if args.all_containers {
                pod.spec().all_containers().map(container_name).collect()
            } else {
                let flag = args.container.as_deref().or(args.container_name.as_deref());
                vec![self.choose_container(pod, ContainerChoice::from_flag(flag))]
            };
            for name in names {
                cursors.push(self.print_log(pod, name, args)?);
            }
        }
        Ok(cursors)
    }

    /// Prints the end of one log. Rejects a container that has never started.
    fn print_log(&mut self, pod: &Object, name: &str, args: &Logs) -> Result<LogCursor> {
        let place = self.reach_container(pod, name)?;
        let subject = format!("container \"{name}\" in pod \"{}\"", pod.key.name);
        let container = match self.cluster.runtime.container(place) {
            Some(container) if container.has_started() => container,
            _ => {
                let message = format!("{subject} {}", why_not_started(pod, name));
                return Err(Error::server("BadRequest", message));
            }
        };
        let log = if args.previous {
            let missing = format!("previous terminated {subject} not found");
            container
                .previous_log()
                .ok_or_else(|| Error::server("BadRequest", missing))?
        } else {
            &container.log
        };

        let (text, offset) = log.since(0);
        let lines: Vec<&str> = text.split_inclusive('\n').collect();
        let first = lines.len().saturating_sub(max_lines(args));
        self.call.write(STDOUT, lines[first..].concat());
        Ok(LogCursor { place, offset })
    }
}

/// Reads `--tail`, for which a negative number stands for all lines.
fn max_lines(args: &Logs) -> usize {
    match args.tail {
        Some(count) => count.try_into().unwrap_or(usize::MAX),
        None if args.pod.is_none() => SELECTOR_TAIL,
        None => usize::MAX,
    }
}

/// Returns the end of the kubelet's error for a container that has no log.
fn why_not_started(pod: &Object, name: &str) -> String {
    let status = pod
        .all_container_statuses()
        .find(|status| status["name"] == name);
    if status.is_some_and(|status| status.at("/state/terminated").is_object()) {
        return "is terminated".into();
    }
    let reason = status.map_or("", |status| status.text("/state/waiting/reason"));
    format!("is waiting to start: {reason}")
}
