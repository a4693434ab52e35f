//! The nesting of failure domains, which determines what fails together.

use super::layout::{Layout, Machine};
use alloc::vec::Vec;
use tsunagu_model::quorum::{DomainId, DomainKind, Domains, LinkEnds};

impl Layout {
    /// Returns the index of the machine that `domain` represents, if any. Each machine has a
    /// failure domain of its own, and these come last in the list of domains.
    #[must_use]
    pub fn machine_of(&self, domain: DomainId) -> Option<usize> {
        let first_machine = self.domains().len() - self.machines().len();
        domain.index().checked_sub(first_machine)
    }

    /// Returns the direct children of a domain, or the top-level domains for `None`. They are
    /// ordered from the outside in, with network links last.
    #[must_use]
    pub fn children(&self, parent: Option<DomainId>) -> Vec<DomainId> {
        let mut children: Vec<DomainId> = self
            .domain_ids()
            .iter()
            .filter(|&id| self.parent(id) == parent)
            .collect();
        children.sort_by_key(|&id| (self.kind(id) == DomainKind::Link, self.depth(id)));
        children
    }

    /// Returns `true` if every machine that depends on `inner` also depends on `parent`, alone or
    /// as one of several alternatives.
    #[must_use]
    pub fn contains(&self, parent: DomainId, inner: DomainId) -> bool {
        let depends_on = |machine: &Machine, domain: DomainId| {
            let groups = &machine.dependencies.0;
            groups.iter().any(|group| group.contains(domain))
        };
        self.machines()
            .iter()
            .filter(|machine| depends_on(machine, inner))
            .all(|machine| depends_on(machine, parent))
    }

    /// Returns the failed domains, their descendants, and the machines that cannot run without
    /// them.
    #[must_use]
    pub fn affected_by(&self, failed: Domains) -> Domains {
        let is_affected = |&id: &DomainId| {
            let mut ancestors = core::iter::successors(Some(id), |&id| self.parent(id));
            let machine = self.machine_of(id);
            ancestors.any(|id| failed.contains(id))
                || machine
                    .is_some_and(|index| !self.machines()[index].dependencies.is_satisfied(failed))
        };
        self.domain_ids().iter().filter(is_affected).collect()
    }

    /// Returns the two sites that a network link connects, or `None` for any other domain.
    #[must_use]
    pub fn link_ends(&self, domain: DomainId) -> Option<[DomainId; 2]> {
        let mut links = self.etcd_placement().links().iter();
        match links.find(|link| link.dependencies.requires(domain))?.ends {
            LinkEnds::Domains(a, b) => Some([a, b]),
            _ => None,
        }
    }

    fn kind(&self, id: DomainId) -> DomainKind {
        self.domains()[id.index()].kind
    }

    /// Returns `true` for a power feed or a network link, which never contain other domains.
    fn is_power_or_link(&self, id: DomainId) -> bool {
        matches!(self.kind(id), DomainKind::Power | DomainKind::Link)
    }

    /// Returns the nesting depth of a domain. From the outside in, the levels are site, power feed,
    /// rack, shared equipment such as a hypervisor, and machine.
    fn depth(&self, id: DomainId) -> usize {
        match self.kind(id) {
            DomainKind::Site | DomainKind::Link => 0,
            DomainKind::Power => 1,
            DomainKind::Rack => 2,
            _ if self.machine_of(id).is_none() => 3,
            _ => 4,
        }
    }

    /// Returns the innermost domain that contains this one.
    fn parent(&self, id: DomainId) -> Option<DomainId> {
        let encloses = |&other: &DomainId| {
            !self.is_power_or_link(other)
                && self.depth(other) < self.depth(id)
                && self.contains(other, id)
        };
        self.domain_ids()
            .iter()
            .filter(encloses)
            .max_by_key(|&other| self.depth(other))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::outage::Example;

    fn names(layout: &Layout, ids: impl IntoIterator<Item = DomainId>) -> Vec<&str> {
        ids.into_iter()
            .map(|id| &*layout.domains()[id.index()].name)
            .collect()
    }

    #[test]
    fn parent_is_the_smallest_enclosing_domain() {
        let layout = Example::TwoSites.layout();
        let children_of = |name| names(&layout, layout.children(layout.domain_named(name)));
        assert_eq!(
            names(&layout, layout.children(None)),
            ["site-a", "site-b", "vpn"]
        );
        assert_eq!(
            children_of("site-a"),
            ["power-a", "power-b", "rack-a1", "rack-a2"]
        );
        assert_eq!(children_of("rack-a1"), ["hv-a", "node-a1"]);
        assert_eq!(children_of("hv-a"), ["cp-1", "cp-2"]);
        assert!(children_of("node-a1").is_empty());
    }

    #[test]
    fn redundant_power_survives_one_feed_failure() {
        let layout = Example::TwoSites.layout();
        let affected_by = |name| {
            let failed = layout.domain_named(name).into_iter().collect();
            names(&layout, layout.affected_by(failed).iter())
        };
        assert_eq!(
            affected_by("power-a"),
            ["power-a", "cp-1", "cp-2", "node-a1"]
        );
        assert_eq!(affected_by("power-b"), ["power-b"]);
        assert_eq!(affected_by("hv-a"), ["hv-a", "cp-1", "cp-2"]);
    }
}
