//! The diagram of the etcd members in the input.

use crate::lessons::quorum::{ClickTarget, FailurePicture};
use gloo::utils::window;
use std::rc::Rc;
use tsunagu_diagnose::Resolution;
use tsunagu_i18n::Lang;
use tsunagu_i18n::why::Label;
use tsunagu_lessons::permalink;
use tsunagu_lessons::quorum::Plan;
use yew::prelude::*;

/// Properties for [`Members`].
#[derive(Clone, PartialEq, Properties)]
pub(super) struct MembersProps {
    /// The display language.
    pub(super) lang: Lang,
    /// The etcd cluster to draw, encoded as a permalink to the `quorum` lesson.
    pub(super) code: AttrValue,
    /// Whether the diagnosed problem resolves on its own. If that is unknown, the diagram has a
    /// caption stating that it assumes that every started member responds.
    pub(super) resolution: Resolution,
}

/// Draws the etcd members with the diagram of the `quorum` lesson. Clicking a failure domain opens
/// the lesson with that domain toggled.
#[component]
pub(super) fn Members(props: &MembersProps) -> Html {
    let MembersProps {
        lang,
        code,
        resolution,
    } = props;
    let Ok((plan, commands)) =
        permalink::decode(code).and_then(|(_, body)| Plan::parse_permalink(body))
    else {
        return Html::default();
    };
    let world = Rc::new(plan.clone().replay(commands.clone()).now().clone());
    let failed = world.failed();
    let mark_leader = plan.leader().is_some();
    let onclick = move |target: ClickTarget| {
        let command = target.toggle(failed);
        let _ = window()
            .location()
            .set_hash(&plan.permalink(commands.iter().chain([&command])));
    };
    html! {
        <div class="lesson-container members">
            <div class="lesson quorum">
                if *resolution == Resolution::Unknown {
                    <p>{ Label::IfAllMembersRespond.text(*lang) }</p>
                }
                <FailurePicture lang={*lang} {world} {mark_leader} {onclick} />
                <a href={format!("#{code}")} data-action="lesson">
                    { Label::OpenInLesson.text(*lang) }
                </a>
            </div>
        </div>
    }
}
