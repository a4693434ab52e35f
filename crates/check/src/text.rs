//! Headings and summary lines for the output of `tsunagu check`.

use tsunagu_i18n::{Lang, texts};

texts! {
    /// A heading or fixed sentence in a report.
    #[allow(missing_docs, reason = "the texts document the variants")]
    pub enum Label {
        Cost: "影響", "cost";
        NotChecked: "未検査", "Not checked";
        SameFix: "上と同じ変更で解消します。", "The change above fixes this too.";
        UseCluster:
            "実際のクラスターを使うには、--context または --cluster を指定してください。",
            "To use a real cluster instead, pass --context or --cluster.";
    }
}

/// Returns the note that identifies the Helm chart template that a manifest was rendered from.
#[must_use]
pub fn rendered_from(template: &str, lang: Lang) -> String {
    match lang {
        Lang::Ja => format!("生成元: {template}"),
        Lang::En => format!("rendered from {template}"),
    }
}

/// Summarizes a report. `checked` is the number of workloads and PVCs that were simulated.
#[must_use]
pub fn summary(
    findings: usize,
    checked: usize,
    suppressed: usize,
    not_checked: usize,
    lang: Lang,
) -> String {
    match lang {
        Lang::Ja => format!(
            "検出 {findings} 件、抑制 {suppressed} 件、未検査 {not_checked} 件（シミュレートしたワークロードと PVC: {checked} 個）"
        ),
        Lang::En => {
            let plural = if findings == 1 { "" } else { "s" };
            format!(
                "{findings} finding{plural}, {suppressed} suppressed, {not_checked} not checked (workloads and PVCs simulated: {checked})"
            )
        }
    }
}
