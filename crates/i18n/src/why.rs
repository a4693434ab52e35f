//! Labels and messages for the page that diagnoses `kubectl` and `etcdctl` output.

use crate::Lang;
use crate::texts::texts;

texts! {
    /// A label that contains no names from the user's input.
    #[allow(missing_docs, reason = "the texts document the variants")]
    pub enum Label {
        Field: "コマンドの出力やマニフェスト", "Output or manifests";
        Hint:
            "kubectl や etcdctl の出力、イベント、ログ、適用前のマニフェスト。そのまま貼るか、ファイルをドロップしてください。",
            "Paste kubectl or etcdctl output, events, logs or manifests that you have not applied yet, or drop a file.";
        PrivacyNote:
            "このページ内だけで処理し、外部には送信しません。",
            "Your input never leaves the browser.";
        Clear: "クリア", "Clear";
        Examples: "例で試す：", "Examples:";
        Analyzing: "解析中…", "Analyzing…";
        NoDiagnosis:
            "入力の中に、止まっているオブジェクトが見つかりません。`kubectl describe pod` の出力を、Events まで貼ってください。",
            "No stuck object was found in the input. Paste the output of `kubectl describe pod`, including Events.";
        Failed:
            "解析できませんでした。ページを再読み込みするか、ターミナルで `tsunagu why` に渡してください。",
            "The input could not be analyzed. Reload the page, or pipe it to `tsunagu why` in a terminal.";
        PasteMore: "続きはここに貼れます。", "Paste more here.";
        OutsideKubernetes:
            "このボリュームは Kubernetes を経由せずにマウントされています。ファイルが消えても、kubectl で分かるのは Pod が Terminating のまま残ることくらいです。",
            "This volume was mounted outside Kubernetes. If its files are lost, kubectl shows at most a pod stuck in Terminating.";
        ForceDetached:
            "このボリュームは強制的にデタッチされました。古い Pod がまだ書き込んでいるかもしれませんが、kubectl では分かりません。",
            "This volume was force-detached. The old pod may still be writing to it, which kubectl cannot show.";
        Objects: "待機中の対象", "Waiting";
        Findings: "検出された問題", "Findings";
        WillFail: "必ず失敗", "Will fail";
        CanFail: "配置によっては失敗", "Can fail";
        Evidence: "根拠となる行", "Evidence";
        Background: "このエラーについて", "About this error";
        Confirm: "原因の確認", "Confirm";
        Fix: "対処", "Fix";
        Fixes: "対処（安全な順）", "Fixes, safest first";
        OptionalAction: "任意の対処", "Optional action";
        OptionalActions: "任意の対処（安全な順）", "Optional actions, safest first";
        ManifestFixes: "修正案", "Suggested changes";
        Cost: "影響", "Cost";
        Simulation: "シミュレーション", "Simulation";
        Now: "現在の状態", "Current state";
        Simulate: "動かして見る", "Simulate";
        OtherNode: "別のノード", "another node";
        SomeNode: "ノード", "a node";
        Unscheduled: "ノードは未定", "unscheduled";
        Storage: "ストレージ", "storage";
        Time: "時間", "Time";
        Running: "起動", "runs";
        NeverRecovers: "対処しない限り復旧しません", "will not recover without action";
        IfAllMembersRespond:
            "起動済みのメンバーがすべて応答していれば：",
            "If every started member responds:";
        OpenInLesson:
            "このメンバー構成で停止と復旧を試す",
            "Try stopping and starting these members";
        Unreachable: "NotReady", "NotReady";
        Deleted: "削除済み", "deleted";
        NextStep: "次のステップ", "Next step";
        PasteNext:
            "実行して出力をこのページに貼ると、これまでの入力に追加されます。",
            "Run it and paste the output here to add it to your input.";
        Copied: "コピー済み", "Copied";
        CopyMarkdown: "Markdown でコピー", "Copy as Markdown";
        Caution: "注意", "Caution";
        Note: "補足", "Note";
        Option: "方法", "Option";
        MultiAttach: "更新で Multi-Attach error", "Multi-Attach error in a rollout";
        FirstConsumer: "WaitForFirstConsumer", "WaitForFirstConsumer";
        NodeNotReady: "ノードが NotReady", "A node is NotReady";
        Pending: "PVC が Pending のまま", "A PVC stays Pending";
        Zone: "ディスクが別のゾーンにある", "The disk is in another zone";
        Terminating: "PVC が Terminating のまま", "A PVC stays Terminating";
        SiteDown: "拠点が 1 つ停止", "A whole site is down";
        Etcd: "etcd にリーダーがいない", "etcd has no leader";
        Manifests: "適用前のマニフェスト", "Manifests before they are applied";
    }
}

/// Formats an upper bound given in seconds. Above 90 seconds, it is rounded up to whole minutes.
#[must_use]
pub fn within(seconds: u64, lang: Lang) -> String {
    match (lang, seconds) {
        (Lang::Ja, 0) => "すぐに".into(),
        (Lang::En, 0) => "immediately".into(),
        (Lang::Ja, 1..=90) => format!("{seconds} 秒以内"),
        (Lang::Ja, _) => format!("{} 分以内", seconds.div_ceil(60)),
        (Lang::En, 1) => "within 1 second".into(),
        (Lang::En, 2..=90) => format!("within {seconds} seconds"),
        (Lang::En, _) => format!("within {} minutes", seconds.div_ceil(60)),
    }
}

/// Formats a point on a timeline, given in seconds from now.
#[must_use]
pub fn time_offset(seconds: u64, lang: Lang) -> String {
    match (lang, seconds / 60, seconds % 60) {
        (Lang::Ja, 0, 0) => "現在".into(),
        (Lang::Ja, 0, seconds) => format!("{seconds} 秒後"),
        (Lang::Ja, minutes, seconds) => format!("{minutes} 分 {seconds} 秒後"),
        (Lang::En, 0, 0) => "now".into(),
        (Lang::En, 0, seconds) => format!("after {seconds} s"),
        (Lang::En, minutes, seconds) => format!("after {minutes} min {seconds} s"),
    }
}

/// Returns a caption that explains how the `rollout` figure simplifies the user's manifests.
#[must_use]
pub fn rollout_caption(deployment: &str, claim: &str, lang: Lang) -> String {
    match lang {
        Lang::Ja => format!(
            "Deployment {deployment} と PVC {claim} だけを取り出し、レプリカ 1 個、ノード 2 台に簡略化しています。"
        ),
        Lang::En => format!(
            "Only Deployment {deployment} and PVC {claim} are shown, simplified to one replica and two nodes."
        ),
    }
}

/// Returns the label for the part of a long input that starts at `line`.
#[must_use]
pub fn from_line(line: i32, lang: Lang) -> String {
    match lang {
        Lang::Ja => format!("{line} 行目から"),
        Lang::En => format!("From line {line}"),
    }
}
