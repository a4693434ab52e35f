//! Maps the lines of rendered manifests back to their source files.

use super::application::{Application, Origin, STDIN_NAME, display};
use super::chart::{CHART_FILE, SOURCE_COMMENT};
use super::repository::read;
use std::borrow::Cow;
use std::collections::HashMap;
use std::path::{Path, PathBuf};
use tsunagu_parser::unapplied::{self, Manifest};

/// The text of each input, by the file name in its manifests.
pub(super) struct SourceMap<'a> {
    texts: HashMap<&'a str, (&'a Application, &'a str)>,
    /// The inputs of kustomizations that have been parsed so far.
    parsed: HashMap<&'a Path, Vec<Manifest>>,
}

impl<'a> SourceMap<'a> {
    pub(super) fn new(applications: impl Iterator<Item = &'a Application>) -> SourceMap<'a> {
        let texts = applications.flat_map(|application| {
            application
                .texts
                .iter()
                .map(move |(file, text)| (file.as_str(), (application, text.as_str())))
        });
        SourceMap {
            texts: texts.collect(),
            parsed: HashMap::new(),
        }
    }

    /// Returns a 1-based line of an input or a source file.
    pub(super) fn line(&self, file: &str, number: u32) -> Option<String> {
        let text = match self.texts.get(file) {
            Some((_, text)) => Cow::from(*text),
            None => read(Path::new(file)).ok()?.into(),
        };
        Some(text.lines().nth((number as usize).checked_sub(1)?)?.into())
    }

    /// Returns the chart template that a line of `helm template` output was rendered from.
    pub(super) fn helm_template(&self, file: &str, line: u32) -> Option<String> {
        template_at(self.texts.get(file)?.1, line)
    }

    /// Returns whether a line was rendered from a template for this check, rather than committed.
    pub(super) fn is_from_template(&self, file: &str, line: u32) -> bool {
        let is_chart =
            |(application, _): &(&Application, _)| matches!(application.origin, Origin::Chart(_));
        self.texts.get(file).is_some_and(is_chart)
            || file == STDIN_NAME && self.helm_template(file, line).is_some()
    }

    /// Returns the source of a rendered line, with line 0 if only the file is known.
    pub(super) fn source(&mut self, file: &str, line: u32) -> Option<(String, u32)> {
        let (application, _) = *self.texts.get(file)?;
        match &application.origin {
            Origin::Files => None,
            Origin::Chart(chart) => self
                .in_chart(chart, file, line)
                .or(Some((display(&chart.join(CHART_FILE)), 0))),
            Origin::Kustomization(own, inputs) => self
                .in_kustomization(application, inputs, line)
                .or(Some((display(own), 0))),
        }
    }

    /// Finds the template and, if there is only one, the line that can produce a rendered one.
    fn in_chart(&self, chart: &Path, file: &str, line: u32) -> Option<(String, u32)> {
        let path = chart.join(self.helm_template(file, line)?.split_once('/')?.1);
        let (template, rendered) = (read(&path).ok()?, self.line(file, line)?);
        let key = rendered.split_inclusive(':').next()?;
        let could_render =
            |text: &str| text == rendered || text.starts_with(key) && text.contains("{{");
        let mut matches = (1..)
            .zip(template.lines())
            .filter(|(_, text)| could_render(text));
        let found = matches.next().filter(|_| matches.next().is_none());
        Some((display(&path), found.map_or(0, |(number, _)| number)))
    }

    /// Finds the resource or patch that gives a field its value.
    fn in_kustomization(
        &mut self,
        application: &Application,
        inputs: &'a [PathBuf],
        line: u32,
    ) -> Option<(String, u32)> {
        let (rendered, field) = application
            .manifests
            .iter()
            .find_map(|manifest| Some((manifest, manifest.field_at(line)?)))?;
        for path in inputs {
            let parse =
                || unapplied::parse(&display(path), &read(path).unwrap_or_default()).manifests;
            self.parsed.entry(path).or_insert_with(parse);
        }
        // An overlay can add a prefix or suffix to a name, and replace a namespace.
        let candidates = inputs.iter().flat_map(|path| &self.parsed[path.as_path()]);
        let candidates = candidates.filter(|source| {
            source.kind() == rendered.kind() && rendered.name().contains(source.name())
        });
        let has_value = |source: &Manifest| match (source.text(&field), rendered.text(&field)) {
            (Some(own), Some(name))
                if field
                    .keys()
                    .last()
                    .is_some_and(|key| ["name", "claimName"].contains(&key)) =>
            {
                name.contains(own)
            }
            (own, value) => source.has(&field) && own == value,
        };
        let leaves = rendered.leaves(&Default::default());
        let source = candidates.max_by_key(|source| {
            let own = source.leaves(&Default::default());
            let common = own
                .iter()
                .filter(|(field, value)| leaves.get(field) == Some(value));
            (source.name().len(), has_value(source), common.count())
        })?;
        has_value(source).then(|| (source.file.to_string(), source.line_of(&field)))
    }
}

/// Returns the template behind a 1-based line of `helm template` output, such as
/// `web/templates/a.yaml`.
pub(super) fn template_at(text: &str, line: u32) -> Option<String> {
    document_at(text, line)
        .lines()
        .find_map(|line| Some(line.strip_prefix(SOURCE_COMMENT)?.into()))
}

/// Returns the YAML document that contains a 1-based line.
pub(super) fn document_at(text: &str, line: u32) -> String {
    let mut document = String::new();
    for (number, content) in (1..).zip(text.split_inclusive('\n')) {
        match content.starts_with("---") {
            true if number > line => break,
            true => document.clear(),
            false => document += content,
        }
    }
    document
}
