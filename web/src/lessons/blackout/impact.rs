//! The status table of etcd and the apps.

use super::reducer::Demo;
use tsunagu_i18n::Lang;
use tsunagu_i18n::blackout::{self as messages, Label};
use tsunagu_lessons::blackout::Availability;
use tsunagu_ui::components::{Icon, Shape};
use yew::prelude::*;

/// How well etcd or an app works.
#[derive(Clone, Copy, PartialEq)]
enum Health {
    Healthy,
    /// All requests succeed, but there are fewer pods than desired.
    Reduced,
    /// Some requests fail.
    Degraded,
    Down,
}

/// The status of etcd or of one app.
struct Row<'a> {
    name: &'a str,
    /// The number of running members or pods.
    running: usize,
    total: usize,
    health: Health,
    status: String,
    /// Why requests fail, which can happen even while all pods are running.
    cause: Option<&'static str>,
    recovery: Option<String>,
}

/// Shows whether etcd accepts writes, which apps are available, and when each recovers.
pub(super) fn view(demo: &Demo, lang: Lang) -> Html {
    let apps = (0..demo.layout().workloads().len()).map(|index| app_row(demo, index, lang));
    let headings = [
        Label::Service,
        Label::Running,
        Label::Status,
        Label::Recovery,
    ];
    html! {
        <table class="impact" aria-label={Label::Impact.text(lang)} data-role="impact">
            <thead>
                <tr>{ for headings.map(|label| html! { <th scope="col">{ label.text(lang) }</th> }) }</tr>
            </thead>
            <tbody>{ etcd_row(demo, lang).render() }{ for apps.map(Row::render) }</tbody>
        </table>
    }
}

impl Row<'_> {
    fn render(self) -> Html {
        let (health, shape) = match self.health {
            Health::Healthy => ("healthy", Shape::Check),
            Health::Reduced => ("reduced", Shape::Check),
            Health::Degraded => ("degraded", Shape::Question),
            Health::Down => ("down", Shape::Cross),
        };
        html! {
            <tr data-name={self.name.to_owned()} data-health={health}>
                <th scope="row"><b>{ self.name }</b></th>
                <td>{ format!("{}/{}", self.running, self.total) }</td>
                <td class="status">
                    <Icon {shape} />
                    if let Some(cause) = self.cause {
                        <span class="symptom">{ self.status }{ ": " }</span>
                        <span class="cause">{ cause }</span>
                    } else {
                        { self.status }
                    }
                </td>
                <td>{ self.recovery.unwrap_or_else(|| "–".into()) }</td>
            </tr>
        }
    }
}

fn etcd_row(demo: &Demo, lang: Lang) -> Row<'static> {
    let quorum = &demo.now().quorum;
    let voters = quorum.placement().voters();
    let is_writable = quorum.leader().is_some();
    let (health, status, cause) = if is_writable {
        (Health::Healthy, Label::Writable, None)
    } else {
        (Health::Down, Label::NotWritable, Some(Label::QuorumLost))
    };
    Row {
        name: "etcd",
        running: quorum.reachability().up.intersection(voters).len(),
        total: voters.len(),
        health,
        status: status.text(lang).into(),
        cause: cause.map(|cause| cause.text(lang)),
        recovery: demo
            .report()
            .map(|report| messages::recovery_label(report.write_recovery, is_writable, lang)),
    }
}

fn app_row(demo: &Demo, index: usize, lang: Lang) -> Row<'_> {
    let workload = &demo.layout().workloads()[index];
    let report = demo.report();
    let app = report.map(|report| &report.workloads[index]);
    // A partitioned pod may still be running after it was replaced, so cap the count.
    let total = workload.replicas as usize;
    let running = app.map_or(total, |app| app.nodes.during_outage.len().min(total));
    let availability = report.map_or(Availability::All, |report| report.availability(index));
    let health = match availability {
        Availability::All if running == total => Health::Healthy,
        Availability::All => Health::Reduced,
        Availability::Some(_) => Health::Degraded,
        Availability::None(_) => Health::Down,
    };
    let has_recovered = health == Health::Healthy;
    Row {
        name: workload.name.as_str(),
        running,
        total,
        health,
        status: messages::availability_label(availability, total - running, lang),
        cause: messages::cause_label(availability, lang),
        recovery: app
            .map(|app| messages::recovery_label(app.service_recovery, has_recovered, lang)),
    }
}
