//! The text of the `unmount` and `host-mount` figures.

pub mod truth;

use crate::Verdict;
use crate::late_binding::host_mount::{HostMount, Status, Step};
use crate::late_binding::text::sandbox;
use alloc::string::{String, ToString};
use tsunagu_i18n::template::fill;
use tsunagu_i18n::{Lang, Tone, texts};
use tsunagu_model::sandbox::presets::POD;
use tsunagu_model::sandbox::{MountView, Rejection, Rule, World};

texts! {
    /// Headings and short labels.
    #[allow(missing_docs, reason = "the texts document the variants")]
    pub enum Label {
        UnmountTitle: "使い終わった Pod を消す", "Cleaning up a used pod";
        UnmountTakeaway:
            "Pod が止まる前にアンマウントしないと、ユーザーのファイルまで消える。",
            "Unmount before the pod stops, or the user's files go with it.";
        Title: "後からボリュームを足せる？", "Can you add a volume later?";
        Takeaway:
            "ノード側のマウントをコンテナから見えるようにするには、2 つの設定が要る。",
            "The mount happens on the node, and two settings let it into the pod.";
        Mount: "NFS をマウント", "Mount NFS";
        Signal: ".ready を書く", "Write .ready";
        Unmount: "アンマウント", "Unmount";
        DeletePod: "Pod を削除", "Delete the pod";
        Mounted: "マウント中", "mounted";
        NotMounted: "未マウント", "not mounted";
        Host: "ノード上の emptyDir", "emptyDir on the node";
        Empty: "空", "empty";
        Missing: "なし", "missing";
        AgentWaiting: "合図を待っている", "waiting for .ready";
        AgentWorking: "作業中", "working";
        AgentWithoutFiles: "ファイルなしで作業中", "working, without files";
        AgentExited: "作業を終えた", "finished";
        PodStopped: "停止済み", "stopped";
    }
}

texts! {
    /// The hint for each click on the way to a discovery.
    #[allow(missing_docs, reason = "the texts document the variants")]
    pub enum HintText {
        DeletePod:
            "用が済んだら、いつもどおり「Pod を削除」して片付けよう。",
            "When the work is done, clean up as usual: “Delete the pod”.";
        ResetToSave:
            "「リセット」して、今度はファイルを守ってみよう。",
            "“Reset”, and save the files this time.";
        Unmount:
            "今度は、Pod を消す前に「アンマウント」しておく。",
            "This time, “Unmount” comes first.";
        DeletePodSafely: "あらためて、「Pod を削除」してみよう。", "Now “Delete the pod”.";
        Mount:
            "ノードデーモンに頼んで、「NFS をマウント」してもらおう。",
            "Ask the node daemon to “Mount NFS”.";
        Signal:
            "「.ready を書く」のが、エージェントへの合図になる。",
            "“Write .ready” to signal the agent.";
        NoPropagation:
            "「HostToContainer」をオフにしたら、何が届かなくなるだろう。",
            "What does the pod see if “HostToContainer” is off?";
        NotShared:
            "「force-shared」がない場合も見ておこう。",
            "See what happens without “force-shared”, too.";
        Shared:
            "「force-shared」をオンにすると、もう 1 つの設定も試せる。",
            "Turn “force-shared” on to try the other setting.";
    }
}

texts! {
    /// The first sentence of a verdict.
    enum Summary {
        Claimed:
            "warm-1 は起動済みだが、ボリュームはまだない。",
            "warm-1 is already running, without a volume.";
        Mounted:
            "再起動なしで、warm-1 に data-1 が現れた。",
            "data-1 appeared in warm-1 without a restart.";
        MountNotVisible: "マウントは warm-1 に届かない。", "The mount does not reach warm-1.";
        Working:
            "warm-1 のエージェントが、ユーザーのファイルを使っている。",
            "The agent in warm-1 is using the user's files.";
        WorkingOutsideVolume:
            "ログには成功と出るが、エージェントに data-1 は見えていない。",
            "The agent started without data-1, whatever its log says.";
        ReadyNotVisible:
            "エージェントは .ready を待ち続ける。",
            "The agent waits for .ready forever.";
        Unmounted:
            "エージェントを止めて、data-1 を外した。",
            "The agent has stopped, and data-1 is unmounted.";
        FilesKept:
            "Pod は止まったが、ファイルはすべて残った。",
            "The pod has stopped, and data-1 keeps its files.";
        FilesWiped:
            "消したのは Pod なのに、ユーザーのファイルがすべて消えた。",
            "You deleted a pod, and all files on data-1 were deleted too.";
    }
}

texts! {
    /// The reason for a verdict.
    enum Reason {
        Claimed:
            "プールから受け取ったばかりで、emptyDir は空のままだ。",
            "It has just left the pool, and its emptyDir is empty.";
        Mounted:
            "ノード側のマウントが、コンテナの中まで伝播したからだ。",
            "The mount on the node propagated into the container.";
        NoPropagation:
            "HostToContainer がないと、.ready は届いても、マウントは届かない。",
            "Without HostToContainer, .ready gets through, but a mount does not.";
        NotShared:
            "force-shared がないと、gVisor はノードの emptyDir を使わない。",
            "Without force-shared, gVisor does not use the node's emptyDir.";
        Working:
            "ファイルの実体は Pod の外、NFS の data-1 にある。",
            "They are outside the pod, on the NFS volume data-1.";
        Unmounted:
            "user_data は、ただの空のディレクトリに戻った。",
            "user_data is just an empty directory again.";
        FilesKept:
            "kubelet が消したのは、空の emptyDir だけだった。",
            "All that the kubelet deleted was an empty emptyDir.";
        FilesWiped:
            "kubelet が emptyDir を片付けるとき、マウントの中まで消したからだ。",
            "The kubelet cleaned up the emptyDir, and everything mounted in it.";
        MountOnce: "1 つの Pod にマウントするのは 1 回だけだ。", "Each pod gets only one mount.";
        MountFirst:
            "エージェントがボリュームなしで動き出さないよう、合図はマウントの後にする。",
            "The signal comes after the mount, so that the agent does not start without its volume.";
    }
}

texts! {
    /// A number of files.
    enum FileCount {
        One: "1 ファイル", "1 file";
        Many: "{count} ファイル", "{count} files";
    }
}

/// Returns the label of a step's button.
#[must_use]
pub const fn step(step: Step) -> Label {
    match step {
        Step::Mount => Label::Mount,
        Step::Signal => Label::Signal,
        Step::Unmount => Label::Unmount,
        Step::DeletePod => Label::DeletePod,
    }
}

/// Formats a number of files.
#[must_use]
pub fn files(count: u32, lang: Lang) -> String {
    let template = if count == 1 {
        FileCount::One
    } else {
        FileCount::Many
    };
    fill(template.text(lang), &[("count", &count.to_string())])
}

/// Returns the verdict on a state.
#[must_use]
pub fn verdict(state: &HostMount, lang: Lang) -> Verdict {
    let (tone, summary, reason) = match explain(state) {
        Ok(sentences) => sentences,
        Err(rejection) => return rejected(&state.world, rejection, lang),
    };
    Verdict {
        tone,
        summary: summary.text(lang).into(),
        reason: reason.text(lang).into(),
    }
}

/// Chooses the summary and the reason of a [`verdict`], or returns the rejection to report instead.
fn explain(state: &HostMount) -> Result<(Tone, Summary, Reason), &Rejection> {
    let (world, status) = (&state.world, state.status());
    // Once the files are gone, no refusal matters as much.
    if let Some(rejection) = &state.rejection
        && status != Status::FilesWiped
    {
        return Err(rejection);
    }
    let why_not_visible = match world.mount_view(world.pod(POD)) {
        MountView::Internal => Reason::NotShared,
        _ => Reason::NoPropagation,
    };
    Ok(match status {
        Status::Claimed => (Tone::Plain, Summary::Claimed, Reason::Claimed),
        Status::Mounted => (Tone::Success, Summary::Mounted, Reason::Mounted),
        Status::MountNotVisible => (Tone::Danger, Summary::MountNotVisible, why_not_visible),
        Status::Working => (Tone::Success, Summary::Working, Reason::Working),
        Status::WorkingOutsideVolume => {
            (Tone::Danger, Summary::WorkingOutsideVolume, why_not_visible)
        }
        Status::ReadyNotVisible => (Tone::Danger, Summary::ReadyNotVisible, why_not_visible),
        Status::Unmounted => (Tone::Plain, Summary::Unmounted, Reason::Unmounted),
        Status::FilesKept => (Tone::Success, Summary::FilesKept, Reason::FilesKept),
        Status::FilesWiped => (Tone::Danger, Summary::FilesWiped, Reason::FilesWiped),
    })
}

fn rejected(world: &World, rejection: &Rejection, lang: Lang) -> Verdict {
    let rationale = sandbox::rule(rejection.rule, lang);
    Verdict {
        tone: Tone::Danger,
        summary: sandbox::rejection(world, rejection, lang),
        reason: why_rejected(rejection)
            .map_or(rationale, |it| it.text(lang))
            .into(),
    }
}

/// Returns the figure's own reason for a rejection, if it has one.
const fn why_rejected(rejection: &Rejection) -> Option<Reason> {
    match rejection.rule {
        Rule::SignalBeforeMount => Some(Reason::MountFirst),
        Rule::AlreadyMounted => Some(Reason::MountOnce),
        _ => None,
    }
}
