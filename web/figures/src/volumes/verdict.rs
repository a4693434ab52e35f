//! Explains the result of the reader's last action, in terms of the state that the diagram shows.

use super::settings::changed_label;
use crate::figure::verdict_view;
use tsunagu_i18n::Lang;
use tsunagu_lessons::Verdict;
use tsunagu_lessons::volumes::Session;
use tsunagu_lessons::volumes::text::{cluster_verdict, replay_verdict};
use yew::prelude::*;

/// Renders the result of the last click. `before_change` is the previous state, if that click
/// changed a setting.
pub(super) fn view(session: &Session, before_change: Option<&Session>, lang: Lang) -> Html {
    let last = session.actions().last().copied();
    match (session.clusters(), before_change) {
        ([cluster], Some(before)) if last.is_some() => {
            let setting = changed_label(before.cluster().settings, cluster.settings, lang);
            let verdict = replay_verdict(before.cluster(), cluster, setting, lang);
            verdict_view(verdict, cluster.rejection().is_some(), lang)
        }
        ([cluster], _) => verdict_view(
            cluster_verdict(cluster, last, lang),
            cluster.rejection().is_some(),
            lang,
        ),
        (clusters, _) => {
            let verdicts = clusters.iter().map(|cluster| {
                let Verdict { tone, summary, .. } = cluster_verdict(cluster, last, lang);
                let binding = cluster.settings.binding.as_str();
                let verdict = Verdict::new(tone, format!("{binding}: {summary}"));
                verdict_view(verdict, cluster.rejection().is_some(), lang)
            });
            html! { <div class="side-by-side">{ for verdicts }</div> }
        }
    }
}
