//! The status table of etcd and the apps.

use super::Outage;
use tsunagu_i18n::Lang;
use tsunagu_lessons::outage::text::{self as messages, Label};
use tsunagu_lessons::outage::{Availability, Health, OutageReport, ServiceStatus};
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
pub(super) fn view(state: &Outage, lang: Lang) -> Html {
    let apps = (0..state.layout().workloads().len()).map(|index| app_row(state, index, lang));
    let headings = [
        Label::Name,
        Label::Running,
        Label::Status,
        Label::Disruption,
    ];
    html! {
        <table class="impact" aria-label={Label::Impact.text(lang)}>
            <thead>
                <tr>{ for headings.map(|label| html! { <th scope="col">{ label.text(lang) }</th> }) }</tr>
            </thead>
            <tbody>{ etcd_row(state, lang).render() }{ for apps.map(Row::render) }</tbody>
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

/// Returns the report of the whole outage, once the clock has reached its end.
fn outcome(state: &Outage) -> Option<&OutageReport> {
    state.report().filter(|_| state.scenario().moment.is_none())
}

fn etcd_row(state: &Outage, lang: Lang) -> Row<'static> {
    let service = ServiceStatus::of_etcd(&state.checkpoint().quorum);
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
        recovery: outcome(state).map(|whole| {
            let has_ended = whole.during_outage.quorum.leader().is_some();
            messages::recovery_label(whole.write_recovery, has_ended, lang)
        }),
    }
}

fn app_row(state: &Outage, index: usize, lang: Lang) -> Row<'_> {
    let workload = &state.layout().workloads()[index];
    let report = state.report();
    let service = ServiceStatus::of_workload(state.layout(), report, index);
    let availability = report.map_or(Availability::All, |report| report.availability(index));
    Row {
        name: workload.name.as_str(),
        service,
        status: messages::availability_label(availability, service.total - service.running, lang),
        cause: messages::cause_label(availability, lang),
        recovery: outcome(state).map(|whole| {
            let at_end = ServiceStatus::of_workload(state.layout(), Some(whole), index);
            let has_ended = at_end.health == Health::Healthy;
            messages::recovery_label(whole.workloads[index].service_recovery, has_ended, lang)
        }),
    }
}
