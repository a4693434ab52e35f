//! Labels for the reference of known errors: `tsunagu explain` and its pages on the site.

use crate::{Operation, Persistence};
use tsunagu_i18n::{Lang, texts};

texts! {
    /// A fixed label.
    #[allow(missing_docs, reason = "the texts document the variants")]
    pub enum Label {
        Title: "Kubernetes ストレージのエラー一覧", "Kubernetes storage errors";
        Lead:
            "Kubernetes、CSI ドライバー、クラウド、ファイルシステム、etcd の既知のエラーについて、原因、確認方法、対処をまとめています。",
            "Known errors from Kubernetes, CSI drivers, cloud providers, filesystems and etcd, each with its cause, a command to confirm it, and the fix.";
        MostCommon: "よくあるエラー", "Most common errors";
        OtherCauses: "ほかの原因とドライバーごとの対処", "Other causes and drivers";
        Clues: "手がかり", "Clues";
        AllErrors: "エラー一覧", "All errors";
        KnownError: "既知のエラー", "Known error";
        Driver: "ドライバー", "Driver";
        Operation: "失敗する操作", "Operation";
        Persistence: "再試行", "Retries";
        Explanation: "解説", "Explanation";
        Fix: "対処", "Fix";
        Example: "メッセージの例", "Example message";
        Lesson: "関連するレッスン", "Related lesson";
        Sources: "出典", "Sources";
        Filter: "絞り込み", "Filter";
        FilterHint: "エラーの行、キーワード、ID", "Paste an error, or type a keyword";
        AllDrivers: "すべて", "All drivers";
        Matches: "該当件数：", "Errors shown: ";
        Diagnose:
            "手元のエラーや kubectl の出力を貼り付けて診断する",
            "Paste your error or kubectl output to diagnose it";
    }
}

/// Returns the display name of an operation.
#[must_use]
pub fn operation(operation: Operation, lang: Lang) -> &'static str {
    let [ja, en] = match operation {
        Operation::Provision => ["プロビジョニング", "Provisioning"],
        Operation::Bind => ["PVC のバインド", "PVC binding"],
        Operation::Schedule => ["Pod のスケジューリング", "Pod scheduling"],
        Operation::Attach => ["アタッチ", "Attach"],
        Operation::Mount => ["マウント", "Mount"],
        Operation::StartContainer => ["コンテナの起動", "Container startup"],
        Operation::UseVolume => ["ボリュームの読み書き", "Volume I/O"],
        Operation::Expand => ["ボリュームの拡張", "Volume expansion"],
        Operation::Unmount => ["アンマウント", "Unmount"],
        Operation::Detach => ["デタッチ", "Detach"],
        Operation::Delete => ["ボリュームの削除", "Volume deletion"],
        Operation::Snapshot => ["スナップショット、バックアップ", "Snapshot or backup"],
        Operation::Restore => ["復元、クローン", "Restore or clone"],
        Operation::Apply => ["API リクエスト", "API request"],
        Operation::StartDriver => ["ドライバーの起動", "Driver startup"],
        Operation::Etcd => ["etcd メンバーの実行", "Running an etcd member"],
        Operation::AnyDriverCall => ["ドライバーの任意の呼び出し", "Any call to a driver"],
    };
    match lang {
        Lang::Ja => ja,
        Lang::En => en,
    }
}

/// Returns the text for a rule's `persistence` field, which describes whether retries can succeed.
#[must_use]
pub fn persistence(persistence: Persistence, lang: Lang) -> &'static str {
    let [ja, en] = match persistence {
        Persistence::Permanent => ["対処するまで失敗する", "Fail until the cause is fixed"],
        Persistence::Transient => ["通常は成功する", "Normally succeed"],
        Persistence::Delayed => [
            "通常は成功するが、数時間かかることがある",
            "Normally succeed, but the wait can last hours",
        ],
        Persistence::Unknown => [
            "成功するかは原因による",
            "May succeed, depending on the cause",
        ],
    };
    match lang {
        Lang::Ja => ja,
        Lang::En => en,
    }
}
