//! Failure domains, which the `quorum` and `outage` models share.

use crate::error::{Result, unknown};
use crate::format::{Keyword, Name, NameRef, Set};
use crate::runner::{Context, ModelAdapter};
use crate::yaml::Spanned;
use serde::Deserialize;
use tsunagu_model::quorum::{self, Dependencies, DomainKind, Domains, Numbered};

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Domain {
    pub(super) name: NameRef,
    kind: Keyword<DomainKind>,
}

impl Domain {
    pub(super) fn to_model(&self) -> quorum::Domain {
        quorum::Domain {
            name: self.name.as_str().into(),
            kind: self.kind.0,
        }
    }
}

/// Groups of domains. At least one domain of every group must be up.
pub(super) type DomainGroups = Vec<Spanned<Set<Name>>>;

/// Converts an index to an ID. An index that is too large yields an ID that the simulator rejects.
pub(super) fn id_from_index<Id: Numbered>(index: usize) -> Id {
    Id::numbered(u8::try_from(index).unwrap_or(u8::MAX))
}

/// Returns the ID that corresponds to the position of `name` in `known`.
pub(super) fn find_id<Id: Numbered>(kind: &str, name: &NameRef, known: &[&str]) -> Result<Id> {
    match known.iter().position(|other| *other == name.as_str()) {
        Some(index) => Ok(id_from_index(index)),
        None => {
            let message = unknown(kind, name.as_str(), known.iter().copied());
            Err(name.location.error(message))
        }
    }
}

/// Resolves the names in a `needs` list, given all domain names in ID order.
pub(super) fn resolve_needs(groups: &DomainGroups, domain_names: &[&str]) -> Result<Dependencies> {
    let mut needs = Vec::new();
    for group in groups {
        if group.is_empty() {
            let message = "a group in `needs` must have at least one domain";
            return Err(group.location.error(message));
        }
        let mut domains = Domains::EMPTY;
        for name in group.iter() {
            domains = domains.with(find_id("domain", name, domain_names)?);
        }
        needs.push(domains);
    }
    Ok(Dependencies(needs))
}

/// Resolves the domains that an action names, given all domains in ID order.
pub(super) fn resolve_domains<'a, M: ModelAdapter>(
    context: &Context<'a, M>,
    names: &[NameRef],
    all: &'a [quorum::Domain],
) -> Result<Domains> {
    let mut domains = Domains::EMPTY;
    for name in names {
        let known = all
            .iter()
            .enumerate()
            .map(|(index, domain)| (id_from_index(index), &*domain.name));
        // A step may use an unknown domain to test that the simulator rejects it. Such a domain
        // gets the highest ID that fits in a `Domains` set, which is normally unused.
        let nonexistent = id_from_index(Domains::CAPACITY - 1);
        domains = domains.with(context.resolve_latest("domain", name, None, known, nonexistent)?);
    }
    Ok(domains)
}
