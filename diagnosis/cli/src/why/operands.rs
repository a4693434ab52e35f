//! Sorts the arguments of `why` into objects and files, and reports an object that is not found.

use crate::args::Why;
use crate::files::{InputError, STDIN, has_known_extension};
use crate::suggest::{did_you_mean, reference, similar_name, with_hint};
use std::path::{Path, PathBuf};
use tsunagu_parser::ObservedState;
use tsunagu_parser::observed::Kind;
use tsunagu_why::{ResourceType, Target};

/// The positional arguments and the label selector.
#[derive(Debug, Default)]
pub(super) struct Operands {
    pub(super) files: Vec<PathBuf>,
    pub(super) targets: Vec<Target>,
}

impl Operands {
    /// Accepts kubectl's forms `TYPE`, `TYPE/NAME` and `TYPE NAME…`, a bare name, and paths.
    ///
    /// An argument that is an existing file is treated as a file, unless it is the first name after
    /// `TYPE`. `TYPE` and `TYPE/NAME` take precedence over a directory, because a repository often
    /// has a directory such as `deploy/web`.
    pub(super) fn parse(args: &Why) -> Result<Operands, InputError> {
        let mut operands = Operands::default();
        // The types of a leading `TYPE` or `TYPE,TYPE` argument, and whether a name has followed.
        let (mut types, mut has_name) = (Vec::new(), false);
        for path in &args.targets {
            let is_file = path.as_os_str() == STDIN || (path.exists() && !path.is_dir());
            let word = path.to_str().unwrap_or_default();
            // The first name after `TYPE` is always an object. A later one is an object only if no
            // such path exists.
            let is_path_after_name = has_name && path.exists();
            if !types.is_empty() && is_name(word) && !is_path_after_name {
                has_name = true;
                let objects = types
                    .iter()
                    .map(|resource| Target::Object(*resource, word.into()));
                operands.targets.extend(objects);
            } else if is_file {
                operands.files.push(path.clone());
            } else if let Some((resource, name)) = word.split_once('/')
                && let Some(resource) = ResourceType::from_name(resource)
                && is_name(name)
            {
                operands.targets.push(Target::Object(resource, name.into()));
            } else if types.is_empty()
                && let Some(listed) = word.split(',').map(ResourceType::from_name).collect()
            {
                types = listed;
            } else if word == "all" {
                operands.targets.push(Target::All);
            } else if path.is_dir() {
                operands.files.push(path.clone());
            } else if is_name(word) {
                operands.targets.push(Target::Name(word.into()));
            } else {
                reject_unknown_type(word)?;
                operands.files.push(path.clone());
            }
        }
        if !has_name {
            operands.targets.extend(types.into_iter().map(Target::Type));
        }

        if let Some(selector) = &args.selector {
            let pods = Target::Type(ResourceType::Kind(Kind::Pod));
            if let Some(other) = operands.targets.iter().find(|target| **target != pods) {
                let message =
                    "--selector selects pods, so it cannot be combined with a name or another type";
                return Err(InputError::new(other.to_string(), message));
            }
            operands.targets = vec![Target::Labels(selector.clone())];
        }
        Ok(operands)
    }

    /// Returns a hint if the only argument is a directory whose name is also a valid object name.
    /// Otherwise returns an empty string.
    pub(super) fn directory_hint(&self) -> String {
        match &self.files[..] {
            [path]
                if self.targets.is_empty()
                    && path.is_dir()
                    && path.to_str().is_some_and(is_name) =>
            {
                let name = path.display();
                format!("{name} is a directory. For an object with this name, write TYPE/{name}.\n")
            }
            _ => String::new(),
        }
    }
}

/// Returns whether a word can be the name of an object, and does not look like that of a file.
fn is_name(word: &str) -> bool {
    let is_allowed = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '-' || c == '.';
    word.starts_with(|c: char| c.is_ascii_alphanumeric())
        && word.chars().all(is_allowed)
        && !has_known_extension(word)
}

/// Fails for an argument such as `svc/web`, which has the form of an object and is not a path.
fn reject_unknown_type(word: &str) -> Result<(), InputError> {
    match word.split_once('/') {
        Some((resource, name))
            if is_name(resource) && is_name(name) && !Path::new(resource).exists() =>
        {
            let known = ResourceType::ALL.map(|resource| resource.to_string());
            let aliases = known.iter().map(String::as_str).chain(["deploy"]);
            // Suggest nothing for a short name: `svc` resembles `pvc`, but is not a typo of it.
            let hint = similar_name(resource, aliases)
                .filter(|_| resource.len() > 3)
                .unwrap_or_else(|| format!("the types are {}", known.join(", ")));
            let message = format!(
                "no such file, and \"{resource}\" is not a type that can be diagnosed; {hint}"
            );
            Err(InputError::new(word, message))
        }
        _ => Ok(()),
    }
}

/// Returns the error for a target that matches nothing in `state`, with suggestions. `place` is
/// where it was looked for, and `namespace` is the selected namespace.
pub(super) fn not_found(
    target: &Target,
    state: &ObservedState,
    namespace: Option<&str>,
    place: &str,
) -> InputError {
    let similar = |typed, kind| similar_object(state, typed, kind, namespace.unwrap_or_default());
    let elsewhere = || namespace.map(|_| "to search all namespaces, pass -A".to_owned());

    let (message, hint) = match target {
        Target::Name(name) => (
            format!("no such file, and no object of this name in {place}"),
            similar(name, None).or_else(elsewhere),
        ),
        Target::Object(resource, name) => match resource.kind() {
            // These are diagnosed only through the objects that they own.
            Kind::CronJob | Kind::Other => (
                format!("no pods or Jobs of this {resource} in {place}"),
                elsewhere(),
            ),
            kind => {
                let is_namespaced = !matches!(kind, Kind::Node | Kind::Pv);
                let hint = similar(name, Some(kind));
                (
                    format!("not found in {place}"),
                    hint.or(elsewhere().filter(|_| is_namespaced)),
                )
            }
        },
        Target::Labels(_) => {
            let lacks_labels = state.pods.iter().any(|pod| !pod.constraints.from_manifest);
            let hint = lacks_labels.then(|| "labels are read only from YAML and JSON".to_owned());
            (
                format!("no pods match this selector in {place}"),
                hint.or_else(elsewhere),
            )
        }
        Target::Type(_) | Target::All => (format!("none found in {place}"), elsewhere()),
    };
    InputError::new(target.to_string(), with_hint(message, hint))
}

/// Suggests the objects whose name resembles `typed`. If a `kind` is given, objects of other kinds
/// are suggested only if they have exactly that name, or if there is nothing else to suggest.
fn similar_object(
    state: &ObservedState,
    typed: &str,
    kind: Option<Kind>,
    namespace: &str,
) -> Option<String> {
    let among = |wanted: Option<Kind>| {
        let candidates = state
            .objects()
            .filter(|(_, meta)| !meta.name.is_empty())
            .filter(|(kind, meta)| {
                wanted.is_none_or(|wanted| wanted == *kind) || meta.name == typed
            })
            .map(|(kind, meta)| (&*meta.name, reference(kind, meta, namespace)));
        did_you_mean(typed, candidates)
    };
    among(kind).or_else(|| among(None))
}
