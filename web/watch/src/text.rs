//! Labels and messages for `tsunagu watch`.

use tsunagu_i18n::{Lang, texts};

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
    }
}

/// Formats the number of nodes and of the disks attached to them.
pub(crate) fn counts(nodes: usize, disks: usize, lang: Lang) -> String {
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
pub(crate) fn more(count: usize, lang: Lang) -> String {
    match lang {
        Lang::Ja => format!("ほか {count} 件"),
        Lang::En => format!("{count} more"),
    }
}

/// Returns the label for a disk that is attached to another node, `node`.
pub(crate) fn held_by(node: &str, lang: Lang) -> String {
    match lang {
        Lang::Ja => format!("{node} が使用中"),
        Lang::En => format!("in use on {node}"),
    }
}

/// Returns the caption below the diagram of a fix. `time` is the time that the diagram shows.
pub(crate) fn forecast(time: &str, lang: Lang) -> String {
    let disclaimer = Label::SimulationOnly.text(lang);
    match lang {
        Lang::Ja => format!("{time}の状態。{disclaimer}"),
        Lang::En => format!("Predicted state {time}. {disclaimer}"),
    }
}
