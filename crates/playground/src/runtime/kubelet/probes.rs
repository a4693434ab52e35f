//! Schedules the startup, liveness and readiness probes of a container, and acts on their results.
//!
//! A probe is *suspended*, which means that it is no longer run, if its latest result agrees with
//! its current state (passing or failing) and depends only on its own container. It resumes when
//! [`super::observation`] detects a change in that container.
//!
//! Source: Kubernetes v1.34 `pkg/kubelet/prober/worker.go`.

mod actions;

use super::PodSync;
use crate::error::describe_abort;
use crate::json::JsonExt;
use crate::runtime::ProcessId;
use crate::runtime::container::Container;
use crate::timer::Timer;
use serde_json::Value;
use tsunagu_i18n::{Text, localized};
use tsunagu_model::time::Millis;
use tsunagu_shell::Abort;

/// How often a suspended probe that fails runs anyway, so that its event does not expire.
const REMINDER: Millis = Millis::minutes(5);

/// The probes of a running container.
#[derive(Clone, Default)]
pub(in crate::runtime) struct Probes {
    /// A startup probe comes first, and is removed once it has passed.
    all: Vec<Probe>,
}

#[derive(Clone, Copy, PartialEq, strum::Display)]
enum ProbeKind {
    Startup,
    Liveness,
    Readiness,
}

#[derive(Clone)]
struct Probe {
    kind: ProbeKind,
    /// The time of its first run, from which the later ones follow.
    first: Millis,
    period: Millis,
    /// The time of its next run, unless it is suspended.
    next_run: Timer,
    command: Option<RunningCommand>,
    /// Its verdict, which changes only when a result has come often enough in a row.
    is_passing: bool,
    last_result: bool,
    /// How often that result has come in a row.
    streak: u64,
}

/// The command of an `exec` probe, until its result has been taken.
#[derive(Clone, Copy)]
struct RunningCommand {
    process: ProcessId,
    timeout_at: Millis,
}

/// The result of one run of a probe.
struct Finding {
    /// Why it has failed.
    failure: Option<String>,
    /// Whether it depends on more than an [`Observation`](super::Observation) shows.
    is_volatile: bool,
}

impl Probes {
    /// Returns the probes in the spec of a container that starts `now`.
    pub(super) fn new(spec: &Value, now: Millis) -> Probes {
        let kinds = [
            ProbeKind::Startup,
            ProbeKind::Liveness,
            ProbeKind::Readiness,
        ];
        let all = kinds
            .into_iter()
            .filter(|kind| kind.settings(spec).is_object())
            .map(|kind| Probe::new(kind, spec, now))
            .collect();
        Probes { all }
    }

    pub(super) fn is_empty(&self) -> bool {
        self.all.is_empty()
    }

    /// Returns whether the startup probe, if there is one, has passed.
    pub(in crate::runtime) fn has_started(&self) -> bool {
        self.all
            .iter()
            .all(|probe| probe.kind != ProbeKind::Startup)
    }

    pub(in crate::runtime) fn is_ready(&self) -> bool {
        self.all
            .iter()
            .all(|probe| probe.is_passing || probe.kind == ProbeKind::Liveness)
    }

    /// Resumes the suspended probes. Each runs at the start of its next period.
    pub(super) fn resume(&mut self, now: Millis) {
        for probe in &mut self.all {
            probe.resume(now);
        }
    }

    /// Returns those that run now. The others wait for the startup probe.
    fn active(&self) -> &[Probe] {
        if self.has_started() {
            &self.all
        } else {
            &self.all[..1]
        }
    }
}

impl ProbeKind {
    /// Returns the probe of this kind in the spec of a container, or null.
    fn settings(self, spec: &Value) -> &Value {
        match self {
            ProbeKind::Startup => &spec["startupProbe"],
            ProbeKind::Liveness => &spec["livenessProbe"],
            ProbeKind::Readiness => &spec["readinessProbe"],
        }
    }
}

impl Probe {
    fn new(kind: ProbeKind, spec: &Value, now: Millis) -> Probe {
        let settings = kind.settings(spec);
        let first = now + duration(settings, "/initialDelaySeconds");
        Probe {
            kind,
            first,
            period: duration(settings, "/periodSeconds"),
            next_run: Timer::at(first),
            command: None,
            // A container is taken to be alive, but has to show that it has started and is ready.
            is_passing: kind == ProbeKind::Liveness,
            last_result: false,
            streak: 0,
        }
    }

    /// Schedules the run that follows this moment, unless an earlier one is due.
    fn resume(&mut self, now: Millis) {
        let elapsed = now.0.checked_sub(self.first.0);
        let periods = elapsed.map_or(0, |elapsed| elapsed / self.period.0 + 1);
        let next = self.first + Millis(periods * self.period.0);
        self.next_run.end_by(next);
    }

    /// Counts a result, and returns whether it has come often enough to be the verdict.
    fn count(&mut self, has_passed: bool, settings: &Value) -> bool {
        if self.last_result != has_passed {
            self.last_result = has_passed;
            self.streak = 0;
        }
        self.streak += 1;

        let threshold = if has_passed {
            settings.count("/successThreshold")
        } else {
            settings.count("/failureThreshold")
        };
        let is_decided = self.streak >= threshold;
        if is_decided {
            self.is_passing = has_passed;
        }
        is_decided
    }
}

impl Container {
    /// Returns when one of its probes next starts or times out.
    pub(super) fn next_probe(&self) -> Option<Millis> {
        if !self.is_running() {
            return None;
        }
        let next_step = |probe: &Probe| match probe.command {
            Some(command) => Some(command.timeout_at),
            None => probe.next_run.end(),
        };
        self.probes.active().iter().filter_map(next_step).min()
    }
}

impl PodSync<'_> {
    /// Runs the probes of a container that are due, and acts on their results.
    pub(super) fn run_probes(&mut self, index: usize, spec: &Value) {
        for position in 0..self.container(index).probes.active().len() {
            // The probe runs on the whole runtime, so it cannot stay borrowed from there.
            let mut probe = self.container(index).probes.all[position].clone();
            let finding = self
                .attempt(index, spec, &mut probe)
                .unwrap_or_else(|abort| Some(self.assume_pass(spec, &abort)));
            if let Some(finding) = finding {
                if let Some(command) = probe.command.take() {
                    self.runtime.take_process(command.process);
                }
                self.judge(index, spec, &mut probe, finding);
            }
            self.container_mut(index).probes.all[position] = probe;
        }
        let probes = &mut self.container_mut(index).probes.all;
        probes.retain(|probe| !(probe.kind == ProbeKind::Startup && probe.is_passing));
    }

    /// Returns the result of a probe that is not simulated, and tells the reader.
    fn assume_pass(&mut self, spec: &Value, abort: &Abort) -> Finding {
        let name = spec.text("/name");
        let Text { ja, en } = describe_abort(abort);
        self.runtime.notes.say(localized!(
            "コンテナ {name} の Probe は成功したものとして扱う。シミュレート対象外: {ja}。",
            "A probe of container {name} is assumed to pass. Not simulated: {en}."
        ));
        Finding {
            failure: None,
            is_volatile: false,
        }
    }

    /// Acts on a result, and decides when the probe runs next.
    fn judge(&mut self, index: usize, spec: &Value, probe: &mut Probe, finding: Finding) {
        let (kind, now) = (probe.kind, self.world.now());
        let has_passed = finding.failure.is_none();
        if let Some(failure) = finding.failure {
            let message = format!("{kind} probe failed: {failure}");
            self.warn("Unhealthy", message.trim_end());
        }

        let is_decided = probe.count(has_passed, kind.settings(spec));
        if is_decided && !has_passed && kind != ProbeKind::Readiness {
            let message = format!(
                "Container {} failed {} probe, will be restarted",
                spec.text("/name"),
                kind.to_string().to_lowercase()
            );
            self.kill_unhealthy(index, spec, kind.settings(spec), &message);
        } else if !is_decided || finding.is_volatile {
            probe.resume(now);
        } else if !has_passed && !probe.next_run.is_set() {
            probe.next_run = Timer::at(now + REMINDER);
        }
    }
}

/// Reads a number of seconds in the settings of a probe. Nothing takes less than one.
fn duration(settings: &Value, field: &str) -> Millis {
    Millis::secs(settings.count(field).max(1))
}
