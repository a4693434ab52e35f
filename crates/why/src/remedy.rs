//! Ways out. Each is proposed twice over, as `kubectl` for the person and as commands for the model, and the
//! model says whether it helps, after how long, and whether it can damage a disk.

mod claim;
mod failure;
mod pod;

use crate::answer::{Ends, Remedy, Text, say};
use crate::diagnosis::Outcome;
use crate::shell::{in_namespace, is_safe};
use crate::situation::Situation;
use tsunagu_model::cluster::{Command, When, World};
use tsunagu_model::time::Millis;

/// Whoever deletes something to make it anew waits until it is gone.
const WAIT: Command = Command::Settle(Millis::minutes(3));

/// The ways out that end a wait, or shorten it; least harm first.
pub(crate) fn tried(seen: &Situation, outcome: &Outcome) -> Vec<Remedy> {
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
    }
    let mut helping = Vec::new();
    for remedy in &proposals.all {
        if let Some(way) = outcome.forecast.try_out(outcome.goal, remedy.moves.clone())
            && let When::Within(from, to) | When::Perhaps(from, to) = way.ready
            && outcome.within.is_none_or(|[_, by_itself]| to.as_secs() < by_itself)
        {
            let mut remedy = Remedy { after: Some([from.as_secs(), to.as_secs()]), ..remedy.clone() };
            if let When::Perhaps(..) = way.ready {
                remedy.risking(say!(
                    "別の Pod が先にディスクを取ることもあります。",
                    "Another pod may get the disk first."
                ));
            }
            helping.push((way.damage, remedy));
        }
    }
    if helping.is_empty() && outcome.ends == Ends::Never {
        // Another wait stands behind this one.
        let not_enough = say!(
            "これだけでは終わりません。そのあと、もう一度調べてください。",
            "That alone does not end it: ask again afterwards."
        );
        // The mildest is still the first step.
        proposals.all.truncate(1);
        proposals.all.iter_mut().for_each(|remedy| remedy.risking(not_enough.clone()));
        return proposals.all;
    }
    // They are proposed in the order of what else they cost.
    helping.sort_by_key(|(damage, _)| damage.is_some());
    helping.into_iter().map(|(_, remedy)| remedy).collect()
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
    /// What the paste does not name cannot be typed, and half of the steps are no way out.
    fn by(&mut self, commands: &[String]) -> &mut Remedy {
        if commands.iter().all(|command| is_safe(command)) {
            self.commands = commands.into();
        }
        self
    }

    fn risking(&mut self, risk: Text) {
        self.risk = Some(match self.risk.take() {
            Some(Text { ja, en }) => Text { ja: ja + &risk.ja, en: format!("{en} {}", risk.en) },
            None => risk,
        });
    }
}
