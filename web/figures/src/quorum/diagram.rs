//! The layout of the diagram: groups of members side by side, the links between neighbors, and the
//! remaining domains.

use tsunagu_model::quorum::{
    Command, Dependencies, DomainId, DomainKind, Domains, LinkEnds, MemberId, Members, Placement,
};

/// A clickable failure domain.
#[derive(Clone, Debug, PartialEq)]
pub struct ClickTarget {
    /// The domain that fails on a click.
    pub(super) domain: DomainId,
    /// The domains that must be up for this one to be up, including itself. For example, a network
    /// switch is down when its site is down.
    pub(super) dependencies: Dependencies,
}

/// A member and its dedicated machine.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct MemberSlot {
    /// The member.
    pub(super) member: MemberId,
    /// The host that runs only this member, if there is one.
    pub(super) machine: Option<ClickTarget>,
}

/// The members in one site or, if no sites are defined, on one host.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Group {
    /// The site or host, or `None` for members that belong to neither.
    pub(super) site: Option<ClickTarget>,
    /// The members of the group.
    pub(super) slots: Vec<MemberSlot>,
    /// The other domains that the members share.
    pub(super) shared: Vec<ClickTarget>,
    /// The link to the next group.
    pub(super) link: Option<ClickTarget>,
}

/// A placement laid out for drawing. Each domain appears exactly once.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Diagram {
    /// The groups, from left to right.
    pub(super) groups: Vec<Group>,
    /// Links between groups that are not neighbors, and domains shared by several groups.
    pub(super) ungrouped: Vec<ClickTarget>,
}

impl Diagram {
    /// Lays out a placement.
    #[must_use]
    pub(super) fn new(placement: &Placement) -> Diagram {
        let sites = placement.domains_of_kind(DomainKind::Site);
        let members = placement.current_members();
        let requires = |id, domain| {
            placement
                .member(id)
                .is_some_and(|member| member.dependencies.requires(domain))
        };
        let is_shared =
            |&host: &DomainId| members.iter().filter(|&id| requires(id, host)).count() > 1;
        let group_domains = if sites.is_empty() {
            placement
                .domains_of_kind(DomainKind::Host)
                .iter()
                .filter(is_shared)
                .collect()
        } else {
            sites
        };
        let group_of = |id| group_domains.iter().find(|&domain| requires(id, domain));

        let mut unassigned = placement.domain_ids();
        let mut groups = Vec::new();
        // The final `None` collects the members that are in none of these sites or hosts.
        for site in group_domains.iter().map(Some).chain([None]) {
            let members: Members = members.iter().filter(|&id| group_of(id) == site).collect();
            // A site is drawn even if it has no members.
            if !members.is_empty() || site.is_some_and(|site| sites.contains(site)) {
                groups.push(Group::new(placement, site, members, &mut unassigned));
            }
        }

        for index in 1..groups.len() {
            // A link that every site depends on is drawn above all of them.
            let link =
                link_between(placement, &groups[index - 1], &groups[index]).filter(|&link| {
                    groups.len() < 3
                        || link_between(placement, &groups[0], &groups[2]) != Some(link)
                });
            if let Some(link) = link.filter(|&link| unassigned.contains(link)) {
                unassigned = unassigned.difference(Domains::singleton(link));
                groups[index - 1].link = Some(ClickTarget::standalone(link));
            }
        }

        Diagram {
            groups,
            ungrouped: unassigned.iter().map(ClickTarget::standalone).collect(),
        }
    }
}

impl ClickTarget {
    /// Returns the command for a click: it fails the domain or, if the domain is down, repairs
    /// its failed dependencies.
    #[must_use]
    pub fn toggle(&self, failed: Domains) -> Command {
        let missing = self.dependencies.missing(failed);
        if missing.is_empty() {
            Command::Fail(Domains::singleton(self.domain))
        } else {
            Command::Repair(missing)
        }
    }

    /// Creates a target that is down while its site is.
    pub(super) fn within(site: DomainId, domain: DomainId) -> ClickTarget {
        ClickTarget {
            domain,
            dependencies: Dependencies::all([site, domain]),
        }
    }

    /// Creates a target that depends on no other domain.
    pub(super) fn standalone(domain: DomainId) -> ClickTarget {
        ClickTarget {
            domain,
            dependencies: Dependencies::all([domain]),
        }
    }
}

impl Group {
    /// Creates the group for `members`, and removes the domains that it draws from `unassigned`.
    fn new(
        placement: &Placement,
        site: Option<DomainId>,
        members: Members,
        unassigned: &mut Domains,
    ) -> Group {
        *unassigned = unassigned.difference(site.into_iter().collect());
        let target = |domain| ClickTarget::within(site.unwrap_or(domain), domain);

        // A host that only one member uses is drawn with that member.
        let mut slots = Vec::new();
        for id in members.iter() {
            let hosts = unassigned.intersection(placement.domains_of_kind(DomainKind::Host));
            let host = hosts
                .iter()
                .find(|&host| dependents(placement, host) == Members::singleton(id));
            *unassigned = unassigned.difference(host.into_iter().collect());
            slots.push(MemberSlot {
                member: id,
                machine: host.map(target),
            });
        }

        // Any other domain that only this group uses is drawn below the group.
        let is_exclusive = |&domain: &DomainId| {
            let dependents = dependents(placement, domain);
            !dependents.is_empty() && dependents.is_subset(members)
        };
        let shared: Domains = unassigned
            .difference(placement.domains_of_kind(DomainKind::Link))
            .iter()
            .filter(is_exclusive)
            .collect();
        *unassigned = unassigned.difference(shared);

        Group {
            site: site.map(target),
            slots,
            shared: shared.iter().map(target).collect(),
            link: None,
        }
    }
}

/// Returns the current members that depend on a domain.
pub(super) fn dependents(placement: &Placement, domain: DomainId) -> Members {
    let uses_domain = |&id: &MemberId| {
        let member = placement.member(id);
        member.is_some_and(|member| includes(&member.dependencies, domain))
    };
    placement
        .current_members()
        .iter()
        .filter(uses_domain)
        .collect()
}

/// Returns the failure domains, such as sites, at both ends of each network link that depends on
/// `domain`.
pub(super) fn linked_by(placement: &Placement, domain: DomainId) -> Domains {
    let mut ends = Domains::EMPTY;
    for link in placement.links() {
        if let LinkEnds::Domains(a, b) = link.ends
            && includes(&link.dependencies, domain)
        {
            ends = ends.with(a).with(b);
        }
    }
    ends
}

/// Returns whether a domain is required, or is one of several alternatives.
fn includes(dependencies: &Dependencies, domain: DomainId) -> bool {
    dependencies.0.iter().any(|group| group.contains(domain))
}

/// Returns the domain of the link between two groups, if the link depends on exactly one.
fn link_between(placement: &Placement, left: &Group, right: &Group) -> Option<DomainId> {
    let ends = (left.site.as_ref()?.domain, right.site.as_ref()?.domain);
    placement.links().iter().find_map(|link| match link.ends {
        LinkEnds::Domains(a, b) if (a, b) == ends => sole_dependency(&link.dependencies),
        _ => None,
    })
}

/// Returns the only required domain, if there is exactly one.
fn sole_dependency(dependencies: &Dependencies) -> Option<DomainId> {
    match dependencies.0.as_slice() {
        [group] if group.len() == 1 => group.lowest(),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use tsunagu_lessons::quorum::Preset;

    fn domains(diagram: &Diagram) -> Vec<DomainId> {
        let mut all: Vec<&ClickTarget> = diagram.ungrouped.iter().collect();
        for group in &diagram.groups {
            all.extend(group.site.iter().chain(&group.shared).chain(&group.link));
            all.extend(group.slots.iter().filter_map(|slot| slot.machine.as_ref()));
        }
        let mut domains: Vec<DomainId> = all.into_iter().map(|target| target.domain).collect();
        domains.sort();
        domains
    }

    #[test]
    fn every_domain_and_member_is_drawn_once() {
        for preset in Preset::ALL {
            let placement = preset.placement();
            let diagram = Diagram::new(&placement);
            assert_eq!(
                domains(&diagram),
                placement.domain_ids().iter().collect::<Vec<_>>(),
                "{preset:?}"
            );
            let members: Vec<MemberId> = diagram
                .groups
                .iter()
                .flat_map(|group| &group.slots)
                .map(|slot| slot.member)
                .collect();
            assert_eq!(
                members.len(),
                placement.current_members().len(),
                "{preset:?}"
            );
        }
    }

    #[test]
    fn members_on_one_host_form_one_group() {
        let diagram = Diagram::new(&Preset::OneHypervisor.placement());
        assert_eq!(diagram.groups.len(), 1);
        let group = &diagram.groups[0];
        assert_eq!((group.slots.len(), group.shared.len()), (3, 1));
        assert!(group.slots.iter().all(|slot| slot.machine.is_some()));
    }
}
