//! The message tables for the quorum lesson, in Japanese and English.

use tsunagu_i18n::texts;

texts! {
    /// The message for each rejection.
    pub(crate) enum RejectionText {
        UnknownDomainName:
            "障害ドメイン {name} は存在しない。",
            "Failure domain {name} does not exist.";
        UnknownDomainId: "その障害ドメインは存在しない。", "The failure domain does not exist.";
        UnknownMemberName: "メンバー {name} は存在しない。", "Member {name} does not exist.";
        UnknownMemberId: "そのメンバーは存在しない。", "The member does not exist.";
        MemberDown:
            "{member} は停止しており、応答しない。",
            "{member} is down and does not respond.";
        LearnerOnlyReads:
            "{member} はラーナーなので、serializable な読み取りしか処理しない。",
            "{member} is a learner and serves only serializable reads.";
        NoLeader:
            "リーダーがいない。投票メンバー {total} 台のうち、稼働中は {count} 台。",
            "There is no leader. Voting members running: {count} of {total}.";
        LeaderUnreachable:
            "{member} はリーダー {leader} と通信できない。Raft はメッセージを中継しない。",
            "{member} cannot reach the leader, {leader}, and Raft does not relay messages.";
        NotAVoter: "{member} は投票メンバーではない。", "{member} is not a voting member.";
    }
}

texts! {
    /// The rationale for each rule.
    pub(crate) enum Reason {
        UnknownDomain:
            "障害を起こせるのは、配置に定義されたドメインだけ。",
            "Only a domain defined in the placement can fail.";
        UnknownMember:
            "削除したメンバーは復帰しない。同じ名前で追加しても別のメンバーになる。",
            "A removed member cannot rejoin. Reusing its name creates a different member.";
        MemberDown:
            "停止中のメンバーはリクエストに応答しない。",
            "A stopped member cannot serve any request.";
        LearnerOnlyReads:
            "ラーナーはログを複製するだけで、クォーラムに数えられず、書き込みも受け付けない。",
            "A learner only replicates the log. It does not count toward quorum or accept writes.";
        NoLeader:
            "書き込みとメンバー変更には、クォーラムを持つリーダーが必要。クォーラムは登録済みの投票メンバー数で決まり、停止しても減らない。",
            "Writes and membership changes need a leader with quorum. Stopped voting members still count, so the quorum size does not shrink.";
        LeaderUnreachable:
            "書き込みを受け付けるのは、リーダーと直接通信できるメンバーだけ。",
            "A member accepts writes only while it can reach the leader directly.";
        NotAVoter:
            "リーダーや単独のクラスターになれるのは、投票メンバーだけ。",
            "Only a voting member can become the leader or form a new cluster.";
    }
}

texts! {
    /// Status messages for the cluster.
    pub(crate) enum StatusText {
        Healthy:
            "{total} 台とも動いていて、書き込める。",
            "All {total} members are up, and writes commit.";
        WritesContinue:
            "過半数の {count} 台が残っているので、書き込める。",
            "Writes continue: {count} of {total} left, {needed} needed.";
        WritesStop:
            "{count} 台しか残らず、過半数に届かないので書き込めない。",
            "Writes stop: {count} of {total} left, {needed} needed.";
        AllDown: "すべてのメンバーが止まったので、書き込めない。", "Writes stop: all voters are down.";
        SomeWritable: "書き込めるのは {members} だけだ。", "Only {members} can write.";
        Partitioned:
            "{count} 台が動いているのに、互いに通信できないので書き込めない。",
            "Writes stop: {count} running, but too few reach each other.";
        StaleLogs:
            "過半数と通信できるメンバーのログが古いので、書き込めない。",
            "Writes stop: members that reach a quorum have stale logs.";
        ToleratesNone: "1 台でも失うと止まる。", "Lose any member, and writes stop.";
        ToleratesOne:
            "過半数があればよいので、どの 1 台が止まっても困らない。",
            "A majority is enough, so any one member can fail.";
        ToleratesMany: "どの {count} 台が止まってもよい。", "Any {count} members can fail.";
        Margin: "あと {count} 台まで失える。", "You can lose {count} more.";
        NoMargin: "ただし、あと 1 台でも失えば止まる。", "Lose one more, and writes stop.";
        DependsOnLeader:
            "ただし、ほかのメンバー同士は通信できないので、{leader} を失うと止まる。",
            "The others cannot reach each other, so losing {leader} would stop writes.";
        StaleReads:
            "{members} では、通常の読み取りも失敗する。",
            "Ordinary reads fail on {members} too.";
        SharedDependency:
            "{domains} の障害で、1 台も残らなかった。",
            "Losing {domains} stopped every member.";
        ConnectivityCounts:
            "数に入るのは、互いに通信できるメンバーだけだからだ。",
            "Only connected members count toward quorum.";
        SingleFailure: "{domains} の障害で停止", "stops without {domains}";
        MultipleFailures: "{count} か所の障害で停止", "stops after {count} failures";
        Needed: "{needed} 票が必要", "Needs {needed} votes";
        EmptyList: "なし", "none";
    }
}

texts! {
    /// Messages that compare two placements under the same failures. `{name}` is the previous
    /// placement.
    pub(crate) enum ComparisonText {
        Replayed: "{domains} の障害をこの配置で再現した。", "Replayed the failure of {domains}.";
        Dropped:
            "この配置に {domains} はないので、比較はできない。",
            "This placement lacks {domains}, so the two placements cannot be compared.";
        PreviouslyStopped:
            "{name}では止まっていた。",
            "With {name}, writes stopped.";
        PreviouslyContinued:
            "{name}なら書き込めていた。",
            "With {name}, writes continued.";
        MoreNeeded:
            "1 台足すと、クォーラムも {needed_before} から {needed} に増える。",
            "One more member raises the quorum from {needed_before} to {needed}.";
    }
}

texts! {
    /// The names of the example placements.
    pub(crate) enum Name {
        TwoSites: "2 拠点", "two sites";
        SharedHypervisor: "2 拠点、ホスト共有", "two sites, shared host";
        OneHypervisor: "1 ホスト", "one host";
        ThreeSites: "3 拠点", "three sites";
        HubAndSpoke: "3 拠点、site-a 経由", "three sites via site-a";
        FourVoters: "3 拠点に 4 台", "four members";
        SharedIsp: "3 拠点、ISP 共有", "three sites, one ISP";
    }
}

texts! {
    /// Answers to the four questions in [`answers`](super::answers()).
    pub(crate) enum AnswerText {
        PowerLoss:
            "同時に電源を失う投票メンバーは最大 {count} 台（{domain}）。",
            "Maximum number of voting members that lose power at once: {count} ({domain}).";
        PowerUnknown:
            "電源が定義されていないため、同時に電源を失う台数は分からない。",
            "No power domains are defined, so the number of members that lose power together is unknown.";
        SitesTolerated:
            "失ってもクォーラムを維持できる拠点：{domains}。",
            "Sites that can be lost without losing quorum: {domains}.";
        SitesFatal:
            "失うと書き込めなくなる拠点：{domains}。",
            "Sites whose loss stops all writes: {domains}.";
        SitesUnknown: "拠点が定義されていない。", "No sites are defined.";
        LinkKeepsLeader:
            "{domain} が切れても、リーダーは {leader} のまま。",
            "If {domain} goes down, {leader} remains the leader.";
        LinkCausesElection:
            "{domain} が切れると、リーダー {leader} は {step_down_min}〜{step_down_max} 秒で降格し、書き込みは {earliest}〜{latest} 秒止まる。",
            "If {domain} goes down, the leader, {leader}, steps down in {step_down_min} to {step_down_max} s, and writes pause for {earliest} to {latest} s.";
        LinkFatal:
            "{domain} が切れると、すべての書き込みが止まる。",
            "If {domain} goes down, all writes stop.";
        LinksUnknown: "拠点間の回線が定義されていない。", "No links between sites are defined.";
        SurvivorsServe:
            "{domain} を失っても、{members} が書き込みを受け付ける。",
            "Without {domain}, writes go through {members}.";
        SurvivorsRead:
            "{domain} を失うと、すべての書き込みが止まる。{members} が応答するのは serializable な読み取りだけで、値は古いかもしれない。実行中の Pod は動き続けるが、新しい Pod は作成されず、障害が起きても置き換えられない。",
            "Without {domain}, all writes stop, and {members} can serve only serializable reads, which may be stale. Existing pods keep running, but none are created or replaced.";
        SurvivorsNone:
            "{domain} を失うと、メンバーが 1 台も残らない。",
            "Without {domain}, no members remain.";
        CachedReads:
            "書き込みが止まってから {earliest}〜{latest} 秒ほどは、API サーバーが watch キャッシュから読み取りに応答する。これに依存してはいけない。",
            "For {earliest} to {latest} s after writes stop, API servers still serve reads from their watch cache. Do not rely on this.";
    }
}
