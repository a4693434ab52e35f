//! The lesson's verdict on an outage: who is affected, for how long, and why.

use super::sentences::{Again, Because, Sentence, Status};
use super::{domains, listed, machine, node_name, works};
use crate::fill::fill;
use crate::volume::Verdict;
use crate::{Lang, Tone};
use tsunagu_lessons::blackout::{Answer, App, Back, Layout, Outcome, Part, Risk, Rule, Served};
use tsunagu_model::cluster;
use tsunagu_model::time::Millis;

/// Returns a short availability label. If users are unaffected, reports the number of missing pods
/// instead.
#[must_use]
pub fn service(served: Served, missing: u32, lang: Lang) -> String {
    let status = match served {
        Served::All if missing > 0 => Status::Short,
        Served::All => Status::Works,
        Served::Some(_) => Status::Some,
        Served::None(Rule::StoreDown) => Status::Hangs,
        Served::None(_) => Status::Down,
    };
    fill(status.text(lang), &[("missing", &missing.to_string())])
}

/// Formats the rounded time until recovery or, if the impact has already `passed`, how long it
/// lasted.
#[must_use]
pub fn again(back: Back, passed: bool, lang: Lang) -> String {
    let (again, time) = match back {
        Back::Kept => (Again::Kept, String::new()),
        Back::Between(from, to) if passed => (Again::Passed, about(from, to, lang)),
        Back::Between(_, to) => (Again::Within, about(whole(to), whole(to), lang)),
        Back::Perhaps(from) => (Again::Perhaps, about(from, from, lang)),
        Back::Never => (Again::Never, String::new()),
    };
    fill(again.text(lang), &[("time", &time)])
}

/// Rounds up to a whole minute, or to a whole second below one minute.
fn whole(Millis(time): Millis) -> Millis {
    let unit = if time >= 60_000 { 60_000 } else { 1000 };
    Millis(time.div_ceil(unit) * unit)
}

fn about(from: Millis, to: Millis, lang: Lang) -> String {
    let minutes = to >= Millis::minutes(1);
    let unit = if minutes { 60_000 } else { 1000 };
    let [from, to] = [from, to].map(|Millis(time)| ((time + unit / 2) / unit).max(1));
    let again = match (minutes, from == to) {
        (false, true) => Again::Seconds,
        (false, false) => Again::SecondsTo,
        (true, true) => Again::Minutes,
        (true, false) => Again::MinutesTo,
    };
    fill(again.text(lang), &[("from", &from.to_string()), ("to", &to.to_string())])
}

/// Returns the verdict shown before any outage, which asks what happens if `name` fails.
#[must_use]
pub fn calm(name: &str, lang: Lang) -> Verdict {
    let reason = fill(Because::Question.text(lang), &[("name", name)]);
    Verdict { tone: Tone::Works, sentence: Sentence::Calm.text(lang).into(), reason }
}

/// Returns the outcome of an outage and its cause.
#[must_use]
pub fn verdict(layout: &Layout, answer: &Answer, lang: Lang) -> Verdict {
    let outcome = answer.outcome();
    let tone = if outcome == Outcome::QuorumAndService { Tone::Works } else { Tone::Danger };
    let view = View { layout, answer, lang };
    Verdict { tone, sentence: view.sentence(outcome), reason: view.reason() }
}

struct View<'a> {
    layout: &'a Layout,
    answer: &'a Answer,
    lang: Lang,
}

impl View<'_> {
    fn sentence(&self, outcome: Outcome) -> String {
        let mut hit = self.apps(|served| matches!(served, Served::None(_)));
        let down = !hit.is_empty();
        if !down {
            hit = self.apps(|served| served != Served::All);
        }
        if hit.is_empty() {
            hit = self.short();
        }
        let sentence = match outcome {
            Outcome::QuorumAndService if self.unnoticed() => Sentence::Unnoticed,
            Outcome::QuorumAndService if !hit.is_empty() => Sentence::Short,
            Outcome::QuorumAndService => Sentence::Served,
            Outcome::QuorumAndSome if down => Sentence::Down,
            Outcome::QuorumAndSome => Sentence::InPart,
            Outcome::QuorumAlone => Sentence::Unserved,
            Outcome::ServiceAlone => Sentence::Frozen,
            Outcome::SomeAlone if down => Sentence::FrozenDown,
            Outcome::SomeAlone => Sentence::FrozenInPart,
            Outcome::Neither => Sentence::Neither,
        };
        let names = hit.into_iter().map(|(_, app)| works(self.answer, app)).collect::<Vec<_>>();
        fill(sentence.text(self.lang), &[("apps", &listed(&names, self.lang))])
    }

    fn unnoticed(&self) -> bool {
        self.answer.writes == Back::Kept && self.answer.apps.iter().all(|app| app.whole == Back::Kept)
    }

    /// Returns the apps whose availability matches the predicate.
    fn apps(&self, gets: impl Fn(Served) -> bool) -> Vec<(Served, &App)> {
        let apps = self.answer.apps.iter().enumerate();
        apps.map(|(at, app)| (self.answer.service(at), app)).filter(|(served, _)| gets(*served)).collect()
    }

    /// Returns the apps that are missing pods.
    fn short(&self) -> Vec<(Served, &App)> {
        let works = self.layout.works().iter().enumerate();
        let short = works.filter(|(at, work)| self.answer.working(*at) < work.replicas);
        short.filter_map(|(at, _)| Some((self.answer.service(at), self.answer.apps.get(at)?))).collect()
    }

    /// Returns the root cause: the one reason without which the others would not matter.
    fn reason(&self) -> String {
        let answer = self.answer;
        let quorum = &answer.dark.quorum;
        let voters = quorum.placement().voters();
        let up = quorum.reach().up.within(voters);
        let members = |because: Because| {
            let values = [("up", &*up.len().to_string()), ("voters", &*voters.len().to_string())];
            fill(because.text(self.lang), &values)
        };
        if quorum.leader().is_none() {
            return match answer.outcome() {
                Outcome::ServiceAlone => members(Because::NoMajority),
                Outcome::Neither => self.named(Because::Together, &self.lost()),
                _ => members(Because::NoReplacement),
            };
        }
        let hit = self.apps(|served| served != Served::All);
        let worst = hit.into_iter().max_by_key(|(served, _)| matches!(served, Served::None(_)));
        if let Some((served, app)) = worst {
            return self.unserved(served, app);
        }
        if let Some(reason) = self.short().first().and_then(|(_, app)| self.waits(app)) {
            return reason;
        }
        if !self.unnoticed() && answer.apps.iter().any(|app| app.whole != Back::Kept) {
            return Because::Replaced.text(self.lang).into();
        }
        if up != voters {
            return members(Because::Majority);
        }
        self.named(Because::Spare, &self.lost())
    }

    fn lost(&self) -> String {
        domains(self.layout, self.answer.question.lost, self.lang)
    }

    /// Explains why an app is fully or partly unavailable.
    fn unserved(&self, served: Served, app: &App) -> String {
        let stores = self.answer.volumes.iter().filter(|volume| volume.risk.dark == Risk::StoreDown);
        let mut stores: Vec<&str> =
            stores.filter_map(|volume| volume.store).map(|store| machine(self.layout, store)).collect();
        stores.dedup();
        match served.rule() {
            Some(Rule::BalancerDown) => {
                let balancers = self.layout.of(Part::Balancer).map(|at| machine(self.layout, at));
                self.named(Because::Entrance, &listed(&balancers.collect::<Vec<_>>(), self.lang))
            }
            Some(Rule::NoWay) => Because::NoWay.text(self.lang).into(),
            Some(Rule::StaleEndpoints) => Because::Stale.text(self.lang).into(),
            _ if !stores.is_empty() => self.named(Because::Disks, &listed(&stores, self.lang)),
            _ => self.waits(app).unwrap_or_else(|| super::rule(Rule::NobodyAnswers, self.lang).into()),
        }
    }

    /// Explains what blocks the missing pods of an app.
    fn waits(&self, app: &App) -> Option<String> {
        let nodes = self.answer.dark.cluster.nodes().filter(|(_, node)| !node.powered);
        let off: Vec<&str> = nodes.map(|(id, _)| node_name(self.answer, id)).collect();
        match app.why.dark.last()?.rule {
            cluster::Rule::UnconfirmedEnd => Some(self.named(Because::Unconfirmed, &listed(&off, self.lang))),
            cluster::Rule::VolumeAffinity => {
                let node = *self.answer.before.on(app.workload).first()?;
                let site = self.layout.site(self.layout.of(Part::Node).nth(node.index())?)?;
                Some(self.named(Because::OnlyThere, site))
            }
            cluster::Rule::Tolerated => Some(Because::Tolerated.text(self.lang).into()),
            _ => None,
        }
    }

    fn named(&self, because: Because, names: &str) -> String {
        fill(because.text(self.lang), &[("names", names)])
    }
}
