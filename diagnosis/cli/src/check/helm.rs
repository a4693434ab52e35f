//! Adapts the fixes for the output of `helm template` to its templates.

use super::application::STDIN_NAME;
use super::locate::SourceMap;
use tsunagu_check::CheckReport;
use tsunagu_i18n::{Lang, localized};

/// The release name with which Helm renders a chart unless it is given one.
pub(super) const PLACEHOLDER_NAME: &str = "release-name";

/// Makes the fixes for templates work under any release name. A saved file may be applied as it
/// is, so this changes only those for standard input.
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
                && edit.file == STDIN_NAME
                && sources.template(&edit.file, edit.line).is_some()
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
