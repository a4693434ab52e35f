//! The ways that a message takes along the wires of the [drawing](super::drawing), as the CSS
//! selectors of the points that it passes. A straight line would lead through other members, as if
//! they relayed it.

use super::diagram::Diagram;
use tsunagu_model::quorum::MemberId;

fn chip(id: MemberId) -> String {
    format!("[data-index='{}'] .chip", id.index())
}

fn in_seat(id: MemberId, point: &str) -> String {
    format!(".seat:has([data-index='{}']) > .{point}", id.index())
}

/// Returns the way from the stream of writes to a member.
pub(super) fn from_stream(to: MemberId) -> Vec<String> {
    vec![in_seat(to, "inlet"), chip(to)]
}

/// Returns the way from one member to another.
pub(super) fn between(diagram: &Diagram, from: MemberId, to: MemberId) -> Vec<String> {
    let mut route = toward(diagram, from, to);
    route.extend(toward(diagram, to, from).into_iter().rev());
    route
}

/// Returns the first half of the way [`between`] two members, which ends at the link between their
/// sites if they have one.
pub(super) fn toward(diagram: &Diagram, from: MemberId, to: MemberId) -> Vec<String> {
    let mut route = vec![chip(from), in_seat(from, "joint")];
    if let Some(leg) = leg(diagram, from, to) {
        route.extend(["first", "last"].map(|end| format!("{leg} > :{end}-child")));
    }
    route
}

/// Returns the leg by which a message leaves its site.
fn leg(diagram: &Diagram, from: MemberId, to: MemberId) -> Option<String> {
    let groups = &diagram.groups;
    let group_of = |id| (groups.iter()).position(|it| it.slots.iter().any(|it| it.member == id));
    let (own, other) = (group_of(from)?, group_of(to)?);
    let neighbors = groups[own.min(other)].link.as_ref();
    let (link, side) = match (own.abs_diff(other), neighbors) {
        (0, _) => return None,
        (1, Some(link)) => (link, if own < other { "left" } else { "right" }),
        _ if own == 0 => (diagram.ungrouped.first()?, "left"),
        _ if own == groups.len() - 1 => (diagram.ungrouped.first()?, "right"),
        _ => (diagram.ungrouped.first()?, "middle"),
    };
    Some(format!("[data-link='{}'] > .{side}", link.domain.index()))
}
