//! The shelf of PVs that the PVC could bind to. Each is a disk whose height is its capacity.

use crate::figure::Context;
use tsunagu_i18n::template::fill;
use tsunagu_lessons::pv_binding::puzzle::Pick;
use tsunagu_lessons::pv_binding::static_provisioning::{
    Field, MatchResult, Outcome, Request, StaticVolume, VOLUMES, VolumeMatch,
};
use tsunagu_lessons::pv_binding::text::{self as messages, Label};
use tsunagu_lessons::pv_binding::{RESTORED_VOLUME, Scene, UserAction};
use tsunagu_model::cluster::Rule;
use tsunagu_ui::components::{Icon, Shape};
use yew::prelude::*;

/// The height of the largest disk, in the units of its drawing.
const HEIGHT: i64 = 400;

/// The inputs for rendering the shelf.
pub(super) struct Shelf<'a> {
    pub(super) request: &'a Request,
    /// The binding result, or `None` while the reader can still guess it.
    pub(super) result: Option<MatchResult>,
    /// The actions that get a control. A PV is a button if one of them bets on it or checks it.
    pub(super) controls: &'a [UserAction],
    /// What the reader has bet on, or has just checked.
    pub(super) marked: Option<Pick>,
    pub(super) context: &'a Context<UserAction>,
}

/// One place on the shelf.
struct Place {
    pick: Pick,
    /// The value of `data-volume`.
    name: &'static str,
    /// The value of `data-outcome`.
    outcome: &'static str,
    /// Why the PVC gets this PV or not.
    note: Html,
    content: Html,
}

impl Shelf<'_> {
    /// Renders the PVs, followed by the one that could be provisioned.
    pub(super) fn render(&self) -> Html {
        let volumes = self.request.shelf.iter().map(|&index| self.volume(index));
        let has_provisioner = matches!(self.request.scene, Scene::Class | Scene::Full);
        let places = volumes.chain(has_provisioner.then(|| self.new_volume()));
        html! {
            <ul class="shelf" aria-label={Label::Volumes.text(self.context.lang)}>
                { for places.map(|place| self.place(place)) }
            </ul>
        }
    }

    fn place(&self, place: Place) -> Html {
        let Context {
            lang,
            next,
            on_click,
            ..
        } = self.context;
        let click = self.controls.iter().find(|click| match **click {
            UserAction::Bet(pick) => pick == place.pick,
            UserAction::CheckVolume(index) => Some(index) == place.pick,
            _ => false,
        });
        let is_bet = matches!(click, Some(UserAction::Bet(_)));
        let action = click.map(|_| if is_bet { "bet" } else { "inspect" });
        // Every PV is highlighted, so that the hint does not steer the bet.
        let suggested = is_bet && next.is_some();
        let is_marked = self.marked == Some(place.pick);
        let onclick =
            (click.cloned()).map(|click| on_click.reform(move |_: MouseEvent| click.clone()));
        html! {
            <li key={place.name} data-term="pv" data-volume={place.name} data-outcome={place.outcome}>
                <@{if click.is_some() { "button" } else { "div" }}
                    type={click.map(|_| "button")}
                    class={classes!("place", suggested.then_some("suggested"), is_marked.then_some("marked"))}
                    data-action={action}
                    {onclick}
                >
                    { place.content }
                    <span class="note">{ place.note }</span>
                    if is_marked && click.is_none() {
                        <em>{ messages::puzzle::Label::Bet.text(*lang) }</em>
                    }
                </@>
            </li>
        }
    }

    /// Returns the PV with this index in [`VOLUMES`].
    fn volume(&self, index: usize) -> Place {
        let (volume, lang) = (&VOLUMES[index], self.context.lang);
        let volume_match = (self.result).map_or(VolumeMatch::NotChecked, |it| it.matches[index]);
        let (outcome, shape, violated) = match volume_match {
            VolumeMatch::NotChecked => ("not-checked", None, None),
            // The PVC may be bound to a PV that its pod cannot use.
            VolumeMatch::Chosen => (
                "ok",
                Some(Shape::Check),
                self.result.and_then(|it| it.pod.err()),
            ),
            VolumeMatch::Outranked(_) => ("outranked", Some(Shape::Cross), None),
            VolumeMatch::Mismatch(rule) => (rule.as_str(), Some(Shape::Cross), Some(rule)),
        };
        let field = |rule, text: &str| {
            html! { <span class={classes!((violated == Some(rule)).then_some("mismatch"))}>{ text }</span> }
        };
        Place {
            pick: Some(index),
            name: volume.name,
            outcome,
            note: html! {
                if let Some(shape) = shape {
                    <Icon {shape} />
                    { messages::note(volume_match, lang) }
                }
            },
            content: html! {
                <>
                    { self.disk(Some(index)) }
                    <strong><b>{ volume.name }</b>{ " " }{ field(Rule::VolumeTooSmall, volume.size) }</strong>
                    { field(Rule::StorageClassMismatch, volume.class.unwrap_or(Label::NoClass.text(lang))) }
                    { self.peculiarity(volume).map(|(rule, text)| field(rule, &text)) }
                    if index == RESTORED_VOLUME { <span>{ Label::Orders.text(lang) }</span> }
                </>
            },
        }
    }

    /// Returns what sets a PV apart besides its size and class, and the rule that this concerns.
    fn peculiarity(&self, volume: &StaticVolume) -> Option<(Rule, String)> {
        let text =
            |label: Label, name, value| fill(label.text(self.context.lang), &[(name, value)]);
        // The first option of the selector field is "no selector".
        let has_selector = self.request.selected_options[Field::Selector as usize] > 0;
        Some(match *volume {
            StaticVolume {
                node: Some(node), ..
            } => (
                Rule::VolumeNodeAffinityConflict,
                text(Label::OnlyOn, "node", node),
            ),
            StaticVolume {
                claim: Some(claim), ..
            } => (
                Rule::VolumeAlreadyBound,
                text(Label::ReservedBy, "claim", claim),
            ),
            StaticVolume {
                disk: Some(disk), ..
            } if has_selector => (Rule::LabelsMismatch, format!("disk: {disk}")),
            _ if volume.modes.len() > 1 => (Rule::AccessModesMismatch, "RWO, RWX".into()),
            _ => return None,
        })
    }

    /// Returns the PV that the default StorageClass could provision.
    fn new_volume(&self) -> Place {
        let (outcome, lang) = (self.result.map(|it| it.outcome), self.context.lang);
        let is_provisioned = outcome == Some(Outcome::Provisioned);
        Place {
            pick: None,
            name: "new",
            outcome: if is_provisioned { "ok" } else { "not-checked" },
            note: html! {
                <>
                    if is_provisioned { <Icon shape={Shape::Check} /> }
                    { outcome.map(|outcome| messages::note_on_new_volume(outcome, lang)).filter(|it| !it.is_empty()) }
                </>
            },
            content: html! {
                <>
                    { self.disk(None) }
                    <strong>{ Label::NewVolume.text(lang) }</strong>
                    <span>{ "standard" }</span>
                    <span>{ Label::Empty.text(lang) }</span>
                </>
            },
        }
    }

    /// Returns the requested size in bytes, if it is valid.
    fn requested(&self) -> Option<i64> {
        (self.request.quantity().ok()?.value()).filter(|&bytes| bytes > 0)
    }

    /// Renders a disk and, with the result, a line at the requested size. A new PV has that size.
    fn disk(&self, pick: Pick) -> Html {
        let volume = pick.map(|index| &VOLUMES[index]);
        let bytes = volume.map_or_else(|| self.requested(), |it| it.quantity().value());
        let capacities =
            (self.request.shelf.iter()).filter_map(|&it| VOLUMES[it].quantity().value());
        let largest = capacities.max().unwrap_or(1);
        let top = |bytes: i64| HEIGHT - bytes.min(largest) * HEIGHT / largest;
        let lid = top(bytes.unwrap_or_default());
        let line = self
            .requested()
            .filter(|&it| self.result.is_some() && it <= largest);
        html! {
            <svg class="disk" data-class={volume.and_then(|it| it.class)} viewBox="0 -40 100 490" preserveAspectRatio="none" aria-hidden="true">
                if volume.is_some_and(|it| it.node.is_some()) {
                    <rect class="node" x="14" y={(lid - 80).to_string()} width="72" height={(HEIGHT - lid + 128).to_string()} />
                }
                <path d={format!("M24 {lid}V{HEIGHT}a26 30 0 0 0 52 0V{lid}")} />
                <ellipse cx="50" cy={lid.to_string()} rx="26" ry="30" />
                if pick == Some(RESTORED_VOLUME) {
                    <path class="orders" d={format!("M38 {}h24m-24 35h24m-24 35h24", HEIGHT - 65)} />
                }
                if let Some(bytes) = line {
                    <path class="request" d={format!("M0 {}h100", top(bytes))} />
                }
            </svg>
        }
    }
}
