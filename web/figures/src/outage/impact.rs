//! The status table of etcd and the apps.

use super::reducer::Demo;
use tsunagu_i18n::Lang;
use tsunagu_lessons::outage::text::{self as messages, Label};
use tsunagu_lessons::outage::{Availability, Health, ServiceStatus};
use tsunagu_ui::components::{Icon, Shape};
use yew::prelude::*;

/// The table row of etcd or of one app.
struct Row<'a> {
    name: &'a str,
    service: ServiceStatus,
    status: String,
    /// Why requests fail, which can happen even while all pods are running.
    cause: Option<&'static str>,
    recovery: Option<String>,
}

/// Shows whether etcd accepts writes, which apps are available, and how long each is disrupted.
pub(super) fn view(demo: &Demo, lang: Lang) -> Html {
    let apps = (0..demo.layout().workloads().len()).map(|index| app_row(demo, index, lang));
    let headings = [
        Label::Name,
        Label::Running,
        Label::Status,
        Label::Disruption,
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
        let ServiceStatus {
            running,
            total,
            health,
        } = self.service;
        let shape = match health {
            Health::Healthy | Health::Reduced => Shape::Check,
            Health::Degraded => Shape::Question,
            Health::Down => Shape::Cross,
        };
        html! {
            <tr data-name={self.name.to_owned()} data-health={health.as_str()}>
                <th scope="row"><b>{ self.name }</b></th>
                <td>{ format!("{running}/{total}") }</td>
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
    let service = ServiceStatus::of_etcd(&demo.checkpoint().quorum);
    let is_writable = service.health == Health::Healthy;
    let (status, cause) = if is_writable {
        (Label::Writable, None)
    } else {
        (Label::NotWritable, Some(Label::QuorumLost))
    };
    Row {
        name: "etcd",
        service,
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
    let service = ServiceStatus::of_workload(demo.layout(), report, index);
    let availability = report.map_or(Availability::All, |report| report.availability(index));
    let has_recovered = service.health == Health::Healthy;
    Row {
        name: workload.name.as_str(),
        service,
        status: messages::availability_label(availability, service.total - service.running, lang),
        cause: messages::cause_label(availability, lang),
        recovery: app
            .map(|app| messages::recovery_label(app.service_recovery, has_recovered, lang)),
    }
}
