//! Finds the storage fields that the Kubernetes schema does not have.

use super::{Mistake, misspelling_of};
use crate::explain::describe;
use crate::report::{Certainty, CheckRule};
use std::collections::{BTreeMap, HashMap};
use std::sync::LazyLock;
use tsunagu_i18n::{Text, localized};
use tsunagu_parser::unapplied::{FieldPath, Manifest, Shape, Spec};

/// The type of each field of each type. A list is written as `[Type]`. The name is empty for a
/// scalar, and for a mapping with arbitrary keys.
static SCHEMA: LazyLock<HashMap<&str, Fields>> = LazyLock::new(|| {
    let rows = include_str!("schema.txt").lines();
    let types = rows.filter(|row| !row.starts_with('#')).filter_map(|row| {
        let (name, fields) = row.split_once(": ")?;
        let fields = fields
            .split(' ')
            .map(|field| field.split_once('=').unwrap_or((field, "")));
        Some((name, fields.collect()))
    });
    types.collect()
});

/// The name of each field's type, by the name of the field.
type Fields = BTreeMap<&'static str, &'static str>;

/// The fields of a workload at and below which everything concerns storage.
const STORAGE_FIELDS: [&str; 10] = [
    "claimName",
    "fsGroup",
    "mountPath",
    "persistentVolumeClaim",
    "persistentVolumeClaimRetentionPolicy",
    "subPath",
    "volumeClaimTemplates",
    "volumeDevices",
    "volumeMounts",
    "volumes",
];

/// Returns the storage fields of an object that are unknown, in the wrong place, of the wrong
/// type, invalid or replaced by a duplicate key.
pub(super) fn invalid_fields(manifest: &Manifest) -> Vec<Mistake<'_>> {
    let mut walk = Walk {
        manifest,
        mistakes: Vec::new(),
    };
    if !matches!(manifest.spec, Spec::Custom) {
        let is_storage = is_storage_kind(manifest.kind());
        walk.visit(&FieldPath::default(), manifest.kind(), is_storage);
    }
    walk.mistakes.extend(duplicate_key(manifest));
    // A required field is usually missing because of one of the mistakes above.
    if let Spec::Invalid(field, reason) = &manifest.spec
        && walk.mistakes.is_empty()
    {
        let label = localized!("{reason}", "{reason}");
        walk.mistakes.push(rejected(manifest, field.clone(), label));
    }
    walk.mistakes
}

fn is_storage_kind(kind: &str) -> bool {
    kind.starts_with("PersistentVolume") || kind == "StorageClass"
}

/// Returns the first duplicate key that discards a storage object or field. Other duplicates, such
/// as labels, are common in charts that work.
fn duplicate_key(manifest: &Manifest) -> Option<Mistake<'_>> {
    let (all, kind) = (&manifest.discarded, FieldPath::from("kind"));
    let earlier_object = all.iter().find(|value| value.field == kind);
    let mut kinds = all.iter().filter_map(|value| value.leaves.get(&kind));
    let is_storage = match earlier_object {
        Some(_) => kinds.any(|kind| is_storage_kind(kind)),
        None if matches!(manifest.spec, Spec::Custom) => return None,
        None => is_storage_kind(manifest.kind()),
    };
    let concerns_storage = |field: &FieldPath| {
        let has_key = |keys: &[&str]| field.keys().any(|key| keys.contains(&key));
        (is_storage || has_key(&STORAGE_FIELDS)) && !has_key(&["labels", "annotations"])
    };
    let lost = all.iter().find(|value| {
        let kept = manifest.leaves(&value.field);
        let mut leaves = value.leaves.iter();
        leaves.any(|(field, text)| concerns_storage(field) && kept.get(field) != Some(text))
    })?;
    let field = &earlier_object.unwrap_or(lost).field;
    let (object, key) = (describe(manifest), field.keys().last()?);
    let (message, note) = match earlier_object {
        Some(_) => (
            localized!(
                "{object} の前に区切りの --- がないため、その前のオブジェクトは作成されません",
                "The object before {object} is never created, because no --- separator follows it"
            ),
            localized!(
                "オブジェクトの間に --- の行を追加してください。",
                "Add a line with --- between the objects."
            ),
        ),
        None => (
            localized!(
                "{object} のキー {key} が重複しているため、最初の値は効果がありません",
                "{object} has the key {key} twice, so its first value has no effect"
            ),
            localized!(
                "2 つの値を 1 つのキーにまとめてください。",
                "Merge the two values under one key."
            ),
        ),
    };
    let label = localized!(
        "重複したキーが、前の {key} を置き換えます",
        "this duplicate key replaces an earlier {key}"
    );
    Some(Mistake {
        certainty: Certainty::WillFail,
        note: Some(note),
        ..Mistake::new(
            CheckRule::InvalidField,
            manifest,
            field.clone(),
            message,
            label,
        )
    })
}

/// Creates the mistake for a field because of which the API server rejects an object.
pub(super) fn rejected(manifest: &Manifest, field: FieldPath, label: Text) -> Mistake<'_> {
    let object = describe(manifest);
    // The volumes of a StatefulSet may be validated only when its pods are created.
    let (ja, en) = match manifest.kind() {
        "StatefulSet" => (" またはその Pod ", " or its pods"),
        _ => (" ", ""),
    };
    let message = localized!(
        "API サーバーは {object}{ja}を拒否します",
        "The API server will reject {object}{en}"
    );
    Mistake {
        certainty: Certainty::WillFail,
        ..Mistake::new(CheckRule::InvalidField, manifest, field, message, label)
    }
}

struct Walk<'m> {
    manifest: &'m Manifest,
    mistakes: Vec<Mistake<'m>>,
}

impl Walk<'_> {
    /// Compares the value at `path` with a type. Mistakes outside of storage fields are ignored.
    fn visit(&mut self, path: &FieldPath, type_name: &str, is_storage: bool) {
        let manifest = self.manifest;
        let item_type = type_name
            .strip_prefix('[')
            .map(|name| name.trim_end_matches(']'));
        let expected = match (manifest.shape(path), item_type, SCHEMA.get(type_name)) {
            (Some(Shape::List), Some(item_type), _) => {
                for item in manifest.items(path.clone()) {
                    self.visit(&item, item_type, is_storage);
                }
                return;
            }
            (Some(Shape::Map), _, Some(fields)) => {
                return self.visit_fields(path, fields, is_storage);
            }
            (Some(_), Some(_), _) => localized!("リストである必要があります", "must be a list"),
            (Some(_), _, Some(_)) => {
                localized!("マッピングである必要があります", "must be a mapping")
            }
            _ => return,
        };
        if is_storage {
            self.mistakes
                .push(rejected(manifest, path.clone(), expected));
        }
    }

    fn visit_fields(&mut self, path: &FieldPath, fields: &Fields, is_storage: bool) {
        // SOPS removes its own key when it decrypts a file.
        for key in self.manifest.keys(path).filter(|key| *key != "sops") {
            let field = path.clone().key(key);
            if let Some(type_name) = fields.get(key) {
                let is_storage = is_storage || STORAGE_FIELDS.contains(&key);
                self.visit(&field, type_name, is_storage);
            } else if self.manifest.has(&field)
                && (is_storage || misspelling_of(key, STORAGE_FIELDS.into_iter()).is_some())
            {
                self.add_unknown_field(path, key, fields);
            }
        }
    }

    fn add_unknown_field(&mut self, parent: &FieldPath, key: &str, siblings: &Fields) {
        let (manifest, object) = (self.manifest, describe(self.manifest));
        let spelling = misspelling_of(key, siblings.keys().copied());
        let place = self.place_of(key, parent);
        if let Some((_, type_name)) = place.as_ref().filter(|_| STORAGE_FIELDS.contains(&key)) {
            self.visit(&parent.clone().key(key), type_name, true);
        }
        let (message, label) = match (spelling, place) {
            (None, Some((place, _))) => (
                localized!(
                    "{object} の {key} は階層が誤っているため、効果がありません",
                    "{key} is at the wrong level in {object}, so it has no effect"
                ),
                localized!(
                    "{key} は {place} の下に書きます",
                    "{key} belongs under {place}"
                ),
            ),
            (spelling, _) => (
                localized!(
                    "{object} の {key} は不明なフィールドのため、効果がありません",
                    "{object} has the unknown field {key}, which has no effect"
                ),
                match spelling {
                    Some(valid) => {
                        localized!("{valid} の誤りではありませんか", "did you mean {valid}?")
                    }
                    None => localized!("ここでは使えないフィールドです", "not a field here"),
                },
            ),
        };
        self.mistakes.push(Mistake {
            certainty: Certainty::WillFail,
            note: Some(localized!(
                "kubectl apply はこのオブジェクトを拒否します。厳密な検証をしないツールは、このフィールドを捨てて適用します。",
                "kubectl apply rejects the object. A tool without strict validation applies it without this field."
            )),
            ..Mistake::new(CheckRule::InvalidField, manifest, parent.clone().key(key), message, label)
        });
    }

    /// Returns the parent under which `key` is valid that is closest to `parent`, such as
    /// `spec.containers[]`, and the type that it has there. For a generic key such as `path`, the
    /// manifest must have that parent.
    fn place_of(&self, key: &str, parent: &FieldPath) -> Option<(String, &'static str)> {
        let here = Vec::from_iter(parent.keys());
        let mut places = Vec::new();
        let mut stack = vec![(Vec::new(), self.manifest.kind())];
        while let Some((place, type_name)) = stack.pop() {
            for (name, child) in SCHEMA
                .get(type_name.trim_matches(['[', ']']))
                .into_iter()
                .flatten()
            {
                if *name == key {
                    places.push((place.clone(), *child));
                }
                stack.push((
                    [&place[..], &[(*name, child.starts_with('['))]].concat(),
                    child,
                ));
            }
        }
        let leaves = self.manifest.leaves(&FieldPath::default());
        let siblings = self
            .manifest
            .keys(parent)
            .map(|key| parent.clone().key(key));
        let written = Vec::from_iter(leaves.into_keys().chain(siblings));
        let ranked = places.into_iter().map(|(place, type_name)| {
            let common = place
                .iter()
                .zip(&here)
                .take_while(|((a, _), b)| a == *b)
                .count();
            let is_missing = place.last().is_some_and(|(name, _)| {
                !written
                    .iter()
                    .flat_map(FieldPath::keys)
                    .any(|key| key == *name)
            });
            (
                place.len() + here.len() - 2 * common,
                is_missing,
                place,
                type_name,
            )
        });
        let (.., place, type_name) = ranked
            .filter(|(_, is_missing, ..)| !is_missing || STORAGE_FIELDS.contains(&key))
            .min()?;
        let names = place
            .iter()
            .map(|(name, is_list)| format!("{name}{}", if *is_list { "[]" } else { "" }));
        let path = names.reduce(|parent, name| format!("{parent}.{name}"));
        Some((path.unwrap_or(self.manifest.kind().into()), type_name))
    }
}
