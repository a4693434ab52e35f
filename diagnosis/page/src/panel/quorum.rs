//! Converts the etcd members in the input into a state of the `quorum` figure.

use tsunagu_lessons::quorum::Plan;
use tsunagu_model::quorum::{
    self, Command, Dependencies, Domain, DomainId, DomainKind, Domains, Link, Member, MemberId,
    Numbered, Placement, ProcessState, Settings,
};
use tsunagu_model::time::Millis;
use tsunagu_parser::ObservedState;
use tsunagu_why::{Cause, LocalizedDiagnostic, Resolution};

/// Returns the permalink code that shows the user's etcd cluster in the `quorum` figure.
///
/// Each member gets its own host, and the hosts of unreachable members are marked as failed. If the
/// input has only a member list, every started member is assumed to be running. Returns `None` if
/// simulating these members does not reproduce the diagnostic.
pub(super) fn quorum_permalink(
    observed: &ObservedState,
    diagnostic: &LocalizedDiagnostic,
) -> Option<String> {
    let etcd = &observed.etcd;
    let count = etcd.members.len().max(etcd.endpoints.len());
    // The figure cannot show a mismatched or stale member list. It needs a failure domain for each
    // member, and one more for the network.
    if diagnostic.object != "etcd"
        || diagnostic.cause == Cause::MemberMismatch
        || count >= Domains::CAPACITY
    {
        return None;
    }

    let (members, mut failed) = members(observed, count);
    // If the input has neither a member list nor an `--endpoints` flag, a status table with fewer
    // than three rows probably shows only part of the cluster.
    let is_list_complete = !etcd.members.is_empty() || etcd.requested_endpoints > 0 || count > 2;
    if !is_list_complete || members.len() < count.max(etcd.requested_endpoints) {
        return None;
    }

    let mut domains: Vec<_> = members
        .iter()
        .map(|member| Domain {
            name: member.name.clone(),
            kind: DomainKind::Host,
        })
        .collect();
    let network = domain_id(count);
    let links = broken_links(observed, &members, network);
    if !links.is_empty() {
        domains.push(Domain {
            name: "network".into(),
            kind: DomainKind::Link,
        });
        failed = failed.with(network);
    }

    let leader = etcd
        .endpoints
        .iter()
        .position(|endpoint| endpoint.is_leader)
        .map(member_id);
    let placement = Placement::new(domains, members, links).ok()?;
    let plan = Plan::new(placement, Settings::default(), leader).ok()?;
    let failure = (!failed.is_empty()).then_some(Command::Fail(failed));
    let code = plan.permalink(&failure);

    let has_leader = plan.replay(failure).now().leader().is_some();
    let matches_diagnostic = if has_leader {
        diagnostic.cause != Cause::QuorumLost
    } else {
        diagnostic.resolution == Resolution::NeedsAction
    };
    matches_diagnostic.then_some(code)
}

fn domain_id(index: usize) -> DomainId {
    DomainId::numbered(index as u8)
}

fn member_id(index: usize) -> MemberId {
    MemberId::numbered(index as u8)
}

/// Returns up to `count` members, each on its own host, and the hosts that are down.
fn members(observed: &ObservedState, count: usize) -> (Vec<Member>, Domains) {
    let etcd = &observed.etcd;
    let new_member = |index, name: &str, is_learner: bool| {
        let host = Dependencies::all([domain_id(index)]);
        if is_learner {
            Member::learner(name, host)
        } else {
            Member::voter(name, host)
        }
    };

    let mut members = Vec::new();
    let mut failed = Domains::EMPTY;
    for (index, endpoint) in etcd.endpoints.iter().enumerate() {
        // Name the member after its address, without the scheme and etcd's default client port.
        let address = endpoint.address.as_str();
        let name = address
            .rsplit_once("//")
            .map_or(address, |(_, authority)| authority)
            .trim_end_matches(":2379");
        members.push(new_member(index, name, endpoint.learner));
        if !endpoint.up {
            failed = failed.with(domain_id(index));
        }
    }

    // Add the members that have no endpoint in the input: all of them if there is only a member
    // list, and otherwise those that have not started.
    let without_endpoint = etcd
        .members
        .iter()
        .filter(|member| etcd.endpoints.is_empty() || !member.started);
    for member in without_endpoint.take(count - members.len()) {
        let process = if member.started {
            ProcessState::Started
        } else {
            ProcessState::Unstarted
        };
        members.push(Member {
            process,
            ..new_member(members.len(), &member.name, member.learner)
        });
    }
    (members, failed)
}

/// Returns the links of the partitioned members, each of which depends on `network`.
///
/// If a majority responds, a member without a leader must be partitioned from the others.
fn broken_links(observed: &ObservedState, members: &[Member], network: DomainId) -> Vec<Link> {
    let endpoints = &observed.etcd.endpoints;
    let voters = members
        .iter()
        .filter(|member| member.role == quorum::Role::Voter);
    let responding = endpoints
        .iter()
        .filter(|endpoint| endpoint.up && !endpoint.learner);
    if responding.count() < quorum::quorum(voters.count()) {
        return Vec::new();
    }

    let is_partitioned = |index: usize| {
        endpoints
            .get(index)
            .is_some_and(|endpoint| endpoint.leaderless)
    };
    (0..members.len())
        .flat_map(|b| (0..b).map(move |a| (a, b)))
        .filter(|&(a, b)| is_partitioned(a) || is_partitioned(b))
        .map(|(a, b)| Link {
            ends: quorum::LinkEnds::Members(member_id(a), member_id(b)),
            dependencies: Dependencies::all([network]),
            // The input does not show the latency, so use a placeholder.
            round_trip: Millis(1),
        })
        .collect()
}

#[cfg(test)]
mod tests {
    use super::quorum_permalink;
    use tsunagu_i18n::Lang;
    use tsunagu_parser::read;
    use tsunagu_why::diagnose_all;

    #[test]
    fn permalink_is_created_only_if_the_members_reproduce_the_diagnostic() {
        let votes = |text: &str| {
            let observed = read(text);
            let code = quorum_permalink(&observed, &diagnose_all(&observed, Lang::En).items[0])?;
            let link = tsunagu_lessons::permalink::decode(&code).expect("a valid link");
            let state = tsunagu_lessons::quorum::FigureState::parse_permalink(&link.body);
            let votes = state.expect("a valid link").replay().now().votes();
            Some((votes.connected.len(), votes.total))
        };
        let down = |name| {
            format!(
                "Failed to get the status of endpoint https://{name}:2379 (context deadline exceeded)\n"
            )
        };
        let row = |name, error| {
            let is_leader = name == "b";
            format!(
                "https://{name}:2379, {name}, 3.5.21, 20 kB, {is_leader}, false, 2, 4, 4, {error}\n"
            )
        };
        let leaderless = row("a", "etcdserver: no leader");
        assert_eq!(votes(&(down("b") + &down("c") + &leaderless)), Some((1, 3)));
        assert_eq!(
            votes(&(row("b", "") + &row("c", "") + &leaderless)),
            Some((2, 3))
        );
        assert_eq!(votes(&leaderless), None, "the member count is unknown");
    }
}
