//! Draws a change to a manifest from the schema.

use fastrand::Rng;
use serde_json::{Value, json};
use tsunagu_playground::schema::{Field, Shape, Type};

const STRINGS: &str = "data|data|web|web|other|app|http|a.b|example.com/x|/mnt/x|sub/dir|../up|Upper|two words|-x||7|None|Exists|In|Always|Delete|192.0.2.1";
const NUMBERS: [i32; 11] = [-1, 0, 0, 1, 1, 2, 3, 80, 420, 644, 70_000];

/// A field that is added, removed or changed.
pub(super) struct Mutation {
    /// The manifest after the change.
    pub(super) manifest: Value,
    pub(super) json_patch: Value,
    original: Value,
    place: Place,
}

/// A position in a manifest, which may have no value yet.
#[derive(Clone)]
struct Place {
    /// Each key or index, with the field that it is or that it is in.
    steps: Vec<(String, &'static Field)>,
    ty: Type,
}

fn pointer(steps: &[(String, &Field)]) -> String {
    steps
        .iter()
        .map(|it| format!("/{}", it.0.replace('/', "~1")))
        .collect()
}

impl Place {
    /// Adds the positions below it that have a value, and some that have none.
    fn collect(&self, rng: &mut Rng, value: &Value, places: &mut Vec<Place>) {
        let item = |key: String, ty| Some((key, self.steps.last()?.1, ty));
        let children: Vec<_> = match (self.ty.shape(), value) {
            (Shape::List(ty), Value::Array(items)) => (0..=items.len())
                .filter_map(|it| item(it.to_string(), ty))
                .collect(),
            (Shape::Map(ty), Value::Object(entries)) => {
                (entries.keys().cloned().chain([word(rng, STRINGS).into()]))
                    .filter_map(|it| item(it, ty))
                    .collect()
            }
            (Shape::Struct(_), Value::Object(present)) => fields(self.ty)
                .filter(|it| present.contains_key(it.0) || rng.u8(..3) == 0)
                .map(|(name, field)| (name.into(), field, field.ty))
                .collect(),
            _ => return,
        };
        for (key, field, ty) in children {
            let child = key
                .parse()
                .map_or(&value[&key], |index: usize| &value[index]);
            let place = Place {
                steps: [&self.steps[..], &[(key, field)]].concat(),
                ty,
            };
            place.collect(rng, child, places);
            places.push(place);
        }
    }
}

/// Returns the fields of a struct that the author of a manifest sets.
fn fields(ty: Type) -> impl Iterator<Item = (&'static str, &'static Field)> {
    ty.fields().filter(move |(name, _)| match ty.0 {
        "ObjectMeta" => ["annotations", "finalizers", "labels", "name"].contains(name),
        _ => *name != "status",
    })
}

fn word(rng: &mut Rng, words: &'static str) -> &'static str {
    rng.choice(Vec::from_iter(words.split('|')))
        .unwrap_or_default()
}

/// Draws a value for a field or for one of its items. A few have another type or an unknown field.
fn value(rng: &mut Rng, ty: Type, field: &Field) -> Value {
    match (ty.shape(), ty.0) {
        _ if rng.u8(..20) == 0 => {
            json!([null, true, 1.5, "text", [], {}, {"unknown": 1}])[rng.usize(..7)].take()
        }
        (Shape::Struct(_), _) => {
            let odds = fields(ty).count().max(2);
            let chosen =
                Vec::from_iter(fields(ty).filter(|it| it.1.is_required || rng.usize(..odds) == 0));
            chosen
                .into_iter()
                .map(|(name, it)| (name, value(rng, it.ty, it)))
                .collect()
        }
        (Shape::List(ty), _) => (0..rng.u8(..3)).map(|_| value(rng, ty, field)).collect(),
        (Shape::Map(ty), name) => {
            let keys = if name == "{}Quantity" {
                "cpu|memory|storage|example.com/gpu"
            } else {
                STRINGS
            };
            (0..rng.u8(..3))
                .map(|_| (word(rng, keys), value(rng, ty, field)))
                .collect()
        }
        _ if !field.values.is_empty() && rng.u8(..5) > 0 => json!(rng.choice(&field.values)),
        (_, "boolean") => rng.bool().into(),
        (_, "IntOrString") if rng.bool() => word(rng, "0%|50%|150%|http|8").into(),
        // An int32 never overflows: the playground rejects that, but a strategic patch wraps it.
        (_, "int64") if rng.u8(..10) == 0 => json!(1_i64 << 32),
        (_, "int32" | "int64" | "IntOrString") => rng.choice(NUMBERS).into(),
        (_, "Quantity") => word(rng, "0|-1|1|0.5|100m|64Mi|1024Mi|1.5Gi|2G|1e3|1GB").into(),
        (_, "byte") => word(rng, "aGk=|aGk=\n|aGk||plain text").into(),
        _ => word(rng, STRINGS).into(),
    }
}

impl Mutation {
    /// Draws one change, which keeps the name of the object unless it `may_rename` it.
    pub(super) fn draw(rng: &mut Rng, original: &Value, may_rename: bool) -> Mutation {
        let ty = Type::named(original["kind"].as_str().unwrap_or_default()).expect("a kind");
        let mut places = Vec::new();
        Place {
            steps: Vec::new(),
            ty,
        }
        .collect(rng, original, &mut places);
        places.retain(|it| match &*pointer(&it.steps) {
            "/apiVersion" | "/kind" | "/metadata" => false,
            "/metadata/name" => may_rename,
            _ => true,
        });
        let Some(place) = rng.choice(places) else {
            return Mutation::draw(rng, original, may_rename);
        };
        let path = pointer(&place.steps);
        let op = match original.pointer(&path) {
            None => "add",
            Some(_) => word(rng, "remove|replace|replace"),
        };
        let value = place.steps.last().map(|it| value(rng, place.ty, it.1));
        let (json_patch, mut manifest) = (
            json!([{"op": op, "path": path, "value": value}]),
            original.clone(),
        );
        let steps: json_patch::Patch = serde_json::from_value(json_patch.clone()).expect("a patch");
        json_patch::patch(&mut manifest, &steps).expect("the parent exists");
        Mutation {
            manifest,
            json_patch,
            original: original.clone(),
            place,
        }
    }

    /// Returns a patch with only the changed field, and what is needed to get there.
    pub(super) fn merge_patch(&self, is_strategic: bool) -> Value {
        let steps = &self.place.steps;
        let at = |root: &Value, depth| json!(root.pointer(&pointer(&steps[..depth])));
        let is_removal = self.json_patch[0]["op"] == "remove";
        let mut patch = json!((!is_removal).then(|| at(&self.manifest, steps.len())));
        for (depth, (name, field)) in steps.iter().enumerate().rev() {
            let parent = at(&self.manifest, depth);
            patch = match field.merge_key.filter(|it| is_strategic && !it.is_empty()) {
                _ if !parent.is_array() => json!({name: patch}),
                None => parent,
                Some(key) => {
                    let mut item = json!({key: at(&self.original, depth + 1)[key]});
                    match patch {
                        Value::Object(fields) => {
                            fields.into_iter().for_each(|(name, it)| item[name] = it)
                        }
                        _ => item["$patch"] = "delete".into(),
                    }
                    json!([item])
                }
            };
        }
        patch
    }
}
