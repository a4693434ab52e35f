//! Labels and messages for `tsunagu watch` and `tsunagu what-if`.

use crate::Lang;
use crate::texts::texts;

texts! {
    /// A label that contains no names from the user's cluster.
    #[allow(missing_docs, reason = "the texts document the variants")]
    pub enum Label {
        AllNamespaces: "すべての Namespace", "all namespaces";
        Save: "記録を保存", "Save recording";
        Time: "表示する時刻", "Time shown";
        Live: "ライブ", "Live";
        Syncing: "同期中", "Syncing";
        Offline: "切断中", "Offline";
        Recorded: "記録", "Recording";
        ToLive: "現在に戻る", "Back to live";
        ToEnd: "最後へ", "Skip to end";
        NotResponding:
            "tsunagu watch が応答しません。最後に受信した状態を表示しています。",
            "tsunagu watch is not responding. Showing the last known state.";
        Connected: "クラスターに再接続しました。", "Reconnected to the cluster.";
        NeedsAction: "要対処", "needs action";
        AtMost: "以内", "at most";
        Unknown: "不明", "unknown";
        SimulationOnly:
            "これは予測です。クラスターは変更していません。",
            "This is only a simulation. The cluster was not changed.";
        FixesWithheld:
            "ノード全体に影響する対処は、監視していない Namespace のデータを削除するおそれがあるため、表示していません。表示するには、tsunagu why または tsunagu watch -A を実行してください。",
            "Fixes that affect a whole node are not shown, because they can delete data in namespaces that are not being watched. To see them, run \"tsunagu why\" or \"tsunagu watch -A\".";
        Nodes: "ノード", "Nodes";
        NoDisk: "なし", "no disk";
        Cordoned: "cordon 中", "cordoned";
        WhatIf: "もし", "What if";
        IfDrained: "drain したら", "drained";
        IfLost: "落ちたら", "lost";
        IfZoneLost: "ゾーンごと", "zone lost";
        Close: "閉じる", "Close";
        History: "履歴", "History";
        StartedWaiting: "が待機を開始", "started waiting";
        Changed: "の診断が変化", "has a new diagnosis";
        StoppedWaiting: "の待機が終了", "stopped waiting";
        Before: "直前を表示", "Just before";
        RunsNever: "起動しない", "would not run";
        RunsMaybe: "場合による", "might not run";
        OutcomeUnknown: "判定不能", "unknown";
        RunsEventually: "起動する", "would run";
        DataLoss: "データ損失", "data loss";
        Blocked: "完了しない", "blocked";
        KeepData: "データを残すには、先に次を実行", "To keep the data, run this first";
        CompleteDump:
            "必要なリソースをすべて含むダンプは、tsunagu what-if --help のコマンドで作れます。",
            "To create a complete dump, use the command shown in \"tsunagu what-if --help\".";
        NotChecked: "判定できない点", "What could not be checked";
        Stranded:
            "動き続けますが、停止すると再スケジュールできないおそれがある Pod",
            "Pods that keep running, but might not be rescheduled if they stop";
        Assumes: "前提", "Assumptions";
    }
}

/// Formats the number of pods, PVCs and PVs that are waiting.
#[must_use]
pub fn waiting(count: usize, lang: Lang) -> String {
    match (lang, count) {
        (Lang::Ja, 0) => "ストレージ待ちのオブジェクトはありません".into(),
        (Lang::Ja, _) => format!("{count} 件が待機中です"),
        (Lang::En, 0) => "Nothing is waiting for storage".into(),
        (Lang::En, 1) => "1 object is waiting".into(),
        (Lang::En, _) => format!("{count} objects are waiting"),
    }
}

/// Formats the number of nodes and of the disks attached to them.
#[must_use]
pub fn counts(nodes: usize, disks: usize, lang: Lang) -> String {
    let plural = |count| if count == 1 { "" } else { "s" };
    match lang {
        Lang::Ja => format!("{nodes} 台、ディスク {disks} 個"),
        Lang::En => format!(
            "{disks} disk{} on {nodes} node{}",
            plural(disks),
            plural(nodes)
        ),
    }
}

/// Formats the number of items that are not shown.
#[must_use]
pub fn more(count: usize, lang: Lang) -> String {
    match lang {
        Lang::Ja => format!("ほか {count} 件"),
        Lang::En => format!("{count} more"),
    }
}

/// Returns the label for a disk that is attached to another node, `node`.
#[must_use]
pub fn held_by(node: &str, lang: Lang) -> String {
    match lang {
        Lang::Ja => format!("{node} が使用中"),
        Lang::En => format!("in use on {node}"),
    }
}

/// Returns the caption below the diagram of a fix. `time` is the time that the diagram shows.
#[must_use]
pub fn forecast(time: &str, lang: Lang) -> String {
    let disclaimer = Label::SimulationOnly.text(lang);
    match lang {
        Lang::Ja => format!("{time}の状態。{disclaimer}"),
        Lang::En => format!("Predicted state {time}. {disclaimer}"),
    }
}

/// Reports that the connection to the cluster has been lost since the given time of day.
#[must_use]
pub fn disconnected(since: &str, reason: &str, lang: Lang) -> String {
    match lang {
        Lang::Ja => {
            format!("{since} からクラスターに接続できません（{reason}）。再接続しています。")
        }
        Lang::En => format!("No connection to the cluster since {since} ({reason}). Retrying."),
    }
}

/// Reports that the cluster is reachable, but the diagnosis was last updated at `since`.
#[must_use]
pub fn catching_up(since: &str, lang: Lang) -> String {
    match lang {
        Lang::Ja => format!("クラスターと同期しています。最新の診断は {since} のものです。"),
        Lang::En => format!("Catching up with the cluster. The latest diagnosis is from {since}."),
    }
}

/// Reports that the user is not allowed to read the logs of pods in these namespaces.
#[must_use]
pub fn logs_forbidden(namespaces: &[String], lang: Lang) -> String {
    let names = namespaces.join(", ");
    match lang {
        Lang::Ja => format!("Pod のログの参照権限がない Namespace: {names}"),
        Lang::En => format!("You do not have permission to read pod logs in: {names}"),
    }
}

/// Reports that a log could not be read for a reason other than permissions.
#[must_use]
pub fn logs_unavailable(reason: &str, lang: Lang) -> String {
    match lang {
        Lang::Ja => format!("読み取れなかったログがあります（{reason}）。"),
        Lang::En => format!("Some logs could not be read ({reason})."),
    }
}

/// Reports that some logs were skipped because there were too many to read.
#[must_use]
pub fn logs_limited(lang: Lang) -> String {
    match lang {
        Lang::Ja => "ログが多いため、一部のみ読み取りました。Pod または PVC を指定すると、そのログを読み取ります。",
        Lang::En => "There are too many logs to read them all. Specify a pod or PVC to read its logs.",
    }
    .into()
}

/// Reports that the user does not have permission to list these resources.
#[must_use]
pub fn forbidden(resources: &[String], lang: Lang) -> String {
    match lang {
        Lang::Ja => format!("参照権限がないリソース: {}", resources.join(", ")),
        Lang::En => format!(
            "You do not have permission to list: {}",
            resources.join(", ")
        ),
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
                "入力に含まれる Namespace: {names}。ほかの Namespace の Pod は考慮していません。"
            )
        }
        Lang::En => {
            format!(
                "Namespaces in the input: {names}. Pods in any other namespace were not considered."
            )
        }
    }
}

/// Reports that there is nothing to diagnose in a namespace or in the whole cluster.
#[must_use]
pub fn empty(namespace: Option<&str>, lang: Lang) -> String {
    match (lang, namespace) {
        (Lang::Ja, Some(name)) => {
            format!("Namespace {name} には、実行中または待機中のオブジェクトがありません。")
        }
        (Lang::En, Some(name)) => format!("Nothing is running or waiting in namespace {name}."),
        (_, None) => waiting(0, lang),
    }
}
