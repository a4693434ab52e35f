//! Renders charts with `helm template`.

use super::application::{Application, Origin};
use super::chart::{Copier, SOURCE_COMMENT, STAND_IN_TEMPLATE, mentions_pvc};
use super::locate::{SourceMap, template_at};
use super::repository;
use super::tool::{self, RenderError, shell_path};
use crate::args::Check;
use std::collections::BTreeSet;
use std::fs;
use std::path::{self, Path, PathBuf};
use std::process::Command;
use tsunagu_check::{CheckReport, Scope};
use tsunagu_convert::manifests::group;
use tsunagu_i18n::{Lang, localized};
use tsunagu_parser::unapplied::{Manifest, Spec};

/// The release name with which Helm renders a chart unless it is given one.
pub(super) const PLACEHOLDER_NAME: &str = "release-name";

/// A chart and the options to render it with. Later values take precedence.
#[derive(Clone, Default, PartialEq, Eq, Hash)]
pub(super) struct Release {
    /// The canonical path of the chart's directory.
    pub(super) chart: PathBuf,
    pub(super) name: Option<String>,
    pub(super) namespace: Option<String>,
    /// YAML documents.
    pub(super) values: Vec<String>,
    /// Options such as `--set=a=b`.
    pub(super) overrides: Vec<String>,
}

impl Release {
    /// Renders the chart as the application `name`.
    pub(super) fn render(&self, name: String, args: &Check) -> Application {
        let mut application = Application::new(name, Origin::Chart(self.chart.clone()));
        application.namespace = self.namespace.clone();
        let mut copier = Copier::default();
        let result = self.template(&mut copier, args);
        if let Ok(output) = &result {
            report_missing_subcharts(&mut application, output, args.language.lang());
        }
        let command = (copier.is_complete && copier.refused.is_empty()).then(|| self.command(args));
        application.add_rendered(result, command, args);
        for (path, error) in &copier.refused {
            application.skip(Scope::File, path, error);
        }
        for path in &copier.libraries {
            let reason = localized!(
                "公開されたバージョンの代わりに、このライブラリチャートを使いました。",
                "This library chart was used in place of its published version."
            );
            application.skip(Scope::Field, path, reason.get(args.language.lang()));
        }
        if copier.mentions_pvc {
            self.report_disabled_storage(&mut application, args.language.lang());
        }
        application
    }

    /// Returns the command with which the user can render and check the release.
    fn command(&self, args: &Check) -> String {
        let values = if self.values.is_empty() && self.overrides.is_empty() {
            String::from_iter(
                args.values
                    .iter()
                    .map(|path| format!(" -f {}", shell_path(path))),
            )
        } else {
            " -f RELEASE_VALUES".into()
        };
        format!(
            "helm template {}{values} | tsunagu check -",
            shell_path(&self.chart)
        )
    }

    fn template(&self, copier: &mut Copier, args: &Check) -> Result<String, RenderError> {
        let directory = tool::private_directory()?;
        let chart = directory.path().join("chart");
        copier.copy(&self.chart, &chart, 0, args)?;
        let mut helm = Command::new("helm");
        // A schema can refer to any file or URL.
        helm.args(["template", "--skip-tests", "--skip-schema-validation"]);
        let namespace = self.namespace.as_ref().or(args.cluster.namespace.as_ref());
        helm.args(namespace.map(|name| format!("--namespace={name}")));
        for (index, values) in self.values.iter().enumerate() {
            let path = directory.path().join(format!("values-{index}.yaml"));
            fs::write(&path, values)?;
            helm.arg("--values").arg(path);
        }
        for path in &args.values {
            helm.arg("--values").arg(path::absolute(path)?);
        }
        // The name comes from the repository, so it must not be taken for an option.
        helm.args(&self.overrides)
            .arg("--")
            .args(&self.name)
            .arg(chart);
        tool::run(&mut helm, args).map_err(|error| match error {
            // This is how Helm reports `required` and `fail`.
            RenderError::Failed(reason) if reason.get(Lang::En).contains("execution error at") => {
                let advice = localized!(
                    "（チャートに必要な値は --values で指定します）",
                    "(set what the chart needs with --values)"
                );
                RenderError::Failed(reason.and(&advice))
            }
            // The chart may use the named templates or default values of a subchart.
            RenderError::Failed(reason) if copier.has_stand_ins && !args.allow_downloads => {
                let missing = localized!(
                    "（サブチャートがないためかもしれません）",
                    "(perhaps because a subchart is missing)."
                );
                RenderError::Refused(reason.and(&missing).and(&tool::download_advice()))
            }
            error => error,
        })
    }

    /// Records the workloads that have no PVC, although their template could give them one.
    fn report_disabled_storage(&self, application: &mut Application, lang: Lang) {
        let has_storage = |object: &Manifest| match &object.spec {
            Spec::Workload(_, workload) => group::has_storage(workload),
            spec => matches!(spec, Spec::Claim(_)),
        };
        let could_have_storage = |workload: &Manifest| {
            let output = &application.texts[&*workload.file];
            let template = template_at(output, workload.line_of(&"kind".into()))?;
            let text = repository::read(&self.chart.join(template.split_once('/')?.1)).ok()?;
            Some(mentions_pvc(&text))
        };
        // The mention may be in a named template, which any workload can include.
        let has_none = !application.manifests.iter().any(has_storage);
        let workloads = application.manifests.iter().filter(|object| {
            matches!(object.spec, Spec::Workload(..))
                && !has_storage(object)
                && (has_none || could_have_storage(object) == Some(true))
        });
        let reason = localized!(
            "チャートに PVC のテンプレートがありますが、この values では永続化が無効です。--values で有効にしてください。",
            "The chart has templates for a PVC, but persistence is off with these values. Enable it with --values."
        );
        for workload in Vec::from_iter(workloads.cloned()) {
            application.skip_object(Scope::Object, &workload, reason.get(lang));
        }
    }
}

/// Records the enabled subcharts for which the `output` of Helm has a stand-in.
fn report_missing_subcharts(application: &mut Application, output: &str, lang: Lang) {
    let names = output.lines().filter_map(|line| {
        let subchart = line
            .strip_prefix(SOURCE_COMMENT)?
            .strip_suffix(STAND_IN_TEMPLATE)?;
        Path::new(subchart).file_name()?.to_str()
    });
    let names = Vec::from_iter(BTreeSet::from_iter(names)).join(", ");
    if !names.is_empty() {
        let reason = localized!(
            "入力にないサブチャート（{names}）を除いてレンダリングしました。",
            "Rendered without the subcharts that are not in the input: {names}."
        );
        let name = application.name.clone();
        application.skip(
            Scope::Application,
            &name,
            reason.and(&tool::download_advice()).get(lang),
        );
    }
}

/// Makes the fixes for templates work under any release name.
pub(super) fn replace_placeholder_name(
    report: &mut CheckReport,
    sources: &SourceMap<'_>,
    lang: Lang,
) {
    const EXPRESSION: &str = "{{ .Release.Name }}";
    for fix in report
        .findings
        .iter_mut()
        .flat_map(|finding| &mut finding.fixes)
    {
        let mut is_in_longer_name = false;
        for edit in &mut fix.edits {
            if let Some(value) = edit
                .value
                .as_mut()
                .filter(|value| value.contains(PLACEHOLDER_NAME))
                && sources.is_from_template(&edit.file, edit.line)
            {
                is_in_longer_name |= value.contains(&format!("{PLACEHOLDER_NAME}-"));
                *value = value.replace(PLACEHOLDER_NAME, EXPRESSION);
                fix.description = fix.description.replace(PLACEHOLDER_NAME, EXPRESSION);
            }
        }
        if is_in_longer_name {
            let caveat = localized!(
                "チャートが fullname などの名前付きテンプレートで名前を作る場合は、それを使ってください。",
                " If the chart builds the name with a named template such as fullname, use that instead."
            );
            fix.cost += caveat.get(lang);
        }
    }
}
