//! The lesson's short labels and hints.

use tsunagu_i18n::texts;

texts! {
    /// A label that does not refer to any simulated object.
    #[allow(missing_docs, reason = "the texts document the variants")]
    pub enum Label {
        Title: "どの配置なら、何に耐える？", "What does each placement survive?";
        Takeaway:
            "台数を増やすより、同時に止まらない場所に分けるほうが効く。",
            "Separating the members helps more than adding members.";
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
        Committed: "コミット", "committed";
        Waiting: "待ち", "waiting";
        VoteCounts: "有効な 1 票", "one vote that counts";
        VoteCutOff: "分断された 1 票", "one vote that is cut off";
        VoteLost: "失われた 1 票", "one lost vote";
        Quorum: "クォーラム", "Quorum";
        SmallestCut: "停止する条件", "Weakest point";
        ToleratedSites: "失える拠点", "Sites you can lose";
    }
}

texts! {
    /// An idea that the `quorum` figure is meant to show. Its text is the hint that suggests which
    /// failure domain to switch off.
    #[allow(missing_docs, reason = "the texts document the variants")]
    pub enum Discovery {
        TwoSites:
            "「site-a」が停電しても、書き込みは続くだろうか。",
            "Do writes continue if “site-a” loses power?";
        ThreeSites:
            "この配置なら、「site-a」の停電に耐えられるだろうか。",
            "Does this placement survive the loss of “site-a”?";
        Disconnected:
            "メンバーには触れず、「isp」だけを止めてみよう。",
            "Leave the members alone, and fail only “isp”.";
    }
}

texts! {
    /// The hint for a click on the way to a [`Discovery`].
    #[allow(missing_docs, reason = "the texts document the variants")]
    pub enum HintText {
        ThreeSites:
            "「3 拠点」では、メンバーを 1 台ずつ別の拠点に置く。",
            "“three sites” puts each member in a site of its own.";
        Replay:
            "「3 拠点」に切り替えると、同じ障害で比べられる。",
            "Replay this failure in “three sites”.";
        ResetToCompare:
            "「リセット」して、site-a の停電に耐える配置を探そう。",
            "“Reset”, and look for a placement that survives the loss of site-a.";
        ResetToDisconnect:
            "3 拠点に分けても止まることがある。「リセット」して確かめよう。",
            "Even three sites can share a weakness. “Reset”, and see how.";
        SharedIsp:
            "「3 拠点、ISP 共有」には、見えにくい弱点がある。",
            "“three sites, one ISP” has a weakness that is easy to miss.";
    }
}
