//! Explains the result of the reader's last action, in terms of the state that the diagram shows.

use super::settings::changed_label;
use crate::figure::verdict_view;
use tsunagu_i18n::Lang;
use tsunagu_i18n::template::Punctuation;
use tsunagu_lessons::Verdict;
use tsunagu_lessons::volumes::text::{self as messages, Comparison, cluster_verdict, in_words_of};
use tsunagu_lessons::volumes::{Cluster, Session};
use tsunagu_model::Step;
use tsunagu_model::volume::{AccessMode, Command};
use yew::prelude::*;

/// Renders the result of the last click. `before_change` is the previous state, if that click
/// changed a setting.
pub(super) fn view(session: &Session, before_change: Option<&Session>, lang: Lang) -> Html {
    let last = session.actions().last().copied();
    match (session.clusters(), before_change) {
        ([cluster], Some(before)) if last.is_some() => change_view(before.cluster(), cluster, lang),
        ([cluster], _) => verdict_view(cluster_verdict(cluster, last, lang), is_rejected(cluster)),
        (clusters, _) => {
            let verdicts = clusters.iter().map(|cluster| {
                let Verdict { tone, summary, .. } = cluster_verdict(cluster, last, lang);
                let verdict = Verdict {
                    tone,
                    summary: cluster.settings.binding.as_str().into(),
                    reason: summary,
                };
                verdict_view(verdict, is_rejected(cluster))
            });
            html! { <div class="side-by-side">{ for verdicts }</div> }
        }
    }
}

fn is_rejected(cluster: &Cluster) -> bool {
    cluster.history.last().and_then(Step::rejection).is_some()
}

/// Renders the effect of replaying the clicks under other settings.
fn change_view(before: &Cluster, cluster: &Cluster, lang: Lang) -> Html {
    let (world, settings) = (cluster.history.now(), cluster.settings);
    let steps = before.history.past().iter().zip(cluster.history.past());
    // `false` sorts first, so an attach is preferred over other steps.
    let changed = steps
        .filter(|(before, after)| before.slug() != after.slug())
        .min_by_key(|(_, step)| !matches!(step.command, Command::Attach { .. }));
    let comparison = match changed {
        Some((_, step)) => Comparison::Differs(step),
        // No outcome changed, because both binding modes provisioned the volume in the same zone.
        None if settings.zones && before.settings.binding != settings.binding => {
            Comparison::SameZone
        }
        None => match cluster.history.last() {
            Some(step) if is_rejected(cluster) => Comparison::StillRejected(step),
            _ => Comparison::Same,
        },
    };
    let setting = changed_label(before.settings, settings, lang);

    // The summary may refer to an earlier step whose outcome changed with the new setting. The
    // reason describes the current state, so that it matches the diagram.
    let status = cluster_verdict(cluster, None, lang);
    let summary = messages::comparison(world, &comparison, setting, lang);
    // On a change to this mode, the reason also says that the storage had to change too.
    let is_file_storage = settings.mode == AccessMode::ReadWriteMany
        && before.settings.mode != settings.mode
        && !is_rejected(cluster);
    let verdict = Verdict {
        tone: status.tone,
        summary: in_words_of(cluster.scene, summary, lang),
        reason: if is_file_storage {
            [status.summary, status.reason].join(Punctuation::Space.text(lang))
        } else {
            status.summary
        },
    };
    let is_now_rejected = changed.is_some_and(|(_, step)| step.outcome.is_err());
    verdict_view(verdict, is_rejected(cluster) || is_now_rejected)
}
