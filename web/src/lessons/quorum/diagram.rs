//! The layout of the diagram: groups of members side by side, the links between neighbors, and the
//! remaining domains.

use tsunagu_model::quorum::{
    Dependencies, DomainId, DomainKind, Domains, LinkEnds, MemberId, Members, Placement,
};

/// A clickable failure domain.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct ClickTarget {
    /// The domain that fails on a click.
    pub(super) domain: DomainId,
    /// The domains that it depends on. For example, a switch is down when its site is.
    pub(super) needs: Dependencies,
}

/// A member and its dedicated machine.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct MemberSlot {
    /// The member.
    pub(super) member: MemberId,
    /// The machine that fails on a click, or `None` if all of the member's dependencies are shared.
    pub(super) own: Option<ClickTarget>,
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
    pub(super) line: Option<ClickTarget>,
}

/// A placement laid out for drawing. Each domain appears exactly once.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Diagram {
    /// The groups, from left to right.
    pub(super) groups: Vec<Group>,
    /// Links between groups that are not neighbors, and domains shared by several groups.
    pub(super) rest: Vec<ClickTarget>,
}

impl Diagram {
    #[must_use]
    pub(super) fn new(placement: &Placement) -> Diagram {
        let sites = placement.of_kind(DomainKind::Site);
        let needs = |id: MemberId| placement.member(id).map(|member| &member.dependencies);
        let bound = |id, domain| needs(id).is_some_and(|needs| needs.requires(domain));
        let shared = |&host: &DomainId| {
            placement
                .current_members()
                .iter()
                .filter(|&id| bound(id, host))
                .count()
                > 1
        };
        let homes = if sites.is_empty() {
            placement
                .of_kind(DomainKind::Host)
                .iter()
                .filter(shared)
                .collect()
        } else {
            sites
        };
        let home = |id| homes.iter().find(|&domain| bound(id, domain));
        let present = placement.current_members();
        let mut unassigned = placement.domain_ids();
        let mut diagram = Diagram::default();
        for site in homes.iter().map(Some).chain([None]) {
            let members: Members = present.iter().filter(|&id| home(id) == site).collect();
            if members.is_empty() && !site.is_some_and(|site| sites.contains(site)) {
                continue;
            }
            let here: Domains = site.into_iter().collect();
            unassigned = unassigned.difference(here);
            let target = |domain| ClickTarget {
                domain,
                needs: Dependencies::all(here.with(domain).iter()),
            };
            // Find the domains that only this group depends on, and among them those used by a
            // single member.
            let users = |domain| -> Members {
                let uses = |id: &MemberId| {
                    needs(*id)
                        .is_some_and(|needs| needs.0.iter().any(|group| group.contains(domain)))
                };
                present.iter().filter(uses).collect()
            };
            let mut slots = Vec::new();
            for member in members.iter() {
                let mut machines = unassigned
                    .intersection(placement.of_kind(DomainKind::Host))
                    .iter();
                let machine = machines.find(|&host| users(host) == Members::singleton(member));
                unassigned = unassigned.difference(machine.into_iter().collect());
                let own = machine
                    .zip(needs(member))
                    .map(|(domain, needs)| ClickTarget {
                        domain,
                        needs: needs.clone(),
                    });
                slots.push(MemberSlot { member, own });
            }
            let shared: Domains = unassigned
                .difference(placement.of_kind(DomainKind::Link))
                .iter()
                .filter(|&domain| !users(domain).is_empty() && users(domain).is_subset(members))
                .collect();
            unassigned = unassigned.difference(shared);
            let shared = shared.iter().map(target).collect();
            diagram.groups.push(Group {
                site: site.map(target),
                slots,
                shared,
                line: None,
            });
        }
        // Draw a link between neighbors if it depends on exactly one domain.
        for index in 1..diagram.groups.len() {
            let site = |index: usize| diagram.groups[index].site.as_ref().map(|site| site.domain);
            let ends = (site(index - 1), site(index));
            let line = placement.links().iter().find_map(|link| match link.ends {
                LinkEnds::Domains(a, b) if ends == (Some(a), Some(b)) => {
                    sole_dependency(&link.dependencies)
                }
                _ => None,
            });
            if let Some(line) = line.filter(|&line| unassigned.contains(line)) {
                unassigned = unassigned.difference(Domains::singleton(line));
                diagram.groups[index - 1].line = Some(ClickTarget {
                    domain: line,
                    needs: Dependencies::all([line]),
                });
            }
        }
        diagram.rest = unassigned
            .iter()
            .map(|domain| ClickTarget {
                domain,
                needs: Dependencies::all([domain]),
            })
            .collect();
        diagram
    }
}

/// Returns the only required domain, if there is exactly one.
fn sole_dependency(needs: &Dependencies) -> Option<DomainId> {
    match needs.0.as_slice() {
        [group] if group.len() == 1 => group.lowest(),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use tsunagu_lessons::quorum::Preset;

    fn domains(diagram: &Diagram) -> Vec<DomainId> {
        let mut all: Vec<&ClickTarget> = diagram.rest.iter().collect();
        for group in &diagram.groups {
            all.extend(group.site.iter().chain(&group.shared).chain(&group.line));
            all.extend(group.slots.iter().filter_map(|slot| slot.own.as_ref()));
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
        assert!(group.slots.iter().all(|slot| slot.own.is_some()));
    }
}
