//! The text of the `late-binding` figure.

pub mod truth;

use crate::Verdict;
use crate::late_binding::steps::{Frame, GuideRun, Omission, Outcome, Stage};
use alloc::string::{String, ToString};
use tsunagu_i18n::template::fill;
use tsunagu_i18n::{Lang, Tone, texts};
use tsunagu_model::sandbox::Event;
use tsunagu_model::sandbox::presets::{POD, VOLUME};

texts! {
    /// Headings and short labels.
    #[allow(missing_docs, reason = "the texts document the variants")]
    pub enum Label {
        Title: "省いてよい手順はある？", "Can you skip a step?";
        Takeaway:
            "ファイナライザーで時間を稼ぎ、書き込みを止めてからアンマウントする。",
            "A finalizer gives you time to stop the agent and then unmount.";
        Steps: "手順（1 つだけ省ける）", "Steps (you can skip one)";
    }
}

texts! {
    /// The name of each stage.
    enum StageText {
        ClaimFinalizer: "ファイナライザーを付ける", "Add a finalizer";
        PodFinalizer: "Pod にも付ける", "Add one to the pod";
        Mount: "マウント", "Mount";
        Ready: "作業を始める", "Start working";
        Pause: "一時停止", "Pause";
        StopAgent: "エージェントを止める", "Stop the agent";
        Unmount: "アンマウント", "Unmount";
        Release: "ファイナライザーを外す", "Remove the finalizers";
        Resume: "再開", "Resume";
    }
}

texts! {
    /// What happened in a stage.
    enum Narration {
        Skipped: "省略した。", "Skipped.";
        NoEffect: "もう何も変わらない。", "This no longer changes anything.";
        Claimed: "SandboxClaim の削除を保留する。", "It delays the SandboxClaim's deletion.";
        Wrote: "{pod} が {volume} に書き込む。", "{pod} writes to {volume}.";
        ClaimHeld: "SandboxClaim を削除する。", "You delete the SandboxClaim.";
        ClaimDeleted: "Pod の終了もすぐ始まる。", "Its pod is deleted at once.";
        AgentExited: "ファイルを閉じて終了する。", "It closes its files and exits.";
        Unmounted: "umount -l で {volume} を外す。", "umount -l lazily unmounts {volume}.";
        UnmountedTooLate: "手遅れ。{volume} はもう空だ。", "Too late: {volume} is already empty.";
        StillInUse: "外れても、書き込みは続く。", "Unmounted, but the agent keeps writing.";
        Terminating: "{pod} の終了が始まる。", "{pod} starts to terminate.";
        PodDeleted: "{pod} が emptyDir ごと消える。", "{pod} is deleted with its emptyDir.";
        Wiped:
            "Pod が止まり、kubelet がファイルを消す。",
            "The pod stops. The kubelet wipes {volume}.";
        Resumed: "{next} から見えるファイルは {files} 個。", "{next} gets {files} files.";
    }
}

texts! {
    /// The outcome of a run.
    enum Summary {
        Kept: "{volume} のファイルは、{next} に引き継がれた。", "{next} resumes with all files on {volume}.";
        Wiped:
            "{volume} のファイルは、すべて消えてしまった。",
            "All files on {volume} were deleted.";
        TwoWriters: "{pod} と {next} が、同時に書き込む。", "{pod} and {next} write at the same time.";
        NeverTerminates: "{pod} は、いつまでも削除されない。", "{pod} is never deleted.";
    }
}

texts! {
    /// The reason for an outcome.
    enum Reason {
        NoOmission:
            "Pod が止まる前に、アンマウントを済ませたからだ。",
            "The volume was unmounted before the pod stopped.";
        ClaimFinalizer:
            "Pod がすぐに削除され、アンマウントが間に合わなかった。",
            "The pod was deleted immediately, before the unmount.";
        StopAgent:
            "umount -l では、ファイルを開いているプロセスが書き続けるからだ。",
            "umount -l does not stop a process that is using the volume.";
        Unmount:
            "kubelet が emptyDir と一緒に、マウントの中まで消したからだ。",
            "The kubelet deleted the emptyDir, with the volume mounted in it.";
        Release:
            "SandboxClaim の削除が完了しないので、Pod も残り続ける。",
            "The finalizer blocks the deletion of the SandboxClaim.";
    }
}

texts! {
    /// The hint for each click on the way to a discovery.
    #[allow(missing_docs, reason = "the texts document the variants")]
    pub enum HintText {
        ClaimFinalizer:
            "アンマウントさえすれば、「ファイナライザーを付ける」は省けるだろうか。",
            "If you unmount anyway, can you skip “Add a finalizer”?";
        StopAgent:
            "Google のガイドにない「エージェントを止める」は、省けるだろうか。",
            "Google's guide omits “Stop the agent”. Can you skip it too?";
    }
}

/// Returns the name of a stage.
#[must_use]
pub fn stage(stage: Stage, lang: Lang) -> &'static str {
    let name = match stage {
        Stage::ClaimFinalizer => StageText::ClaimFinalizer,
        Stage::PodFinalizer => StageText::PodFinalizer,
        Stage::Mount => StageText::Mount,
        Stage::Ready => StageText::Ready,
        Stage::StopAgent => StageText::StopAgent,
        Stage::Unmount => StageText::Unmount,
        Stage::Release => StageText::Release,
        Stage::Pause => StageText::Pause,
        Stage::Resume => StageText::Resume,
    };
    name.text(lang)
}

/// Describes what happened in the stage of `frame` in one short sentence, which is usually based on
/// the stage's last significant event.
#[must_use]
pub fn narration(run: &GuideRun, frame: &Frame, lang: Lang) -> String {
    render(narrate(run, frame).text(lang), run)
}

fn narrate(run: &GuideRun, frame: &Frame) -> Narration {
    let is_wipe = |event: &Event| matches!(event, Event::VolumeWiped { .. });
    let of_event = |event: &Event| match event {
        Event::ClaimCreated { .. } => Some(Narration::Claimed),
        Event::WroteToVolume { .. } => Some(Narration::Wrote),
        Event::ClaimTerminating { .. } => Some(Narration::ClaimHeld),
        Event::ClaimDeleted { .. } if frame.stage == Stage::Pause => Some(Narration::ClaimDeleted),
        Event::PodTerminating { .. } if frame.stage == Stage::Release => {
            Some(Narration::Terminating)
        }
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
    match frame.stage {
        _ if frame.events.iter().any(is_wipe) => Narration::Wiped,
        Stage::Resume => Narration::Resumed,
        stage if !run.performs(stage) => Narration::Skipped,
        _ => frame
            .events
            .iter()
            .rev()
            .find_map(of_event)
            .unwrap_or(Narration::NoEffect),
    }
}

/// Returns the outcome of a run, and its reason.
#[must_use]
pub fn verdict(run: &GuideRun, lang: Lang) -> Verdict {
    let (tone, summary, reason) = explain(run);
    Verdict {
        tone,
        summary: render(summary.text(lang), run),
        reason: render(reason.text(lang), run),
    }
}

/// Chooses the summary and the reason of a [`verdict`].
fn explain(run: &GuideRun) -> (Tone, Summary, Reason) {
    let (tone, summary) = match run.outcome() {
        Outcome::FilesKept => (Tone::Success, Summary::Kept),
        Outcome::FilesWiped => (Tone::Danger, Summary::Wiped),
        Outcome::ConcurrentWriters => (Tone::Danger, Summary::TwoWriters),
        Outcome::NeverTerminates => (Tone::Danger, Summary::NeverTerminates),
    };
    let reason = match run.omission {
        None => Reason::NoOmission,
        Some(Omission::ClaimFinalizer) => Reason::ClaimFinalizer,
        Some(Omission::StopAgent) => Reason::StopAgent,
        Some(Omission::Unmount) => Reason::Unmount,
        Some(Omission::Release) => Reason::Release,
    };
    (tone, summary, reason)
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
