//! How a member of etcd is drawn.

use tsunagu_i18n::Lang;
use tsunagu_lessons::quorum::MemberStatus;
use tsunagu_lessons::quorum::text::Label;
use tsunagu_model::quorum::{MemberId, World};
use tsunagu_ui::components::{Icon, Shape};
use yew::prelude::*;

/// What a click on a member does.
pub(super) struct MemberControl {
    /// The value of `data-action`.
    pub(super) action: &'static str,
    pub(super) title: Option<&'static str>,
    /// Whether to highlight the member as the suggested click.
    pub(super) suggested: bool,
    pub(super) kind: ControlKind,
    pub(super) onclick: Callback<()>,
}

/// The role of a [`MemberControl`].
pub(super) enum ControlKind {
    Button,
    /// The switch of the member's host.
    Switch {
        host: AttrValue,
        is_on: bool,
    },
    /// A member that can be selected, or dragged.
    Movable {
        is_selected: bool,
    },
}

/// A member with its status.
pub(super) struct Member<'a> {
    pub(super) world: &'a World,
    pub(super) id: MemberId,
    pub(super) status: MemberStatus,
    /// Whether a leader looks different from its followers.
    pub(super) marks_leader: bool,
}

impl Member<'_> {
    /// Renders the member, as a button if it has a control.
    pub(super) fn render(&self, control: Option<MemberControl>, lang: Lang) -> Html {
        let name = member_name(self.world, self.id);
        let (state, shape, label) = self.appearance();
        let control = control.as_ref();
        let (host, is_on, is_selected) = match control.map(|control| &control.kind) {
            Some(ControlKind::Switch { host, is_on }) => (Some(host), Some(is_on), None),
            Some(ControlKind::Movable { is_selected }) => (None, None, Some(is_selected)),
            _ => (None, None, None),
        };
        html! {
            <@{if control.is_some() { "button" } else { "div" }}
                key={self.id.index()}
                type={control.map(|_| "button")}
                class={classes!("member", control.is_some_and(|it| it.suggested).then_some("suggested"))}
                title={control.and_then(|control| control.title)}
                role={host.map(|_| "switch")}
                aria-checked={is_on.map(bool::to_string)}
                aria-pressed={is_selected.map(bool::to_string)}
                data-action={control.map(|control| control.action)}
                data-drag={is_selected.map(|_| name.clone())}
                data-term="member"
                data-index={self.id.index().to_string()}
                data-member={&name}
                data-state={state}
                data-domain={host.cloned()}
                onclick={control.map(|control| control.onclick.reform(|_: MouseEvent| ()))}
            >
                <span class={classes!("chip", (shape == Shape::Crown).then_some("crown"))}>
                    <Icon {shape} /><b>{ &name }</b>
                </span>
                <small>{ label.text(lang) }</small>
            </@>
        }
    }

    /// Returns the value of `data-state`, the icon and the label. The state is `writes` if the
    /// member accepts writes, `stale` if it runs but cannot reach a leader that has quorum,
    /// `learner` or `down`.
    const fn appearance(&self) -> (&'static str, Shape, Label) {
        match self.status {
            MemberStatus::Leader | MemberStatus::Follower if !self.marks_leader => {
                ("writes", Shape::Check, Label::Writable)
            }
            MemberStatus::Leader => ("writes", Shape::Crown, Label::Leader),
            MemberStatus::Follower => ("writes", Shape::Check, Label::Follower),
            MemberStatus::IsolatedLeader => ("stale", Shape::Crown, Label::IsolatedLeader),
            MemberStatus::Candidate => ("stale", Shape::Clock, Label::Candidate),
            MemberStatus::Leaderless => ("stale", Shape::Question, Label::Leaderless),
            MemberStatus::Learner => ("learner", Shape::Dot, Label::Learner),
            MemberStatus::Down => ("down", Shape::Cross, Label::Down),
            MemberStatus::Unstarted => ("down", Shape::Cross, Label::Unstarted),
        }
    }
}

/// Returns the name of a member.
pub(super) fn member_name(world: &World, id: MemberId) -> AttrValue {
    let member = world.placement().member(id);
    member.map_or_else(AttrValue::default, |member| member.name.to_string().into())
}
