//! Sets or removes a field of an unapplied manifest.

use super::manifest::read_spec;
use crate::observed::unapplied::{FieldPath, Manifest, Segment, Spec, string_literal};
use crate::syntax::tree::{Value, YamlNode};
use crate::syntax::yaml::Loader;

impl Manifest {
    /// Returns a copy that is in `namespace`, unless the object sets its own or is cluster-scoped.
    #[must_use]
    pub fn with_default_namespace(&self, namespace: &str) -> Manifest {
        let is_missing = self.is_namespaced()
            && self.namespace().is_empty()
            && !matches!(self.spec, Spec::NotAnObject);
        let updated = is_missing.then(|| {
            self.with_field(
                &"metadata.namespace".into(),
                Some(&string_literal(namespace)),
            )
        });
        updated.flatten().unwrap_or_else(|| self.clone())
    }

    /// Returns a copy in which a field is set to the YAML `value`. If `value` is `None`, the field
    /// is set to null, which is equivalent to removing it. Missing parent maps are created.
    ///
    /// Returns `None` if `value` is invalid, or the path passes through a missing list item or a
    /// scalar.
    #[must_use]
    pub fn with_field(&self, path: &FieldPath, value: Option<&str>) -> Option<Manifest> {
        let mut root = self.root.clone();
        let mut node = &mut root;
        for segment in path.segments() {
            node = child_or_insert(node, segment)?;
        }
        node.value = match value {
            Some(text) => {
                let mut documents = Loader::default().parse_stream(text, node.line).ok()?;
                documents.pop()?.to_static().value
            }
            None => Value::Null,
        };
        Some(Manifest {
            file: self.file.clone(),
            spec: match self.spec {
                Spec::Invalid(..) => self.spec.clone(),
                _ => read_spec(&root),
            },
            discarded: self.discarded.clone(),
            root,
        })
    }
}

fn child_or_insert<'n>(
    node: &'n mut YamlNode<'static>,
    segment: &Segment,
) -> Option<&'n mut YamlNode<'static>> {
    if node.value == Value::Null {
        node.value = Value::Map(Vec::new());
    }
    match (&mut node.value, segment) {
        (Value::List(items), Segment::Index(index)) => items.get_mut(*index),
        (Value::Map(entries), Segment::Key(key)) => {
            let position = entries.iter().position(|(other, _)| other == key);
            let (_, child) = match position {
                Some(position) => &mut entries[position],
                None => {
                    entries.push_mut((key.clone().into(), YamlNode::new(node.line, Value::Null)))
                }
            };
            Some(child)
        }
        _ => None,
    }
}
