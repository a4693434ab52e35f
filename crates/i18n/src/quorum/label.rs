//! The lesson's short labels: buttons, headings and member statuses.

use crate::texts::texts;

texts! {
    /// A label that does not refer to any simulated object.
    #[allow(missing_docs, reason = "the texts document the variants")]
    pub enum Label {
        Title: "どの拠点なら失える？", "Which site can you lose?";
        Question:
            "片方の拠点が停電しても、もう片方で書き続けられるだろうか。",
            "If one site loses power, do writes continue?";
        Placement: "メンバーの配置", "Member placement";
        Unknown: "？", "?";
        Writable: "書込可", "writable";
        StaleReads: "古い値のみ", "stale reads";
        Down: "停止", "down";
        Learner: "ラーナー", "learner";
        NeverStarted: "未起動", "unstarted";
        Votes: "票", "Votes";
        PasteMembers:
            "自分の etcdctl member list を貼り付けて、この図で見る",
            "Paste your own etcdctl member list to see it in this diagram";
        Comparison: "配置の比較", "Placements compared";
        Quorum: "クォーラム", "Quorum";
        SmallestCut: "停止する条件", "Writes stop";
        ToleratedSites: "失える拠点", "Sites you can lose";
        Questions:
            "承認前に確認する 4 つの問い（2 拠点の場合）",
            "Four questions to ask before approval, answered for two sites";
        QuestionPower: "同時に電源を失うのは何台か。", "How many members lose power at once?";
        QuestionSite: "どの拠点なら失えるか。", "Which site can be lost?";
        QuestionLink:
            "回線が切れたとき、リーダーはどこにいるか。",
            "Where is the leader when a link goes down?";
        QuestionSurvivors: "残った拠点は何ができるか。", "What can the surviving sites do?";
        KeepsWorking:
            "書き込めない間も Kubernetes で動き続けるもの",
            "What keeps working in Kubernetes without writes";
        Runbook: "2 拠点構成の runbook の文例", "Sample runbook for two sites";
        Discrepancies: "元記事の不正確な点と誤り", "Corrections to the source article";
    }
}
