//! Messages for the late-binding lesson: its steps, the outcome of a run, and where GKE's guide is
//! inaccurate.

use crate::template::fill;
use crate::texts::texts;
use crate::volume::Verdict;
use crate::{Lang, Tone};
use tsunagu_lessons::late_binding::{GuideRun, GuideStep, Outcome, Variation};
use tsunagu_model::sandbox::presets::{POD, VOLUME};

texts! {
    /// Headings and short labels.
    #[allow(missing_docs, reason = "the texts document the variants")]
    pub enum Label {
        Title: "実行中の Pod にディスクを追加する", "Adding a disk to a running pod";
        Steps: "手順。クリックで省略", "Steps. Click one to skip it";
        Running: "起動済み", "running";
        NextSession: "次の\nセッション", "next\nsession";
        Drain: "ノードを drain", "Drain the node";
    }
}

texts! {
    /// The two-line button label of each step, in the order of [`GuideStep::ALL`].
    enum StepLabel {
        ClaimFinalizer: "クレームに\nfinalizer", "claim\nfinalizer";
        PodFinalizer: "Pod に\nfinalizer", "pod\nfinalizer";
        Mount: "mount", "mount";
        Ready: ".ready を\n書く", "write\n.ready";
        StopAgent: "プロセスを\n停止", "stop the\nagent";
        Unmount: "umount -l", "umount -l";
        Release: "finalizer を\n外す", "remove\nfinalizers";
    }
}

texts! {
    /// The outcomes of a run, and their reasons.
    enum OutcomeText {
        Kept:
            "{volume} のファイルは、{next} に引き継がれた。",
            "{next} resumes with all files on {volume}.";
        Wiped: "{volume} のファイルは、すべて削除された。", "All files on {volume} were deleted.";
        TwoWriters:
            "{pod} と {next} が、同時に {volume} に書き込む。",
            "{pod} and {next} write to {volume} at the same time.";
        WorkLost:
            "{pod} のデータは、Pod と一緒に消えた。",
            "The data of {pod} was lost with the pod.";
        NeverStarted: "{pod} は、処理を開始しなかった。", "{pod} never began its work.";
        StuckTerminating: "{pod} は、いつまでも削除されない。", "{pod} is never deleted.";
        Unnecessary:
            "Pod の finalizer がなくても、何も失われない。",
            "Without the pod finalizer, nothing is lost.";
        DrainedAnyway:
            "手順はすべて守った。それでも、ファイルは消えた。",
            "No step was skipped, yet the files are gone.";

        ClaimFinalizer:
            "クレームの削除と同時に Pod も削除され、umount が間に合わなかった。",
            "Deleting the claim deleted the pod immediately, before the unmount.";
        PodFinalizer:
            "GKE のガイドはマウントを守ると説明するが、残るのは Pod オブジェクトだけ。",
            "GKE's guide relies on it to protect the mount, but it keeps only the Pod object.";
        Mount:
            "ボリュームがなく、Pod の一時ディレクトリに書き込んでいた。",
            "With no volume mounted, it wrote to the pod's temporary directory.";
        Ready:
            "マウントは済んでいたが、開始の合図の .ready を待ち続けた。",
            "The volume was mounted, but it kept waiting for the .ready signal.";
        StopAgent:
            "GKE のガイドにこの手順はない。だが umount -l では書き込みは止まらない。",
            "GKE's guide omits this step, but umount -l does not stop a pod's writes.";
        Unmount:
            "kubelet が Pod の削除時に、マウント中のボリュームの中身まで消した。",
            "While cleaning up the pod, the kubelet wiped the volume still mounted in it.";
        Release:
            "finalizer がある限りクレームの削除は完了せず、Pod も残る。",
            "The finalizer blocks deletion of the claim, so its pod stays too.";
        Drained:
            "drain は Pod を直接終了する。finalizer では kubelet の削除処理を止められない。",
            "A drain evicts the pod directly, and no finalizer stops the kubelet's cleanup.";
    }
}

texts! {
    /// The question shown after a run with every step, which the next suggested click answers.
    enum Prompt {
        Unmount:
            "手順はクリックで省ける。umount を省いても、ファイルは残る？",
            "Click a step to skip it. Would the files survive without the umount?";
        StopAgent:
            "GKE のガイドは、プロセスを止めずに umount する。省いてもよい？",
            "GKE's guide unmounts without stopping the agent. Is that step needed?";
        PodFinalizer:
            "GKE のガイドでは、Pod の finalizer がマウントを守るという。本当？",
            "GKE's guide says that the pod finalizer protects the mount. Does it?";
        Drain: "では、すべての手順を守れば安全だろうか。", "So is it safe if no step is skipped?";
        Nothing: "Pod の終了前に umount したため。", "It was unmounted before the pod stopped.";
    }
}

texts! {
    /// A correction to GKE's guide, with its reason and source.
    pub enum Discrepancy {
        /// Step 3.
        Label:
            "ガイドは claimed-by ラベルで Pod を探すが、agent-sandbox にそのラベルはない。代わりにクレームの status.sandbox.name を参照する。（出典: agent-sandbox, sandboxclaim_controller.go）",
            "The guide finds the pod by a claimed-by label, which agent-sandbox does not set. Read the claim's status.sandbox.name instead. (Source: agent-sandbox, sandboxclaim_controller.go)";
        /// Step 4.
        PodFinalizer:
            "ガイドは、Pod にファイナライザーがあれば kubelet はクリーンアップしないと説明する。実際に残るのはオブジェクトだけで、kubelet はコンテナを停止し、emptyDir をマウントの中身ごと削除する。（出典: kubernetes, pkg/volume/emptydir; 実測 RM-sub）",
            "The guide says that the pod finalizer prevents the kubelet's cleanup. It keeps only the API object: the kubelet still stops the containers and deletes the emptyDir, including anything mounted in it. (Source: kubernetes, pkg/volume/emptydir; measured, RM-sub)";
        /// Step 5.
        Latency:
            "ガイドの「100 ミリ秒未満」はマウントだけの時間。ほかに、クレームへの割り当てに中央値 92 ms、NFS での chown に 1 ファイルあたり 1 回の呼び出し、.ready の検知に最大 50 ms かかる。（出典: agent-sandbox, performance-tuning.md; 実測 NFS-RPC）",
            "The guide's 100 ms covers only the mount. Adoption adds a median of 92 ms, chown adds one call per file on NFS, and detecting .ready adds up to 50 ms. (Source: agent-sandbox, performance-tuning.md; measured, NFS-RPC)";
        /// Step 5.
        Ready:
            "ガイドは .ready をマウント完了の合図とする。しかしマウント伝播が None でも .ready だけは見えるため、エージェントは空のディレクトリで処理を始める。.ready は umount 後も残る。（出典: 実測 READY-parent, READY-after-unbind）",
            "The guide treats .ready as proof that the volume is mounted. Without mount propagation, only .ready appears, and the agent starts in an empty directory. The file also remains after the unmount. (Source: measured, READY-parent, READY-after-unbind)";
        /// Unbinding, step 1.
        ClaimFinalizer:
            "ガイドは、クレームのファイナライザーが Pod の終了を防ぐと説明する。防げるのは background 削除だけで、foreground 削除、期限切れ、Suspended、Pod の削除、drain には効かない。その間もエージェントは書き込み続ける。（出典: kubernetes, Garbage Collection）",
            "The guide says that the claim finalizer keeps the pod running. That holds only for background deletion, not for foreground deletion, expiry, Suspended, pod deletion or a drain. Meanwhile, the agent keeps writing. (Source: kubernetes, Garbage Collection)";
        /// Unbinding, step 2.
        LazyUnmount:
            "ガイドは umount -l を使う。これは書き込み中のプロセスがあっても成功し、プロセスはボリュームに書き込み続ける。通常の umount なら EBUSY で気づける。（出典: umount2(2), MNT_DETACH; 実測 LAZY, BUSY）",
            "The guide uses umount -l, which succeeds while processes are still writing, and they keep writing to the volume. A plain umount would fail with EBUSY. (Source: umount2(2), MNT_DETACH; measured, LAZY, BUSY)";
        /// Resuming.
        Kinds:
            "一時停止の方法は 2 つある。ガイドの方法はクレームを削除して PVC を残し、次のセッションはウォームアップ済みの Pod で始まる。Suspended は Sandbox を残すが Pod は削除され、次はコールドスタートになる。（出典: agent-sandbox, sandbox_controller.go）",
            "There are two ways to pause. The guide deletes the claim and keeps the PVC, so the next session gets a warm pod. Suspended keeps the Sandbox but deletes its pod, so the next session starts cold. (Source: agent-sandbox, sandbox_controller.go)";
        /// Prerequisites.
        Unprotected:
            "使用中の PVC の削除保護は、Pod が参照している PVC だけが対象。ここではどの Pod も参照しないため、reclaimPolicy: Delete なら使用中でも削除される。（出典: kubernetes, Storage Object in Use Protection）",
            "A PVC is protected from deletion only while a pod references it. Here no pod does, so with reclaimPolicy: Delete the volume is deleted while in use. (Source: kubernetes, Storage Object in Use Protection)";
        /// A case in which no finalizer helps.
        Eviction:
            "ノードの圧迫による退避には、どのファイナライザーも効かない。ファイルを守れるのは root_squash か読み取り専用マウント。（出典: kubernetes, Node-pressure Eviction; 実測 ROOT_SQUASH, RM-ro）",
            "No finalizer prevents node-pressure eviction. What protects the files is root_squash or a read-only mount. (Source: kubernetes, Node-pressure Eviction; measured, ROOT_SQUASH, RM-ro)";
    }
}

texts! {
    /// Headings and table cells for the article below the lesson.
    #[allow(missing_docs, reason = "the texts document the variants")]
    pub enum Note {
        Discrepancies: "GKE のガイドとの違い", "Corrections to the GKE guide";
        Termination: "処理中に Pod が終了すると", "When the pod terminates mid-session";
        Cause: "終了の原因", "Cause";
        ClaimFinalizer: "クレームの finalizer", "Claim finalizer";
        PodFinalizer: "Pod の finalizer", "Pod finalizer";
        Files: "ファイル", "Files";
        Kept: "残る", "kept";
        LostUnlessUnmounted: "消える。先に umount すれば残る", "lost unless unmounted first";
        AlwaysLost: "先に umount しても消える", "lost even if unmounted first";
        Speed: "遅延バインディングでどれだけ速くなるか", "How much faster late binding is";
        Warm: "実行中の Pod にマウント", "Mounting into a running pod";
        Cold: "Pod を新たに起動", "Starting a new pod";
        Phase: "フェーズ", "Phase";
        Duration: "代表値（範囲）", "Typical (range)";
        Basis: "根拠", "Basis";
    }
}

/// Returns the label of a step's button, in one or two lines.
#[must_use]
pub fn step(step: GuideStep, lang: Lang) -> &'static str {
    StepLabel::ALL[step as usize].text(lang)
}

/// Returns the verdict on a run. After a run with every step, the reason is a question that the
/// `next` variation answers.
#[must_use]
pub fn outcome(run: &GuideRun, next: Option<Variation>, lang: Lang) -> Verdict {
    let result = run.outcome();
    let (summary, reason) = match run.variation {
        Variation::None => (OutcomeText::Kept, prompt(next).text(lang)),
        Variation::Drained => (OutcomeText::DrainedAnyway, OutcomeText::Drained.text(lang)),
        Variation::Skipped(step) => {
            let summary = match result {
                Outcome::FilesKept => OutcomeText::Unnecessary,
                Outcome::FilesWiped => OutcomeText::Wiped,
                Outcome::ConcurrentWriters => OutcomeText::TwoWriters,
                Outcome::WorkLost => OutcomeText::WorkLost,
                Outcome::NeverStarted => OutcomeText::NeverStarted,
                Outcome::NeverTerminates => OutcomeText::StuckTerminating,
            };
            let reason = match step {
                GuideStep::ClaimFinalizer => OutcomeText::ClaimFinalizer,
                GuideStep::PodFinalizer => OutcomeText::PodFinalizer,
                GuideStep::Mount => OutcomeText::Mount,
                GuideStep::Ready => OutcomeText::Ready,
                GuideStep::StopAgent => OutcomeText::StopAgent,
                GuideStep::Unmount => OutcomeText::Unmount,
                GuideStep::Release => OutcomeText::Release,
            };
            (summary, reason.text(lang))
        }
    };
    let world = run.final_state();
    let values = [
        ("pod", world.pod_name(POD).as_str()),
        ("next", world.pod_name(run.next_pod()).as_str()),
        ("volume", world.volumes()[VOLUME.index()].spec.name.as_str()),
    ];
    let tone = if result == Outcome::FilesKept {
        Tone::Success
    } else {
        Tone::Danger
    };
    Verdict {
        tone,
        summary: fill(summary.text(lang), &values),
        reason: reason.to_owned(),
    }
}

const fn prompt(next: Option<Variation>) -> Prompt {
    match next {
        Some(Variation::Skipped(GuideStep::StopAgent)) => Prompt::StopAgent,
        Some(Variation::Skipped(GuideStep::PodFinalizer)) => Prompt::PodFinalizer,
        Some(Variation::Skipped(_)) => Prompt::Unmount,
        Some(Variation::Drained) => Prompt::Drain,
        Some(Variation::None) | None => Prompt::Nothing,
    }
}
