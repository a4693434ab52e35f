//! Parses and validates manifests that have not been applied.

use super::manifest::read_spec;
use crate::observed::Fact;
use crate::observed::unapplied::{Controller, Discarded, FieldPath, IntOrPercent, Manifest, Spec};
use crate::syntax::document::{Document, split_concatenated};
use crate::syntax::tree::{Value, YamlNode, parse_scalar};
use crate::syntax::yaml::{
    Duplicates, Loader, SyntaxError, mention_special_space, replace_unsupported,
};
use std::fmt;
use std::ops::Range;
use std::sync::Arc;
use tsunagu_model::names::Name;
use tsunagu_model::volume::AccessMode;

const UNRENDERED: &str = "this is an unrendered template; render it first, for example with \
    `helm template` or `envsubst`";

/// The delimiters of an expression in Helm, `envsubst` and Jinja.
const TEMPLATE_DELIMITERS: [(&str, &str); 3] = [("{{", "}}"), ("${", "}"), ("{%", "%}")];

/// The reason why a file is not a valid set of manifests, and where.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ManifestError {
    /// The name of the file.
    pub file: Arc<str>,
    /// The 1-based line.
    pub line: u32,
    /// The 1-based column, in characters.
    pub column: u32,
    /// What is wrong.
    pub message: String,
}

impl fmt::Display for ManifestError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(
            f,
            "{}:{}:{}: {}",
            self.file, self.line, self.column, self.message
        )
    }
}

impl std::error::Error for ManifestError {}

/// The result of [`parse`].
#[derive(Debug, Default)]
pub struct ManifestFile {
    /// The objects. One with an invalid value in a storage field is [`Spec::Invalid`].
    pub manifests: Vec<Manifest>,
    /// A syntax error, which leaves no manifests, or else the first error of each object that has
    /// an unrendered template or another invalid value that the simulator depends on.
    pub errors: Vec<ManifestError>,
}

/// Parses a stream of YAML or JSON documents. Lists are flattened, and empty documents are skipped.
#[must_use]
pub fn parse(file: &str, text: &str) -> ManifestFile {
    let file: Arc<str> = file.into();
    // A chart can include a file with a byte order mark anywhere, and no check depends on one.
    let text = text.replace('\u{feff}', "");
    let text = replace_unsupported(&text);
    let source = Source {
        file: &file,
        text: &text,
    };
    let mut parsed = ManifestFile::default();
    let (roots, duplicates) = parse_documents(&text).unwrap_or_else(|error| {
        parsed.errors.push(source.syntax_error(error));
        Default::default()
    });
    for root in roots {
        let truncated = false;
        let document = Document::new(root, truncated, Vec::new());
        for node in document.objects() {
            // For a List without `items`, `objects` returns the List itself.
            let is_empty_list = node.text_at(&["kind"]) == Some("List");
            if node.value != Value::Null && !is_empty_list {
                match read_manifest(file.clone(), node) {
                    Ok(manifest) => parsed.manifests.push(Manifest {
                        discarded: Discarded::find(node, &FieldPath::default(), &duplicates),
                        ..manifest
                    }),
                    Err(error) => parsed.errors.push(source.field_error(error)),
                }
            }
        }
    }
    parsed
}

/// Converts and validates an object in the input of [`read`](crate::read). Returns `None` if it has
/// no kind, or has the fields that the API server adds.
pub(super) fn from_object(node: &YamlNode<'_>) -> Option<Result<Manifest, Fact<String>>> {
    let is_stored = ["uid", "resourceVersion", "creationTimestamp"]
        .into_iter()
        .any(|key| node.text_at(&["metadata", key]).is_some())
        || node.text_at(&["status", "phase"]).is_some();
    if is_stored || node.text_at(&["kind"]).is_none() {
        return None;
    }
    Some(read_manifest("".into(), node).map_err(|error| Fact::new(error.message, error.line)))
}

fn read_manifest(file: Arc<str>, node: &YamlNode<'_>) -> Result<Manifest, FieldError> {
    let mut root = node.to_static();
    // If the object has only a `generateName`, use that prefix as its name.
    if let Some(prefix) = node.text_at(&["metadata", "generateName"])
        && let Some(metadata) = root.get_mut("metadata")
    {
        metadata.insert_if_missing("name", prefix.trim_end_matches(['-', '.']));
    }
    let spec = read_spec(&root);
    let mut manifest = Manifest {
        file,
        spec,
        discarded: Vec::new(),
        root,
    };
    match validate(&manifest) {
        Err(error) if error.is_storage_mistake => {
            manifest.spec = Spec::Invalid(error.field, error.message);
        }
        result => result?,
    }
    Ok(manifest)
}

/// Parses YAML documents, or JSON values that follow each other without a `---`.
fn parse_documents(text: &str) -> Result<(Vec<YamlNode<'_>>, Duplicates), SyntaxError> {
    let mut loader = Loader::default();
    let error = match loader.parse_stream(text, 1) {
        Ok(documents) => return Ok((documents, loader.duplicates)),
        Err(error) => error,
    };
    let is_json_stream = text.trim_start().starts_with('{') && !text.contains("\n---");
    if !is_json_stream {
        return Err(error);
    }
    let mut documents = Vec::new();
    let mut line = 1;
    for value in split_concatenated(text) {
        documents.extend(loader.parse_stream(value, line)?);
        line += value.matches('\n').count() as u32;
    }
    Ok((documents, loader.duplicates))
}

/// The text of a file, in which errors are located.
struct Source<'a> {
    file: &'a Arc<str>,
    text: &'a str,
}

impl Source<'_> {
    /// Converts a syntax error. It is reported as an unrendered template only if removing the
    /// template expressions from its line resolves it, because a valid manifest can contain such
    /// expressions in strings and comments.
    fn syntax_error(&self, error: SyntaxError) -> ManifestError {
        let edited: String = (1..)
            .zip(self.text.split('\n'))
            .map(|(number, line)| {
                if number == error.line {
                    remove_expressions(line) + "\n"
                } else {
                    format!("{line}\n")
                }
            })
            .collect();
        let persists = parse_documents(&edited)
            .is_err_and(|other| other.line == error.line && other.message == error.message);
        match self.template_error(error.line) {
            Some(template_error) if !persists => template_error,
            _ => self.error(error.line, error.column, error.message),
        }
    }

    fn field_error(&self, error: FieldError) -> ManifestError {
        match self.template_error(error.line) {
            Some(template_error) if error.is_template => template_error,
            _ => self.error(
                error.line,
                None,
                mention_special_space(&error.message, self.text, error.line),
            ),
        }
    }

    /// Returns an error at the first template expression of a line, if it has one.
    fn template_error(&self, line: u32) -> Option<ManifestError> {
        let text = self.line(line);
        let column = column_at(text, find_expression(text)?.start);
        Some(self.error(line, Some(column), UNRENDERED.into()))
    }

    /// Creates an error. Without a column, it points to the end of the line's indentation.
    fn error(&self, line: u32, column: Option<u32>, message: String) -> ManifestError {
        let text = self.line(line);
        let indent = text.len() - text.trim_start().len();
        ManifestError {
            file: self.file.clone(),
            line,
            column: column.unwrap_or(column_at(text, indent)),
            message,
        }
    }

    fn line(&self, number: u32) -> &str {
        let line = self.text.lines().nth(number.saturating_sub(1) as usize);
        line.unwrap_or_default()
    }
}

/// Converts a byte offset in a line to a 1-based column in characters.
fn column_at(line: &str, offset: usize) -> u32 {
    line[..offset].chars().count() as u32 + 1
}

/// Finds the first template expression. One that is not closed extends to the end of the text.
fn find_expression(text: &str) -> Option<Range<usize>> {
    text.char_indices().find_map(|(start, _)| {
        let rest = &text[start..];
        let (_, close) = TEMPLATE_DELIMITERS
            .into_iter()
            .find(|(open, _)| rest.starts_with(open))?;
        let length = rest.find(close).map_or(rest.len(), |end| end + close.len());
        Some(start..start + length)
    })
}

fn remove_expressions(mut text: &str) -> String {
    let mut kept = String::new();
    while let Some(expression) = find_expression(text) {
        kept += &text[..expression.start];
        text = &text[expression.end..];
    }
    kept + text
}

/// Checks the fields that would otherwise be silently misread.
fn validate(manifest: &Manifest) -> Validation {
    let fields = Fields(manifest);
    let spec = FieldPath::from("spec");
    match &manifest.spec {
        Spec::NotAnObject if manifest.has(&"metadata".into()) => {
            return fields.require(&"kind".into());
        }
        Spec::NotAnObject | Spec::Custom | Spec::Invalid(..) => return Ok(()),
        // The kinds below have their own `Spec` variants, but are parsed as `OtherBuiltIn` if a
        // required field is missing. Report that field.
        Spec::OtherBuiltIn => {
            return match manifest.kind() {
                "PersistentVolumeClaim" | "PersistentVolume" | "StorageClass" | "CSIDriver" => {
                    fields.require_name(&"metadata.name".into())
                }
                "HorizontalPodAutoscaler" => fields.validate_autoscaler(),
                _ => Ok(()),
            };
        }
        Spec::Workload(controller, _) => fields.validate_workload(*controller)?,
        Spec::Claim(_) => fields.validate_claim(&spec)?,
        Spec::Volume(_) => {
            fields.validate_access_modes(&spec)?;
            fields.require(&spec.join("capacity.storage"))?;
            fields.size(&spec.join("capacity.storage"))?;
        }
        Spec::Class(_) => {
            fields.require(&"provisioner".into())?;
            fields.one_of(
                &"volumeBindingMode".into(),
                &["Immediate", "WaitForFirstConsumer"],
            )?;
        }
        Spec::Budget(_) => {
            let [min, max] = ["minAvailable", "maxUnavailable"].map(|key| spec.join(key));
            fields.int_or_percent(&min)?;
            fields.int_or_percent(&max)?;
            if manifest.has(&min) && manifest.has(&max) {
                return fields.error(&max, format!("{min} and {max} cannot both be set"));
            }
        }
        Spec::Autoscaler(_) => fields.validate_autoscaler()?,
        Spec::Namespace => {}
        Spec::Driver(_) => return Ok(()),
    }
    fields.name(&"metadata.namespace".into())?;
    fields.require_name(&"metadata.name".into())
}

/// Validates the fields of one manifest. Only `require` and `require_name` reject a missing field.
struct Fields<'m>(&'m Manifest);

/// A field that is missing or has an invalid value.
struct FieldError {
    field: FieldPath,
    line: u32,
    message: String,
    /// Whether the value contains a template expression.
    is_template: bool,
    /// Whether this is a storage field whose value is not a placeholder such as `<size>` or `SIZE`.
    is_storage_mistake: bool,
}

type Validation = Result<(), FieldError>;

impl Fields<'_> {
    fn error(&self, path: &FieldPath, message: String) -> Validation {
        let value = self.0.text(path).unwrap_or_default();
        let is_placeholder = value.contains(['$', '<', '%', '{'])
            || value.starts_with('_')
            || value.len() > 1
                && value
                    .chars()
                    .all(|c| c.is_ascii_uppercase() || "-_".contains(c));
        let is_storage = match self.0.spec {
            Spec::Claim(_) | Spec::Volume(_) | Spec::Class(_) | Spec::Budget(_) => true,
            _ => path.keys().any(|key| key.starts_with("volume")),
        };
        Err(FieldError {
            field: path.clone(),
            line: self.0.line_of(path),
            message,
            is_template: find_expression(value).is_some(),
            is_storage_mistake: is_storage && !is_placeholder,
        })
    }

    fn require(&self, path: &FieldPath) -> Validation {
        if self.0.has(path) {
            return Ok(());
        }
        self.error(path, format!("{path} is required"))
    }

    /// Checks that a field is a scalar that `is_valid` accepts. An empty string counts as missing.
    fn scalar(
        &self,
        path: &FieldPath,
        expected: &str,
        is_valid: impl Fn(&str) -> bool,
    ) -> Validation {
        match self.0.node(path).map(|node| &node.value) {
            None => Ok(()),
            Some(Value::Text(text)) if text.is_empty() || is_valid(text) => Ok(()),
            Some(_) => self.error(path, format!("{path} must be {expected}")),
        }
    }

    /// Checks that a field is a list, and returns the paths of its items.
    fn list(&self, path: FieldPath) -> Result<Vec<FieldPath>, FieldError> {
        if let Some(Value::Text(_) | Value::Map(_)) = self.0.node(&path).map(|node| &node.value) {
            self.error(&path, format!("{path} must be a list"))?;
        }
        Ok(self.0.items(path).collect())
    }

    fn name(&self, path: &FieldPath) -> Validation {
        let expected = "a name of lowercase letters, digits, '-' and '.'";
        self.scalar(path, expected, |text| Name::new(text).is_ok())
    }

    fn require_name(&self, path: &FieldPath) -> Validation {
        self.name(path)?;
        match self.0.text(path) {
            Some(_) => Ok(()),
            None => self.error(path, format!("{path} is required")),
        }
    }

    fn count(&self, path: &FieldPath) -> Validation {
        self.scalar(path, "a non-negative integer", |text| {
            parse_scalar::<u32>(text).is_some()
        })
    }

    fn int_or_percent(&self, path: &FieldPath) -> Validation {
        let expected = "a non-negative integer or a percentage";
        self.scalar(path, expected, |text| {
            parse_scalar::<IntOrPercent>(text).is_some()
        })
    }

    fn size(&self, path: &FieldPath) -> Validation {
        self.scalar(path, "a quantity such as 10Gi", |text| {
            tsunagu_model::cluster::Quantity::parse(text).is_ok()
        })
    }

    fn one_of(&self, path: &FieldPath, values: &[&str]) -> Validation {
        let expected = format!("one of {}", values.join(", "));
        self.scalar(path, &expected, |text| values.contains(&text))
    }

    fn validate_access_modes(&self, spec: &FieldPath) -> Validation {
        for mode in self.list(spec.join("accessModes"))? {
            self.one_of(&mode, &AccessMode::ALL.map(AccessMode::as_str))?;
        }
        self.one_of(&spec.join("volumeMode"), &["Filesystem", "Block"])
    }

    fn validate_claim(&self, spec: &FieldPath) -> Validation {
        self.validate_access_modes(spec)?;
        self.size(&spec.join("resources.requests.storage"))?;
        self.name(&spec.join("storageClassName"))?;
        self.name(&spec.join("volumeName"))
    }

    fn validate_autoscaler(&self) -> Validation {
        for field in ["scaleTargetRef.kind", "scaleTargetRef.name", "maxReplicas"] {
            self.require(&FieldPath::from("spec").join(field))?;
        }
        self.name(&"spec.scaleTargetRef.name".into())?;
        self.count(&"spec.minReplicas".into())?;
        self.count(&"spec.maxReplicas".into())
    }

    fn validate_workload(&self, controller: Controller) -> Validation {
        let pod = controller.template_path().join("spec");
        self.require(&pod)?;
        for volume in self.list(pod.join("volumes"))? {
            let claim = volume.join("persistentVolumeClaim");
            if self.0.has(&claim) {
                self.require_name(&claim.join("claimName"))?;
            }
        }
        self.count(&"spec.replicas".into())?;
        self.count(&"spec.ordinals.start".into())?;
        self.one_of(&"spec.strategy.type".into(), &["RollingUpdate", "Recreate"])?;
        self.int_or_percent(&"spec.strategy.rollingUpdate.maxSurge".into())?;
        self.int_or_percent(&"spec.strategy.rollingUpdate.maxUnavailable".into())?;
        for template in self.list("spec.volumeClaimTemplates".into())? {
            self.require_name(&template.join("metadata.name"))?;
            self.validate_claim(&template.join("spec"))?;
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::{Spec, UNRENDERED, parse};

    const DEPLOYMENT: &str =
        "kind: Deployment\nmetadata:\n  name: web\nspec:\n  template: {spec: {}}\n";

    fn error(last_line: &str) -> String {
        let mut parsed = parse("web.yaml", &format!("{DEPLOYMENT}{last_line}\n"));
        let error = parsed.errors.pop().expect(last_line);
        assert_eq!(error.line, 6, "{error}");
        error.message
    }

    #[test]
    fn an_integer_may_be_written_with_a_decimal_point() {
        let parsed = parse("web.yaml", &format!("{DEPLOYMENT}  replicas: 3.0\n"));
        let spec = &parsed.manifests[0].spec;
        assert!(matches!(spec, Spec::Workload(_, workload) if workload.replicas == 3));
        assert_eq!(
            error("  replicas: 1.5"),
            "spec.replicas must be a non-negative integer"
        );
    }

    #[test]
    fn template_expressions_are_reported_as_unrendered() {
        for line in [
            "  replicas: {{ .Values.replicas }}",
            "  replicas: \"{{ .Values.replicas }}\"",
            "  replicas: ${REPLICAS}",
            "  image: {{ .Values.image }}:{{ .Values.tag }}",
            r#"  image: "{{ .Values.image | default "web" }}""#,
            "  {% if paused %}",
        ] {
            assert_eq!(error(line), UNRENDERED, "{line}");
        }
    }

    #[test]
    fn an_expression_in_a_string_or_comment_is_not_blamed_for_another_error() {
        for line in [
            r#"  summary: "{{ $labels.pod }} is down" again"#,
            r#" summary: "{{ $labels.pod }} is down""#,
            "  command: echo ${HOME}: done",
            "  replicas: two # was {{ .Values.replicas }}",
        ] {
            assert_ne!(error(line), UNRENDERED, "{line}");
        }
    }
}
