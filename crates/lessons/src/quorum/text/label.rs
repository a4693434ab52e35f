//! The lesson's short labels and hints.

use tsunagu_i18n::texts;

texts! {
    /// A label that does not refer to any simulated object.
    #[allow(missing_docs, reason = "the texts document the variants")]
    pub enum Label {
        Title: "どの拠点なら失える？", "Which site can you lose?";
        Takeaway:
            "書き込みには、互いに通信できる過半数が要る。台数を増やすより、同時に止まらない場所に置く。",
            "Writes need a connected majority. Separating the members helps more than adding members.";
        Placement: "メンバーの配置", "Member placement";
        Unknown: "？", "?";
        Leader: "リーダー", "leader";
        IsolatedLeader: "旧リーダー", "old leader";
        Follower: "フォロワー", "follower";
        Writable: "書込可", "writable";
        Leaderless: "書込不可", "no writes";
        Down: "停止", "down";
        Learner: "ラーナー", "learner";
        Unstarted: "未起動", "unstarted";
        Votes: "票", "Votes";
        Quorum: "クォーラム", "Quorum";
        SmallestCut: "停止する条件", "Weakest point";
        ToleratedSites: "失える拠点", "Sites you can lose";
        Runbook: "この配置の runbook の文例", "A sample runbook for this placement";
    }
}

texts! {
    /// A question that prompts the reader's next click.
    #[allow(missing_docs, reason = "the texts document the variants")]
    pub enum Hint {
        TwoSites:
            "2 拠点のうち site-a が停電したら、書き込みは続くだろうか。",
            "With two sites, do writes continue if site-a loses power?";
        ThreeSites:
            "3 拠点に 1 台ずつなら、site-a を失っても耐えられるだろうか。",
            "Does one member in each of three sites survive losing site-a?";
        FourVoters:
            "site-a に 4 台目を足せば、もっと安全になるだろうか。",
            "Does a fourth member, in site-a, make it even safer?";
        BackToThreeSites:
            "3 台に戻すと、残る 2 台は何に頼っているだろうか。",
            "With three members again, what do the survivors rely on?";
        Disconnected:
            "2 台が動いてさえいれば、回線が切れても書けるだろうか。",
            "Are two running members enough if they cannot reach each other?";
        Reset:
            "リセットして、続きに進もう。",
            "Reset the figure to continue.";
    }
}
