//! Renders the outage report line by line, most urgent findings first.

use super::sentences::{Joint, Phrase, Served as Gets, Standing as Stood};
use super::{back, listed, machine, node_name, nodes, works};
use crate::Lang;
use crate::fill::fill;
use tsunagu_lessons::blackout::{
    Answer, App, Back, Balancer, Risk, Rule, Served, Session, Standing, Volume, World,
};
use tsunagu_model::{Model, cluster, quorum};

/// Returns each finding followed by its reasons, from the symptom down to the root cause.
pub(super) fn lines(world: &World, answer: &Answer, lang: Lang) -> Vec<String> {
    let writer = Writer { world, answer, lang };
    let sessions = answer.sessions.iter().enumerate();
    let mut lines = writer.writes();
    lines.extend(together(answer.apps.iter().map(|app| writer.app(app)), lang));
    lines.extend(together(answer.volumes.iter().map(|one| writer.volume(one)), lang));
    lines.extend(together(sessions.map(|(at, one)| writer.session(at, one)), lang));
    lines.extend(together(answer.balancers.iter().flat_map(|balancer| writer.balancer(balancer)), lang));
    lines
}

/// The finding for one object.
struct Line {
    name: String,
    /// The message, with the name placeholder still unfilled.
    says: String,
    why: Vec<String>,
}

/// Preserves the name placeholder while the others are filled.
const HOLE: (&str, &str) = ("what", "{what}");

/// Merges objects with identical findings into one line.
fn together(all: impl Iterator<Item = Line>, lang: Lang) -> Vec<String> {
    let mut groups: Vec<(Vec<String>, Line)> = Vec::new();
    for line in all {
        match groups.iter_mut().find(|(_, first)| (&first.says, &first.why) == (&line.says, &line.why)) {
            Some((names, _)) => names.push(line.name),
            None => groups.push((vec![line.name.clone()], line)),
        }
    }
    let told = |(names, line): (Vec<String>, Line)| {
        let what = listed(&names.iter().map(String::as_str).collect::<Vec<_>>(), lang);
        let says = fill(&line.says, &[("what", &what)]);
        [says].into_iter().chain(line.why)
    };
    groups.into_iter().flat_map(told).collect()
}

struct Writer<'a> {
    world: &'a World,
    answer: &'a Answer,
    lang: Lang,
}

impl Writer<'_> {
    fn rule(&self, rule: Rule) -> String {
        super::rule(rule, self.lang).into()
    }

    /// Reports whether and when the API accepts writes, and which API servers are running but
    /// cannot serve.
    fn writes(&self) -> Vec<String> {
        let (answer, lang) = (self.answer, self.lang);
        let quorum = &answer.dark.quorum;
        let leads = quorum.leader().is_some();
        let says = match answer.writes {
            Back::Kept => Phrase::WritesKept,
            Back::Never => Phrase::WritesNever,
            _ if leads => Phrase::WritesPause,
            _ => Phrase::WritesWait,
        };
        let alive = quorum.reach().up.within(quorum.placement().voters());
        let refused = |via| {
            let refusal = quorum.decide(&quorum::Command::Write { via, reaches: None }).err()?;
            Some(crate::quorum::refusal(quorum, &refusal, lang))
        };
        let asked = alive.least().or(quorum.placement().voters().least());
        let mut lines = vec![fill(says.text(lang), &[("when", &back(answer.writes, lang))])];
        lines.extend(asked.filter(|_| !leads).and_then(refused));
        for member in alive.iter().filter(|_| leads) {
            let Some(why) = refused(member) else { continue };
            let name = quorum.placement().member(member).map_or("?", |member| &member.name);
            lines.extend([fill(Phrase::Deaf.text(lang), &[("member", name)]), why]);
        }
        lines
    }

    /// Reports how many replicas survive, when and where all of them recover, and what blocks them.
    fn app(&self, app: &App) -> Line {
        let (answer, lang) = (self.answer, self.lang);
        let name = works(answer, app).to_string();
        if app.full == Back::Kept {
            return Line { name, says: Phrase::AppKept.text(lang).into(), why: Vec::new() };
        }
        let wanted = answer.end.cluster.workload(app.workload).map_or(0, |work| work.spec.replicas);
        let least = app.working.iter().map(|(_, working)| *working).min().unwrap_or_default();
        let says = if app.full == Back::Never { Phrase::AppNever } else { Phrase::AppBack };
        let [least, wanted] = [least, wanted].map(|count| count.to_string());
        let values = [HOLE, ("least", &least), ("wanted", &wanted), ("when", &back(app.full, lang))];
        let mut says = fill(says.text(lang), &values);
        if !app.on.end.is_empty() {
            says += Joint::Space.text(lang);
            says += &fill(Phrase::AppOn.text(lang), &[("nodes", &nodes(answer, &app.on.end, lang))]);
        }
        // Without writes, the cluster model cannot predict a recovery. The outage result can.
        let ends = |link: &cluster::Link| if app.full.comes() { cluster::Ends::WithNext } else { link.ends };
        let link = |link: &cluster::Link| {
            let link = cluster::Link { ends: ends(link), ..link.clone() };
            crate::cluster::link(&answer.dark.cluster, &link, lang)
        };
        let mut why: Vec<String> = app.why.dark.iter().map(link).collect();
        if why.is_empty() {
            // No pods are missing: they are running, but blocked on disk I/O.
            why.push(self.rule(Rule::StoreDown));
        }
        Line { name, says, why }
    }

    /// Reports where a volume is attached during the outage, and the risk to its data.
    fn volume(&self, volume: &Volume) -> Line {
        let (answer, lang) = (self.answer, self.lang);
        let name = answer.end.cluster.volume(volume.volume).map(|volume| volume.spec.name.to_string());
        let held = || Some(crate::cluster::rule(cluster::Rule::StillInUse, lang).into());
        let (says, why) = match volume.risk.end.max(volume.risk.dark) {
            Risk::None => (Phrase::VolumeWhole, None),
            Risk::Held => (Phrase::VolumeHeld, held()),
            Risk::StoreDown => (Phrase::VolumeStoreDown, Some(self.rule(Rule::StoreDown))),
            Risk::Cut => (Phrase::VolumeCut, held()),
            Risk::TwoWriters => (Phrase::VolumeTwoWriters, held()),
        };
        let store = volume.store.map_or("?", |store| machine(self.world.layout(), store));
        let values = [HOLE, ("store", store), ("nodes", &nodes(answer, &volume.attached.dark, lang))];
        let says = fill(says.text(lang), &values);
        Line { name: name.unwrap_or_default(), says, why: why.into_iter().collect() }
    }

    /// Reports the status of a session during and after the outage.
    fn session(&self, number: usize, session: &Session) -> Line {
        let lang = self.lang;
        let stood = |standing| {
            let stood = match standing {
                Standing::Works => Stood::Works,
                Standing::Hangs => Stood::Hangs,
                Standing::Unwritten => Stood::Unwritten,
                Standing::Resumable => Stood::Resumable,
                Standing::AfterFencing(_) => Stood::AfterFencing,
                Standing::Blocked(_) => Stood::Blocked,
                Standing::Waits => Stood::Waits,
            };
            stood.text(lang)
        };
        let (dark, end) = (session.standing.dark, session.standing.end);
        let says = if dark == end { Phrase::Session } else { Phrase::SessionThen };
        let says = fill(says.text(lang), &[HOLE, ("dark", stood(dark)), ("end", stood(end))]);
        let why = dark.rule().map(|rule| crate::sandbox::rule(rule, lang).into());
        let node = session.node.map_or("?", |node| node_name(self.answer, node));
        Line { name: format!("{} ({node})", number + 1), says, why: why.into_iter().collect() }
    }

    /// Reports the availability of each workload through a load balancer at the end of the outage.
    fn balancer(&self, balancer: &Balancer) -> Vec<Line> {
        let name = machine(self.world.layout(), balancer.machine);
        let works = self.world.layout().works().iter().enumerate();
        let told = works.map(|(at, work)| {
            let served = self.answer.served(balancer, at);
            Line {
                name: work.name.to_string(),
                says: fill(gets(served).text(self.lang), &[HOLE, ("door", name)]),
                why: served.rule().map(|rule| self.rule(rule)).into_iter().collect(),
            }
        });
        told.collect()
    }
}

/// Selects the message for a workload's availability.
fn gets(served: Served) -> Gets {
    match served {
        Served::All => Gets::All,
        Served::Some(Rule::StoreDown) => Gets::SomeHang,
        Served::Some(_) => Gets::SomeStale,
        Served::None(Rule::BalancerDown) => Gets::DoorDown,
        Served::None(Rule::NoWay) => Gets::NoWay,
        Served::None(Rule::StoreDown) => Gets::Hang,
        Served::None(_) => Gets::Nobody,
    }
}
