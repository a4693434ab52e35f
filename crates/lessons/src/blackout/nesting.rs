//! The nesting of failure domains, which determines what fails together.

use super::layout::Layout;
use alloc::vec::Vec;
use tsunagu_model::quorum::{DomainId, Domains, Kind};

impl Layout {
    /// Returns the index of the machine if `domain` is a machine's own failure domain.
    #[must_use]
    pub fn machine_of(&self, domain: DomainId) -> Option<usize> {
        domain.index().checked_sub(self.domains().len() - self.machines().len())
    }

    /// Returns the direct children of a domain, or the top-level domains for `None`. Larger domains
    /// come first, and network links and power feeds last.
    #[must_use]
    pub fn inside(&self, outer: Option<DomainId>) -> Vec<DomainId> {
        let mut inside: Vec<DomainId> =
            self.domain_ids().iter().filter(|&id| self.outer(id) == outer).collect();
        inside.sort_by_key(|&id| (self.is_cable(id), self.depth(id)));
        inside
    }

    /// Returns `true` if every machine that depends on `inner` also depends on `parent`, alone or
    /// as one of several alternatives.
    #[must_use]
    pub fn holds(&self, outer: DomainId, inner: DomainId) -> bool {
        let needs = |domain: DomainId, machine: usize| {
            self.machines()[machine].needs.0.iter().any(|group| group.has(domain))
        };
        (0..self.machines().len()).all(|machine| !needs(inner, machine) || needs(outer, machine))
    }

    /// Returns the failed domains, their descendants, and the machines that cannot run without
    /// them.
    #[must_use]
    pub fn off(&self, lost: Domains) -> Domains {
        let gone = |&id: &DomainId| {
            let mut around = core::iter::successors(Some(id), |&id| self.outer(id));
            let machine = self.machine_of(id);
            around.any(|id| lost.has(id)) || machine.is_some_and(|at| !self.machines()[at].needs.met(lost))
        };
        self.domain_ids().iter().filter(gone).collect()
    }

    fn kind(&self, id: DomainId) -> Kind {
        self.domains()[id.index()].kind
    }

    /// Power feeds and network links never contain other domains.
    fn is_cable(&self, id: DomainId) -> bool {
        matches!(self.kind(id), Kind::Power | Kind::Link)
    }

    /// Returns the nesting depth for the kind of this domain.
    fn depth(&self, id: DomainId) -> usize {
        match self.kind(id) {
            Kind::Site | Kind::Link => 0,
            Kind::Power => 1,
            Kind::Rack => 2,
            _ if self.machine_of(id).is_none() => 3,
            _ => 4,
        }
    }

    fn outer(&self, id: DomainId) -> Option<DomainId> {
        let around = |&other: &DomainId| {
            !self.is_cable(other) && self.depth(other) < self.depth(id) && self.holds(other, id)
        };
        self.domain_ids().iter().filter(around).max_by_key(|&other| self.depth(other))
    }
}

#[cfg(test)]
mod tests {
    use super::super::Example;
    use super::*;

    fn names(layout: &Layout, ids: impl IntoIterator<Item = DomainId>) -> Vec<&str> {
        ids.into_iter().map(|id| &*layout.domains()[id.index()].name).collect()
    }

    #[test]
    fn each_stands_in_the_smallest_that_it_needs() {
        let layout = Example::TwoSites.layout();
        let inside = |name| names(&layout, layout.inside(layout.domain_named(name)));
        assert_eq!(names(&layout, layout.inside(None)), ["site-a", "site-b", "vpn"]);
        assert_eq!(inside("site-a"), ["rack-a1", "rack-a2", "power-a", "power-b"]);
        assert_eq!(inside("rack-a1"), ["hv-a", "node-a1"]);
        assert_eq!(inside("hv-a"), ["cp-1", "cp-2"]);
        assert_eq!(inside("node-a1"), [""; 0]);
    }

    #[test]
    fn a_second_cord_saves_what_has_one() {
        let layout = Example::TwoSites.layout();
        let off = |name| names(&layout, layout.off(layout.domain_named(name).into_iter().collect()).iter());
        assert_eq!(off("power-a"), ["power-a", "cp-1", "cp-2", "node-a1"]);
        assert_eq!(off("power-b"), ["power-b"]);
        assert_eq!(off("hv-a"), ["hv-a", "cp-1", "cp-2"]);
    }
}
