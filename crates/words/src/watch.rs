//! What stands around the answers about a running cluster.

use crate::Lang;
use crate::texts::texts;

texts! {
    /// A text that names nothing of the reader's.
    #[allow(missing_docs, reason = "the two languages are the documentation")]
    pub enum Label {
        AllNamespaces: "すべての Namespace", "all namespaces";
        Save: "記録を保存", "Save recording";
        Moment: "表示する時刻", "The moment that is shown";
        Live: "ライブ", "Live";
        Offline: "切断中", "Offline";
        Recorded: "記録", "Recording";
        ToLive: "今に戻る", "Back to now";
        ToEnd: "最後へ", "To the end";
        Stopped: "tsunagu watch が応答しません。表示は最後に届いた状態です。", "tsunagu watch does not answer. This is the last that it sent.";
        Connected: "クラスターにつながりました。", "Connected to the cluster again.";
        Never: "終わらない", "never ends";
        AtMost: "以内", "at most";
        Unknown: "不明", "not known";
        Untouched: "予測です。クラスターには何もしていません。", "A forecast: nothing was done to the cluster.";
        Nodes: "ノード", "Nodes";
        NoDisk: "なし", "no disk";
        Cordoned: "cordon 中", "cordoned";
        WhatIf: "もし", "What if";
        IfDrained: "drain したら", "drained";
        IfLost: "落ちたら", "lost";
        IfZoneLost: "ゾーンごと", "zone lost";
        Close: "閉じる", "Close";
        History: "これまで", "What happened";
        Began: "が待ち始めた", "began to wait";
        Changed: "の見通しが変わった", "has a new outlook";
        Ceased: "はもう待っていない", "waits no longer";
        Before: "その直前へ", "Just before";
        RunsNever: "動かない", "never";
        RunsPerhaps: "場合による", "perhaps";
        RunsUnknown: "判定不能", "cannot tell";
        RunsEventually: "起動する", "would run";
        DataLoss: "データ損失", "data loss";
        Blocked: "完了しない", "blocked";
        Protect: "データを残すには、先に次を実行", "To keep the data, run this first";
        CompleteDump: "必要なリソースをすべて含むダンプは、tsunagu what-if --help のコマンドで作れます。", "tsunagu what-if --help shows the command for a complete dump.";
        NotChecked: "判定できない点", "Could not be checked";
        Stranded: "動き続けますが、停止すると再スケジュールできないおそれがある Pod", "These keep running, but might not be rescheduled if they stopped";
        Assumes: "前提", "Assuming";
    }
}

/// How many pods, claims and volumes wait.
#[must_use]
pub fn waiting(count: usize, lang: Lang) -> String {
    match (lang, count) {
        (Lang::Ja, 0) => "ストレージを待っているものはありません".into(),
        (Lang::Ja, _) => format!("{count} 件が待っています"),
        (Lang::En, 0) => "Nothing waits for storage".into(),
        (Lang::En, 1) => "1 object is waiting".into(),
        (Lang::En, _) => format!("{count} objects are waiting"),
    }
}

/// How many nodes there are, and how many disks on them.
#[must_use]
pub fn counts(nodes: usize, disks: usize, lang: Lang) -> String {
    let s = |count| if count == 1 { "" } else { "s" };
    match lang {
        Lang::Ja => format!("{nodes} 台、ディスク {disks} 個"),
        Lang::En => format!("{disks} disk{} on {nodes} node{}", s(disks), s(nodes)),
    }
}

/// So many are not shown.
#[must_use]
pub fn more(count: usize, lang: Lang) -> String {
    match lang {
        Lang::Ja => format!("ほか {count} 件"),
        Lang::En => format!("{count} more"),
    }
}

/// Where a disk is that cannot come.
#[must_use]
pub fn held_by(node: &str, lang: Lang) -> String {
    match lang {
        Lang::Ja => format!("{node} が使用中"),
        Lang::En => format!("held by {node}"),
    }
}

/// Below the picture of a way out; `later` says when it looks so.
#[must_use]
pub fn forecast(later: &str, lang: Lang) -> String {
    let untouched = Label::Untouched.text(lang);
    match lang {
        Lang::Ja => format!("{later}のようす。{untouched}"),
        Lang::En => format!("How it looks {later}. {untouched}"),
    }
}

/// The cluster has not been heard since a time of day.
#[must_use]
pub fn lost(since: &str, why: &str, lang: Lang) -> String {
    match lang {
        Lang::Ja => format!("{since} からクラスターにつながりません（{why}）。つなぎ直しています。"),
        Lang::En => format!("No connection to the cluster since {since} ({why}). Trying again."),
    }
}

/// The resources that the user may not list.
#[must_use]
pub fn forbidden(resources: &[String], lang: Lang) -> String {
    match lang {
        Lang::Ja => format!("見る権限がなかったもの: {}", resources.join(", ")),
        Lang::En => format!("Not allowed to see: {}", resources.join(", ")),
    }
}

/// The namespaces on which a verdict from a file rests.
#[must_use]
pub fn namespaces_in_input(namespaces: &[String], lang: Lang) -> String {
    let names = namespaces.join(", ");
    match lang {
        Lang::Ja => {
            format!("入力に含まれる Namespace: {names}。ほかの Namespace の Pod は考慮していません。")
        }
        Lang::En => {
            format!("Namespaces in the input: {names}. Pods in any other namespace were not considered.")
        }
    }
}

/// There is nothing to answer for, in a namespace or in the whole cluster.
#[must_use]
pub fn empty(namespace: Option<&str>, lang: Lang) -> String {
    match (lang, namespace) {
        (Lang::Ja, Some(name)) => {
            format!("Namespace {name} には、動いているものも待っているものもありません。")
        }
        (Lang::En, Some(name)) => format!("Nothing runs or waits in the namespace {name}."),
        (_, None) => waiting(0, lang),
    }
}
