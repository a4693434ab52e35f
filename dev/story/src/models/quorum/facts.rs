//! The facts of the `quorum` model: the values that a story can assert on with `expect`.

use crate::expect::{
    Count, DomainName, Fact, List, Literal, Map, MemberName, Time, Variant, facts,
};
use crate::format::{Keyword, Name, Set, vocabulary};
use serde::Deserialize;
use tsunagu_model::quorum::{
    ClusterFunction, DomainKind, Domains, MemberId, Members, Role, World, WritePause, quorum,
};
use tsunagu_model::time::Millis;

facts! {
    pub(crate) struct Facts {
        /// The leader, or `absent` if no leader has a quorum.
        leader: MemberName,
        /// How the last step affected the leadership, or `absent` without a leader.
        write_pause: Variant<WritePause>,
        /// How long writes were unavailable. The durations are `never` without a leader.
        outage: OutageFacts,
        /// The voting members that can reach a quorum.
        possible_leaders: Set<MemberName>,
        /// The number of reachable voting members that can still fail without loss of quorum.
        failure_tolerance: Count,
        /// The single points of failure: domains whose failure would stop all writes.
        single_points_of_failure: Set<DomainName>,
        /// The pairs of domains that would stop all writes only if both failed.
        fatal_pairs: List<Set<DomainName>>,
        /// The number of writes that were acknowledged to clients.
        acknowledged_writes: Count,
        /// The network latency of a write at the leader, or `never` without a leader.
        commit_latency: Time,
        /// The Kubernetes functions that keep working.
        available_functions: Set<Literal<Keyword<ClusterFunction>>>,
        /// The smallest change that lets the cluster survive the loss of any one site, or `absent`
        /// if it already does.
        site_change: SiteChangeFacts,
        members: Map<MemberName, MemberFacts>,
        domains: Map<DomainName, DomainFacts>,
        /// The API servers, keyed by the name of the voting member on the same node.
        api_servers: Map<Name, ApiServerFacts>,
    }

    struct OutageFacts {
        /// The best case.
        earliest: Time,
        /// The typical case.
        typical: Time,
        /// The case with one split vote.
        latest: Time,
    }

    struct SiteChangeFacts {
        /// The number of voting members to move to another site.
        moved: Count,
        /// The number of voting members to add.
        added: Count,
        /// The number of voting members to remove.
        removed: Count,
        /// The number of additional sites that need a voting member.
        new_domains: Count,
        /// The sites that carry the traffic between other sites.
        transit_domains: Set<DomainName>,
    }

    struct MemberFacts {
        role: Literal<MemberRole>,
        /// Whether the member is running.
        up: bool,
        /// Whether a write through this member succeeds.
        writes: bool,
        /// Whether the member serves linearizable reads.
        linearizable: bool,
        /// Whether the member serves serializable reads.
        serializable: bool,
        /// Whether the member's serializable reads may be stale.
        stale: bool,
        /// The number of acknowledged writes that the member has.
        acknowledged_writes: Count,
    }

    struct DomainFacts {
        failed: bool,
        /// The number of running voting members that would fail with this domain.
        voters: Count,
    }

    struct ApiServerFacts {
        /// Whether the API server is running.
        up: bool,
        /// Whether the API server serves writes and consistent reads.
        serving: bool,
    }
}

#[derive(Deserialize)]
#[serde(rename_all = "kebab-case")]
enum MemberRole {
    Voter,
    Learner,
}

vocabulary! {
    ClusterFunction,
}

pub(super) fn observe(world: &World) -> Fact {
    let placement = world.placement();
    let reachability = world.reachability();
    let leader = world.leader();
    let voters = placement.voters();
    let failure_tolerance = leader.map(|leader| {
        reachability
            .reachable_from(leader)
            .intersection(voters)
            .len()
            - quorum(voters.len())
    });
    let latency = leader.and_then(|leader| placement.commit_latency(leader, world.failed()));
    // The sets of one or two domains whose failure would stop all writes.
    let cuts = placement.minimal_cuts(world.failed(), 2);
    let cuts_of_size = |size: usize| cuts.iter().copied().filter(move |cut| cut.len() == size);
    let single_points = cuts_of_size(1).fold(Domains::EMPTY, Domains::union);
    let fatal_pairs = cuts_of_size(2).map(|pair| domain_names(world, pair));
    let available_functions = ClusterFunction::ALL
        .iter()
        .filter(|function| world.is_available(**function))
        .map(|function| function.as_str());
    let leader_name = leader.map(|id| member_name(world, id));
    let pause = leader.map(|_| world.write_pause().as_str());
    let possible_leaders = member_names(world, reachability.possible_leaders());
    let committed_writes = world.committed_writes() as usize;

    Fact::record([
        ("leader", Fact::optional(leader_name)),
        ("writePause", Fact::optional(pause)),
        ("outage", observe_outage(world)),
        ("possibleLeaders", possible_leaders),
        (
            "failureTolerance",
            failure_tolerance.map_or(Fact::Absent, Fact::count),
        ),
        ("singlePointsOfFailure", domain_names(world, single_points)),
        ("fatalPairs", Fact::List(fatal_pairs.collect())),
        ("acknowledgedWrites", Fact::count(committed_writes)),
        ("commitLatency", Fact::time(latency)),
        ("availableFunctions", Fact::texts(available_functions)),
        ("siteChange", observe_site_change(world)),
        ("members", observe_members(world)),
        ("domains", observe_domains(world)),
        ("apiServers", observe_api_servers(world)),
    ])
}

fn observe_outage(world: &World) -> Fact {
    let outage = world.write_pause().duration(world.settings().timers);
    let duration = |duration: Millis| Fact::time(world.leader().map(|_| duration));
    Fact::record([
        ("earliest", duration(outage.earliest)),
        ("typical", duration(outage.typical)),
        ("latest", duration(outage.latest)),
    ])
}

fn observe_site_change(world: &World) -> Fact {
    let Some(change) = world.placement().recommend_change(DomainKind::Site) else {
        return Fact::Absent;
    };
    Fact::record([
        ("moved", Fact::count(change.moved)),
        ("added", Fact::count(change.added)),
        ("removed", Fact::count(change.removed)),
        ("newDomains", Fact::count(change.new_domains)),
        (
            "transitDomains",
            domain_names(world, change.transit_domains),
        ),
    ])
}

fn observe_members(world: &World) -> Fact {
    let ids = world.placement().current_members().iter();
    let members = ids.map(|id| (member_name(world, id), observe_member(world, id)));
    Fact::by_name(members)
}

fn observe_member(world: &World, id: MemberId) -> Fact {
    let role = match world.placement().member(id).map(|member| member.role) {
        Some(Role::Voter) => "voter",
        Some(Role::Learner) => "learner",
        None => return Fact::Absent,
    };
    let endpoint = world.endpoint(id);
    let writes = world.committed_writes_on(id) as usize;
    Fact::record([
        ("role", Fact::text(role)),
        ("up", Fact::Bool(endpoint.up)),
        ("writes", Fact::Bool(endpoint.writes)),
        ("linearizable", Fact::Bool(endpoint.linearizable)),
        ("serializable", Fact::Bool(endpoint.serializable)),
        ("stale", Fact::Bool(endpoint.stale)),
        ("acknowledgedWrites", Fact::count(writes)),
    ])
}

fn observe_domains(world: &World) -> Fact {
    let placement = world.placement();
    Fact::record(placement.domain_ids().iter().filter_map(|id| {
        let voters = placement.voters_lost_with(world.failed(), id);
        let facts = Fact::record([
            ("failed", Fact::Bool(world.failed().contains(id))),
            ("voters", Fact::count(voters)),
        ]);
        Some((&*placement.domain(id)?.name, facts))
    }))
}

fn observe_api_servers(world: &World) -> Fact {
    let servers = world.placement().voters().iter().enumerate();
    Fact::record(servers.map(|(index, id)| {
        let status = world.api_server_status(index);
        let facts = Fact::record([
            ("up", Fact::Bool(status.up)),
            ("serving", Fact::Bool(status.serving)),
        ]);
        (member_name(world, id), facts)
    }))
}

fn member_name(world: &World, id: MemberId) -> &str {
    world
        .placement()
        .member(id)
        .map_or("", |member| &member.name)
}

fn member_names(world: &World, members: Members) -> Fact {
    Fact::texts(members.iter().map(|id| member_name(world, id)))
}

fn domain_names(world: &World, domains: Domains) -> Fact {
    let domains = domains.iter().filter_map(|id| world.placement().domain(id));
    Fact::texts(domains.map(|domain| &domain.name))
}
