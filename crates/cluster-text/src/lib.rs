//! Describes the rules and blockers of [`tsunagu_model::cluster`] in Japanese and English.
//!
//! The lessons and the diagnosis both show these messages, and the simulator itself has no prose.
#![no_std]

extern crate alloc;

mod rules;

use alloc::string::{String, ToString};
use rules::{BlockerText, Reason};
use tsunagu_i18n::template::{Punctuation, fill};
use tsunagu_i18n::{Lang, texts};
use tsunagu_model::cluster::{Blocker, ObjectRefs, Resolution, Rule, World};
use tsunagu_model::names::{Name, NodeId};
use tsunagu_model::time::Millis;

/// Describes one blocker in the chain from symptom to root cause, and when it resolves.
#[must_use]
pub fn blocker(world: &World, blocker: &Blocker, lang: Lang) -> String {
    let template = match blocker.rule {
        // A blocker refers to a PVC, so the name of its StorageClass is known.
        Rule::StorageClassNotFound => Fragment::ClassNotFound.text(lang),
        rule => blocker_text(rule).text(lang),
    };
    let mut output = fill_names(world, &blocker.refs, template);
    let when = match blocker.resolution {
        // This blocker resolves together with the next one in the chain, so no time is shown.
        Resolution::WithNext => return output,
        Resolution::Never => Fragment::Never.text(lang).to_string(),
        Resolution::Between(from, to) => {
            let now = world.now();
            let [from, to] = [from - now, to - now].map(|time| format_duration(time, lang));
            let fragment = if from == to {
                Fragment::TimeLeft
            } else {
                Fragment::TimeLeftRange
            };
            fill(fragment.text(lang), &[("from", &from), ("to", &to)])
        }
    };
    output += Punctuation::Space.text(lang);
    output + &when
}

/// Returns the rationale for a rule.
#[must_use]
pub fn rule(rule: Rule, lang: Lang) -> &'static str {
    Reason::ALL[rule as usize].text(lang)
}

/// Formats a duration in minutes and seconds, rounded up to a whole second.
#[must_use]
pub fn format_duration(time: Millis, lang: Lang) -> String {
    let seconds = time.0.div_ceil(1000);
    let (minutes, seconds) = (seconds / 60, seconds % 60);
    let fragment = match (minutes, seconds) {
        (0, _) => Fragment::Seconds,
        (_, 0) => Fragment::Minutes,
        _ => Fragment::MinutesSeconds,
    };
    fill(
        fragment.text(lang),
        &[
            ("minutes", &minutes.to_string()),
            ("seconds", &seconds.to_string()),
        ],
    )
}

/// Formats a duration as a number of seconds without a unit, rounded to a tenth, such as `17.3`.
#[must_use]
pub fn format_seconds(Millis(millis): Millis) -> String {
    let tenths = (millis + 50) / 100;
    alloc::format!("{}.{}", tenths / 10, tenths % 10)
}

fn blocker_text(rule: Rule) -> BlockerText {
    BlockerText::ALL[rule as usize]
}

// Each table has one text per variant. The test below checks that the order matches.
const _: () =
    assert!(BlockerText::ALL.len() == Rule::ALL.len() && Reason::ALL.len() == Rule::ALL.len());

/// The name shown for an ID that is not in this cluster.
const UNKNOWN_NAME: &str = "?";

/// Fills a template with the names of the referenced objects.
fn fill_names(world: &World, refs: &ObjectRefs, template: &str) -> String {
    let node = |id: Option<NodeId>| id.and_then(|id| world.node(id)).map(|node| &node.spec.name);
    let pod = |id: Option<_>| id.and_then(|id| world.pod(id)).map(|pod| &pod.name);
    let volume = refs
        .volume
        .and_then(|id| world.volume(id))
        .map(|volume| &volume.spec.name);
    let claim = refs.claim.and_then(|id| world.claim(id));
    let class = claim.and_then(|claim| claim.spec.class.as_ref());
    let claim = claim.map(|claim| &claim.spec.name);
    let workload = refs
        .workload
        .and_then(|id| world.workload(id))
        .map(|workload| workload.name());
    let text = |name: Option<&Name>| name.map_or(UNKNOWN_NAME, Name::as_str).to_string();
    fill(
        template,
        &[
            ("pod", &text(pod(refs.pod))),
            ("other", &text(pod(refs.other_pod))),
            ("node", &text(node(refs.node))),
            ("holder", &text(node(refs.other_node))),
            ("volume", &text(volume)),
            ("claim", &text(claim)),
            ("class", &text(class)),
            ("workload", &text(workload)),
            ("name", &text(refs.name.as_ref())),
            ("count", &refs.count.to_string()),
        ],
    )
}

texts! {
    /// Fragments for composing messages.
    enum Fragment {
        ClassNotFound: "StorageClass {class} は存在しない。", "StorageClass {class} does not exist.";
        Never: "対処しない限り復旧しない。", "This will not recover without action.";
        TimeLeft: "あと {from}。", "{from} left.";
        TimeLeftRange: "あと {from}から {to}。", "{from} to {to} left.";
        Seconds: "{seconds} 秒", "{seconds} s";
        Minutes: "{minutes} 分", "{minutes} min";
        MinutesSeconds: "{minutes} 分 {seconds} 秒", "{minutes} min {seconds} s";
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use alloc::format;

    #[test]
    fn texts_match_variant_order() {
        let debug_name = |item: &dyn core::fmt::Debug| format!("{item:?}");
        for (rule, (blocker, reason)) in Rule::ALL
            .iter()
            .zip(BlockerText::ALL.iter().zip(Reason::ALL))
        {
            assert_eq!(
                [debug_name(rule), debug_name(rule)],
                [debug_name(blocker), debug_name(reason)]
            );
        }
    }

    #[test]
    fn durations_round_up_to_whole_seconds() {
        let formatted =
            [0, 1, 59_001, 60_000, 360_200].map(|time| format_duration(Millis(time), Lang::En));
        assert_eq!(formatted, ["0 s", "1 s", "1 min", "1 min", "6 min 1 s"]);
    }
}
