//! Builds placements of etcd members from JSON test vectors, which identify members by 1-based
//! numbers.

use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};
use tsunagu_model::quorum::{
    Dependencies, Domain, DomainId, DomainKind, Domains, Link, LinkEnds, Member, MemberId, Members,
    Numbered, Placement,
};
use tsunagu_model::time::Millis;

/// Builds the placement of a case in `quorum.json` from its `links`, its `learners` and its
/// `needs`, which lists the failure domains that each member depends on.
pub fn placement_from_case(case: &Value) -> Placement {
    let mut domains: Vec<Domain> = Vec::new();
    let mut domain_id = |name: &Value| {
        let name = name.as_str().unwrap();
        if let Some(index) = domains.iter().position(|domain| &*domain.name == name) {
            return domain(index);
        }
        domains.push(Domain {
            name: name.into(),
            kind: DomainKind::Site,
        });
        domain(domains.len() - 1)
    };

    let learners = numbers(&case["learners"]);
    let mut members = BTreeMap::new();
    for (number, groups) in case["needs"].as_object().unwrap() {
        let number: u64 = number.parse().unwrap();
        let name = format!("m{number}");
        let groups = groups.as_array().unwrap().iter().map(|group| {
            let names = group.as_array().unwrap();
            names.iter().map(&mut domain_id).collect::<Domains>()
        });
        let dependencies = Dependencies(groups.collect());
        let member = if learners.contains(&number) {
            Member::learner(&name, dependencies)
        } else {
            Member::voter(&name, dependencies)
        };
        members.insert(number, member);
    }

    let mut links = Vec::new();
    for link in case["links"].as_array().unwrap() {
        let end = |key: &str| member(link[key].as_u64().unwrap() as usize);
        let via = link["via"].as_array().unwrap();
        links.push(Link {
            ends: LinkEnds::Members(end("a"), end("b")),
            dependencies: Dependencies::all(via.iter().map(&mut domain_id)),
            round_trip: Millis::ZERO,
        });
    }
    Placement::new(domains, members.into_values().collect(), links).unwrap()
}

/// Builds a full mesh of voting members and learners, with the learners numbered last. Each member
/// (`m1`) and each link (`1-2`) has its own failure domain.
pub fn mesh(voters: usize, learners: usize) -> Placement {
    let count = voters + learners;
    let mut domains: Vec<Domain> = (1..=count)
        .map(|n| Domain {
            name: format!("m{n}").into(),
            kind: DomainKind::Host,
        })
        .collect();
    let member_at = |index: usize| {
        let name = format!("m{}", index + 1);
        let dependencies = Dependencies::all([domain(index)]);
        if index < voters {
            Member::voter(&name, dependencies)
        } else {
            Member::learner(&name, dependencies)
        }
    };
    let members = (0..count).map(member_at).collect();

    let mut links = Vec::new();
    for a in 1..=count {
        for b in a + 1..=count {
            let dependencies = Dependencies::all([domain(domains.len())]);
            domains.push(Domain {
                name: format!("{a}-{b}").into(),
                kind: DomainKind::Link,
            });
            let ends = LinkEnds::Members(member(a), member(b));
            links.push(Link {
                ends,
                dependencies,
                round_trip: Millis::ZERO,
            });
        }
    }
    Placement::new(domains, members, links).unwrap()
}

/// Returns the failed domains of a mesh, given a test case's `down` members and `cut` links.
pub fn failed_domains(placement: &Placement, case: &Value) -> Domains {
    let down = numbers(&case["down"]).into_iter().map(|n| format!("m{n}"));
    let cut = case["cut"]
        .as_array()
        .unwrap()
        .iter()
        .map(|pair| format!("{}-{}", pair[0], pair[1]));
    down.chain(cut)
        .map(|name| placement.domain_named(&name).unwrap())
        .collect()
}

/// Returns the failure domains in a JSON array of names.
pub fn domains_named(placement: &Placement, names: &Value) -> Domains {
    let names = names.as_array().unwrap().iter();
    names
        .map(|name| placement.domain_named(name.as_str().unwrap()).unwrap())
        .collect()
}

/// Returns the failure domain with this zero-based index.
pub fn domain(index: usize) -> DomainId {
    DomainId::numbered(index as u8)
}

/// Returns the member with a 1-based number.
pub fn member(number: usize) -> MemberId {
    MemberId::numbered(number as u8 - 1)
}

/// Reads a JSON array of numbers. Any other value gives an empty set.
pub fn numbers(list: &Value) -> BTreeSet<u64> {
    list.as_array()
        .into_iter()
        .flatten()
        .map(|number| number.as_u64().unwrap())
        .collect()
}

/// Returns the 1-based number of a member.
pub fn member_number(id: MemberId) -> u64 {
    id.index() as u64 + 1
}

/// Converts members to 1-based numbers.
pub fn member_numbers(members: Members) -> BTreeSet<u64> {
    members.iter().map(member_number).collect()
}
