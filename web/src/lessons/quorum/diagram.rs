//! The layout of the diagram: groups of members side by side, the links between neighbors, and the
//! remaining domains.

use tsunagu_model::quorum::{DomainId, Domains, Ends, Kind, MemberId, Members, Needs, Placement};

/// A clickable failure domain.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Thing {
    /// The domain that fails on a click.
    pub(super) domain: DomainId,
    /// The domains that it depends on. For example, a switch is down when its site is.
    pub(super) needs: Needs,
}

/// A member and its dedicated machine.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Place {
    /// The member.
    pub(super) member: MemberId,
    /// The machine that fails on a click, or `None` if all of the member's dependencies are shared.
    pub(super) own: Option<Thing>,
}

/// The members in one site or, if no sites are defined, on one host.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Group {
    /// The site or host, or `None` for members that belong to neither.
    pub(super) site: Option<Thing>,
    /// The members of the group.
    pub(super) places: Vec<Place>,
    /// The other domains that the members share.
    pub(super) shared: Vec<Thing>,
    /// The link to the next group.
    pub(super) line: Option<Thing>,
}

/// A placement laid out for drawing. Each domain appears exactly once.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Diagram {
    /// The groups, from left to right.
    pub(super) groups: Vec<Group>,
    /// Links between groups that are not neighbors, and domains shared by several groups.
    pub(super) rest: Vec<Thing>,
}

impl Diagram {
    #[must_use]
    pub(super) fn of(placement: &Placement) -> Diagram {
        let sites = placement.of_kind(Kind::Site);
        let needs = |id: MemberId| placement.member(id).map(|member| &member.needs);
        let bound = |id, domain| needs(id).is_some_and(|needs| needs.bound_to(domain));
        let shared = |&host: &DomainId| placement.present().iter().filter(|&id| bound(id, host)).count() > 1;
        let homes = if sites.is_empty() {
            placement.of_kind(Kind::Host).iter().filter(shared).collect()
        } else {
            sites
        };
        let home = |id| homes.iter().find(|&domain| bound(id, domain));
        let present = placement.present();
        let mut left = placement.domain_ids();
        let mut diagram = Diagram::default();
        for site in homes.iter().map(Some).chain([None]) {
            let members: Members = present.iter().filter(|&id| home(id) == site).collect();
            if members.is_empty() && !site.is_some_and(|site| sites.has(site)) {
                continue;
            }
            let here: Domains = site.into_iter().collect();
            left = left.without(here);
            let thing = |domain| Thing { domain, needs: Needs::all(here.with(domain).iter()) };
            // Find the domains that only this group depends on, and among them those used by a
            // single member.
            let users = |domain| -> Members {
                let uses = |id: &MemberId| {
                    needs(*id).is_some_and(|needs| needs.0.iter().any(|group| group.has(domain)))
                };
                present.iter().filter(uses).collect()
            };
            let mut places = Vec::new();
            for member in members.iter() {
                let mut machines = left.within(placement.of_kind(Kind::Host)).iter();
                let machine = machines.find(|&host| users(host) == Members::one(member));
                left = left.without(machine.into_iter().collect());
                let own =
                    machine.zip(needs(member)).map(|(domain, needs)| Thing { domain, needs: needs.clone() });
                places.push(Place { member, own });
            }
            let shared: Domains = left
                .without(placement.of_kind(Kind::Link))
                .iter()
                .filter(|&domain| !users(domain).is_empty() && users(domain).inside(members))
                .collect();
            left = left.without(shared);
            let shared = shared.iter().map(thing).collect();
            diagram.groups.push(Group { site: site.map(thing), places, shared, line: None });
        }
        // Draw a link between neighbors if it depends on exactly one domain.
        for at in 1..diagram.groups.len() {
            let site = |at: usize| diagram.groups[at].site.as_ref().map(|site| site.domain);
            let ends = (site(at - 1), site(at));
            let line = placement.links().iter().find_map(|link| match link.ends {
                Ends::Domains(a, b) if ends == (Some(a), Some(b)) => alone(&link.needs),
                _ => None,
            });
            if let Some(line) = line.filter(|&line| left.has(line)) {
                left = left.without(Domains::one(line));
                diagram.groups[at - 1].line = Some(Thing { domain: line, needs: Needs::all([line]) });
            }
        }
        diagram.rest = left.iter().map(|domain| Thing { domain, needs: Needs::all([domain]) }).collect();
        diagram
    }
}

/// Returns the only required domain, if there is exactly one.
fn alone(needs: &Needs) -> Option<DomainId> {
    match needs.0.as_slice() {
        [one] if one.len() == 1 => one.least(),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use tsunagu_lessons::quorum::Text;

    fn domains(diagram: &Diagram) -> Vec<DomainId> {
        let mut all: Vec<&Thing> = diagram.rest.iter().collect();
        for group in &diagram.groups {
            all.extend(group.site.iter().chain(&group.shared).chain(&group.line));
            all.extend(group.places.iter().filter_map(|place| place.own.as_ref()));
        }
        let mut domains: Vec<DomainId> = all.into_iter().map(|thing| thing.domain).collect();
        domains.sort();
        domains
    }

    #[test]
    fn each_domain_and_each_voter_of_a_picture_is_drawn_once() {
        for text in Text::ALL {
            let placement = text.placement();
            let diagram = Diagram::of(&placement);
            assert_eq!(domains(&diagram), placement.domain_ids().iter().collect::<Vec<_>>(), "{text:?}");
            let members: Vec<MemberId> =
                diagram.groups.iter().flat_map(|group| &group.places).map(|place| place.member).collect();
            assert_eq!(members.len(), placement.present().len(), "{text:?}");
        }
    }

    #[test]
    fn three_machines_on_one_host_are_one_group() {
        let diagram = Diagram::of(&Text::OneHypervisor.placement());
        assert_eq!(diagram.groups.len(), 1);
        let group = &diagram.groups[0];
        assert_eq!((group.places.len(), group.shared.len()), (3, 1));
        assert!(group.places.iter().all(|place| place.own.is_some()));
    }
}
