//! Converts the etcd members in the input into a state of the `quorum` lesson.

use tsunagu_diagnose::{Cause, LocalizedDiagnostic, Resolution};
use tsunagu_kubectl::ObservedState;
use tsunagu_lessons::quorum::Plan;
use tsunagu_model::quorum::{
    self, Command, Dependencies, Domain, DomainId, DomainKind, Domains, Link, Member, MemberId,
    Numbered, Placement, ProcessState, Settings,
};
use tsunagu_model::time::Millis;

/// Returns the permalink code for the user's etcd cluster, with each member on its own host and the
/// unreachable ones failed. If there is only a member list, every started member is assumed to be
/// running. Returns `None` if the members in the input do not reproduce the diagnostic.
pub(super) fn quorum_permalink(
    observed: &ObservedState,
    diagnostic: &LocalizedDiagnostic,
) -> Option<String> {
    let etcd = &observed.etcd;
    let count = etcd.members.len().max(etcd.endpoints.len());
    if diagnostic.object != "etcd"
        || diagnostic.cause == Cause::MemberMismatch
        || count >= Domains::CAPACITY
    {
        return None;
    }
    let host = |index: usize| DomainId::numbered(index as u8);
    let member = |index, name: &str, learner: bool| {
        (if learner {
            Member::learner
        } else {
            Member::voter
        })(name, Dependencies::all([host(index)]))
    };
    let (mut members, mut failed) = (Vec::new(), Domains::EMPTY);
    for (index, item) in etcd.endpoints.iter().enumerate() {
        let name = item.address.rsplit("//").next()?.trim_end_matches(":2379");
        members.push(member(index, name, item.learner));
        failed = if item.up {
            failed
        } else {
            failed.with(host(index))
        };
    }
    // An unstarted member has no endpoint.
    for item in etcd
        .members
        .iter()
        .filter(|item| etcd.endpoints.is_empty() || !item.started)
        .take(count - members.len())
    {
        let process = if item.started {
            ProcessState::Started
        } else {
            ProcessState::Unstarted
        };
        members.push(Member {
            process,
            ..member(members.len(), &item.name, item.learner)
        });
    }
    let list_complete = !etcd.members.is_empty() || etcd.requested_endpoints > 0 || count > 2;
    if !list_complete || members.len() < count.max(etcd.requested_endpoints) {
        return None;
    }
    let mut domains: Vec<_> = members
        .iter()
        .map(|item| Domain {
            name: item.name.clone(),
            kind: DomainKind::Host,
        })
        .collect();
    // If a majority responds, a member without a leader must be partitioned from the others.
    let up = etcd
        .endpoints
        .iter()
        .filter(|item| item.up && !item.learner)
        .count();
    let has_quorum = up
        >= quorum::quorum(
            members
                .iter()
                .filter(|item| item.role == quorum::Role::Voter)
                .count(),
        );
    let partitioned = |index: usize| {
        has_quorum
            && etcd
                .endpoints
                .get(index)
                .is_some_and(|item| item.leaderless)
    };
    let id = |index: usize| MemberId::numbered(index as u8);
    let pairs = (0..count)
        .flat_map(|b| (0..b).map(move |a| (a, b)))
        .filter(|&(a, b)| partitioned(a) || partitioned(b));
    let link = |(a, b)| Link {
        ends: quorum::LinkEnds::Members(id(a), id(b)),
        dependencies: Dependencies::all([host(count)]),
        round_trip: Millis(1),
    };
    let links: Vec<Link> = pairs.map(link).collect();
    if !links.is_empty() {
        domains.push(Domain {
            name: "network".into(),
            kind: DomainKind::Link,
        });
        failed = failed.with(host(count));
    }
    let leader = etcd
        .endpoints
        .iter()
        .position(|item| item.is_leader)
        .map(id);
    let plan = Plan::new(
        Placement::new(domains, members, links).ok()?,
        Settings::default(),
        leader,
    )
    .ok()?;
    let failure = (!failed.is_empty()).then_some(Command::Fail(failed));
    let code = plan.permalink(&failure);
    let writes = plan.replay(failure).now().leader().is_some();
    let agrees = if writes {
        diagnostic.cause != Cause::QuorumLost
    } else {
        diagnostic.resolution == Resolution::Never
    };
    agrees.then_some(code)
}

#[cfg(test)]
mod tests {
    use super::quorum_permalink;
    use tsunagu_diagnose::diagnose_all;
    use tsunagu_i18n::Lang;
    use tsunagu_kubectl::read;

    #[test]
    fn etcd_members_are_drawn_only_if_they_match_the_diagnostic() {
        let votes = |text: &str| {
            let observed = read(text);
            let code = quorum_permalink(&observed, &diagnose_all(&observed, Lang::En).items[0])?;
            let (_, body) = tsunagu_lessons::permalink::decode(&code).expect("a valid link");
            let (plan, commands) =
                tsunagu_lessons::quorum::Plan::parse_permalink(body).expect("a valid link");
            let votes = plan.replay(commands).now().votes();
            Some((votes.connected.len(), votes.total))
        };
        let down = |name| {
            format!(
                "Failed to get the status of endpoint https://{name}:2379 (context deadline exceeded)\n"
            )
        };
        let row = |name, leads, error| {
            format!(
                "https://{name}:2379, {name}, 3.5.21, 20 kB, {leads}, false, 2, 4, 4, {error}\n"
            )
        };
        let alone = row("a", false, "etcdserver: no leader");
        assert_eq!(votes(&(down("b") + &down("c") + &alone)), Some((1, 3)));
        assert_eq!(
            votes(&(row("b", true, "") + &row("c", false, "") + &alone)),
            Some((2, 3))
        );
        assert_eq!(votes(&alone), None, "the member count is unknown");
    }
}
