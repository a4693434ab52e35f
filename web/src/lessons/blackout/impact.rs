//! The status cards for etcd and each app.

use super::reducer::Demo;
use tsunagu_i18n::Lang;
use tsunagu_i18n::blackout::{self as messages, Label};
use tsunagu_lessons::blackout::Availability;
use tsunagu_ui::components::{Icon, Shape};
use yew::prelude::*;

/// Properties for [`Impact`].
#[derive(Clone, PartialEq, Properties)]
pub(super) struct ImpactProps {
    /// The display language.
    pub(super) lang: Lang,
    /// The lesson state, including the failed domain.
    pub(super) demo: UseReducerHandle<Demo>,
}

/// The status of etcd or of one app.
struct Status<'a> {
    name: &'a str,
    /// The number of running members or pods.
    running: usize,
    total: usize,
    shape: Shape,
    /// The tone, as named in the style sheet.
    tone: &'static str,
    label: AttrValue,
    recovery: AttrValue,
}

/// Shows whether etcd accepts writes, which apps are available, and when each recovers.
#[component]
pub(super) fn Impact(ImpactProps { lang, demo }: &ImpactProps) -> Html {
    let lang = *lang;
    let apps = (0..demo.layout().workloads().len()).map(|index| app_status(demo, index, lang));
    let card = |status: Status<'_>| {
        let Status {
            name,
            running,
            total,
            shape,
            tone,
            label,
            recovery,
        } = status;
        html! {
            <li key={name.to_owned()} data-name={name.to_owned()} data-tone={tone}>
                <header><b>{ name }</b><span>{ format!("{running}/{total}") }</span></header>
                <strong><Icon {shape} />{ label }</strong>
                <span>{ recovery }</span>
            </li>
        }
    };
    html! {
        <ul class="impact" aria-label={Label::Impact.text(lang)} data-role="impact">
            { for std::iter::once(etcd_status(demo, lang)).chain(apps).map(card) }
        </ul>
    }
}

fn etcd_status(demo: &Demo, lang: Lang) -> Status<'static> {
    let quorum = &demo.now().quorum;
    let voters = quorum.placement().voters();
    let writable = quorum.leader().is_some();
    let (shape, tone, label) = if writable {
        (Shape::Check, "works", Label::Writable)
    } else {
        (Shape::Cross, "rejected", Label::ReadOnly)
    };
    let recovery = demo
        .report()
        .map(|report| messages::recovery_label(report.write_recovery, writable, lang));
    Status {
        name: "etcd",
        running: quorum.reachability().up.intersection(voters).len(),
        total: voters.len(),
        shape,
        tone,
        label: label.text(lang).into(),
        recovery: recovery.unwrap_or_default().into(),
    }
}

fn app_status(demo: &Demo, index: usize, lang: Lang) -> Status<'_> {
    let workload = &demo.layout().workloads()[index];
    let report = demo.report();
    // A partitioned pod may still be running after it was replaced, so cap the count.
    let working = report.map_or(workload.replicas, |report| {
        report.working_pods(index).min(workload.replicas)
    });
    let availability = report.map_or(Availability::All, |report| report.availability(index));
    let missing = workload.replicas - working;
    let (shape, tone) = match availability {
        Availability::All if missing == 0 => (Shape::Check, "works"),
        Availability::All => (Shape::Dot, "plain"),
        Availability::Some(_) => (Shape::Question, "danger"),
        Availability::None(_) => (Shape::Cross, "rejected"),
    };
    let full_recovery = report
        .and_then(|report| report.workloads.get(index))
        .map(|app| app.service_recovery);
    Status {
        name: workload.name.as_str(),
        running: working as usize,
        total: workload.replicas as usize,
        shape,
        tone,
        label: messages::availability_label(availability, missing, lang).into(),
        recovery: full_recovery
            .map(|recovery| messages::recovery_label(recovery, tone == "works", lang))
            .unwrap_or_default()
            .into(),
    }
}
