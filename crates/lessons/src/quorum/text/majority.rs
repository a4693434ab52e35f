//! The texts of the `majority` figure.

pub mod truth;

use super::TemplateArgs;
use crate::Verdict;
use tsunagu_i18n::{Lang, texts};
use tsunagu_model::quorum::World;

texts! {
    /// A label of the figure.
    #[allow(missing_docs, reason = "the texts document the variants")]
    pub enum Label {
        Title: "3 台あれば、1 つ壊れても平気？", "Do 3 members survive any one failure?";
        Takeaway:
            "3 台中 2 台が同じものに頼っていれば、その故障でクラスターが止まる。",
            "If two of three members depend on one thing, that thing can stop the cluster.";
    }
}

texts! {
    /// An idea that the figure is meant to show. Its text is the hint for the click that shows it.
    #[allow(missing_docs, reason = "the texts document the variants")]
    pub enum Discovery {
        Survives:
            "試しに、「host-3」の電源を切ってみよう。",
            "Put it to the test, and switch off “host-3”.";
        Stops:
            "では、ネットワークスイッチの「switch-a」が 1 つ壊れたら？",
            "What if the network switch, “switch-a”, fails instead?";
        Recovers:
            "たまった書き込みは、どうなるだろう。「{domain}」を戻してみよう。",
            "What becomes of the waiting writes? Switch “{domain}” back on.";
    }
}

texts! {
    /// The second sentence of the verdict on a failure.
    enum Reason {
        OneAtATime:
            "この図で壊せるのは、一度に 1 か所だけだ。",
            "In this figure, one thing fails at a time.";
        Shared:
            "{members} は、どちらも {domains} に頼っていたからだ。",
            "{members} both depended on {domains}.";
    }
}

/// Reports whether writes are accepted and, if they are not, what the lost members had in common.
#[must_use]
pub fn verdict(world: &World, lang: Lang) -> Verdict {
    let verdict = super::verdict(world, lang);
    let Some(reason) = reason(world) else {
        return verdict;
    };
    let args = TemplateArgs {
        domains: world.failed(),
        members: world.placement().voters().difference(world.voters_up()),
        ..TemplateArgs::default()
    };
    Verdict {
        reason: args.fill(reason.text(lang), world, lang),
        ..verdict
    }
}

/// Returns the reason that replaces the usual one after a failure.
fn reason(world: &World) -> Option<Reason> {
    let reason = world
        .leader()
        .map_or(Reason::Shared, |_| Reason::OneAtATime);
    (!world.failed().is_empty()).then_some(reason)
}
