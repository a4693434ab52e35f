//! Shows a rolling update deadlock from the reader's manifests in the `rollout` figure.

use crate::text::PageText;
use crate::text::rollout_caption;
use tsunagu_check::{Certainty, CheckRule, Finding};
use tsunagu_figures::rollout::Deadlock;
use tsunagu_i18n::Lang;
use tsunagu_lessons::rollout::ObjectNames;
use tsunagu_model::names::Name;
use yew::prelude::*;

/// Renders the figure, or nothing if it would misrepresent the finding.
pub(super) fn view(finding: &Finding, lang: Lang) -> Html {
    let Some(names) = object_names(finding).filter(|_| matches_figure(finding)) else {
        return Html::default();
    };
    let (deployment, claim) = (names.workload.as_str(), names.claim.as_str());
    html! {
        <>
            <h3>{ PageText::Simulation.text(lang) }</h3>
            <p class="caption">{ rollout_caption(deployment, claim, lang) }</p>
            <div class="figure-container deadlock">
                <Deadlock key={format!("{deployment} {claim}")} {lang} names={names.clone()} />
            </div>
        </>
    }
}

/// Returns whether the figure models the finding: a ReadWriteOnce disk, with which the update
/// succeeds on the old pod's node and hits a Multi-Attach error on another.
///
/// The figure does not apply to an update that fails on every node, for example because of
/// anti-affinity to the old pod.
fn matches_figure(finding: &Finding) -> bool {
    finding.rule == CheckRule::RollingUpdateDeadlock
        && finding.access_modes == ["ReadWriteOnce"]
        && finding.certainty == Certainty::CanFail
}

fn object_names(finding: &Finding) -> Option<ObjectNames> {
    Some(ObjectNames {
        workload: Name::new(finding.object.strip_prefix("deployment/")?).ok()?,
        claim: Name::new(finding.claim.as_ref()?).ok()?,
    })
}
