//! The lesson's short labels and questions.

use tsunagu_i18n::texts;

texts! {
    /// A label that does not refer to any simulated object.
    #[allow(missing_docs, reason = "the texts document the variants")]
    pub enum Label {
        Title: "どの拠点なら落ちてもよい？", "Which site can you lose?";
        Takeaway:
            "書き込みには、互いに通信できる過半数が要る。台数を増やすより、同時に止まらない場所に置く。",
            "Writes need a connected majority. Separating the members helps more than adding members.";
        Placement: "メンバーの配置", "Member placement";
        Unknown: "？", "?";
        Leader: "リーダー", "leader";
        IsolatedLeader: "旧リーダー", "old leader";
        Follower: "フォロワー", "follower";
        Candidate: "候補者", "candidate";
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
    /// Something to discover, as the question that it answers.
    #[allow(missing_docs, reason = "the texts document the variants")]
    pub enum Question {
        TwoSites:
            "2 拠点のうち site-a が停電したら、書き込みは続く？",
            "With two sites, do writes continue if site-a loses power?";
        ThreeSites:
            "3 拠点に 1 台ずつなら、拠点を 1 つ失っても耐えられる？",
            "Does one member in each of three sites survive losing a site?";
        Disconnected:
            "3 台とも動いているのに、書き込みが止まることはある？",
            "Can writes stop while all three members are running?";
    }
}
