//! Amounts of named resources, as in `requests`, `allocatable` and a ResourceQuota's `hard`.

use alloc::sync::Arc;
use alloc::vec::Vec;

/// Amounts by resource name, in thousandths of the resource's unit (millicores, millibytes).
///
/// All arithmetic saturates. Source: `ResourceList` in `k8s.io/api/core/v1`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct ResourceList(Vec<(Arc<str>, u64)>);

impl ResourceList {
    /// The amount that stands for one core, byte or object.
    pub const UNIT: u64 = 1000;

    /// Returns the amount of a resource, or `None` if it is not listed.
    #[must_use]
    pub fn get(&self, name: &str) -> Option<u64> {
        self.iter()
            .find(|(key, _)| *key == name)
            .map(|(_, amount)| amount)
    }

    /// Returns the amount of a resource, or 0 if it is not listed.
    #[must_use]
    pub fn amount(&self, name: &str) -> u64 {
        self.get(name).unwrap_or(0)
    }

    /// Returns the names and amounts, sorted by name.
    pub fn iter(&self) -> impl Iterator<Item = (&str, u64)> {
        self.0.iter().map(|(name, amount)| (&**name, *amount))
    }

    /// Sets the amount of a resource.
    pub fn set(&mut self, name: &str, amount: u64) {
        match self.0.binary_search_by(|(key, _)| (**key).cmp(name)) {
            Ok(index) => self.0[index].1 = amount,
            Err(index) => self.0.insert(index, (name.into(), amount)),
        }
    }

    /// Adds every amount in `other`.
    pub fn add(&mut self, other: &ResourceList) {
        self.merge(other, u64::saturating_add);
    }

    /// Subtracts every amount in `other`.
    pub fn subtract(&mut self, other: &ResourceList) {
        self.merge(other, u64::saturating_sub);
    }

    /// Raises each amount to at least the one in `other`.
    pub fn raise_to(&mut self, other: &ResourceList) {
        self.merge(other, u64::max);
    }

    /// Copies the resources that are not listed yet from `defaults`.
    pub fn default_to(&mut self, defaults: &ResourceList) {
        for (name, amount) in defaults.iter() {
            if self.get(name).is_none() {
                self.set(name, amount);
            }
        }
    }

    fn merge(&mut self, other: &ResourceList, combine: fn(u64, u64) -> u64) {
        for (name, amount) in other.iter() {
            self.set(name, combine(self.amount(name), amount));
        }
    }
}

impl<S: AsRef<str>> FromIterator<(S, u64)> for ResourceList {
    fn from_iter<I: IntoIterator<Item = (S, u64)>>(amounts: I) -> ResourceList {
        let mut list = ResourceList::default();
        for (name, amount) in amounts {
            list.set(name.as_ref(), amount);
        }
        list
    }
}
