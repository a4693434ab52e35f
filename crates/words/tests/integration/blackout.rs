//! Snapshot test of the outage tables for the default cluster and the one it is compared with. Each
//! failure domain is lost for one minute, for 15 minutes and permanently. Anything that a table
//! does not list is unchanged.
//!
//! The tables were reviewed line by line against the project's reference notes
//! (`facts/kubernetes.md` 1, 2, 3; `facts/quorum.md` 1, 3, 5, 6, 7, 8, 11; `facts/late-binding.md`
//! on unreachable nodes):
//!
//! - `writes`: never while two of three voting members are down; once they are back, after boot (10
//!   to 120 s) and an election (quorum 1, 6). Losing the leader of three costs 0.8 to 4 s (11: 0.86
//!   to 2.65 measured, plus one split vote); losing any other single member costs nothing. With
//!   dual power supplies, losing power-b has no effect (10, T7).
//! - `api`: etcd is stacked, so a member that cannot reach the leader serves nothing (7). This
//!   affects cp-3 across the VPN, and all members when there is no quorum.
//! - `stale-endpoints` lasts 50 s if writes work, which is when Ready becomes Unknown (3, N), and
//!   otherwise for as long as writes fail (7).
//! - web with one node down: 340 to 360 s plus 1 to 10 s of startup; 10 s more if a second node in
//!   the zone is tainted first (3).
//! - db: never recovers without an operator or the node (3 b). wiki: never recovers, because of
//!   Multi-Attach while the old pod is still in the desired state (3 a) if its zone has another
//!   node, and otherwise because of volume-affinity (4). The same applies to shop.
//! - `for a minute`: no eviction, because 50 + 300 s have not elapsed; pods restart on the same
//!   nodes.
//! - Without a quorum, no pod is evicted in any row (hv-a, rack-a1, power-a, site-a of two sites).
//!   None is evicted after the quorum returns either, because each node gets its full grace period
//!   again (3, 7).
//! - lb-a and rack-a2 of two sites: kubelets connect through the load balancer, so all zones are
//!   down and there is no taint and no eviction (3, handleDisruption). The quorum survives but the
//!   service does not. With hv-a, the service survives but the quorum does not.
//! - vpn: the pods in B keep running unobserved. A pod evicted there gets a second copy in A (web)
//!   or none (shop, whose disk is in B).
//! - `do taint`: only for a node that is powered off, and only if the model shows that it unblocks
//!   a pod (3 c).
//! - sessions: nothing resumes without writes, an unreachable node is fenced first, and a power
//!   loss also loses the mounts.

use expect_test::expect_file;
use std::fmt::Write;
use tsunagu_lessons::blackout::{Answer, Back, Command, Example, Layout, Part, Question, Risk, Served, Step};
use tsunagu_model::Model;
use tsunagu_model::place::NodeId;
use tsunagu_model::time::Millis;
use tsunagu_words::{Lang, blackout as words};

/// One minute exceeds the grace period; 15 minutes exceeds the grace period plus the toleration.
const LENGTHS: [(&str, Option<Millis>); 3] = [
    ("for a minute", Some(Millis::minutes(1))),
    ("for a quarter of an hour", Some(Millis::minutes(15))),
    ("for good", None),
];

fn time(time: Millis) -> String {
    let seconds = time.0 / 1000;
    match (seconds / 60, seconds % 60) {
        (0, seconds) => format!("{seconds}.{}s", time.0 % 1000 / 100),
        (minutes, seconds) => format!("{minutes}m{seconds:02}s"),
    }
}

fn back(back: Back) -> String {
    match back {
        Back::Kept => "kept".into(),
        Back::Between(Millis::ZERO, to) => format!("kept..{}", time(to)),
        Back::Between(from, to) => format!("{}..{}", time(from), time(to)),
        Back::Perhaps(from) => format!("{}..never", time(from)),
        Back::Never => "never".into(),
    }
}

fn served(served: Served) -> String {
    served.rule().map_or("all".into(), |rule| format!("{} ({})", served.as_str(), rule.as_str()))
}

/// Formats everything that changed, one line each.
fn told(layout: &Layout, answer: &Answer) -> String {
    let mut text = String::new();
    let mut line = |what: &str, told: String| writeln!(text, "  {what:<10}{told}").unwrap();
    let machine = |at: usize| layout.machines()[at].name.as_str();
    let world = &answer.end.cluster;
    let node = |id: &NodeId| world.node(*id).unwrap().spec.name.to_string();
    // Lists the nodes, with the pod count if it is more than one.
    let nodes = |ids: &[NodeId]| {
        let mut told: Vec<(String, usize)> = Vec::new();
        for name in ids.iter().map(node) {
            match told.iter_mut().find(|(other, _)| *other == name) {
                Some((_, count)) => *count += 1,
                None => told.push((name, 1)),
            }
        }
        let one = |(name, count): &(String, usize)| {
            if *count == 1 { name.clone() } else { format!("{name} x{count}") }
        };
        if told.is_empty() { "none".into() } else { told.iter().map(one).collect::<Vec<_>>().join(" ") }
    };
    if answer.writes != Back::Kept {
        line("writes", back(answer.writes));
    }
    let lost = |serves: fn(&tsunagu_lessons::blackout::Since<bool>) -> bool| {
        let at = layout.of(Part::Control).zip(&answer.controls).filter(move |(_, one)| !serves(one));
        at.map(|(at, _)| machine(at)).collect::<Vec<_>>().join(" ")
    };
    let (dark, end) = (lost(|one| one.dark), lost(|one| one.end));
    if !dark.is_empty() {
        line(
            "api",
            format!("not at {dark}; in the end {}", if end.is_empty() { "at all" } else { "the same" }),
        );
    }
    for door in &answer.balancers {
        for (work, course) in layout.works().iter().zip(&door.served) {
            if course.iter().any(|(_, one)| *one != Served::All) {
                let all = course.iter().map(|&(at, one)| format!("{} {}", time(at), served(one)));
                line(machine(door.machine), format!("{}: {}", work.name, all.collect::<Vec<_>>().join(", ")));
            }
        }
    }
    for (work, app) in layout.works().iter().zip(&answer.apps) {
        if app.full == Back::Kept && app.working.len() == 1 {
            continue;
        }
        let least = app.working.iter().map(|(_, working)| *working).min().unwrap();
        let mut told = format!("{} of {}", least, work.replicas);
        if least == 0 {
            write!(told, ", one again {}", back(app.first)).unwrap();
        }
        write!(told, ", all again {}, then on {}", back(app.full), nodes(&app.on.end)).unwrap();
        if !app.full.comes() || answer.question.lasts.is_some() {
            let rules = app.why.dark.iter().map(|link| link.rule.as_str()).collect::<Vec<_>>();
            if !rules.is_empty() {
                write!(told, "; waits for {}", rules.join(" > ")).unwrap();
            }
        }
        line(work.name.as_str(), told);
    }
    for volume in &answer.volumes {
        if volume.risk.dark != Risk::None || volume.risk.end != Risk::None {
            let name = world.volume(volume.volume).unwrap().spec.name.as_str();
            let told = |risk: Risk, at: &[NodeId]| format!("{} at {}", risk.as_str(), nodes(at));
            let (dark, end) =
                (told(volume.risk.dark, &volume.attached.dark), told(volume.risk.end, &volume.attached.end));
            line(name, format!("{dark}; in the end {end}"));
        }
    }
    for (at, session) in answer.sessions.iter().enumerate() {
        let told = |one: tsunagu_lessons::blackout::Standing| match one.rule() {
            Some(rule) => format!("{} ({})", one.as_str(), rule.as_str()),
            None => one.as_str().to_string(),
        };
        let (dark, end) = (told(session.standing.dark), told(session.standing.end));
        if dark != "works" || end != "works" {
            line(&format!("session-{}", at + 1), format!("{dark}; in the end {end}"));
        }
    }
    for step in &answer.steps {
        let told = match step {
            Step::WaitForQuorum => "wait for the quorum".into(),
            Step::RestoreQuorum { from, whole } => {
                let from = &layout.votes().member(*from).unwrap().name;
                format!("restore from {from}, {}", if *whole { "whole" } else { "perhaps behind" })
            }
            Step::AnotherDoor => "another door".into(),
            Step::Taint { node: id, frees, sessions } => {
                let works = frees.iter().map(|id| world.workload(*id).unwrap().name().to_string());
                let sessions = sessions.iter().map(|at| format!("session-{}", at + 1));
                format!("taint {}: {}", node(id), works.chain(sessions).collect::<Vec<_>>().join(" "))
            }
            Step::LeaveAlone(id) => format!("leave {} alone", node(id)),
            Step::MendStore { machine: at } => format!("mend {}", machine(*at)),
            Step::CheckFiles(id) => format!("check {}", world.volume(*id).unwrap().spec.name),
        };
        line("do", told);
    }
    if text.is_empty() { "  nothing changes\n".into() } else { text }
}

fn table(town: Example) -> String {
    let mut text = String::new();
    let mut world = town.world();
    for id in world.layout().domain_ids().iter() {
        let name = world.layout().domains()[id.index()].name.clone();
        for (length, lasts) in LENGTHS {
            world.apply(&Command::Lose(Question { lost: [id].into_iter().collect(), lasts })).unwrap();
            assert_eq!(world.broken(), None, "{name} {length}");
            writeln!(text, "{name} {length}\n{}", told(world.layout(), world.answer().unwrap()).trim_end())
                .unwrap();
        }
    }
    text
}

#[test]
fn the_tables_are_as_they_were_reviewed() {
    for town in Example::ALL {
        expect_file![format!("blackout/{}.txt", town.as_str())].assert_eq(&table(town));
    }
}

/// Every text of every result is non-empty in both languages and has no missing names.
#[test]
fn every_answer_is_told_in_both_languages() {
    for town in Example::ALL {
        let mut world = town.world();
        for domain in world.layout().domain_ids().iter() {
            let command =
                Command::Lose(Question { lost: tsunagu_model::quorum::Domains::one(domain), lasts: None });
            let moments = world.apply(&command).unwrap();
            for lang in Lang::ALL {
                let answer = world.answer().unwrap();
                let told = moments.iter().map(|moment| words::moment(&world, moment, lang));
                let steps = answer.steps.iter().map(|step| words::step(&world, answer, step, lang));
                let verdict = words::verdict(world.layout(), answer, lang);
                let verdict = [verdict.sentence, verdict.reason];
                for text in told.chain(words::answer(&world, lang)).chain(steps).chain(verdict) {
                    assert!(!text.is_empty() && !text.contains(['?', '{', '}']), "{text}");
                }
            }
        }
    }
}
