//! Messages for [`tsunagu_model::quorum`].

mod answers;
mod label;
mod sentences;
mod verdict;

use crate::Lang;
use crate::fill::{fill, list};
pub use answers::{answers, runbook};
pub use label::Label;
pub use sentences::Departure;
use sentences::{Advice, Happened, Name, Reason, Refused, Stands};
use tsunagu_lessons::quorum::Text;
use tsunagu_model::quorum::{
    Actor, Change, DomainId, Domains, Event, Kind, MemberId, Members, Pause, Refusal, Rule, Work, World,
};
use tsunagu_model::time::{Millis, Timing};
pub use verdict::{began, changed, needed, verdict, weakness};

/// The values that fill the placeholders of an event or rejection message.
#[derive(Default)]
struct Named<'e> {
    domains: Domains,
    member: Option<MemberId>,
    leader: Option<MemberId>,
    members: Members,
    count: u32,
    all: &'e str,
    needed: &'e str,
    other: &'e str,
    timing: Option<Timing>,
}

/// Describes an event.
#[must_use]
pub fn event(world: &World, event: &Event, lang: Lang) -> String {
    let mut named = Named::default();
    let mut number = String::new();
    let timers = world.settings().timers;
    let sentence = match event {
        Event::Failed(domain) => named.domain(Happened::Failed, *domain),
        Event::AlreadyFailed(domain) => named.domain(Happened::AlreadyFailed, *domain),
        Event::Repaired(domain) => named.domain(Happened::Repaired, *domain),
        Event::NotFailed(domain) => named.domain(Happened::NotFailed, *domain),
        Event::Down(member) => named.member(Happened::Down, *member),
        Event::Up(member) => named.member(Happened::Up, *member),
        Event::DiskLost(member) => named.member(Happened::DiskLost, *member),
        Event::LeaderDied(member) => named.member(Happened::LeaderDied, *member),
        Event::LeaderCutOff(member) => named.member(Happened::LeaderCutOff, *member),
        Event::Appended { holders } => named.members(Happened::Appended, *holders),
        Event::Elected { leader, pause } => {
            named.timing = Some(pause.lasts(timers));
            let sentence = match pause {
                Pause::LeaseBlocked => Happened::ElectedBlocked,
                Pause::Returned | Pause::Kept => Happened::ElectedAgain,
                Pause::Free | Pause::Disturbed => Happened::ElectedFree,
            };
            named.member(sentence, *leader)
        }
        Event::NoQuorum { up, quorum } => {
            named.count = u32::from(*up);
            number = quorum.to_string();
            Happened::NoQuorum
        }
        Event::LogsBlock { possible } => named.members(Happened::LogsBlock, *possible),
        Event::Disturbed { by } => named.member(Happened::Disturbed, *by),
        Event::CaughtUp { member, dropped } => {
            named.count = *dropped;
            let sentence = if *dropped == 0 { Happened::CaughtUp } else { Happened::Dropped };
            named.member(sentence, *member)
        }
        Event::Committed { holders } => named.members(Happened::Committed, *holders),
        Event::HandedOut { holders } => named.members(Happened::HandedOut, *holders),
        Event::Added { member, learner: false, .. } => named.member(Happened::Added, *member),
        Event::Added { member, .. } => named.member(Happened::AddedLearner, *member),
        Event::Started(member) => named.member(Happened::Started, *member),
        Event::AlreadyStarted(member) => named.member(Happened::AlreadyStarted, *member),
        Event::Promoted(member) => named.member(Happened::Promoted, *member),
        Event::Removed(member) => named.member(Happened::Removed, *member),
        Event::Moved(member) => named.member(Happened::Moved, *member),
        Event::AlreadyLeads(member) => named.member(Happened::AlreadyLeads, *member),
        Event::SnapshotTaken { member, writes } => {
            named.count = *writes;
            named.member(Happened::SnapshotTaken, *member)
        }
        Event::Forced { survivor, lost } => {
            named.count = *lost;
            named.member(Happened::Forced, *survivor)
        }
        Event::Restored { onto, lost } => {
            named.count = *lost;
            named.members(Happened::Restored, *onto)
        }
        Event::TwoHistories { leaders } => named.members(Happened::TwoHistories, *leaders),
    };
    if !number.is_empty() {
        named.other = &number;
    }
    named.fill(sentence.text(lang), world, lang)
}

/// Describes the events of one command in a single line.
#[must_use]
pub fn events(world: &World, events: &[Event], lang: Lang) -> String {
    let mut line = String::new();
    for one in events {
        if !line.is_empty() {
            line += Stands::Space.text(lang);
        }
        line += &event(world, one, lang);
    }
    line
}

/// Explains why a command was rejected, with the names and counts involved.
#[must_use]
pub fn refusal(world: &World, refusal: &Refusal, lang: Lang) -> String {
    let mut named = Named::default();
    let mut number = String::new();
    let sentence = match refusal {
        Refusal::UnknownDomain { name: Some(name) } => named.other(Refused::UnknownDomain, name),
        Refusal::UnknownDomain { name: None } => Refused::NoSuchDomain,
        Refusal::UnknownMember { name: Some(name) } => named.other(Refused::UnknownMember, name),
        Refusal::UnknownMember { name: None } => Refused::NoSuchMember,
        Refusal::MemberExists { member } => named.member(Refused::MemberExists, *member),
        Refusal::TooManyMembers => Refused::TooManyMembers,
        Refusal::MemberDown { member } => named.member(Refused::MemberDown, *member),
        Refusal::LearnerOnlyReads { member } => named.member(Refused::LearnerOnlyReads, *member),
        Refusal::NoLeader { up, voters } => {
            named.count = u32::from(*up);
            number = voters.to_string();
            Refused::NoLeader
        }
        Refusal::LeaderNotReached { member, leader } => {
            named.leader = Some(*leader);
            named.member(Refused::LeaderNotReached, *member)
        }
        Refusal::NotALearner { member } => named.member(Refused::NotALearner, *member),
        Refusal::NotAVoter { member } => named.member(Refused::NotAVoter, *member),
        Refusal::TooManyLearners { learner } => named.member(Refused::TooManyLearners, *learner),
        Refusal::LearnerNotReady { member } => named.member(Refused::LearnerNotReady, *member),
        Refusal::NotEnoughStarted { started, quorum } => {
            named.count = u32::from(*started);
            number = quorum.to_string();
            Refused::NotEnoughStarted
        }
        Refusal::UnhealthyCluster { silent } => named.members(Refused::UnhealthyCluster, *silent),
        Refusal::NoSnapshot => Refused::NoSnapshot,
    };
    if !number.is_empty() {
        named.other = &number;
    }
    named.fill(sentence.text(lang), world, lang)
}

/// Returns the rationale for a rule.
#[must_use]
pub fn rule(rule: Rule, lang: Lang) -> &'static str {
    let reason = match rule {
        Rule::UnknownDomain => Reason::UnknownDomain,
        Rule::UnknownMember => Reason::UnknownMember,
        Rule::MemberExists => Reason::MemberExists,
        Rule::TooManyMembers => Reason::TooManyMembers,
        Rule::MemberDown => Reason::MemberDown,
        Rule::LearnerOnlyReads => Reason::LearnerOnlyReads,
        Rule::NoLeader => Reason::NoLeader,
        Rule::LeaderNotReached => Reason::LeaderNotReached,
        Rule::NotALearner => Reason::NotALearner,
        Rule::NotAVoter => Reason::NotAVoter,
        Rule::TooManyLearners => Reason::TooManyLearners,
        Rule::LearnerNotReady => Reason::LearnerNotReady,
        Rule::NotEnoughStarted => Reason::NotEnoughStarted,
        Rule::UnhealthyCluster => Reason::UnhealthyCluster,
        Rule::NoSnapshot => Reason::NoSnapshot,
    };
    reason.text(lang)
}

/// Returns the name of an actor.
#[must_use]
pub fn actor(actor: Actor, lang: Lang) -> &'static str {
    let who = match actor {
        Actor::Fate => Name::Fate,
        Actor::Client => Name::Client,
        Actor::Operator => Name::Operator,
    };
    who.text(lang)
}

/// Returns the name of a kind of failure domain.
#[must_use]
pub fn kind(kind: Kind, lang: Lang) -> &'static str {
    let name = match kind {
        Kind::Site => Name::Site,
        Kind::Host => Name::Host,
        Kind::Rack => Name::Rack,
        Kind::Power => Name::Power,
        Kind::Switch => Name::Switch,
        Kind::Storage => Name::Storage,
        Kind::Link => Name::Link,
        Kind::Software => Name::Software,
    };
    name.text(lang)
}

/// Returns the name of one of the article's example placements.
#[must_use]
pub fn picture(text: Text, lang: Lang) -> &'static str {
    let name = match text {
        Text::TwoSites => Name::TwoSites,
        Text::SharedHypervisor => Name::SharedHypervisor,
        Text::OneHypervisor => Name::OneHypervisor,
        Text::ThreeSites => Name::ThreeSites,
        Text::HubAndSpoke => Name::HubAndSpoke,
        Text::FourVoters => Name::FourVoters,
    };
    name.text(lang)
}

/// Lists the names of failure domains.
#[must_use]
pub fn domains(world: &World, domains: Domains, lang: Lang) -> String {
    Named { domains, ..Named::default() }.fill("{domains}", world, lang)
}

/// Describes a kind of Kubernetes activity.
#[must_use]
pub fn work(work: Work, lang: Lang) -> &'static str {
    let name = match work {
        Work::RunningPods => Name::RunningPods,
        Work::ContainerRestarts => Name::ContainerRestarts,
        Work::ServicesAsTheyStood => Name::ServicesAsTheyStood,
        Work::NewPods => Name::NewPods,
        Work::EndpointUpdates => Name::EndpointUpdates,
        Work::NodeFailures => Name::NodeFailures,
        Work::Volumes => Name::Volumes,
        Work::Credentials => Name::Credentials,
    };
    name.text(lang)
}

/// Lists all single points of failure in one line. Returns `None` if there are none, or if quorum
/// is already lost.
#[must_use]
pub fn single_points(world: &World, lang: Lang) -> Option<String> {
    let cuts = world.placement().minimal_cuts(world.failed(), 1);
    let domains = cuts.iter().fold(Domains::EMPTY, |all, &cut| all.and(cut));
    let named = Named { domains, ..Named::default() };
    (!domains.is_empty()).then(|| named.fill(Stands::Single.text(lang), world, lang))
}

/// Recommends how to survive the loss of any one site or, if no sites are defined, of any one host.
#[must_use]
pub fn advice(world: &World, lang: Lang) -> String {
    let placement = world.placement();
    let kind = if placement.of_kind(Kind::Site).is_empty() { Kind::Host } else { Kind::Site };
    change(world, kind, placement.change_for(kind), lang)
}

/// Describes the changes needed to survive the loss of any one failure domain of the given kind.
#[must_use]
pub fn change(world: &World, of: Kind, change: Option<Change>, lang: Lang) -> String {
    let kind = kind(of, lang);
    let Some(change) = change else { return fill(Advice::Survives.text(lang), &[("kind", kind)]) };
    let parts = [
        (Advice::Move, change.moved),
        (Advice::Add, change.added),
        (Advice::Remove, change.removed),
        (Advice::New, change.new_domains),
    ];
    let mut said = vec![fill(Advice::ToSurvive.text(lang), &[("kind", kind)])];
    for (advice, count) in parts {
        if count > 0 {
            said.push(fill(advice.text(lang), &[("kind", kind), ("count", &count.to_string())]));
        }
    }
    if !change.carrying.is_empty() {
        let named = Named { domains: change.carrying, ..Named::default() };
        said.push(named.fill(Advice::Carrying.text(lang), world, lang));
    }
    said.join(Stands::Space.text(lang))
}

impl<'e> Named<'e> {
    fn domain<T>(&mut self, sentence: T, domain: DomainId) -> T {
        self.domains = Domains::one(domain);
        sentence
    }

    fn member<T>(&mut self, sentence: T, member: MemberId) -> T {
        self.member = Some(member);
        sentence
    }

    fn members<T>(&mut self, sentence: T, members: Members) -> T {
        self.members = members;
        sentence
    }

    fn other<T>(&mut self, sentence: T, other: &'e str) -> T {
        self.other = other;
        sentence
    }

    fn fill(&self, template: &str, world: &World, lang: Lang) -> String {
        let placement = world.placement();
        let member =
            |id: Option<MemberId>| id.and_then(|id| placement.member(id)).map_or("?", |member| &member.name);
        let joined = |names: Vec<&str>| match names.is_empty() {
            true => String::from(Stands::Nobody.text(lang)),
            false => list(&names, Stands::Comma.text(lang), Stands::And.text(lang)),
        };
        let domains = self.domains.iter().filter_map(|id| placement.domain(id));
        let domains = joined(domains.map(|domain| &*domain.name).collect());
        let members = joined(self.members.iter().map(|id| member(Some(id))).collect());
        let at =
            |time: fn(Timing) -> Millis| self.timing.map_or(String::new(), |timing| seconds(time(timing)));
        let down = world.settings().timers.step_down();
        fill(
            template,
            &[
                ("since", &seconds(down.earliest)),
                ("until", &seconds(down.latest)),
                ("domain", &domains),
                ("domains", &domains),
                ("member", member(self.member)),
                ("leader", member(self.leader)),
                ("members", &members),
                ("count", &self.count.to_string()),
                ("all", self.all),
                ("needed", self.needed),
                ("other", self.other),
                ("earliest", &at(|timing| timing.earliest)),
                ("usual", &at(|timing| timing.usual)),
                ("latest", &at(|timing| timing.latest)),
            ],
        )
    }
}

/// Formats a duration in seconds with one decimal place, omitting a trailing `.0`.
fn seconds(time: Millis) -> String {
    let tenths = (time.0 + 50) / 100;
    let mut text = (tenths / 10).to_string();
    if !tenths.is_multiple_of(10) {
        text.push('.');
        text += &(tenths % 10).to_string();
    }
    text
}
