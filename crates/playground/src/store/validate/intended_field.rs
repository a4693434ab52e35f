//! Finds the field that the author of an unknown field has meant. A real cluster suggests nothing.
//!
//! A wrong suggestion is worse than none. A field is suggested only if no other is as likely, and if
//! that would not replace a value that the manifest already has.

use super::decode::{UnknownField, has_type};
use crate::error::nearest;
use crate::store::schema::{Field, Type};
use serde_json::Value;

/// How many levels up and down a field can be moved, if several structs have a field of its name.
const MAX_DISTANCE: usize = 2;

/// The fields that are searched only for an unknown field inside them. Most repeat the fields of a
/// container or a PVC, and would make each of those ambiguous.
const RARE: [&str; 4] = [
    "ephemeral",
    "ephemeralContainers",
    "initContainers",
    "status",
];

/// A struct that a manifest of this kind can have.
#[derive(Clone)]
struct Place<'a> {
    /// The names of the fields that lead to it.
    path: Vec<&'static str>,
    ty: Type,
    /// Its values in the manifest. There are several below a list, and none if it is left out.
    values: Vec<&'a Value>,
}

/// Returns the name of a field in the same struct as `unknown`, or the path of a field in another.
/// `root` is the type of the manifest.
pub(super) fn intended_field(
    root: Type,
    manifest: &Value,
    unknown: &UnknownField,
) -> Option<String> {
    let ancestors = ancestors(root, manifest, &unknown.parent_path)?;
    let parent = ancestors.last()?;
    misspelled(parent, unknown)
        .map(String::from)
        .or_else(|| misplaced(&ancestors, unknown))
        .or_else(|| misnamed(parent, unknown).map(String::from))
}

impl<'a> Place<'a> {
    /// Returns the place of one of its fields. For a list, that is the item at `index`, or all items.
    fn child(&self, name: &'static str, field: &Field, index: Option<usize>) -> Place<'a> {
        let values = self.values.iter().filter_map(|value| value.get(name));
        let values = values.flat_map(|value| match (index, value) {
            (Some(index), _) => std::slice::from_ref(&value[index]),
            (None, Value::Array(items)) => items,
            (None, _) => std::slice::from_ref(value),
        });
        Place {
            path: [&self.path[..], &[name]].concat(),
            ty: field.ty.item(),
            values: values.collect(),
        }
    }

    /// Returns whether a field could take a value, without losing a scalar that it already has.
    fn accepts(&self, name: &str, field: &Field, value: &Value) -> bool {
        let is_free = |parent: &&Value| {
            matches!(
                parent[name],
                Value::Null | Value::Array(_) | Value::Object(_)
            )
        };
        (self.values.is_empty() || self.values.iter().any(is_free))
            && has_type(value, field.ty)
            && is_allowed(field, value)
    }

    /// Returns the fields that the manifest does not set here.
    fn unset_fields(&self) -> impl Iterator<Item = (&'static str, &'static Field)> {
        let is_unset = |name: &str| self.values.iter().all(|value| value[name].is_null());
        self.ty.fields().filter(move |(name, _)| is_unset(name))
    }
}

/// Returns false for a string that is not among the values of an enumeration.
fn is_allowed(field: &Field, value: &Value) -> bool {
    let is_listed = |text| field.values.contains(&text);
    field.values.is_empty() || value.as_str().is_none_or(is_listed)
}

/// Returns the structs from the root down to the one at a path such as `spec.volumes[0].secret`.
fn ancestors<'a>(root: Type, manifest: &'a Value, path: &str) -> Option<Vec<Place<'a>>> {
    let mut places = vec![Place {
        path: Vec::new(),
        ty: root,
        values: vec![manifest],
    }];
    for step in path.split('.').filter(|step| !step.is_empty()) {
        let (name, index) = step
            .trim_end_matches(']')
            .split_once('[')
            .unwrap_or((step, ""));
        let parent = places.last()?;
        let (name, field) = parent.ty.fields().find(|(known, _)| *known == name)?;
        places.push(parent.child(name, field, index.parse().ok()));
    }
    Some(places)
}

/// Recognizes a typo, as in `acessModes`.
fn misspelled(parent: &Place<'_>, unknown: &UnknownField) -> Option<&'static str> {
    let word = unknown.name.to_ascii_lowercase();
    // With another first letter, a short name is another word: `efs` is no typo of `nfs`.
    let names = parent
        .unset_fields()
        .filter_map(|(name, field)| is_allowed(field, &unknown.value).then_some(name));
    nearest(
        &word,
        names.filter(|name| word.len() > 4 || word.get(..1) == name.get(..1)),
    )
}

/// Recognizes a field that is indented wrongly or is in the wrong struct, and returns the path at
/// which it belongs.
fn misplaced(ancestors: &[Place<'_>], unknown: &UnknownField) -> Option<String> {
    let name = unknown.name.as_str();
    let owners = owners(ancestors, name);
    let origin = &ancestors.last()?.path;
    // The command of a probe or a hook is not that of its container.
    let is_in_handler = |place: &Place<'_>| matches!(place.ty.0, "Probe" | "Lifecycle");
    if matches!(name, "command" | "args") && ancestors.iter().any(is_in_handler) {
        let has_exec = name == "command" && ancestors.last()?.ty.field("exec").is_some();
        return has_exec.then(|| origin.join(".") + ".exec.command");
    }
    // A field that a struct just below has is not meant for one further out.
    let is_below = |owner: &Place<'_>| owner.path.starts_with(origin);
    let stays_inside = owners
        .iter()
        .any(|owner| is_below(owner) && owner.path.len() == origin.len() + 1);
    let owners_in_reach = owners.iter().filter(|it| is_below(it) || !stays_inside);
    let candidates = owners_in_reach.filter_map(|owner| {
        let shared = origin
            .iter()
            .zip(&owner.path)
            .take_while(|(a, b)| a == b)
            .count();
        let distance = origin.len() + owner.path.len() - 2 * shared;
        // A name that only one struct has is recognized anywhere, unless it is as general as the
        // names in `metadata`.
        let is_near =
            distance <= MAX_DISTANCE || (owners.len() == 1 && !owner.path.contains(&"metadata"));
        // A struct that the manifest lacks is a guess, which needs a specific name to support it.
        let is_absent = owner.values.is_empty();
        let is_related = shared == origin.len() || origin.last() == owner.path.last();
        let is_plausible = !is_absent
            || matches!(owner.path[shared..], ["spec" | "metadata"])
            || (is_related && name.contains(char::is_uppercase));
        let fits = owner.accepts(name, owner.ty.field(name)?, &unknown.value);
        (is_near && is_plausible && fits).then_some(((is_absent, distance), owner))
    });
    let owner = only_best(candidates.collect())?;
    Some([&owner.path[..], &[name]].concat().join("."))
}

/// Returns every struct of the kind that has a field with this name. Of a list among the
/// `ancestors`, only the item with the unknown field counts.
fn owners<'a>(ancestors: &[Place<'a>], name: &str) -> Vec<Place<'a>> {
    // An init container among the ancestors also stands for the other containers.
    let is_covered = |place: &Place<'_>| {
        let ancestor = ancestors.get(place.path.len());
        ancestor
            .is_some_and(|it| it.path == place.path || [it.ty.0, place.ty.0] == ["Container"; 2])
    };
    let (mut pending, mut owners) = (ancestors.to_vec(), Vec::new());
    while let Some(place) = pending.pop() {
        let structs = place.ty.fields().filter(|(name, field)| {
            !RARE.contains(name) && field.ty.item().fields().next().is_some()
        });
        let children = structs.map(|(name, field)| place.child(name, field, None));
        pending.extend(children.filter(|child| !is_covered(child)));
        if place.ty.field(name).is_some() {
            owners.push(place);
        }
    }
    owners
}

/// Recognizes a name that lacks a word or has one too many, as `name` for `secretName`, or
/// `configMapName` for `name`.
fn misnamed(parent: &Place<'_>, unknown: &UnknownField) -> Option<&'static str> {
    let word = unknown.name.as_str();
    let own_name = parent.path.last().copied().unwrap_or_default();
    let candidates = parent.unset_fields().filter(|(name, field)| {
        // A single word, such as `name`, is a part of too many unrelated fields.
        let is_likely = word.contains(char::is_uppercase) || field.is_required;
        let is_shortened = match qualifier(name, word) {
            Some(qualifier) => is_likely || [own_name, "match"].contains(&qualifier),
            None => is_likely && name.strip_suffix("Name") == Some(word),
        };
        // The extra word must say what the struct is: the `name` of a mount is no `claimName`.
        let is_own = |extra: &str| own_name.to_lowercase().contains(&extra.to_lowercase());
        let is_lengthened =
            *name == "name" && qualifier(word, name).is_some_and(is_own) && own_name != "metadata";
        (is_shortened || is_lengthened) && parent.accepts(name, field, &unknown.value)
    });
    only_best(
        candidates
            .map(|(name, field)| (!field.is_required, name))
            .collect(),
    )
}

/// Returns the words that a name in camel case has before `ending`, as `secret` in `secretName`.
fn qualifier<'n>(name: &'n str, ending: &str) -> Option<&'n str> {
    let (qualifier, rest) = name.split_at_checked(name.len().checked_sub(ending.len())?)?;
    let is_match = rest.starts_with(char::is_uppercase) && rest.eq_ignore_ascii_case(ending);
    is_match.then_some(qualifier)
}

/// Returns the candidate with the lowest rank, unless another has the same rank.
fn only_best<R: Ord + Copy, T: Copy>(mut candidates: Vec<(R, T)>) -> Option<T> {
    candidates.sort_by_key(|(rank, _)| *rank);
    match candidates[..] {
        [(first, _), (second, _), ..] if first == second => None,
        [(_, best), ..] => Some(best),
        [] => None,
    }
}

#[cfg(test)]
mod tests {
    use super::intended_field;
    use crate::error::Error;
    use crate::store::Kind;
    use crate::store::validate::decode::decode;
    use crate::yaml::built_in;
    use serde_json::Value;

    #[test]
    fn the_suggestion_is_the_right_field_or_none() {
        let cases: Vec<(String, Value, Option<String>)> =
            built_in(include_str!("intended_fields.yaml"));
        let mut mistakes = Vec::new();
        for (kind, mut manifest, expected) in cases {
            let kind = Kind::new(&kind).expect("it is simulated");
            manifest["metadata"]["name"] = "a".into();
            let locate = |_: &str, reason: &str| Error::client(reason);
            let unknown = decode(&kind.key("", "a"), &mut manifest.clone(), &locate);
            let actual = intended_field(kind.schema(), &manifest, &unknown.expect("it decodes")[0]);
            if actual != expected {
                mistakes.push(format!("{manifest}: {actual:?} is not {expected:?}"));
            }
        }
        assert!(mistakes.is_empty(), "{mistakes:#?}");
    }
}
