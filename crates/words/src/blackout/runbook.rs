//! Runbook steps for recovering from an outage.

use super::sentences::Book;
use super::{listed, machine, node_name, works};
use crate::Lang;
use crate::fill::fill;
use tsunagu_lessons::blackout::{Answer, Step, World};

/// Describes one runbook step.
#[must_use]
pub fn step(world: &World, answer: &Answer, step: &Step, lang: Lang) -> String {
    let layout = world.layout();
    match step {
        Step::WaitForQuorum => Book::WaitForQuorum.text(lang).to_string(),
        Step::RestoreQuorum { from, whole } => {
            let from = layout.votes().member(*from).map_or("?", |member| &member.name);
            let book = if *whole { Book::RestoreWhole } else { Book::RestoreBehind };
            fill(book.text(lang), &[("from", from)])
        }
        Step::AnotherDoor => Book::AnotherDoor.text(lang).to_string(),
        Step::Taint { node, frees, sessions } => {
            let freed = answer.apps.iter().filter(|app| frees.contains(&app.workload));
            let mut names: Vec<String> = freed.map(|app| works(answer, app).to_string()).collect();
            let number = |at: &usize| fill(Book::Session.text(lang), &[("number", &(at + 1).to_string())]);
            names.extend(sessions.iter().map(number));
            let names: Vec<&str> = names.iter().map(String::as_str).collect();
            let values = [("node", node_name(answer, *node)), ("what", &*listed(&names, lang))];
            fill(Book::Taint.text(lang), &values)
        }
        Step::LeaveAlone(node) => fill(Book::LeaveAlone.text(lang), &[("node", node_name(answer, *node))]),
        Step::MendStore { machine: at } => {
            fill(Book::MendStore.text(lang), &[("store", machine(layout, *at))])
        }
        Step::CheckFiles(volume) => {
            let name = answer.end.cluster.volume(*volume).map_or("?", |volume| volume.spec.name.as_str());
            fill(Book::CheckFiles.text(lang), &[("volume", name)])
        }
    }
}
