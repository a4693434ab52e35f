//! Headings and summary lines for the output of `tsunagu check`.

use crate::report::{CheckReport, Scope};

use tsunagu_i18n::{Lang, Text, localized, texts};

texts! {
    /// A heading or fixed sentence in a report.
    #[allow(missing_docs, reason = "the texts document the variants")]
    pub enum Label {
        Assumes: "前提", "assumes";
        Cost: "影響", "cost";
        NotChecked: "未検査", "Not checked";
        Application: "対象", "in";
        UseVerbose:
            "経緯、ほかの修正、未検査の全項目: --verbose",
            "The steps, other fixes and all that was not checked: --verbose";
        UseCluster:
            "実際のクラスターを使うには、--context または --cluster を指定してください。",
            "To use a real cluster instead, pass --context or --cluster.";
    }
}

/// Returns the note that identifies the chart template that a finding is from.
#[must_use]
pub fn rendered_from(source: &str, lang: Lang) -> String {
    localized!("生成元: {source}", "rendered from {source}")
        .get(lang)
        .into()
}

/// Refers to the fix that was printed for an earlier `object`.
#[must_use]
pub fn same_fix(description: &str, object: &str, lang: Lang) -> String {
    localized!(
        "{description}（上記の {object} と同じ変更）",
        "{description}, as shown above for {object}"
    )
    .get(lang)
    .into()
}

/// Names one object, and counts the `others`.
#[must_use]
pub fn and_more(object: &str, others: usize, lang: Lang) -> String {
    match others {
        0 => object.into(),
        _ => localized!("{object} ほか {others} 個", "{object} and {others} more")
            .get(lang)
            .into(),
    }
}

/// Says in one line what was found, and what was and was not checked.
#[must_use]
pub fn summary(report: &CheckReport, lang: Lang) -> String {
    let (failures, suppressed) = (report.failure_count(), report.suppressed.len());
    let findings = plural(failures, "finding");
    let found = match suppressed {
        0 => localized!("検出 {failures} 件。", "{findings}."),
        _ => localized!(
            "検出 {failures} 件、抑制 {suppressed} 件。",
            "{findings}, {suppressed} suppressed."
        ),
    };
    found
        .and(&checked(report))
        .and(&not_checked(report))
        .get(lang)
        .into()
}

fn checked(report: &CheckReport) -> Text {
    let (checked, total) = (
        report.checked_workloads_with_pvcs,
        report.workloads_with_pvcs,
    );
    let (ja, en) = if report.assumes_cluster {
        ("想定したクラスターで、", " on an assumed cluster")
    } else {
        ("", "")
    };
    match (total, report.other_workloads) {
        (0, 0) => localized!(
            "検査したワークロードはありません。",
            "No workload was checked."
        ),
        (0, others) => {
            let workloads = plural(others, "workload");
            localized!(
                "PVC を使わないワークロード {others} 個を検査しました。",
                "Checked {workloads} without PVCs."
            )
        }
        _ => {
            let workloads = plural(total, "workload");
            localized!(
                "{ja}PVC を使うワークロード {total} 個中 {checked} 個を検査しました。",
                "Checked {checked} of {workloads} with PVCs{en}."
            )
        }
    }
}

fn not_checked(report: &CheckReport) -> Text {
    let scopes = [
        (Scope::File, "ファイル", "file"),
        (Scope::Application, "アプリケーション", "application"),
        (Scope::Object, "オブジェクト", "object"),
        (Scope::Field, "フィールド", "field"),
    ];
    let counts = scopes.into_iter().filter_map(|(scope, ja, en)| {
        let mut entries = Vec::from_iter(
            report
                .not_checked
                .iter()
                .filter(|entry| entry.scope == scope),
        );
        entries.dedup_by(|a, b| scope == Scope::File && a.location.file == b.location.file);
        let count = entries.len();
        (count > 0).then(|| (format!("{ja} {count} 個"), plural(count, en)))
    });
    let (ja, en): (Vec<_>, Vec<_>) = counts.unzip();
    match (ja.join("、"), en.join(", ")) {
        (_, en) if en.is_empty() => Text::default(),
        (ja, en) => localized!("未検査: {ja}。", "Not checked: {en}."),
    }
}

fn plural(count: usize, noun: &str) -> String {
    format!("{count} {noun}{}", if count == 1 { "" } else { "s" })
}
