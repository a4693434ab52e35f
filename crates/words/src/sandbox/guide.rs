//! What the late-binding lesson says: its steps, what came of a run, and where the guide and the facts disagree.

use crate::fill::fill;
use crate::texts::texts;
use crate::volume::Verdict;
use crate::{Lang, Tone};
use tsunagu_lessons::late_binding::{Change, Outcome, Run, Step};
use tsunagu_model::sandbox::board::{POD, VOLUME};

texts! {
    /// Headings and short texts.
    #[allow(missing_docs, reason = "the two languages are the documentation")]
    pub enum Label {
        Title: "動いている Pod に、後からディスクを", "A disk for a pod that already runs";
        Steps: "手順。押すと省ける", "The steps. Press one to leave it out";
        Runs: "もう動いている", "runs already";
        Next: "次の\nセッション", "next\nsession";
        Drain: "ノードを drain", "Drain the node";
    }
}

texts! {
    /// The steps, in the order of [`Step::ALL`]. A button has two lines.
    enum Does {
        ClaimFinalizer: "クレームに\nfinalizer", "claim's\nfinalizer";
        PodFinalizer: "Pod に\nfinalizer", "pod's\nfinalizer";
        Mount: "mount", "mount";
        Ready: ".ready を\n書く", "write\n.ready";
        StopAgent: "仕事を\n止める", "stop the\nwork";
        Unmount: "umount -l", "umount -l";
        Release: "finalizer を\n外す", "clear the\nfinalizers";
    }
}

texts! {
    /// What came of a run, and why.
    enum Came {
        Kept: "{volume} のファイルは、{next} に引き継がれた。", "{next} goes on with every file on {volume}.";
        Wiped: "{volume} のファイルは、すべて消えた。", "Every file on {volume} is gone.";
        TwoWriters: "{pod} と {next} が、同時に {volume} に書いている。", "{pod} and {next} write to {volume} at the same time.";
        WorkLost: "{pod} の仕事は、Pod と一緒に消えた。", "The work of {pod} is gone with the pod.";
        NeverBegan: "{pod} は、仕事を始めなかった。", "{pod} never began to work.";
        NeverEnds: "{pod} は、いつまでも消えない。", "{pod} never goes away.";
        Needless: "Pod の finalizer がなくても、何も失われない。", "Without the pod's finalizer, nothing is lost.";
        DrainedAnyway: "手順はすべて守った。それでも、ファイルは消えた。", "Every step was made, and still the files are gone.";

        ClaimFinalizer: "クレームを消した途端に Pod の片付けが始まり、umount は間に合わなかった。", "Deleting the claim took the pod along at once, before anybody could unmount.";
        PodFinalizer: "GKE の手引きはマウントを守るものだと言うが、残るのは Pod のオブジェクトだけ。", "GKE's guide trusts it to protect the mount, but all it keeps is the pod's object.";
        Mount: "ボリュームがないまま、Pod の一時ディレクトリに書いていた。", "There was no volume, so it wrote to the pod's temporary directory.";
        Ready: "ボリュームは届いていたのに、合図の .ready を待ち続けた。", "The volume was there, but it waited for .ready, the sign to begin.";
        StopAgent: "GKE の手引きにこの手順はない。だが umount -l は、書いている Pod を止めない。", "GKE's guide has no such step, but umount -l does not stop a pod that writes.";
        Unmount: "Pod を片付けた kubelet が、繋がったままのボリュームの中身まで消した。", "Cleaning up the pod, the kubelet emptied the volume that was still mounted in it.";
        Release: "finalizer が残るかぎり、クレームの削除は終わらず、Pod も居座る。", "While its finalizer is left, the claim cannot go, and its pod stays.";
        Drained: "drain は Pod を直接終わらせる。finalizer があっても、kubelet は片付けを始める。", "A drain ends the pod itself, and no finalizer keeps the kubelet from cleaning up.";
    }
}

texts! {
    /// After the careful run: what the next press answers.
    enum Asks {
        Unmount: "手順は押すと省ける。umount を省いても、ファイルは残るだろうか。", "Press a step to leave it out. Would the files survive without the umount?";
        StopAgent: "GKE の手引きは、仕事を止めずに umount する。省いてもよいだろうか。", "GKE's guide unmounts without stopping the work. Is that step needed?";
        PodFinalizer: "GKE の手引きは、Pod の finalizer がマウントを守ると言う。本当だろうか。", "GKE's guide says that the pod's finalizer protects the mount. Does it?";
        Drain: "では、すべての手順を守れば安全だろうか。", "So is it safe when every step is made?";
        Nothing: "Pod が終わるより先に、umount したから。", "It was unmounted before the pod ended.";
    }
}

texts! {
    /// A point in which what is shown corrects GKE's guide, with the reason and its source.
    pub enum Departure {
        /// Step 3.
        Label:
            "手引きは Pod をラベル claimed-by で探す。agent-sandbox にそのラベルはない。クレームの status.sandbox.name を読む。（出典: agent-sandbox, sandboxclaim_controller.go）",
            "The guide finds the pod by a label claimed-by, which agent-sandbox does not have. Read status.sandbox.name of the claim. (Source: agent-sandbox, sandboxclaim_controller.go)";
        /// Step 4.
        PodFinalizer:
            "手引きは、Pod のファイナライザがあれば kubelet は Pod を片付けないと言う。残るのはオブジェクトだけで、kubelet はコンテナを止め、emptyDir をマウントの中まで消す。（出典: kubernetes, pkg/volume/emptydir; 実測 RM-sub）",
            "The guide says that the pod's finalizer keeps the kubelet from cleaning up. It holds the object only: the kubelet stops the containers and removes the emptyDir, mounts included. (Source: kubernetes, pkg/volume/emptydir; measured, RM-sub)";
        /// Step 5.
        Latency:
            "手引きの 100 ミリ秒未満はマウントの話。クレームの割り当てに中央値 92 ms、chown は NFS で 1 ファイル 1 呼び出し、.ready に気づくまで最大 50 ms が加わる。（出典: agent-sandbox, performance-tuning.md; 実測 NFS-RPC）",
            "The guide's 100 ms are those of the mount. Adoption adds a median of 92 ms, chown one call a file on NFS, noticing .ready up to 50 ms. (Source: agent-sandbox, performance-tuning.md; measured, NFS-RPC)";
        /// Step 5.
        Ready:
            "手引きは .ready をボリュームの合図にする。伝播が None でも .ready だけは届き、エージェントは空のディレクトリで働き出す。.ready は umount しても残る。（出典: 実測 READY-parent, READY-after-unbind）",
            "The guide takes .ready for a sign of the volume. Without propagation .ready arrives alone, and the agent goes to work in an empty directory. It also outlives the unmount. (Source: measured, READY-parent, READY-after-unbind)";
        /// Unbinding, step 1.
        ClaimFinalizer:
            "手引きは、クレームのファイナライザが Pod の終了を止めると言う。それは background の削除だけで、foreground、期限切れ、Suspended、Pod の削除、drain は止まらない。そのあいだもエージェントは書き続ける。（出典: kubernetes, Garbage Collection）",
            "The guide says that the claim's finalizer holds the pod. It does so for a background deletion only: not for foreground, expiry, Suspended, a deleted pod, a drain. And the agent goes on writing. (Source: kubernetes, Garbage Collection)";
        /// Unbinding, step 2.
        LazyUnmount:
            "手引きは umount -l を使う。書き手が残っていても成功し、残った書き手はボリュームに書き続ける。ふつうの umount なら EBUSY が教えてくれる。（出典: umount2(2), MNT_DETACH; 実測 LAZY, BUSY）",
            "The guide uses umount -l. It succeeds with writers still there, and they go on writing to the volume. A plain umount would have told by EBUSY. (Source: umount2(2), MNT_DETACH; measured, LAZY, BUSY)";
        /// Resuming.
        Kinds:
            "休ませ方は二つある。手引きのはクレームを消して PVC を残し、次は温まった Pod で始まる。Suspended は同じ Sandbox を残すが、Pod は消え、次は一から起きる。（出典: agent-sandbox, sandbox_controller.go）",
            "There are two pauses. The guide's deletes the claim and keeps the PVC; the next session has a warm pod. Suspended keeps the Sandbox, but its pod goes, and the next one starts cold. (Source: agent-sandbox, sandbox_controller.go)";
        /// Before beginning.
        Unprotected:
            "PVC を使用中の削除から守る仕組みは、Pod が名指しする PVC だけを見る。ここでは誰も名指ししないので、reclaimPolicy: Delete なら使用中でも消える。（出典: kubernetes, Storage Object in Use Protection）",
            "A PVC in use is protected when a pod names it. Here none does, so with reclaimPolicy: Delete it goes while it is in use. (Source: kubernetes, Storage Object in Use Protection)";
        /// What no finalizer helps against.
        Eviction:
            "ノードの逼迫による追い出しには、どのファイナライザも効かない。ファイルを守るのは root_squash と読み取り専用のマウント。（出典: kubernetes, Node-pressure Eviction; 実測 ROOT_SQUASH, RM-ro）",
            "Against eviction under pressure no finalizer helps. What keeps the files is root_squash, or a read-only mount. (Source: kubernetes, Node-pressure Eviction; measured, ROOT_SQUASH, RM-ro)";
    }
}

texts! {
    /// What stands below the lesson.
    #[allow(missing_docs, reason = "the two languages are the documentation")]
    pub enum Note {
        Differs: "GKE の手引きと違うところ", "Where GKE's guide is wrong";
        Ends: "仕事の途中で Pod が終わると", "When the pod ends while it works";
        End: "終わり方", "How it ends";
        OfClaim: "クレームの finalizer", "The claim's finalizer";
        OfPod: "Pod の finalizer", "The pod's finalizer";
        Files: "ファイル", "The files";
        Kept: "残る", "stay";
        Lost: "消える。先に umount すれば残る", "are lost, unless unmounted first";
        Gone: "先に umount しても消える", "are lost, also when unmounted first";
        Speed: "後から繋ぐと、どれだけ速いか", "What late binding is for";
        Warm: "動いている Pod に繋ぐ", "To a pod that runs";
        Cold: "Pod を起こすところから", "With a pod that has to start";
        Part: "区間", "Part";
        Takes: "ふつう（早い – 遅い）", "Usual (early – late)";
        Basis: "根拠", "Rests on";
    }
}

/// What a step's button says, in one or two lines.
#[must_use]
pub fn step(step: Step, lang: Lang) -> &'static str {
    Does::ALL[step as usize].text(lang)
}

/// What came of a run. After the careful one the reader is asked what the `next` press will answer.
#[must_use]
pub fn outcome(run: &Run, next: Option<Change>, lang: Lang) -> Verdict {
    let found = run.outcome();
    let (sentence, reason) = match run.change {
        Change::None => (Came::Kept, asks(next).text(lang)),
        Change::Drained => (Came::DrainedAnyway, Came::Drained.text(lang)),
        Change::LeftOut(step) => {
            let came = match found {
                Outcome::Kept => Came::Needless,
                Outcome::FilesWiped => Came::Wiped,
                Outcome::TwoWriters => Came::TwoWriters,
                Outcome::WorkLost => Came::WorkLost,
                Outcome::NeverBegan => Came::NeverBegan,
                Outcome::NeverEnds => Came::NeverEnds,
            };
            let why = match step {
                Step::ClaimFinalizer => Came::ClaimFinalizer,
                Step::PodFinalizer => Came::PodFinalizer,
                Step::Mount => Came::Mount,
                Step::Ready => Came::Ready,
                Step::StopAgent => Came::StopAgent,
                Step::Unmount => Came::Unmount,
                Step::Release => Came::Release,
            };
            (came, why.text(lang))
        }
    };
    let world = run.end();
    let values = [
        ("pod", world.pod_name(POD).as_str()),
        ("next", world.pod_name(run.next_pod()).as_str()),
        ("volume", world.volumes()[VOLUME.index()].spec.name.as_str()),
    ];
    let tone = if found == Outcome::Kept { Tone::Works } else { Tone::Danger };
    Verdict { tone, sentence: fill(sentence.text(lang), &values), reason: reason.to_owned() }
}

const fn asks(next: Option<Change>) -> Asks {
    match next {
        Some(Change::LeftOut(Step::StopAgent)) => Asks::StopAgent,
        Some(Change::LeftOut(Step::PodFinalizer)) => Asks::PodFinalizer,
        Some(Change::LeftOut(_)) => Asks::Unmount,
        Some(Change::Drained) => Asks::Drain,
        Some(Change::None) | None => Asks::Nothing,
    }
}
