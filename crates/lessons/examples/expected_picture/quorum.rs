//! Computes the DOM elements that the figures of `quorum` should render
//! for a permalink, as CSS selectors with their expected number of matches. `.crown` is the icon
//! that marks a leader.

use crate::Expected;
use tsunagu_lessons::permalink::LinkError;
use tsunagu_lessons::quorum::FigureState;
use tsunagu_lessons::quorum::majority::SingleFailure;
use tsunagu_lessons::quorum::partition::{self, Outcome, Partition, Stage};
use tsunagu_lessons::quorum::placement::Layout;
use tsunagu_lessons::quorum::slow_vpn::SlowVpn;
use tsunagu_model::quorum::{DomainKind, Domains, LinkMargin, VoteCount, World};

pub(crate) fn quorum(body: &str) -> Result<Expected, LinkError> {
    let timeline = FigureState::parse_permalink(body)?.replay();
    let world = timeline.now();
    let placement = world.placement();

    let mut expected = Expected::default();
    expect_members(&mut expected, world);
    expect_votes(&mut expected, world.votes());
    expected.count(".crown", world.leader().is_some());
    for (id, domain) in placement.domain_ids().iter().zip(placement.domains()) {
        let switch = format!("[data-domain={}]", domain.name);
        expected.one(&switch);
        // Domains other than sites and links are also drawn as down when a dependency has failed,
        // so their state is checked only if they have failed themselves.
        let is_failed = world.failed().contains(id);
        if is_failed || matches!(domain.kind, DomainKind::Site | DomainKind::Link) {
            expected.count(format!("{switch}[aria-checked=false]"), is_failed);
        }
    }
    Ok(expected)
}

pub(crate) fn slow_vpn(body: &str) -> Result<Expected, LinkError> {
    let link = SlowVpn::parse_permalink(body)?;
    let mut expected = Expected::default();
    if link.margin() == LinkMargin::Exceeded {
        expected.none("[data-state=writes], .crown");
    } else {
        expect_members(&mut expected, &link.world());
    }
    Ok(expected)
}

pub(crate) fn majority(body: &str) -> Result<Expected, LinkError> {
    let world = SingleFailure::parse_permalink(body)?.world();
    let mut expected = Expected::default();
    expect_votes(&mut expected, world.votes());
    expect_members(&mut expected, &world);
    Ok(expected)
}

pub(crate) fn partition(body: &str) -> Result<Expected, LinkError> {
    let state = Partition::replay(&partition::parse_permalink(body)?);
    let stage = state.failover.map(|failover| failover.stage);

    let mut expected = Expected::default();
    expected.one(format!(
        "[data-figure][data-outcome={}]",
        state.outcome_slug()
    ));
    expected.count("[data-domain=vpn][aria-checked=false]", state.is_cut());
    if stage == Some(Stage::Cut) {
        // The VPN is down and no new leader has been elected yet, so no member accepts writes.
        expected.none("[data-state=writes]");
    } else {
        expect_members(&mut expected, &state.world);
    }
    // The old leader, m3, is drawn as a leader until it steps down.
    expected.count(
        "[data-member=m3][data-state=stale] .crown",
        stage.is_some_and(|stage| stage < Stage::SteppedDown),
    );
    let steps = match (&state.outcome, stage) {
        // A write has three steps: forwarding, replication and commit.
        (Outcome::Committed(_), _) | (_, None) => 3,
        (_, Some(stage)) => stage as usize + 1,
    };
    expected.count(".steps li", steps);
    Ok(expected)
}

pub(crate) fn placement(body: &str) -> Result<Expected, LinkError> {
    let layout = Layout::parse_permalink(body)?;
    let world = layout.world();
    let placement = world.placement();

    let mut expected = Expected::default();
    expect_votes(&mut expected, world.votes());
    expected.count("[data-state=learner]", placement.learners().len());
    for (id, domain) in placement.domain_ids().iter().zip(placement.domains()) {
        let name = &domain.name;
        let stops_writes = placement
            .possible_leaders(Domains::singleton(id))
            .is_empty();
        expected.count(
            format!("[data-domain={name}] > .single-point"),
            stops_writes,
        );
        for member in placement.members() {
            expected.count(
                format!("[aria-label={name}] [data-member={}]", member.name),
                member.dependencies.requires(id),
            );
        }
    }
    Ok(expected)
}

fn expect_members(expected: &mut Expected, world: &World) {
    let placement = world.placement();
    for (id, member) in placement.voters().iter().zip(placement.members()) {
        let state = match world.endpoint(id) {
            endpoint if endpoint.writes => "writes",
            endpoint if endpoint.up => "stale",
            _ => "down",
        };
        let badge = format!("[data-member={}]", member.name);
        expected.one(format!("{badge}[data-state={state}]"));
        expected.count(
            format!("{badge}[data-state=writes] .crown"),
            world.leader() == Some(id),
        );
    }
}

fn expect_votes(expected: &mut Expected, votes: VoteCount) {
    expected.count(".votes li", votes.total);
    expected.count(".votes .connected", votes.connected.len());
    expected.one(format!(".votes li:nth-child({}).needed", votes.needed));
}
