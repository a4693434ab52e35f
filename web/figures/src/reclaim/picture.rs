//! The picture of the pod, the PVC and the PVs.

use crate::figure::Context;
use crate::figure::motion::{Cue, Direction, Token};
use crate::storage::{Orders, strike_out};
use tsunagu_lessons::reclaim::text::Label;
use tsunagu_lessons::reclaim::{self, CLAIM_NAME, DataLocation, ORIGINAL_VOLUME, UserAction};
use tsunagu_model::cluster::{ClaimId, PodPhase, Volume, VolumeId, VolumePhase, World};
use tsunagu_printer::manifest;
use tsunagu_ui::components::{Button, FileDisk, Icon, Shape, Writer};
use yew::prelude::*;

/// The pod and its PVC, next to the original PV and the newest one.
pub(super) struct Picture<'a> {
    /// The cluster to draw.
    pub(super) world: &'a World,
    pub(super) context: &'a Context<UserAction>,
}

impl Picture<'_> {
    /// Renders the picture.
    pub(super) fn render(&self) -> Html {
        let mut volumes = self.world.volumes();
        // The PVs between these two had the policy `Delete`, and are gone.
        let shown = [volumes.next(), volumes.last()].into_iter().flatten();
        html! {
            <div class="objects">
                <div class="consumers">
                    { self.object("Pod", "web", self.pod_status(), None, UserAction::TogglePod) }
                    { self.object("PVC", CLAIM_NAME, self.claim_status(), reclaim::current_claim(self.world), UserAction::ToggleClaim) }
                </div>
                <div class="volumes" role="group" aria-label={Label::Volumes.text(self.context.lang)}>
                    { for shown.map(|(id, volume)| self.volume(id, volume)) }
                </div>
            </div>
        }
    }

    /// Returns the status of the pod, simplified to Running or Pending, or `None` if there is no
    /// pod.
    fn pod_status(&self) -> Option<&'static str> {
        let pod = self.world.pod(reclaim::current_pod(self.world)?)?;
        Some(match pod.phase {
            PodPhase::Running => "Running",
            _ => "Pending",
        })
    }

    /// Returns the status of the PVC as `kubectl get` prints it, or `None` if there is no PVC.
    fn claim_status(&self) -> Option<&'static str> {
        let claim = self.world.claim(reclaim::current_claim(self.world)?)?;
        Some(if claim.deletion_requested_at.is_some() {
            "Terminating"
        } else if claim.bound {
            "Bound"
        } else {
            "Pending"
        })
    }

    /// Renders the pod or the PVC, with the UID of `claim` and the button that deletes or recreates
    /// the object.
    fn object(
        &self,
        kind: &'static str,
        name: &'static str,
        status: Option<&'static str>,
        claim: Option<ClaimId>,
        toggle: UserAction,
    ) -> Html {
        html! {
            <div
                class={classes!("object", status.is_none().then_some("absent"))}
                role="group"
                aria-label={format!("{kind} {name}")}
                data-term={kind.to_lowercase()}
                data-object={kind}
                data-status={status}
            >
                <header>
                    <span>{ kind }{ " " }<b>{ name }</b></span>
                    <span class="phase">
                        if matches!(status, Some("Running" | "Bound")) {
                            <Icon shape={Shape::Check} />
                        }
                        { status.unwrap_or(Label::Deleted.text(self.context.lang)) }
                    </span>
                </header>
                <small>if let Some(claim) = claim { { "uid: " }{ uid(claim) } }</small>
                { self.button(toggle) }
            </div>
        }
    }

    /// Renders a PV with its phase and its data.
    fn volume(&self, id: VolumeId, volume: &Volume) -> Html {
        let (world, lang) = (self.world, self.context.lang);
        let name = AttrValue::from(volume.spec.name.to_string());
        let phase = match volume.phase {
            VolumePhase::Available => Some("Available"),
            VolumePhase::Bound => Some("Bound"),
            VolumePhase::Released => Some("Released"),
            VolumePhase::Failed => Some("Failed"),
            VolumePhase::Deleted => None,
        };
        let claim = reclaim::current_claim(world).and_then(|claim| world.claim(claim));
        let is_claimed = claim.is_some_and(|claim| claim.bound && claim.volume == Some(id));
        let is_lost = id == ORIGINAL_VOLUME && phase.is_none();
        let orders = if is_lost {
            Orders::saved()
        } else {
            orders(world, id)
        };
        html! {
            <div
                key={name.as_str()}
                class={classes!("volume", is_claimed.then_some("claimed"))}
                role="group"
                aria-label={&name}
                data-volume={&name}
                data-phase={phase}
            >
                <FileDisk {lang} volume={phase.map(|_| name.clone())} absent={&name} file={orders.file(lang)} deleted={is_lost} />
                <div>
                    <span class="phase">{ phase.unwrap_or(Label::Deleted.text(lang)) }</span>
                    <small>if phase.is_some() { { self.claim_ref(volume) } }</small>
                    if id == ORIGINAL_VOLUME {
                        { self.volume_controls(volume) }
                    }
                </div>
            </div>
        }
    }

    /// Renders the UID in a PV's `claimRef`, or says that only the PVC's name is left there.
    fn claim_ref(&self, volume: &Volume) -> Html {
        match volume.claim {
            Some(claim) => html! { <>{ "claimRef.uid: " }{ uid(claim) }</> },
            None => html! { <>{ "claimRef: " }<b>{ Label::NoUid.text(self.context.lang) }</b></> },
        }
    }

    /// Renders the reclaim policy of the original PV, and the buttons that edit that PV.
    fn volume_controls(&self, volume: &Volume) -> Html {
        let policy = volume.spec.reclaim_policy;
        html! {
            <>
                if volume.phase != VolumePhase::Deleted {
                    <small data-policy={policy.as_str()}>{ "reclaim policy: " }<b>{ policy.as_str() }</b></small>
                }
                <div class="edits">
                    { self.button(UserAction::TogglePolicy) }
                    // The button stays after the click, so that it keeps the focus.
                    if reclaim::can_reserve(self.world) {
                        { self.button(UserAction::Reserve) }
                    }
                </div>
            </>
        }
    }

    fn button(&self, user_action: UserAction) -> Html {
        let action = match user_action {
            UserAction::ToggleClaim => "claim",
            UserAction::TogglePod => "pod",
            UserAction::TogglePolicy => "policy",
            UserAction::Reserve => "reserve",
        };
        let onclick = self.context.on_click.reform(move |()| user_action);
        html! {
            <Button {action} suggested={self.context.next == Some(user_action)} {onclick}>
                { label(self.world, user_action).text(self.context.lang) }
            </Button>
        }
    }
}

/// Renders the start of a PVC's UID, in a color of its own.
fn uid(claim: ClaimId) -> Html {
    let writer = Writer(claim.index() + 1).attribute();
    html! { <b class="uid" data-writer={writer}>{ &manifest::uid(claim)[..4] }{ "…" }</b> }
}

/// Returns the label of an action's button.
fn label(world: &World, action: UserAction) -> Label {
    match action {
        UserAction::ToggleClaim if reclaim::current_claim(world).is_some() => Label::Delete,
        UserAction::TogglePod if reclaim::current_pod(world).is_some() => Label::Delete,
        UserAction::ToggleClaim | UserAction::TogglePod => Label::Recreate,
        UserAction::TogglePolicy if reclaim::is_retained(world) => Label::SetDelete,
        UserAction::TogglePolicy => Label::SetRetain,
        UserAction::Reserve => Label::Reserve,
    }
}

/// Returns the sample file that the figure draws on a PV to represent its data. The file is empty
/// if the PV has no data.
pub(crate) fn orders(world: &World, volume: VolumeId) -> Orders {
    if world.contents(volume).is_empty() {
        Orders::default()
    } else {
        Orders::saved()
    }
}

/// Returns the animations for a click that changed the data's location from `before` to `after`. An
/// icon for the PVC's deletion travels to the PV, and either destroys the PV or bounces off it.
pub(super) fn cues(before: DataLocation, after: DataLocation) -> Vec<Cue> {
    const TRIP: u32 = 600;
    const DISK: &str = "[data-volume=pv-1] .file-disk";
    let route = ["[data-object=PVC] header", DISK].map(String::from);
    let had_claim = matches!(before, DataLocation::Claimed | DataLocation::Terminating);
    let deletion = |direction| Cue::travel(0, TRIP, Token::Rejected, &route, direction);
    match after {
        DataLocation::Released if had_claim => vec![deletion(Direction::Bounce)],
        DataLocation::Deleted if before != after => {
            let mut cues = strike_out(TRIP, DISK);
            let gone = TRIP + cues.last().map_or(0, Cue::arrival);
            cues.extend(had_claim.then(|| deletion(Direction::Forward)));
            cues.extend([
                Cue::change_from(gone, DISK, r#""backgroundColor":"var(--tsunagu-accent)""#),
                Cue::change_from(
                    gone,
                    format!("{DISK} > b"),
                    r#""color":"var(--tsunagu-bg)""#,
                ),
                Cue::change_from(
                    gone,
                    format!("{DISK} .file"),
                    r#""backgroundColor":"var(--tsunagu-bg)""#,
                ),
                Cue::appear(gone, "[data-volume=pv-1] .phase"),
            ]);
            cues
        }
        _ => Vec::new(),
    }
}
