//! The headings and labels of a prediction.

use tsunagu_i18n::{Lang, texts};

texts! {
    /// A label that contains no names from the user's cluster.
    #[allow(missing_docs, reason = "the texts document the variants")]
    pub enum Label {
        RunsNever: "起動しない", "would not run";
        RunsMaybe: "場合による", "might not run";
        OutcomeUnknown: "判定不能", "unknown";
        RunsEventually: "起動する見込み", "should run";
        KeepData: "データを残すには、先に次を実行", "To keep the data, run this first";
        CompleteDump:
            "必要なリソースをすべて含むダンプは、tsunagu what-if --help のコマンドで作れます。",
            "To create a complete dump, use the command shown in \"tsunagu what-if --help\".";
        NotChecked: "判定できない点", "What could not be checked";
        NeverChecked:
            "未確認: Admission Webhook とポリシー、CSI ドライバーが動作しているかどうか、アプリケーション自体。",
            "Not checked: admission webhooks and policies, whether the CSI driver is running, and the application itself.";
        Stranded:
            "動き続けますが、停止すると再スケジュールできないおそれがある Pod",
            "Pods that keep running, but might not be rescheduled if they stop";
        Assumes: "前提", "Assumptions";
    }
}

/// Returns the last line of a truncated list of pods with the same outcome.
#[must_use]
pub fn more_pods(count: usize, lang: Lang) -> String {
    match lang {
        Lang::Ja => format!("同じ結果の Pod がほかに {count} 個あります（-o json ですべて表示）。"),
        Lang::En => format!("… and {count} more with this outcome; -o json lists them all"),
    }
}

/// Lists the namespaces in the input file, and warns that no others were considered.
#[must_use]
pub fn namespaces_in_input(namespaces: &[String], lang: Lang) -> String {
    let names = namespaces.join(", ");
    match lang {
        Lang::Ja => {
            format!(
                "入力に Pod がある Namespace: {names}。ほかの Namespace の Pod は考慮していません。"
            )
        }
        Lang::En => {
            format!(
                "Namespaces with pods in the input: {names}. Pods in any other namespace were not considered."
            )
        }
    }
}
