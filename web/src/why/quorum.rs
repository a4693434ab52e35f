//! Converts the etcd members in the input into a state of the `quorum` lesson.

use tsunagu_diagnose::{Cause, Ends, LocalizedAnswer};
use tsunagu_kubectl::Situation;
use tsunagu_lessons::quorum::Plan;
use tsunagu_model::quorum::{
    self, Command, Domain, DomainId, Domains, Kind, Link, Member, MemberId, Needs, Numbered, Placement,
    Process, Settings,
};
use tsunagu_model::time::Millis;

/// Returns the permalink code for the user's etcd cluster, with each member on its own host and the
/// unreachable ones failed. If there is only a member list, every started member is assumed to be
/// running. Returns `None` if the members in the input do not reproduce the diagnostic.
pub(super) fn quorum_link(seen: &Situation, answer: &LocalizedAnswer) -> Option<String> {
    let etcd = &seen.etcd;
    let count = etcd.members.len().max(etcd.endpoints.len());
    if answer.object != "etcd" || answer.cause == Cause::MemberMismatch || count >= Domains::MOST {
        return None;
    }
    let host = |at: usize| DomainId::numbered(at as u8);
    let member = |at, name: &str, learner: bool| {
        (if learner { Member::learner } else { Member::voter })(name, Needs::all([host(at)]))
    };
    let (mut members, mut lost) = (Vec::new(), Domains::EMPTY);
    for (at, one) in etcd.endpoints.iter().enumerate() {
        let name = one.address.rsplit("//").next()?.trim_end_matches(":2379");
        members.push(member(at, name, one.learner));
        lost = if one.up { lost } else { lost.with(host(at)) };
    }
    // An unstarted member has no endpoint.
    for one in etcd
        .members
        .iter()
        .filter(|one| etcd.endpoints.is_empty() || !one.started)
        .take(count - members.len())
    {
        let process = if one.started { Process::Started } else { Process::Unstarted };
        members.push(Member { process, ..member(members.len(), &one.name, one.learner) });
    }
    let whole = !etcd.members.is_empty() || etcd.requested_endpoints > 0 || count > 2;
    if !whole || members.len() < count.max(etcd.requested_endpoints) {
        return None;
    }
    let mut domains: Vec<_> =
        members.iter().map(|one| Domain { name: one.name.clone(), kind: Kind::Host }).collect();
    // If a majority responds, a member without a leader must be partitioned from the others.
    let up = etcd.endpoints.iter().filter(|one| one.up && !one.learner).count();
    let enough = up >= quorum::quorum(members.iter().filter(|one| one.role == quorum::Role::Voter).count());
    let apart = |at: usize| enough && etcd.endpoints.get(at).is_some_and(|one| one.leaderless);
    let id = |at: usize| MemberId::numbered(at as u8);
    let pairs = (0..count).flat_map(|b| (0..b).map(move |a| (a, b))).filter(|&(a, b)| apart(a) || apart(b));
    let link = |(a, b)| Link {
        ends: quorum::Ends::Members(id(a), id(b)),
        needs: Needs::all([host(count)]),
        round_trip: Millis(1),
    };
    let links: Vec<Link> = pairs.map(link).collect();
    if !links.is_empty() {
        domains.push(Domain { name: "network".into(), kind: Kind::Link });
        lost = lost.with(host(count));
    }
    let leader = etcd.endpoints.iter().position(|one| one.is_leader).map(id);
    let plan = Plan::new(Placement::new(domains, members, links).ok()?, Settings::default(), leader).ok()?;
    let done = (!lost.is_empty()).then_some(Command::Fail(lost));
    let code = plan.link(&done);
    let writes = plan.replay(done).now().leader().is_some();
    let agrees = if writes { answer.cause != Cause::QuorumLost } else { answer.ends == Ends::Never };
    agrees.then_some(code)
}

#[cfg(test)]
mod tests {
    use super::quorum_link;
    use tsunagu_diagnose::answer;
    use tsunagu_kubectl::read;
    use tsunagu_words::Lang;

    #[test]
    fn members_of_etcd_are_drawn_only_as_the_answer_has_them() {
        let votes = |text: &str| {
            let seen = read(text);
            let code = quorum_link(&seen, &answer(&seen, Lang::En).answers[0])?;
            let (_, body) = tsunagu_lessons::permalink::decode(&code).expect("a valid link");
            let (plan, done) = tsunagu_lessons::quorum::Plan::read(body).expect("a valid link");
            let votes = plan.replay(done).now().votes();
            Some((votes.together.len(), votes.all))
        };
        let down = |name| {
            format!("Failed to get the status of endpoint https://{name}:2379 (context deadline exceeded)\n")
        };
        let row = |name, leads, error| {
            format!("https://{name}:2379, {name}, 3.5.21, 20 kB, {leads}, false, 2, 4, 4, {error}\n")
        };
        let alone = row("a", false, "etcdserver: no leader");
        assert_eq!(votes(&(down("b") + &down("c") + &alone)), Some((1, 3)));
        assert_eq!(votes(&(row("b", true, "") + &row("c", false, "") + &alone)), Some((2, 3)));
        assert_eq!(votes(&alone), None, "the member count is unknown");
    }
}
