//! A collection of observed objects of one kind.

use super::meta::{Meta, Object};
use std::collections::{BTreeMap, HashMap};
use std::fmt;
use std::sync::OnceLock;

/// The objects of one kind, indexed by name.
///
/// kubectl output often omits the namespace. An unknown namespace is represented by the empty
/// string and matches any namespace, both in a stored object and in a lookup.
#[derive(Clone)]
pub struct Table<T> {
    objects: Vec<T>,
    by_name: HashMap<String, SameName>,
    /// The indices of the objects, by namespace. [`Table::objects_mut`] discards them.
    by_namespace: OnceLock<HashMap<String, Vec<usize>>>,
}

/// The indices of the objects that share a name. Only the first can have an unknown namespace: such
/// an object matches every lookup of the name, so no other is inserted after it.
#[derive(Clone)]
struct SameName {
    first: usize,
    /// The others, by namespace.
    others: BTreeMap<String, usize>,
}

impl<T: fmt::Debug> fmt::Debug for Table<T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_list().entries(&self.objects).finish()
    }
}

impl<T> Default for Table<T> {
    fn default() -> Table<T> {
        Table {
            objects: Vec::new(),
            by_name: HashMap::new(),
            by_namespace: OnceLock::new(),
        }
    }
}

impl<T> Table<T> {
    /// Returns the objects for a change, which may give one its namespace.
    fn objects_mut(&mut self) -> &mut Vec<T> {
        self.by_namespace.take();
        &mut self.objects
    }
}

impl<T> std::ops::Index<usize> for Table<T> {
    type Output = T;

    fn index(&self, index: usize) -> &T {
        &self.objects[index]
    }
}

impl<T> std::ops::IndexMut<usize> for Table<T> {
    fn index_mut(&mut self, index: usize) -> &mut T {
        &mut self.objects_mut()[index]
    }
}

impl<T: Object> Table<T> {
    /// Iterates mutably, in input order. Names and known namespaces must not be changed.
    pub fn iter_mut(&mut self) -> std::slice::IterMut<'_, T> {
        self.objects_mut().iter_mut()
    }

    /// Returns the index of the first object with this name.
    pub fn position(&self, name: &str) -> Option<u32> {
        self.find("", name).map(|index| index as u32)
    }

    /// Iterates over the objects in input order.
    pub fn iter(&self) -> std::slice::Iter<'_, T> {
        self.objects.iter()
    }

    /// The objects whose namespace is exactly `namespace`.
    pub fn in_namespace(&self, namespace: &str) -> impl Iterator<Item = &T> {
        let by_namespace = self.by_namespace.get_or_init(|| {
            let mut indices = HashMap::<_, Vec<_>>::new();
            for (index, object) in self.iter().enumerate() {
                let namespace = object.meta().namespace.clone();
                indices.entry(namespace).or_default().push(index);
            }
            indices
        });
        let indices = by_namespace.get(namespace).into_iter().flatten();
        indices.map(|index| &self[*index])
    }

    /// Returns whether the table is empty.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.objects.is_empty()
    }

    /// Returns the object with this name. An unknown namespace matches any namespace.
    pub fn get(&self, namespace: &str, name: &str) -> Option<&T> {
        self.find(namespace, name).map(|index| &self.objects[index])
    }

    /// Returns the object with the namespace and name of `other`.
    pub fn counterpart(&self, other: &T) -> Option<&T> {
        self.get(&other.meta().namespace, &other.meta().name)
    }

    /// Returns the object at a position in input order.
    pub fn at(&self, index: usize) -> Option<&T> {
        self.objects.get(index)
    }

    /// Returns the object with this name for modification.
    pub fn get_mut(&mut self, namespace: &str, name: &str) -> Option<&mut T> {
        self.find(namespace, name).map(|index| &mut self[index])
    }

    /// Returns the index of an object, preferring an exact match of the namespace.
    fn find(&self, namespace: &str, name: &str) -> Option<usize> {
        let SameName { first, others } = self.by_name.get(name)?;
        let exact = others.get(namespace).copied();
        exact.or_else(|| Some(*first).filter(|first| self[*first].meta().may_be_in(namespace)))
    }

    /// Adds an object, or replaces the one with a matching namespace and name. Returns its index.
    pub fn insert(&mut self, object: T) -> u32 {
        let index = self.find_or_insert(&object.meta().namespace, &object.meta().name, 0);
        self[index] = object;
        index as u32
    }

    /// Removes the objects for which `keep` returns `false`. Positions may change.
    pub fn retain(&mut self, keep: impl Fn(&Meta) -> bool) {
        if self.objects.iter().all(|object| keep(object.meta())) {
            return;
        }
        for object in std::mem::take(self).objects {
            if keep(object.meta()) {
                self.insert(object);
            }
        }
    }

    /// Returns the object that was added last.
    pub(crate) fn into_last(mut self) -> Option<T> {
        self.objects.pop()
    }

    fn find_or_insert(&mut self, namespace: &str, name: &str, line: u32) -> usize {
        if let Some(index) = self.find(namespace, name) {
            return index;
        }
        let mut object = T::default();
        *object.meta_mut() = Meta {
            namespace: namespace.into(),
            name: name.into(),
            line,
            ..Meta::default()
        };
        let index = self.objects.len();
        self.objects_mut().push(object);
        if let Some(same_name) = self.by_name.get_mut(name) {
            same_name.others.insert(namespace.into(), index);
        } else {
            let same_name = SameName {
                first: index,
                others: BTreeMap::new(),
            };
            self.by_name.insert(name.into(), same_name);
        }
        index
    }

    /// Returns the object with this name, inserting it if necessary. `line` is the input line to
    /// record for a new object. If the object's namespace was unknown, it is set to `namespace`.
    pub fn entry(&mut self, namespace: &str, name: &str, line: u32) -> &mut T {
        let index = self.find_or_insert(namespace, name, line);
        let object = &mut self[index];
        if object.meta().namespace.is_empty() {
            object.meta_mut().namespace = namespace.into();
        }
        object
    }

    /// Computes the ages of the creation and deletion timestamps.
    pub(crate) fn resolve_ages(&mut self, now: Option<i64>, uncertainty: Option<u64>) {
        for object in self.iter_mut() {
            let meta = object.meta_mut();
            meta.creation_timestamp.resolve_age(now, uncertainty);
            if let Some(deleted) = &mut meta.deletion_requested_at {
                deleted.value.resolve_age(now, uncertainty);
            }
        }
    }
}
