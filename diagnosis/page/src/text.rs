//! The text of the diagnosis page. The text of a diagnosis is in [`tsunagu_why::text`].

use tsunagu_i18n::{Lang, texts};

texts! {
    /// A label that contains no names from the user's input.
    pub(crate) enum PageText {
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
        InvalidLink:
            "リンクが途中で切れたか書き換えられているため、図の状態を読み込めません。",
            "This link is truncated or corrupted, so the state of its figure cannot be shown.";
        Findings: "検出された問題", "Findings";
        Evidence: "根拠となる行", "Evidence";
        Simulation: "シミュレーション", "Simulation";
        IfAllMembersRespond:
            "起動済みのメンバーがすべて応答していれば：",
            "If every started member responds:";
        OpenInLesson:
            "このメンバー構成で停止と復旧を試す",
            "Try stopping and starting these members";
        PasteNext:
            "実行して出力をこのページに貼ると、これまでの入力に追加されます。",
            "Run it and paste the output here to add it to your input.";
        Copied: "コピー済み", "Copied";
        CopyMarkdown: "Markdown でコピー", "Copy as Markdown";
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

/// Returns a caption that explains how the `rollout` figure simplifies the user's manifests.
pub(crate) fn rollout_caption(deployment: &str, claim: &str, lang: Lang) -> String {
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
pub(crate) fn from_line(line: i32, lang: Lang) -> String {
    match lang {
        Lang::Ja => format!("{line} 行目から"),
        Lang::En => format!("From line {line}"),
    }
}
