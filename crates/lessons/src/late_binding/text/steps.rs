//! The text of the `late-binding` figure.

use super::Captions;
use crate::Verdict;
use crate::late_binding::steps::{Deviation, Frame, GuideRun, GuideStep, Outcome, Stage};
use alloc::string::{String, ToString};
use tsunagu_i18n::template::fill;
use tsunagu_i18n::{Lang, Tone, texts};
use tsunagu_model::sandbox::presets::{POD, VOLUME};
use tsunagu_model::sandbox::{Agent, Event};

texts! {
    /// Headings and short labels.
    #[allow(missing_docs, reason = "the texts document the variants")]
    pub enum Label {
        Title: "手順を省くとどうなる？", "What if you skip a step?";
        Steps: "手順（オフで省略）", "Steps (switch off to skip)";
    }
}

texts! {
    /// The name of each stage.
    enum StageText {
        ClaimFinalizer: "SandboxClaim finalizer", "SandboxClaim finalizer";
        PodFinalizer: "Pod finalizer", "Pod finalizer";
        Mount: "マウント", "Mount";
        Ready: ".ready を書く", "Write .ready";
        Drain: "ノードは稼働中", "Node in service";
        Pause: "一時停止", "Pause";
        StopAgent: "エージェントを停止", "Stop the agent";
        Unmount: "アンマウント", "Unmount";
        Release: "ファイナライザーを外す", "Remove the finalizers";
        Resume: "再開", "Resume";
    }
}

texts! {
    /// What happened in a stage.
    enum Narration {
        Skipped: "省略した。", "Skipped.";
        NotDrained:
            "オフにするとノードを drain する。",
            "Switch this off to drain the node.";
        NoEffect: "もう何も変わらない。", "This no longer changes anything.";
        Claimed: "{pod} を確保し、ファイナライザーで保持する。", "It holds the claim on {pod}.";
        PodProtected: "Pod オブジェクトの削除を待たせる。", "The finalizer delays deletion of the Pod.";
        Mounted: "デーモンが {volume} をマウントする。", "The daemon mounts {volume} in {pod}.";
        Wrote: "エージェントがファイルを 1 つ書く。", "The agent starts and writes a file.";
        WroteLocally: "エージェントは emptyDir に書く。", "The agent writes to the emptyDir instead.";
        Evicted: "drain で {pod} が退避される。", "The drain evicts {pod}.";
        ClaimHeld: "SandboxClaim が削除待ちになる。", "The SandboxClaim is marked for deletion.";
        ClaimDeleted: "SandboxClaim が消え、Pod も終了へ。", "The SandboxClaim and its pod are deleted.";
        AgentExited: "ファイルを閉じて終了する。", "It closes its files and exits.";
        Unmounted: "umount -l で {volume} を外す。", "umount -l lazily unmounts {volume}.";
        UnmountedTooLate: "手遅れ。{volume} はもう空だ。", "Too late: {volume} is already empty.";
        StillInUse: "外れても、書き込みは続く。", "Unmounted, but the agent keeps writing.";
        Terminating: "{pod} は Terminating のまま。", "{pod} is still Terminating.";
        PodDeleted: "{pod} が emptyDir ごと消える。", "{pod} is deleted with its emptyDir.";
        Wiped: "kubelet が {volume} の中身を消す。", "The kubelet wipes {volume}.";
        Resumed: "{next} に {volume}（{files} ファイル）。", "{next} gets {volume} with {files} files.";
    }
}

texts! {
    /// The outcome of a run.
    enum Summary {
        Kept: "{volume} のファイルは、{next} に引き継がれた。", "{next} resumes with all files on {volume}.";
        KeptAnyway:
            "Pod のファイナライザーがなくても、ファイルは {next} に引き継がれた。",
            "Even without the pod finalizer, {next} resumes with all files.";
        Wiped:
            "kubelet が emptyDir ごと、{volume} のファイルをすべて削除した。",
            "All files on {volume} were deleted, along with the emptyDir.";
        TwoWriters: "{pod} と {next} が、同時に書き込む。", "{pod} and {next} write at the same time.";
        TwoMounts: "両方の Pod がマウント中で、書き込める。", "Both pods mount {volume} and can write.";
        WorkLost: "{pod} の作業は、{volume} に残らない。", "{pod} never wrote its files to {volume}.";
        NeverStarted: "{pod} は、作業を始めなかった。", "{pod} never started working.";
        NeverTerminates: "{pod} は、いつまでも削除されない。", "{pod} is never deleted.";
    }
}

texts! {
    /// The reason for an outcome, and the takeaway.
    enum Reason {
        NoDeviation: "Pod が止まる前に、アンマウントしたため。", "The volume was unmounted before the pod stopped.";
        SkippedClaimFinalizer:
            "SandboxClaim と一緒に Pod も削除され、アンマウントが間に合わなかった。",
            "Deleting the SandboxClaim deleted the pod immediately, before the unmount.";
        SkippedPodFinalizer:
            "Pod のファイナライザーが残すのは Pod オブジェクトだけで、ファイルは守っていない。",
            "The pod finalizer keeps only the Pod object. It was not protecting the files.";
        SkippedMount:
            "ボリュームがなく、Pod と一緒に消える emptyDir に書いていた。",
            "With no volume mounted, the agent wrote to the emptyDir, which was deleted.";
        SkippedReady: "開始の合図の .ready を待ち続けた。", "Its agent kept waiting for the .ready signal.";
        SkippedStopAgent:
            "umount -l は、すでに使っているプロセスの書き込みを止めない。",
            "umount -l does not stop a process that is already using the volume.";
        SkippedUnmount:
            "kubelet は emptyDir を再帰的に削除し、マウントの中まで消した。",
            "The kubelet deleted the emptyDir recursively, including the volume mounted in it.";
        StillMounted:
            "{pod} はマウントしたまま、まだ動いている。",
            "{pod} is still running with the volume mounted.";
        SkippedRelease:
            "ファイナライザーがある限り SandboxClaim の削除は完了せず、Pod も残る。",
            "The finalizer blocks deletion of the SandboxClaim, so its pod stays too.";
        Drain:
            "drain は Pod を直接止める。どのファイナライザーも、kubelet の後片付けを止められない。",
            "A drain evicts the pod directly, and no finalizer stops the kubelet's cleanup.";
        Takeaway:
            "Pod が止まる前に、書き込みを止めてアンマウントする。ファイナライザーだけでは守れない。",
            "Stop the agent and unmount before the pod stops. Finalizers alone cannot ensure that.";
    }
}

texts! {
    /// The hint that suggests toggling each switch.
    enum Question {
        Unmount: "アンマウントを省いても、ファイルは残る？", "Would the files survive without the unmount?";
        StopAgent: "エージェントを止めずにアンマウントしたら？", "Can you unmount without stopping the agent?";
        PodFinalizer: "Pod のファイナライザーは、ファイルを守っている？", "Does the pod finalizer protect the files?";
        Drain: "セッションの途中で drain されても安全？", "Is a drain in mid-session safe?";
    }
}

/// Returns the name of a stage.
#[must_use]
pub fn stage(stage: Stage, lang: Lang) -> &'static str {
    let name = match stage {
        Stage::Step(GuideStep::ClaimFinalizer) => StageText::ClaimFinalizer,
        Stage::Step(GuideStep::PodFinalizer) => StageText::PodFinalizer,
        Stage::Step(GuideStep::Mount) => StageText::Mount,
        Stage::Step(GuideStep::Ready) => StageText::Ready,
        Stage::Step(GuideStep::StopAgent) => StageText::StopAgent,
        Stage::Step(GuideStep::Unmount) => StageText::Unmount,
        Stage::Step(GuideStep::Release) => StageText::Release,
        Stage::Drain => StageText::Drain,
        Stage::Pause => StageText::Pause,
        Stage::Resume => StageText::Resume,
    };
    name.text(lang)
}

/// Describes a frame in one short sentence, usually based on its last significant event.
#[must_use]
pub fn narration(run: &GuideRun, frame: &Frame, lang: Lang) -> String {
    let is_wipe = |event: &Event| matches!(event, Event::VolumeWiped { .. });
    let narrate = |event: &Event| match event {
        Event::ClaimCreated { .. } => Some(Narration::Claimed),
        Event::PodFinalizerAdded { .. } => Some(Narration::PodProtected),
        Event::Mounted { .. } => Some(Narration::Mounted),
        Event::WroteToVolume { .. } => Some(Narration::Wrote),
        Event::WroteLocally { .. } => Some(Narration::WroteLocally),
        Event::ClaimTerminating { .. } => Some(Narration::ClaimHeld),
        Event::ClaimDeleted { .. } if frame.stage == Stage::Pause => Some(Narration::ClaimDeleted),
        Event::AgentExited { .. } => Some(Narration::AgentExited),
        Event::Unmounted { .. } if frame.world.volume(VOLUME).files() == 0 => {
            Some(Narration::UnmountedTooLate)
        }
        Event::Unmounted {
            still_in_use: true, ..
        } => Some(Narration::StillInUse),
        Event::Unmounted { .. } => Some(Narration::Unmounted),
        Event::PodDeleted { pod: POD } => Some(Narration::PodDeleted),
        _ => None,
    };
    let narration = match frame.stage {
        _ if frame.events.iter().any(is_wipe) => Narration::Wiped,
        Stage::Drain if run.performs(Stage::Drain) => Narration::Evicted,
        Stage::Drain => Narration::NotDrained,
        Stage::Resume => Narration::Resumed,
        stage if !run.performs(stage) => Narration::Skipped,
        Stage::Step(GuideStep::Release) if !frame.world.pod(POD).removed => Narration::Terminating,
        _ => frame
            .events
            .iter()
            .rev()
            .find_map(narrate)
            .unwrap_or(Narration::NoEffect),
    };
    render(narration.text(lang), run)
}

/// Returns the captions of a run.
#[must_use]
pub fn captions(run: &GuideRun, lang: Lang) -> Captions {
    Captions {
        verdict: verdict(run, lang),
        takeaway: Reason::Takeaway.text(lang),
    }
}

fn verdict(run: &GuideRun, lang: Lang) -> Verdict {
    let outcome = run.outcome();
    let is_working = |pod| matches!(run.final_state().pod(pod).agent, Agent::Working(_));
    let summary = match outcome {
        Outcome::FilesKept if run.cause() == Some(Deviation::Skip(GuideStep::PodFinalizer)) => {
            Summary::KeptAnyway
        }
        Outcome::FilesKept => Summary::Kept,
        Outcome::FilesWiped => Summary::Wiped,
        Outcome::ConcurrentWriters if is_working(POD) && is_working(run.next_pod()) => {
            Summary::TwoWriters
        }
        Outcome::ConcurrentWriters => Summary::TwoMounts,
        Outcome::WorkLost => Summary::WorkLost,
        Outcome::NeverStarted => Summary::NeverStarted,
        Outcome::NeverTerminates => Summary::NeverTerminates,
    };
    let reason = match run.cause() {
        None => Reason::NoDeviation,
        Some(Deviation::Drain) => Reason::Drain,
        Some(Deviation::Skip(step)) => match step {
            GuideStep::ClaimFinalizer => Reason::SkippedClaimFinalizer,
            GuideStep::PodFinalizer => Reason::SkippedPodFinalizer,
            GuideStep::Mount => Reason::SkippedMount,
            GuideStep::Ready => Reason::SkippedReady,
            GuideStep::StopAgent => Reason::SkippedStopAgent,
            GuideStep::Unmount if outcome == Outcome::FilesWiped => Reason::SkippedUnmount,
            GuideStep::Unmount => Reason::StillMounted,
            GuideStep::Release => Reason::SkippedRelease,
        },
    };
    Verdict {
        tone: if outcome == Outcome::FilesKept {
            Tone::Success
        } else {
            Tone::Danger
        },
        summary: render(summary.text(lang), run),
        reason: render(reason.text(lang), run),
    }
}

/// Returns the question that one of the figure's discoveries answers.
#[must_use]
pub fn question(deviation: Deviation, lang: Lang) -> &'static str {
    let question = match deviation {
        Deviation::Skip(GuideStep::StopAgent) => Question::StopAgent,
        Deviation::Skip(GuideStep::PodFinalizer) => Question::PodFinalizer,
        Deviation::Skip(_) => Question::Unmount,
        Deviation::Drain => Question::Drain,
    };
    question.text(lang)
}

/// Fills a template with the names of the pods and the volume, and with the number of files on the
/// volume at the end of the run.
fn render(template: &str, run: &GuideRun) -> String {
    let world = run.final_state();
    let volume = world.volume(VOLUME);
    let values = [
        ("pod", world.pod_name(POD).as_str()),
        ("next", world.pod_name(run.next_pod()).as_str()),
        ("volume", volume.spec.name.as_str()),
        ("files", &volume.files().to_string()),
    ];
    fill(template, &values)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::late_binding::Scenario;
    use GuideStep::{Ready, Release, StopAgent, Unmount};
    use alloc::vec::Vec;

    #[test]
    fn pods_write_at_the_same_time_only_if_both_agents_work() {
        let summary = |skipped: &[GuideStep]| {
            let deviations: Vec<_> = skipped.iter().copied().map(Deviation::Skip).collect();
            verdict(&GuideRun::replay(&deviations), Lang::En).summary
        };
        assert!(summary(&[StopAgent]).contains("write at the same time"));
        assert!(summary(&[Unmount, Release]).contains("can write"));
        assert!(summary(&[Ready, Unmount, Release]).contains("can write"));
    }
}
