//! The texts.

use crate::texts::texts;

texts! {
    /// Why a rule is there, in the order of [`Rule`](tsunagu_lessons::blackout::Rule).
    pub(super) enum Reason {
        UnknownDomain: "失うものは、このクラスターのものでなければならない。", "What is lost must be of this cluster.";
        NothingLost: "何も失わなければ、問うことがない。", "Where nothing is lost there is nothing to ask.";
        BalancerDown:
            "利用者も kubelet も、ロードバランサーのアドレスに話しかける。それが消えると、裏が元気でも届かない。",
            "Users and kubelets talk to the balancer's address. When it is gone nothing gets through, however well all behind it is.";
        NobodyAnswers: "宛先の一覧にいる Pod が、ひとつも応えない。", "No pod in the list answers.";
        NoWay: "Pod は動いているが、そこへの道が切れている。", "Pods run, and the way to them is cut.";
        StaleEndpoints:
            "宛先の一覧は API への書き込みで変わる。死んだ Pod は、それまで宛先に残る。",
            "The list changes by a write to the API. Until then a dead pod stays in it.";
        StoreDown:
            "ディスクの置き場が消えると、使っているものは応答を待って止まる。Pod は Running のまま。",
            "When the store of a disk is lost, whoever uses it waits. The pod stays Running.";
    }
}

texts! {
    /// Who moves.
    pub(super) enum Who {
        Fate: "災い", "fate";
    }
}

texts! {
    /// Why there is no answer.
    pub(super) enum Refused {
        UnknownDomain: "{name} という障害ドメインはない。", "There is no failure domain {name}.";
        NothingLost: "失うものが選ばれていない。", "Nothing was chosen to be lost.";
    }
}

texts! {
    /// What the answer says.
    pub(super) enum Phrase {
        LostFor: "{lost} が {time}消える。", "{lost} disappears for {time}.";
        LostForGood: "{lost} が消え、戻らない。", "{lost} disappears for good.";
        WritesKept: "API: 書き込める。途切れない。", "API: takes writes all the while.";
        WritesPause: "API: 書き込める。リーダーが替わる間だけ止まり、再開は {when}。", "API: takes writes, with a pause for another leader: again {when}.";
        WritesWait: "API: 書き込めない。また書き込めるのは {when}。", "API: takes no writes. Again {when}.";
        WritesNever: "API: 書き込めない。{when}。", "API: takes no writes. {when}.";
        Deaf: "{member} の API サーバーは動いているのに答えない。", "The API server of {member} lives and does not answer.";
        AppKept: "{what}: 途切れず動き続ける。", "{what}: at work all the while.";
        AppBack: "{what}: {wanted} 個のうち {least} 個に減る。そろうのは {when}。", "{what}: down to {least} of {wanted}. All again {when}.";
        AppNever: "{what}: {wanted} 個のうち {least} 個に減る。{when}。", "{what}: down to {least} of {wanted}. {when}.";
        AppOn: "最後に動いているのは {nodes}。", "In the end on {nodes}.";
        VolumeWhole: "{what}: 危険はない。", "{what}: at no risk.";
        VolumeHeld:
            "{what}: 連絡の取れない {nodes} に繋がったまま。無理に外すと、書きかけを失うかもしれない。",
            "{what}: at {nodes}, of which nothing is heard. Whoever takes it by force may cut a writer off.";
        VolumeStoreDown:
            "{what}: 置き場 {store} ごと届かない。中身は残っていて、戻れば読める。",
            "{what}: out of reach with the store {store}. What is in it is whole, and readable when the store returns.";
        VolumeCut:
            "{what}: 書いている最中に取り上げられた。書き出す前のものは失われた。",
            "{what}: taken from a writer. What was not written out is lost.";
        VolumeTwoWriters:
            "{what}: 二つのプロセスが同時に書いた。中身を確かめるまで信じない。",
            "{what}: two wrote to it at once. Trust it only after a check.";
        Session: "セッション {what}: {dark}", "Session {what}: {dark}";
        SessionThen: "セッション {what}: 消えている間は、{dark}そのあとは、{end}", "Session {what}, in the dark: {dark} Afterwards: {end}";
    }
}

texts! {
    /// What users get at a door.
    pub(super) enum Served {
        All: "{door} から {what}: 全員が使える。", "{what} by {door}: everybody is served.";
        SomeStale: "{door} から {what}: 一部の要求が、死んだ Pod に送られて失敗する。", "{what} by {door}: some requests go to pods that are dead.";
        SomeHang: "{door} から {what}: 一部の要求が、ディスクを待って返らない。", "{what} by {door}: some requests wait for a disk.";
        DoorDown: "{door} から {what}: 入口が消えていて、誰も使えない。", "{what} by {door}: nobody; the door itself is lost.";
        NoWay: "{door} から {what}: Pod は動いているが、道がなく誰も使えない。", "{what} by {door}: nobody; pods run, and there is no way to them.";
        Hang: "{door} から {what}: どの要求も、ディスクを待って返らない。", "{what} by {door}: nobody; every request waits for a disk.";
        Nobody: "{door} から {what}: 応える Pod がなく、誰も使えない。", "{what} by {door}: nobody; no pod answers.";
    }
}

texts! {
    /// How a session stands.
    pub(super) enum Standing {
        Works: "自分の volume で仕事を続けている。", "at work, with the volume.";
        Hangs: "ファイルサーバーを待って止まっている。", "waiting for the file server.";
        Unwritten: "止まっていて、書き込みが戻るまで再開も片づけもできない。", "stopped; until writes return it can be neither resumed nor put away.";
        Resumable: "再開できる。", "resumable.";
        AfterFencing:
            "止まっている。ノードが本当に切れていると確かめて宣言すれば、よそで再開できる。",
            "stopped; resumable elsewhere once its node is known to be off, and said to be.";
        Blocked: "止まっていて、再開できない。", "stopped, and not resumable.";
        Waits: "用意ができるのを待っている。", "waiting for what is being made.";
    }
}

texts! {
    /// What only the lesson says.
    #[allow(missing_docs, reason = "the two languages are the documentation")]
    pub enum Label {
        Title: "今夜これが消えたら、何がまだ動く？", "Gone tonight. What still works?";
        Examples: "クラスター", "Cluster";
        TwoSites: "2 拠点", "2 sites";
        ThreeSites: "3 拠点", "3 sites";
        Lasts: "消える時間", "Gone";
        Minute: "1 分", "1 min";
        Quarter: "15 分", "15 min";
        Good: "ずっと", "for good";
        Plan: "消せるもの", "What can disappear";
        Impact: "誰に何が起きるか", "Who is hit";
        Off: "停止", "off";
        Balancer: "入口", "load balancer";
        Store: "ディスク", "disks";
        Hypervisor: "仮想化ホスト", "hypervisor";
        Member: "etcd", "etcd";
        ReadOnly: "書けない", "no writes";
        Writable: "書き込める", "writable";
    }
}

texts! {
    /// What the table below the lesson says.
    #[allow(missing_docs, reason = "the two languages are the documentation")]
    pub enum Losses {
        Title: "ほかのものが 15 分消えたら", "If something else is gone for 15 minutes";
        Lead:
            "2 拠点のクラスターで、一つずつ。セッションは、先に用意しておいたサンドボックスの仕事を指す。",
            "In the cluster of two sites, one at a time. Sessions are those at work in warm sandboxes.";
        Lost: "消えるもの", "Gone";
        Impact: "どうなるか", "What it comes to";
        Steps: "すること", "What to do";
        Nothing: "何もしない。待てば元に戻る。", "Nothing. It comes back by itself.";
    }
}

texts! {
    /// What users get, or who changes something, in a word or two.
    pub(super) enum Status {
        Works: "使える", "works";
        Short: "{missing} 個不足", "{missing} short";
        Some: "一部が失敗", "some fail";
        Hangs: "固まる", "hangs";
        Down: "使えない", "down";
    }
}

texts! {
    /// When something is as it was, in a few words.
    pub(super) enum Again {
        Kept: "変わらず", "as before";
        Within: "{time}以内に回復", "back in ≤{time}";
        Passed: "影響は {time}", "hit for {time}";
        Perhaps: "早くて {time}", "{time} or never";
        Never: "自然には戻らない", "never by itself";
        Seconds: "{from} 秒", "{from} s";
        SecondsTo: "{from}〜{to} 秒", "{from}–{to} s";
        Minutes: "{from} 分", "{from} min";
        MinutesTo: "{from}〜{to} 分", "{from}–{to} min";
    }
}

texts! {
    /// What it comes to, in one sentence.
    pub(super) enum Sentence {
        Calm: "いまは、すべて動いている。", "Everything works.";
        Unnoticed: "誰も気づかない。", "Nobody notices.";
        Served: "どれも使い続けられ、変更もできる。", "Everything can still be used and changed.";
        Short: "どれも使えるが、{apps} は Pod が足りない。", "Everything can be used, but {apps} lacks pods.";
        InPart: "変更はできるが、{apps} への要求の一部が失敗する。", "Changes still work, but some requests to {apps} fail.";
        Down: "変更はできるが、{apps} は使えない。", "Changes still work, but {apps} cannot be used.";
        Unserved: "コントロールプレーンは元気なのに、誰も使えない。", "The control plane is well, and nobody is served.";
        Frozen: "利用者は誰も気づかない。でも、何ひとつ変更できない。", "No user notices, but nothing can be changed.";
        FrozenInPart: "何も変更できず、要求の一部も失敗する。", "Nothing can be changed, and some requests fail.";
        FrozenDown: "何も変更できず、{apps} も使えない。", "Nothing can be changed, and {apps} cannot be used.";
        Neither: "何も変更できず、誰も使えない。", "Nothing can be changed, and nobody is served.";
    }
}

texts! {
    /// Why, in one sentence.
    pub(super) enum Because {
        Question:
            "{name} が今夜消えたら、困るのは誰？", "If {name} disappears tonight, who is hit?";
        NoMajority:
            "etcd は {voters} 台中 {up} 台では書き込めないが、動いている Pod は動き続ける。",
            "With {up} of {voters} etcd members left nothing is written, but running pods run on.";
        NoReplacement:
            "etcd は {voters} 台中 {up} 台では書き込めず、代わりの Pod も作れない。",
            "With {up} of {voters} etcd members left nothing is written, so no pod is replaced.";
        Together:
            "{names} に、etcd の過半数も、利用者の入口もあった。",
            "{names} had both the majority of etcd and the only way in.";
        Majority: "etcd は {voters} 台中 {up} 台が残り、過半数がある。", "{up} of {voters} etcd members are left, still a majority.";
        Entrance: "利用者の入口は {names} だけだった。", "{names} was the only way in.";
        NoWay: "Pod は動いているが、そこへの道が切れている。", "The pods run, but the way to them is cut.";
        Disks:
            "データは {names} にしかない。etcd の過半数は、その写しではない。",
            "The data is only on {names}: a majority of etcd is no copy of it.";
        OnlyThere:
            "そのディスクは {names} のノードでしか使えず、ほかにノードがない。",
            "Its disk can be used only in {names}, which has no other node.";
        Unconfirmed:
            "{names} が本当に止まったと誰も確かめていないので、ディスクを外せない。",
            "Nobody has confirmed that {names} is off, so the disk stays attached there.";
        Tolerated:
            "Kubernetes は、戻るかもしれないノードの Pod をしばらく移さない。",
            "Kubernetes waits a while before it gives up a node.";
        Stale: "届かない Pod が、まだ宛先に残っている。", "Some requests still go to pods that cannot be reached.";
        Replaced: "失われた Pod は、ほかのノードで作り直される。", "Lost pods are made anew on other nodes.";
        Spare: "{names} だけに頼るものはない。", "Nothing depends on {names} alone.";
    }
}

texts! {
    /// What joins the pieces.
    pub(super) enum Joint {
        Kept: "途切れない", "all the while";
        After: "{from}後", "after {from}";
        Between: "{from}から {to}後", "after {from} to {to}";
        Perhaps: "早ければ {from}後、戻らないこともある", "after {from} at the earliest, perhaps never";
        Never: "ひとりでには戻らない", "Not by itself";
        Space: "", " ";
        Nowhere: "なし", "no node";
        Comma: "、", ", ";
        And: " と ", " and ";
    }
}

texts! {
    /// The runbook.
    pub(crate) enum Book {
        WaitForQuorum:
            "待つ。消えた票はデータごと戻る。`--force-new-cluster` も snapshot からの復元もしない (戻ったときに歴史が二つになる)。",
            "Wait. The lost votes return with their data. No `--force-new-cluster`, no restore: there would be two histories when they do.";
        RestoreWhole:
            "消えた票が二度と動かないと確かめてから、{from} で新しいクラスターを始める (`etcd --force-new-cluster`)。{from} には確認済みの書き込みがすべてある。",
            "Make sure that the lost voters can never run again, then begin anew from {from} (`etcd --force-new-cluster`). It has every confirmed write.";
        RestoreBehind:
            "消えた票が二度と動かないと確かめてから、{from} か snapshot で新しいクラスターを始める (`etcd --force-new-cluster`、`etcdutl snapshot restore`)。{from} は遅れていたかもしれず、その分の書き込みは失われる。",
            "Make sure that the lost voters can never run again, then begin anew from {from} or from a snapshot (`etcd --force-new-cluster`, `etcdutl snapshot restore`). {from} may have been behind: what it lacks is lost.";
        AnotherDoor:
            "入口が全部消えている。DNS か VIP を生きている拠点へ向け、kubelet が使う API の宛先も同じように移す。Pod は消さない (どれも動いている)。",
            "Every door is lost. Point the DNS name or VIP at a site that lives, and with it the address by which kubelets reach the API. Delete no pods: they run.";
        Taint:
            "{node} の電源が切れていると確かめ (BMC、クラウドの画面、目)、`kubectl taint nodes {node} node.kubernetes.io/out-of-service=nodeshutdown:NoExecute`。これで {what} が動き出す。戻したら `kubectl taint nodes {node} node.kubernetes.io/out-of-service-` で外す。",
            "Make sure that {node} is off (BMC, cloud console, eyes), then `kubectl taint nodes {node} node.kubernetes.io/out-of-service=nodeshutdown:NoExecute`. That frees {what}. When it is back: `kubectl taint nodes {node} node.kubernetes.io/out-of-service-`.";
        LeaveAlone:
            "{node} には taint も `--force` も使わない。切れているのは道だけで、Pod は動いていて、書いているかもしれない。",
            "Neither taint nor `--force` for {node}: only the way to it is cut, and its pods run and may be writing.";
        MendStore:
            "{store} を直す。中身は無事で、よそに繋ぎ直しても読めない。待っているプロセスは、戻れば続きから動く。",
            "Mend {store}. What is in it is whole, and readable nowhere else. Those who wait for it go on when it returns.";
        CheckFiles: "{volume} の中身を確かめてから使う (fsck、データベースの検査)。", "Check {volume} before it is trusted (fsck, the database's own check).";
        Session: "セッション {number}", "session {number}";
    }
}
