//! Ways out. Each is proposed twice over, as `kubectl` for the person and as commands for the model, and the
//! model says whether it helps, after how long, and whether it can damage a disk.

mod claim;
mod failure;
mod pod;

use crate::answer::{Ends, Remedy, Text, say};
use crate::diagnosis::Outcome;
use crate::shell::{in_namespace, is_safe};
use crate::situation::Situation;
use tsunagu_model::cluster::{Command, WayOut, When, World};
use tsunagu_model::time::Millis;

/// Whoever deletes something to make it anew waits until it is gone.
const WAIT: Command = Command::Settle(Millis::minutes(3));

/// How many steps a way out may have.
const MOST_STEPS: usize = 3;

/// The ways out that end a wait, or shorten it; least harm first.
pub(crate) fn tried(seen: &Situation, outcome: &Outcome) -> Vec<Remedy> {
    let proposed = proposals(seen, outcome);
    let alone: Vec<_> = proposed.iter().map(|remedy| helps(outcome, remedy)).collect();
    let enough: Vec<Remedy> = alone.iter().flatten().map(|(remedy, _)| remedy.clone()).collect();
    let tries = proposed.iter().zip(alone);
    let mut helping: Vec<_> = tries
        .filter_map(|(remedy, alone)| alone.or_else(|| continued(seen, outcome, remedy.clone(), &enough)))
        .collect();
    if helping.is_empty() && outcome.ends == Ends::Never {
        // No whole way was found. The mildest step is still the first.
        let mut first = proposed.into_iter().next();
        first.iter_mut().for_each(|remedy| {
            remedy.risking(say!(
                "これだけでは終わりません。そのあと、もう一度調べてください。",
                "That alone does not end it: ask again afterwards."
            ))
        });
        return first.into_iter().collect();
    }
    let deletes_data = |command: &Command| matches!(command, Command::DeleteClaim(id) if outcome.world.claim(*id).is_some_and(|claim| claim.bound));
    helping.sort_by_key(|(_, way)| {
        (way.commands.iter().any(deletes_data), way.damage.is_some(), !way.stops.is_empty())
    });
    // The same steps in another order are the same way.
    helping.dedup_by(|(later, _), (earlier, _)| earlier.moves.iter().all(|one| later.moves.contains(one)));
    helping.into_iter().map(|(remedy, _)| remedy).collect()
}

fn proposals(seen: &Situation, outcome: &Outcome) -> Vec<Remedy> {
    let cluster = &outcome.hypothesis.cluster;
    let mut metas =
        cluster.pods.iter().map(|pod| &pod.meta).chain(cluster.claims.iter().map(|claim| &claim.meta));
    let space = in_namespace(metas.next().map_or("", |meta| &meta.namespace));
    let mut proposals = Proposals { seen, outcome, world: &outcome.world, space, all: Vec::new() };
    if let Some(link) = outcome.cause_link() {
        let objects = outcome.objects(&link.about);
        for propose in [Proposals::for_failure, Proposals::for_pod, Proposals::for_claim] {
            propose(&mut proposals, link, &objects);
        }
    } else {
        proposals.create_again();
    }
    proposals.all
}

/// A way with its time, if the model reaches the goal by it, and sooner than by waiting.
fn helps(outcome: &Outcome, remedy: &Remedy) -> Option<(Remedy, WayOut)> {
    let way = outcome.forecast.try_out(outcome.goal, remedy.moves.clone())?;
    let (When::Within(from, to) | When::Perhaps(from, to)) = way.ready else { return None };
    let mut remedy = Remedy { after: Some([from.as_secs(), to.as_secs()]), ..remedy.clone() };
    if let When::Perhaps(..) = way.ready {
        remedy.risking(say!(
            "別の Pod が先にディスクを取ることもあります。",
            "Another pod may get the disk first."
        ));
    }
    outcome.within.is_none_or(|[_, by_itself]| to.as_secs() < by_itself).then_some((remedy, way))
}

/// Where another wait stands behind the first, a way goes on with a step against that. No step is taken
/// that is `enough` by itself.
fn continued(
    seen: &Situation,
    outcome: &Outcome,
    mut way: Remedy,
    enough: &[Remedy],
) -> Option<(Remedy, WayOut)> {
    for _ in (1..MOST_STEPS).filter(|_| outcome.ends == Ends::Never) {
        let mut steps = proposals(seen, &outcome.after(&way.moves)?);
        steps.retain(|step| {
            !enough.iter().chain([&way]).any(|known| known.sentence.en.contains(&step.sentence.en))
        });
        // Whoever has given one node up does not start the next.
        steps.sort_by_key(|step| {
            step.risk.is_some() != way.risk.is_some() && matches!(step.moves[..], [Command::PowerOn(_), ..])
        });
        let longer: Vec<Remedy> = steps.into_iter().map(|step| way.clone().then(step)).collect();
        if let Some(whole) = longer.iter().find_map(|way| helps(outcome, way)) {
            return Some(whole);
        }
        way = longer.into_iter().next()?;
    }
    None
}

/// What might help against the first cause of a wait.
struct Proposals<'a> {
    seen: &'a Situation,
    outcome: &'a Outcome,
    world: &'a World,
    /// ` -n shop`
    space: String,
    all: Vec<Remedy>,
}

impl Proposals<'_> {
    fn propose(&mut self, sentence: Text, moves: impl IntoIterator<Item = Command>) -> &mut Remedy {
        let moves = moves.into_iter().collect();
        self.all.push_mut(Remedy { sentence, commands: Vec::new(), after: None, risk: None, moves })
    }
}

impl Remedy {
    fn then(mut self, next: Remedy) -> Remedy {
        self.sentence.ja += &format!("続けて: {}", next.sentence.ja);
        self.sentence.en += &format!(" Then: {}", next.sentence.en);
        self.commands.extend(next.commands);
        // A class that both steps need is written once.
        let mut moves = next.moves;
        moves.retain(|one| !matches!(one, Command::CreateClass(_)) || !self.moves.contains(one));
        self.moves.extend(moves);
        if let Some(risk) =
            next.risk.filter(|risk| self.risk.as_ref().is_none_or(|known| !known.en.contains(&risk.en)))
        {
            self.risking(risk);
        }
        self
    }

    /// What the paste does not name cannot be typed, and half of the steps are no way out.
    pub(crate) fn by(&mut self, commands: &[String]) -> &mut Remedy {
        if commands.iter().all(|command| is_safe(command)) {
            self.commands = commands.into();
        }
        self
    }

    fn risking(&mut self, risk: Text) {
        self.risk = Some(match self.risk.take() {
            Some(known) => known.and(&risk),
            None => risk,
        });
    }
}
