//! What stands around an answer to a paste.

use crate::Lang;
use crate::texts::texts;

texts! {
    /// A text that names nothing of the reader's.
    #[allow(missing_docs, reason = "the two languages are the documentation")]
    pub enum Label {
        Title: "Pod が動かないとき", "Is one of yours stuck?";
        Short: "なぜ動かない？", "Why stuck?";
        Field: "kubectl や etcdctl の出力", "What kubectl or etcdctl says";
        Hint: "kubectl describe pod、イベント、YAML、ログ。そのまま貼るか、ファイルをドロップしてください。", "Paste it as it is: kubectl describe pod, events, YAML, logs. Or drop a file.";
        Private: "このページの中だけで読みます。どこにも送りません。", "Stays in this page. Nothing is sent.";
        Clear: "消す", "Clear";
        Examples: "例で試す：", "Or try one:";
        Loading: "読み込んでいます…", "Loading…";
        NoScript:
            "図を動かすにも、貼った出力を読むにも、JavaScript が必要です。",
            "This page needs JavaScript to run the lessons and to read what you paste.";
        Reading: "読んでいます…", "Reading…";
        Nothing:
            "原因が分かる行が見つかりません。`kubectl describe pod` の出力を、Events まで貼ってください。",
            "There is no line in this that says what waits. Paste what `kubectl describe pod` prints, down to Events.";
        Failed:
            "読み取れませんでした。ページを再読み込みするか、ターミナルで `tsunagu why` に渡してください。",
            "This could not be read here. Reload the page, or give it to `tsunagu why` in a terminal.";
        More: "続きはここに貼れます。", "Paste more here.";
        PastKubernetes:
            "このボリュームは Kubernetes を通さずにマウントされています。ファイルが消えても、kubectl に見えるのは Terminating のまま残る Pod くらいです。",
            "This volume was mounted without Kubernetes knowing. When its files are lost, kubectl shows at most a pod that stays Terminating.";
        Objects: "待っているもの", "What waits";
        Evidence: "根拠になった行", "The lines that count";
        WaysOut: "対処（安全な順）", "Fixes, safest first";
        Now: "今のようす", "How it is now";
        SeeIt: "動かして見る", "See it happen";
        Elsewhere: "別のノード", "another node";
        SomeNode: "ノード", "a node";
        Unscheduled: "ノードは未定", "no node yet";
        Storage: "ストレージ", "storage";
        Time: "時間", "Time";
        Runs: "動く", "runs";
        ForEver: "何もしなければ、このまま", "stays like this if nobody acts";
        IfAllRun: "起動済みのメンバーがすべて応答していれば：", "If every started member answers:";
        InLesson: "このメンバー構成で、止めたり戻したりしてみる", "Try stopping and starting these members";
        Silent: "応答なし", "silent";
        Gone: "削除済み", "deleted";
        NotSeen: "まだ見えていないこと", "Not seen yet";
        PasteNext: "実行して、出力をこのページに貼ると、前の内容に足されます。", "Run it, and paste what it prints here: it adds to the rest.";
        Copied: "コピーした", "Copied";
        Ticket: "チケット用にコピー", "Copy for the ticket";
        Link: "リンク", "Link";
        CopyLink: "リンクをコピー", "Copy the link";
        Replace: "名前を置き換える", "Replace the names";
        NoLink:
            "名前と状態だけでは同じ答えにならないので、リンクは作れません。チケット用のコピーを使ってください。",
            "Names and states alone do not give this answer, so there is no link. Copy it for the ticket instead.";
        Damaged:
            "リンクが途中で切れたか書き換わっているので、開けません。リンク全体を送り直してもらうか、出力を下に貼ってください。",
            "This link was cut off or changed on its way, so its answer is not shown. Ask for the whole link, or paste the output below.";
        LinkHolds: "リンクに入るのは、下のオブジェクトと状態だけです。貼ったテキストは入りません。", "The link holds only these objects and states, never the text that you pasted.";
        Risk: "注意", "Risk";
        MultiAttach: "更新で Multi-Attach error", "Multi-Attach error in a rollout";
        FirstConsumer: "WaitForFirstConsumer", "WaitForFirstConsumer";
        DeadNode: "ノードが NotReady", "A node is NotReady";
        Pending: "PVC が Pending のまま", "A claim stays Pending";
        Zone: "ディスクが別のゾーンにある", "The disk is in another zone";
        Terminating: "PVC が Terminating のまま", "A claim stays Terminating";
        Tonight: "サイトが一つ落ちた", "A whole site is down";
        Etcd: "etcd にリーダーがいない", "etcd without a leader";
    }
}

/// At the latest after so many seconds: minutes once it is more than one and a half.
#[must_use]
pub fn within(seconds: u64, lang: Lang) -> String {
    match (lang, seconds) {
        (Lang::Ja, 0) => "すぐに".into(),
        (Lang::En, 0) => "at once".into(),
        (Lang::Ja, 1..=90) => format!("{seconds} 秒以内"),
        (Lang::Ja, _) => format!("{} 分以内", seconds.div_ceil(60)),
        (Lang::En, 1..=90) => format!("within {seconds} s"),
        (Lang::En, _) => format!("within {} min", seconds.div_ceil(60)),
    }
}

/// A moment on a time line, so many seconds from now.
#[must_use]
pub fn later(seconds: u64, lang: Lang) -> String {
    match (lang, seconds / 60, seconds % 60) {
        (Lang::Ja, 0, 0) => "今".into(),
        (Lang::Ja, 0, seconds) => format!("{seconds} 秒後"),
        (Lang::Ja, minutes, seconds) => format!("{minutes} 分 {seconds} 秒後"),
        (Lang::En, 0, 0) => "now".into(),
        (Lang::En, 0, seconds) => format!("after {seconds} s"),
        (Lang::En, minutes, seconds) => format!("after {minutes} min {seconds} s"),
    }
}

/// The name of a part of a long text.
#[must_use]
pub fn from_line(line: i32, lang: Lang) -> String {
    match lang {
        Lang::Ja => format!("{line} 行目から"),
        Lang::En => format!("From line {line}"),
    }
}
