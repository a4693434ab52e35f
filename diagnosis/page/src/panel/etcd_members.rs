//! The diagram of the etcd members in the input.

use crate::text::PageText;
use gloo::utils::window;
use std::rc::Rc;
use tsunagu_figures::quorum::{ClickTarget, FailurePicture};
use tsunagu_i18n::Lang;
use tsunagu_lessons::permalink;
use tsunagu_lessons::quorum::FigureState;
use tsunagu_site::paths;
use tsunagu_why::Resolution;
use yew::prelude::*;

/// Properties for [`Members`].
#[derive(Clone, PartialEq, Properties)]
pub(super) struct MembersProps {
    /// The display language.
    pub(super) lang: Lang,
    /// The etcd cluster to draw, encoded as a permalink to the `quorum` figure.
    pub(super) code: AttrValue,
    /// Whether the diagnosed problem resolves on its own. If that is unknown, the diagram has a
    /// caption stating that it assumes that every started member responds.
    pub(super) resolution: Resolution,
}

/// Draws the etcd members with the diagram of the `quorum` figure. Clicking a failure domain opens
/// the lesson with that domain toggled. The lesson opens in a new tab, because leaving the page
/// would discard the reader's input.
#[component]
pub(super) fn Members(props: &MembersProps) -> Html {
    let MembersProps {
        lang,
        code,
        resolution,
    } = props;
    let lang = *lang;
    let Ok(FigureState { plan, commands, .. }) =
        permalink::decode(code).and_then(|link| FigureState::parse_permalink(&link.body))
    else {
        return Html::default();
    };
    let world = Rc::new(plan.clone().replay(commands.clone()).now().clone());
    let failed = world.failed();
    let mark_leader = plan.leader().is_some();
    let onclick = move |target: ClickTarget| {
        let command = target.toggle(failed);
        let code = plan.permalink(commands.iter().chain([&command]));
        let _ = window().open_with_url_and_target_and_features(
            &lesson_url(&code, lang),
            "_blank",
            "noopener",
        );
    };
    html! {
        <div class="figure-container members">
            <div class="figure-root quorum">
                if *resolution == Resolution::Unknown {
                    <p>{ PageText::IfAllMembersRespond.text(lang) }</p>
                }
                <FailurePicture {lang} {world} {mark_leader} {onclick} />
                <a href={lesson_url(code, lang)} target="_blank" data-action="lesson">
                    { PageText::OpenInLesson.text(lang) }
                </a>
            </div>
        </div>
    }
}

/// Returns the URL that opens the `quorum` figure in the state of a permalink code.
fn lesson_url(code: &str, lang: Lang) -> String {
    format!(
        "{}#{code}",
        paths::lesson(tsunagu_lessons::quorum::SLUG, lang)
    )
}
