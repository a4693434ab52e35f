//! What is so in a world of `blackout`: the answer to what was last asked.

use crate::fact::Fact;
use crate::unit::Unit;
use tsunagu_lessons::blackout::{
    Answer, App, Back, Balancer, Layout, Part, Served, Session, Since, Step, Volume, World,
};
use tsunagu_model::cluster::Link;
use tsunagu_model::place::NodeId;
use tsunagu_model::time::Millis;

pub(super) fn facts(world: &World) -> Fact {
    let Some(answer) = world.answer() else { return Fact::record::<&str>([]) };
    let layout = world.layout();
    let name = |at: usize| layout.machines()[at].name.as_str();
    let controls = layout.of(Part::Control).zip(&answer.controls);
    let controls = controls.map(|(at, serves)| (name(at), since(serves, |serves| Fact::Bool(*serves))));
    let doors = answer.balancers.iter().map(|one| (name(one.machine), door(layout, answer, one)));
    let works = layout.works().iter().zip(&answer.apps);
    let works = works.map(|(work, one)| (work.name.as_str(), app(answer, one)));
    let volumes = answer.volumes.iter().filter_map(|one| {
        let volume = answer.end.cluster.volume(one.volume)?;
        Some((volume.spec.name.as_str(), self::volume(layout, answer, one)))
    });
    let sessions = answer.sessions.iter().enumerate();
    let sessions = sessions.map(|(at, one)| (format!("session-{}", at + 1), session(answer, one)));
    Fact::record([
        (
            "writes",
            Fact::record(
                back("", answer.writes)
                    .into_iter()
                    .chain([("dark".to_string(), Fact::Bool(answer.dark.quorum.leader().is_some()))]),
            ),
        ),
        ("apiServers", Fact::record(controls)),
        ("doors", Fact::record(doors)),
        ("workloads", Fact::record(works)),
        ("volumes", Fact::record(volumes)),
        ("sessions", Fact::record(sessions)),
        ("steps", Fact::List(answer.steps.iter().map(|step| Fact::text(Step::as_str(step))).collect())),
        ("taints", Fact::List(answer.steps.iter().filter_map(|step| tainted(answer, step)).collect())),
    ])
}

fn tainted(answer: &Answer, step: &Step) -> Option<Fact> {
    match step {
        Step::Taint { node, .. } => Some(node_name(answer, *node)),
        _ => None,
    }
}

fn time(time: Option<Millis>) -> Fact {
    time.map_or(Fact::Never, |time| Fact::Number(Unit::Time, time.0))
}

/// `from` and `to`, or `oneFrom` and `oneTo`.
fn back(stem: &str, back: Back) -> [(String, Fact); 2] {
    let (from, to) = match back {
        Back::Kept => (Some(Millis::ZERO), Some(Millis::ZERO)),
        Back::Between(from, to) => (Some(from), Some(to)),
        Back::Perhaps(from) => (Some(from), None),
        Back::Never => (None, None),
    };
    let key = |end: &str| match stem {
        "" => end.to_lowercase(),
        stem => format!("{stem}{end}"),
    };
    [(key("From"), time(from)), (key("To"), time(to))]
}

fn since<T>(both: &Since<T>, told: impl Fn(&T) -> Fact) -> Fact {
    Fact::record([("dark", told(&both.dark)), ("end", told(&both.end))])
}

fn door(layout: &Layout, answer: &Answer, door: &Balancer) -> Fact {
    let works = layout.works().iter().zip(&door.served).map(|(work, course)| {
        let before = |(at, _): &&(Millis, Served)| *at < answer.dark.at || answer.question.lasts.is_none();
        let dark = course.iter().rfind(before).or(course.first()).map(|(_, served)| *served);
        let first = course.first().map(|(_, served)| *served);
        let end = course.last().map(|(_, served)| *served);
        let told = |served: Option<Served>| Fact::maybe(served.map(Served::as_str));
        let why = dark.and_then(Served::rule).map(|rule| rule.as_str());
        let fact = Fact::record([
            ("first", told(first)),
            ("dark", told(dark)),
            ("end", told(end)),
            ("why", Fact::maybe(why)),
        ]);
        (work.name.as_str(), fact)
    });
    Fact::record(works)
}

fn app(answer: &Answer, app: &App) -> Fact {
    let least = app.working.iter().map(|(_, working)| *working).min().unwrap_or_default();
    let last = |links: &Vec<Link>| Fact::maybe(links.last().map(|link| link.rule.as_str()));
    let mut fields = vec![
        ("least".to_string(), Fact::Number(Unit::Count, u64::from(least))),
        ("runsOn".to_string(), since(&app.on, |nodes| node_names(answer, nodes))),
        ("waitsFor".to_string(), since(&app.why, last)),
    ];
    fields.extend(back("one", app.first));
    fields.extend(back("all", app.full));
    Fact::record(fields)
}

fn volume(layout: &Layout, answer: &Answer, volume: &Volume) -> Fact {
    Fact::record([
        ("store", Fact::maybe(volume.store.map(|store| &layout.machines()[store].name))),
        ("attached", since(&volume.attached, |nodes| node_names(answer, nodes))),
        ("risk", since(&volume.risk, |risk| Fact::text(risk.as_str()))),
    ])
}

fn session(answer: &Answer, session: &Session) -> Fact {
    Fact::record([
        ("node", session.node.map_or(Fact::Absent, |node| node_name(answer, node))),
        ("standing", since(&session.standing, |standing| Fact::text(standing.as_str()))),
        ("why", since(&session.standing, |one| Fact::maybe(one.rule().map(|rule| rule.as_str())))),
    ])
}

fn node_name(answer: &Answer, id: NodeId) -> Fact {
    Fact::maybe(answer.end.cluster.node(id).map(|node| &node.spec.name))
}

fn node_names(answer: &Answer, ids: &[NodeId]) -> Fact {
    Fact::List(ids.iter().map(|&id| node_name(answer, id)).collect())
}
