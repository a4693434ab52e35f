//! Stories of [`tsunagu_lessons::blackout`].

mod facts;
mod shapes;

use crate::fact::Fact;
use crate::item::Item;
use crate::model::{Labels, Plug, Rule, strange};
use crate::place::Fault;
use crate::quorum::{groups, numbered};
use crate::shape::Shapes;
use crate::unit::Unit;
use tsunagu_lessons::blackout::{
    self, BadLayout, Command, Example, Layout, Machine, Moment, Part, Question, Refusal, Work, World,
};
use tsunagu_model::quorum::{Domain, Domains, Ends, Kind, Link};
use tsunagu_model::time::Millis;
use tsunagu_words::{Lang, blackout as words};

pub(crate) struct Blackout;

type Asked<'a> = crate::model::Asked<'a, Blackout>;

impl Plug for Blackout {
    type World = World;
    type Thing = ();

    const NAME: &'static str = "blackout";
    const SHAPES: Shapes = shapes::SHAPES;

    fn begin(given: &Item, _: usize) -> Result<World, Fault> {
        let example = given.pick("town", &Example::ALL, Example::as_str);
        match (example, given.get("machines")) {
            (Some(example), None) => Ok(example.world()),
            (None, Some(_)) => Ok(World::new(layout(given)?)),
            _ => given.at.no("a cluster is a `town`, or `domains`, `machines` and what runs on them"),
        }
    }

    fn command(asked: &Asked<'_>) -> Result<Command, Fault> {
        let takes = asked.takes;
        let mut lost = Domains::EMPTY;
        for item in takes.list("domains") {
            let known = asked.world.domain_named(&item.to_string()).ok();
            let stranger = || asked.expects_unknown("domain").then(|| numbered(Domains::MOST - 1));
            let names = asked.world.layout().domains().iter().map(|domain| &*domain.name);
            let missing = || strange(item.at, "domain", &item.to_string(), names);
            lost = lost.with(known.or_else(stranger).ok_or_else(missing)?);
        }
        Ok(Command::Lose(Question { lost, lasts: takes.number("lasts").map(Millis) }))
    }

    fn made(_: &[Moment]) -> Option<()> {
        None
    }

    fn facts(world: &World, _: &Labels<()>) -> Fact {
        facts::facts(world)
    }

    fn rules(lang: Lang) -> Vec<Rule> {
        Rule::listed(blackout::Rule::ALL, |rule| (rule.as_str(), words::rule(rule, lang), rule.source()))
    }

    fn actor(_: &Command) -> &'static str {
        shapes::FATE
    }

    fn who(_: &Command, lang: Lang) -> &'static str {
        words::actor(lang)
    }

    fn event(world: &World, moment: &Moment, lang: Lang) -> String {
        format!("{} {}", Unit::Time.write(moment.at.0), words::moment(world, moment, lang))
    }

    fn refusal(_: &World, refusal: &Refusal, lang: Lang) -> String {
        words::refusal(refusal, lang)
    }

    /// The answer, and what to do about it.
    fn state(world: &World, _: &Command, lang: Lang) -> Vec<String> {
        let mut told = words::answer(world, lang);
        if let Some(answer) = world.answer() {
            told.extend(answer.steps.iter().map(|step| words::step(world, answer, step, lang)));
        }
        told
    }
}

/// A cluster of the story's own.
fn layout(given: &Item) -> Result<Layout, Fault> {
    let mut domains = Vec::new();
    for item in given.list("domains") {
        let kind = item.pick("kind", &Kind::ALL, Kind::as_str).ok_or_else(|| item.lacks("kind"))?;
        domains.push(Domain { name: item.name("name")?.as_str().into(), kind });
    }
    let names: Vec<&str> = domains.iter().map(|domain| &*domain.name).collect();
    let mut machines = Vec::new();
    for item in given.list("machines") {
        let part = item.pick("part", &Part::ALL, Part::as_str).ok_or_else(|| item.lacks("part"))?;
        machines.push(Machine { name: item.name("name")?, part, needs: groups(item, &names)? });
    }
    let mut links = Vec::new();
    for item in given.list("links") {
        let ends = item.list("domains").iter().map(|end| {
            let at = names.iter().position(|name| *name == end.to_string());
            at.ok_or_else(|| strange(end.at, "domain", &end.to_string(), names.iter().copied()))
        });
        let ends = match ends.collect::<Result<Vec<_>, Fault>>()?.as_slice() {
            [a, b] => Ends::Domains(numbered(*a), numbered(*b)),
            _ => return item.at.no("a link joins two `domains`"),
        };
        let round_trip = Millis(item.number("roundTrip").unwrap_or_default());
        links.push(Link { ends, needs: groups(item, &names)?, round_trip });
    }
    let mut works = Vec::new();
    for item in given.list("works") {
        works.push(Work {
            name: item.name("name")?,
            stateful: item.text("kind") == Some(shapes::STATEFUL),
            replicas: item
                .number("replicas")
                .map_or(1, |replicas| u32::try_from(replicas).unwrap_or(u32::MAX)),
            disk: item.truth("disk") == Some(true),
        });
    }
    if let Some(work) = works.iter().find(|work| work.replicas > MOST) {
        return given.at.no(format!("`{}` has more than {MOST} pods", work.name));
    }
    let sessions = given.number("sessions").unwrap_or_default();
    if sessions > u64::from(MOST) {
        return given.at.no(format!("there are more than {MOST} sessions"));
    }
    Layout::new(domains.clone(), machines, links, works, sessions as usize).map_err(|bad| {
        given.at.fault(match bad {
            BadLayout::Placement(bad) => crate::quorum::unfit(&bad),
            BadLayout::NoSite(name) => format!("`{name}` stands at no one site"),
            BadLayout::NameTwice(name) => format!("`{name}` is given twice"),
        })
    })
}

/// Of pods of one work, and of sessions: a small cluster.
const MOST: u32 = 20;
