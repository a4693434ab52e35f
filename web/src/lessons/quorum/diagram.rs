//! What is drawn where: groups of voters side by side, the lines between neighbours, and what is left.

use tsunagu_model::quorum::{DomainId, Domains, Ends, Kind, MemberId, Members, Needs, Placement};

/// A domain that can be pressed.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Thing {
    /// What is lost.
    pub(super) domain: DomainId,
    /// What it needs to live: a switch is dark when its site is.
    pub(super) needs: Needs,
}

/// A member, and the machine that is its own.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Place {
    /// Who.
    pub(super) member: MemberId,
    /// What is lost when it is pressed; nothing, where it shares all that it needs.
    pub(super) own: Option<Thing>,
}

/// Members that stand in one site; on one host, where no sites are known.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Group {
    /// The site or the host; none for those that are bound to none.
    pub(super) site: Option<Thing>,
    /// Who stands there.
    pub(super) places: Vec<Place>,
    /// What they share besides.
    pub(super) shared: Vec<Thing>,
    /// The line to the next group.
    pub(super) line: Option<Thing>,
}

/// A placement, ready to be drawn. Each domain is in it once.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Diagram {
    /// From left to right.
    pub(super) groups: Vec<Group>,
    /// Lines between groups that are no neighbours, and what several groups share.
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
            // What only these members need, and of it what only one of them does.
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
        // A line between neighbours is the one that such a link needs and no other thing.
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

/// The one domain that is needed, if it is one.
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
