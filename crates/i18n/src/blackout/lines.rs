//! Renders the outage report line by line: API writes, then workloads, volumes, sessions and load
//! balancers.

use super::messages::{AvailabilityText, Phrase, SessionStatusText};
use super::{join_names, machine_name, node_list, node_name, recovery_time, workload_name};
use crate::Lang;
use crate::template::{Punctuation, fill};
use tsunagu_lessons::blackout::{
    Availability, LoadBalancerReport, OutageReport, Recovery, Risk, Rule, SessionReport,
    SessionStatus, VolumeReport, WorkloadReport, World,
};
use tsunagu_model::{Model, cluster, quorum};

/// Returns each finding followed by its reasons, from the symptom down to the root cause.
pub(super) fn findings(world: &World, report: &OutageReport, lang: Lang) -> Vec<String> {
    let writer = Writer {
        world,
        report,
        lang,
    };
    let apps = report.workloads.iter().map(|app| writer.app(app));
    let volumes = report.volumes.iter().map(|volume| writer.volume(volume));
    let sessions = report
        .sessions
        .iter()
        .enumerate()
        .map(|(index, session)| writer.session(index, session));
    let balancers = report
        .balancers
        .iter()
        .flat_map(|balancer| writer.balancer(balancer));

    let mut lines = writer.writes();
    lines.extend(group_lines(apps, lang));
    lines.extend(group_lines(volumes, lang));
    lines.extend(group_lines(sessions, lang));
    lines.extend(group_lines(balancers, lang));
    lines
}

/// The finding for one object.
struct Line {
    name: String,
    /// The message, with the name placeholder still unfilled.
    template: String,
    reasons: Vec<String>,
}

/// A substitution that replaces `{names}` with itself, so that [`group_lines`] can fill it later.
const NAME_PLACEHOLDER: (&str, &str) = ("names", "{names}");

/// Merges objects with identical findings into one line.
fn group_lines(lines: impl Iterator<Item = Line>, lang: Lang) -> Vec<String> {
    let mut groups: Vec<(Vec<String>, Line)> = Vec::new();
    for line in lines {
        let group = groups
            .iter_mut()
            .find(|(_, first)| first.template == line.template && first.reasons == line.reasons);
        match group {
            Some((names, _)) => names.push(line.name),
            None => groups.push((vec![line.name.clone()], line)),
        }
    }
    let render = |(names, line): (Vec<String>, Line)| {
        let finding = fill(&line.template, &[("names", &join_names(&names, lang))]);
        [finding].into_iter().chain(line.reasons)
    };
    groups.into_iter().flat_map(render).collect()
}

/// Formats the findings of one report.
struct Writer<'a> {
    world: &'a World,
    report: &'a OutageReport,
    lang: Lang,
}

impl Writer<'_> {
    fn rule(&self, rule: Rule) -> String {
        super::rule(rule, self.lang).into()
    }

    /// Reports whether and when the API accepts writes, and which API servers are running but
    /// cannot serve.
    fn writes(&self) -> Vec<String> {
        let (report, lang) = (self.report, self.lang);
        let quorum = &report.during_outage.quorum;
        let has_leader = quorum.leader().is_some();
        let template = match report.write_recovery {
            Recovery::Unaffected => Phrase::WritesUnaffected,
            Recovery::Never => Phrase::WritesNeverRecover,
            _ if has_leader => Phrase::WritesPause,
            _ => Phrase::WritesFail,
        };
        let voters_up = quorum.voters_up();
        let rejection_via = |via| {
            let rejection = quorum
                .decide(&quorum::Command::Write {
                    via,
                    replicate_to: None,
                })
                .err()?;
            Some(crate::quorum::rejection(quorum, &rejection, lang))
        };

        let when = recovery_time(report.write_recovery, lang);
        let mut lines = vec![fill(template.text(lang), &[("when", &when)])];
        if !has_leader {
            let contacted = voters_up.lowest().or(quorum.placement().voters().lowest());
            lines.extend(contacted.and_then(rejection_via));
            return lines;
        }

        for member in voters_up.iter() {
            let Some(reason) = rejection_via(member) else {
                continue;
            };
            let name = quorum
                .placement()
                .member(member)
                .map_or("?", |member| &member.name);
            lines.push(fill(
                Phrase::ApiServerUnavailable.text(lang),
                &[("member", name)],
            ));
            lines.push(reason);
        }
        lines
    }

    /// Reports how many replicas survive, when and where all of them recover, and what blocks them.
    fn app(&self, app: &WorkloadReport) -> Line {
        let (report, lang) = (self.report, self.lang);
        let name = workload_name(report, app).to_string();
        if app.all_pods_recovery == Recovery::Unaffected {
            return Line {
                name,
                template: Phrase::AppUnaffected.text(lang).into(),
                reasons: Vec::new(),
            };
        }

        let desired = report
            .end
            .cluster
            .workload(app.workload)
            .map_or(0, |workload| workload.spec.replicas);
        let min_ready = app
            .working
            .iter()
            .map(|(_, working)| *working)
            .min()
            .unwrap_or_default();
        let template = if app.all_pods_recovery == Recovery::Never {
            Phrase::AppNeverRecovers
        } else {
            Phrase::AppRecovers
        };
        let [min_ready, desired] = [min_ready, desired].map(|count| count.to_string());
        let values = [
            NAME_PLACEHOLDER,
            ("ready", &min_ready),
            ("desired", &desired),
            ("when", &recovery_time(app.all_pods_recovery, lang)),
        ];
        let mut template = fill(template.text(lang), &values);
        if !app.nodes.end.is_empty() {
            template += Punctuation::Space.text(lang);
            template += &fill(
                Phrase::AppPlacement.text(lang),
                &[("nodes", &node_list(report, &app.nodes.end, lang))],
            );
        }

        // A blocker's `resolution` comes from the cluster model, which cannot predict when the API
        // will accept writes again. If the outage simulation shows that the pods recover, use
        // `WithNext` ("resolves with the next blocker") instead, which has no time estimate that
        // could contradict the recovery time above.
        let resolution = |blocker: &cluster::Blocker| {
            if app.all_pods_recovery.is_guaranteed() {
                cluster::Resolution::WithNext
            } else {
                blocker.resolution
            }
        };
        let describe = |blocker: &cluster::Blocker| {
            let blocker = cluster::Blocker {
                resolution: resolution(blocker),
                ..blocker.clone()
            };
            crate::cluster::blocker(&report.during_outage.cluster, &blocker, lang)
        };
        let mut reasons: Vec<String> = app.blockers.during_outage.iter().map(describe).collect();
        if reasons.is_empty() {
            // No pods are missing: they are running, but blocked on disk I/O.
            reasons.push(self.rule(Rule::StorageDown));
        }
        Line {
            name,
            template,
            reasons,
        }
    }

    /// Reports where a volume is attached during the outage, and the risk to its data.
    fn volume(&self, volume: &VolumeReport) -> Line {
        let (report, lang) = (self.report, self.lang);
        let name = report
            .end
            .cluster
            .volume(volume.volume)
            .map(|volume| volume.spec.name.to_string());
        let still_in_use = || Some(crate::cluster::rule(cluster::Rule::StillInUse, lang).into());
        let (template, reason) = match volume.risk.end.max(volume.risk.during_outage) {
            Risk::None => (Phrase::VolumeIntact, None),
            Risk::OnUnreachableNode => (Phrase::VolumeOnUnreachableNode, still_in_use()),
            Risk::StorageDown => (
                Phrase::VolumeStorageDown,
                Some(self.rule(Rule::StorageDown)),
            ),
            Risk::UnflushedWritesLost => (Phrase::VolumeWritesLost, still_in_use()),
            Risk::ConcurrentWriters => (Phrase::VolumeConcurrentWriters, still_in_use()),
        };
        let store = volume
            .storage_backend
            .map_or("?", |store| machine_name(self.world.layout(), store));
        let values = [
            NAME_PLACEHOLDER,
            ("store", store),
            (
                "nodes",
                &node_list(report, &volume.attached.during_outage, lang),
            ),
        ];
        let template = fill(template.text(lang), &values);
        Line {
            name: name.unwrap_or_default(),
            template,
            reasons: reason.into_iter().collect(),
        }
    }

    /// Reports the status of a session (an agent sandbox together with its volume) during and after
    /// the outage.
    fn session(&self, index: usize, session: &SessionReport) -> Line {
        let lang = self.lang;
        let describe = |status| {
            let text = match status {
                SessionStatus::Working => SessionStatusText::Working,
                SessionStatus::Hung => SessionStatusText::Hung,
                SessionStatus::ApiUnavailable => SessionStatusText::ApiUnavailable,
                SessionStatus::Resumable => SessionStatusText::Resumable,
                SessionStatus::ResumableAfterFencing(_) => SessionStatusText::ResumableAfterFencing,
                SessionStatus::Blocked(_) => SessionStatusText::Blocked,
                SessionStatus::Pending => SessionStatusText::Pending,
            };
            text.text(lang)
        };
        let (during, end) = (session.status.during_outage, session.status.end);
        let template = if during == end {
            Phrase::Session
        } else {
            Phrase::SessionChanged
        };
        let template = fill(
            template.text(lang),
            &[
                NAME_PLACEHOLDER,
                ("during", describe(during)),
                ("end", describe(end)),
            ],
        );
        let reason = during
            .rule()
            .map(|rule| crate::sandbox::rule(rule, lang).into());
        let node = session
            .node
            .map_or("?", |node| node_name(self.report, node));
        Line {
            name: format!("{} ({node})", index + 1),
            template,
            reasons: reason.into_iter().collect(),
        }
    }

    /// Reports the availability of each workload through a load balancer at the end of the outage.
    fn balancer(&self, balancer: &LoadBalancerReport) -> Vec<Line> {
        let name = machine_name(self.world.layout(), balancer.machine);
        let workloads = self.world.layout().workloads().iter().enumerate();
        let rows = workloads.map(|(index, workload)| {
            let availability = self.report.availability_through(balancer, index);
            Line {
                name: workload.name.to_string(),
                template: fill(
                    availability_text(availability).text(self.lang),
                    &[NAME_PLACEHOLDER, ("balancer", name)],
                ),
                reasons: availability
                    .rule()
                    .map(|rule| self.rule(rule))
                    .into_iter()
                    .collect(),
            }
        });
        rows.collect()
    }
}

/// Selects the message for a workload's availability.
fn availability_text(availability: Availability) -> AvailabilityText {
    match availability {
        Availability::All => AvailabilityText::All,
        Availability::Some(Rule::StorageDown) => AvailabilityText::SomeHang,
        Availability::Some(_) => AvailabilityText::SomeStale,
        Availability::None(Rule::LoadBalancerDown) => AvailabilityText::BalancerDown,
        Availability::None(Rule::NoRoute) => AvailabilityText::NoRoute,
        Availability::None(Rule::StorageDown) => AvailabilityText::AllHang,
        Availability::None(_) => AvailabilityText::NoEndpoints,
    }
}
