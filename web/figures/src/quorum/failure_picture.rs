//! The drawing of a cluster at rest, for pages other than the lesson.

use super::diagram::{ClickTarget, Diagram};
use super::drawing::{Drawing, EverySwitch};
use super::votes::vote_bar;
use std::rc::Rc;
use tsunagu_i18n::Lang;
use tsunagu_lessons::quorum::Phase;
use tsunagu_model::quorum::World;
use tsunagu_model::time::Millis;
use yew::prelude::*;

/// Properties for [`FailurePicture`].
#[derive(Clone, PartialEq, Properties)]
pub struct FailurePictureProps {
    /// The display language.
    pub lang: Lang,
    /// The state of the etcd cluster.
    pub world: Rc<World>,
    /// Whether to mark the leader. `etcdctl` output does not always identify it.
    pub mark_leader: bool,
    /// Called with the clicked domain.
    pub onclick: Callback<ClickTarget>,
}

/// The members and their failure domains, each with a switch, and the remaining votes.
#[component]
pub fn FailurePicture(props: &FailurePictureProps) -> Html {
    let (world, lang) = (&props.world, props.lang);
    let drawing = Drawing {
        phase: &Phase::settled(Millis::ZERO, world),
        diagram: &Diagram::new(world.placement()),
        controls: &EverySwitch {
            suggested: None,
            onclick: props.onclick.clone(),
            marks_leader: props.mark_leader,
        },
        lang,
    };
    html! { <>{ drawing.render(Html::default()) }{ vote_bar(world.votes(), usize::MAX, lang) }</> }
}
