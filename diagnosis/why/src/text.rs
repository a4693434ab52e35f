//! The headings and labels of a diagnosis, which the terminal and the web pages share.

use tsunagu_i18n::{Lang, texts};

/// [`tsunagu_i18n::localized!`] for a diagnosis, in which any object may be unnamed.
macro_rules! localized {
    ($($texts:tt)*) => {
        tsunagu_convert::text::describe_unnamed(tsunagu_i18n::localized!($($texts)*))
    };
}
pub(crate) use localized;

texts! {
    /// A label that contains no names from the user's input.
    #[allow(missing_docs, reason = "the texts document the variants")]
    pub enum Label {
        Objects: "待機中の対象", "Waiting";
        WillFail: "必ず失敗", "Will fail";
        CanFail: "配置によっては失敗", "Can fail";
        Background: "このエラーについて", "About this error";
        Confirm: "原因の確認", "Confirm";
        Fix: "対処", "Fix";
        Alternative: "別の対処", "Alternative";
        MoreEvidence: "そのほかの根拠", "More evidence";
        AlsoAffected: "同じ問題のあるオブジェクト", "Also affected";
        Lesson: "レッスンで仕組みを見る", "See why in the lesson";
        OptionalAction: "任意の対処", "Optional action";
        Now: "現在の状態", "Current state";
        Simulate: "動かして見る", "Simulate";
        OtherNode: "別のノード", "another node";
        SomeNode: "ノード", "a node";
        Unscheduled: "ノードは未定", "unscheduled";
        Storage: "ストレージ", "storage";
        Time: "時間", "Time";
        Running: "起動", "runs";
        NeverRecovers: "対処しない限り復旧しません", "will not recover without action";
        Unreachable: "NotReady", "NotReady";
        Deleted: "削除済み", "deleted";
        NextStep: "次のステップ", "Next step";
        Caution: "注意", "Caution";
        Note: "補足", "Note";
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

/// Says how soon a problem resolves after the last step of a fix.
#[must_use]
pub fn recovery(seconds: u64, lang: Lang) -> String {
    let time = tsunagu_convert::text::within(seconds, lang);
    match lang {
        Lang::Ja => format!("復旧の目安: {time}"),
        Lang::En => format!("Recovers {time}."),
    }
}
