//! The text of the `warm-pool` figure, in which a SandboxClaim adopts a running pod from a pool and
//! a daemon on the node then mounts a volume into that pod.

use super::Captions;
use crate::Verdict;
use crate::late_binding::text::sandbox;
use crate::late_binding::warm_pool::{Status, Step, WarmPool};
use alloc::borrow::ToOwned;
use alloc::string::{String, ToString};
use tsunagu_i18n::template::fill;
use tsunagu_i18n::{Lang, Tone, texts};
use tsunagu_model::sandbox::presets::VOLUME;
use tsunagu_model::sandbox::{MountView, PodId, Rule};

texts! {
    /// Headings and short labels.
    #[allow(missing_docs, reason = "the texts document the variants")]
    pub enum Label {
        Title: "設定が欠けたら？", "What if a setting is missing?";
        ClaimTitle: "セッションを始める", "Starting a session";
        ClaimTakeaway:
            "セッションは起動済みの Pod を受け取る。使い終わった Pod は再利用しない。",
            "A session gets a pod that is already running. A used pod is never handed out again.";
        MountTitle: "後からボリュームを足せる？", "Can the volume come later?";
        MountTakeaway:
            "Pod の spec は変わらない。マウントはノード側で行われる。",
            "The pod's spec never changes. The mount happens on the node.";
        Orchestrator: "オーケストレーター（あなた）", "You are the orchestrator";
        Pool: "ウォームプール", "Warm pool";
        Running: "起動済み", "running";
        Starting: "起動中…", "starting…";
        Daemon: "ノードデーモン", "node daemon";
        Node: "ノード", "Node";
        Host: "ノード上の emptyDir", "emptyDir on the node";
        Sandbox: "Pod", "Pod";
        NoClaim: "SandboxClaim なし", "no SandboxClaim";
        Empty: "空", "empty";
        Missing: "なし", "missing";
        AgentWaiting: "エージェント: 待機中", "agent: waiting";
        AgentWorking: "エージェント: 作業中", "agent: working";
        AgentFailing: "エージェント: エラー", "agent: cannot write";
    }
}

texts! {
    /// The button label of each step.
    enum StepText {
        Claim: "SandboxClaim を作成", "Create a SandboxClaim";
        Resume: "SandboxClaim で再開", "Resume (SandboxClaim)";
        Mount: "NFS をマウント", "Mount NFS";
        Signal: ".ready を書く", "Write .ready";
        Pause: "一時停止", "Pause";
    }
}

texts! {
    /// The verdicts and the takeaway.
    enum Text {
        Idle: "プールの Pod は、ボリュームなしで待っている。", "The pool's pods are running without a volume.";
        IdleReason:
            "どれも同じ内容で、まだ誰のものでもない。",
            "They are all alike, and belong to no session yet.";
        Claimed: "SandboxClaim に {pod} が割り当てられた。", "The SandboxClaim adopted {pod}.";
        ClaimedReason:
            "Pod はプールを離れ、プールは代わりの {newest} を起動する。",
            "The pod has left the pool, which starts {newest} to replace it.";
        Mounted: "再起動なしで、{pod} に {volume} が現れた。", "{volume} appeared in {pod} without a restart.";
        MountedReason:
            "ノードデーモンが emptyDir の中にマウントし、それがコンテナに伝播した。",
            "The node daemon mounted it inside the emptyDir, and the mount propagated to the container.";
        MountNotVisible: "マウントは {pod} に届かない。", "The mount does not reach {pod}.";
        NoPropagation:
            "HostToContainer がないと、.ready は届いても、NFS のマウントは届かない。",
            "Without HostToContainer, .ready reaches the container, but the NFS mount does not.";
        NotShared:
            "force-shared がないと、gVisor はノードの emptyDir ではなく内部の tmpfs を使う。",
            "Without force-shared, gVisor uses its own tmpfs instead of the node's emptyDir.";
        Working:
            ".ready を見つけて、{pod} が {volume} にファイルを書いた。",
            "On seeing .ready, {pod} wrote a file to {volume}.";
        WorkingReason:
            "エージェントは、このファイルの有無を 50 ミリ秒ごとに調べている。",
            "The agent looks for that file every 50 ms.";
        Resumed: "{pod} が、前の Pod のファイルで再開した。", "{pod} resumed with the earlier pod's files.";
        ResumedReason:
            "Pod は別だが、ボリュームは同じ。メモリの内容は引き継がれない。",
            "It is a new pod with the same volume. Only files carry over, not memory.";
        WorkingOutsideVolume:
            "エージェントは {volume} なしで動き出し、ログには成功と出る。",
            "The agent started without {volume}, whatever its log says.";
        ReadyNotVisible: "エージェントは .ready を待ち続ける。", "The agent waits for .ready forever.";
        Paused: "Pod は消え、{volume} のファイルは残った。", "The pod is gone, and {volume} keeps its files.";
        PausedReason:
            "アンマウントしてから、SandboxClaim と Pod を手放した。",
            "The volume was unmounted before the SandboxClaim and its pod were released.";
        Released: "Pod は SandboxClaim と一緒に削除された。", "The pod was deleted with its SandboxClaim.";
        NeverMountedReason:
            "ボリュームはマウントされていなかった。Pod はプールには戻らない。",
            "It had no volume mounted, and it does not return to the pool.";
        Replayed: "この設定で最初からやり直した。{reason}", "Replayed with this setting. {reason}";
        HasPod: "このセッションには、もう Pod がある。", "This session already has a pod.";
        ClaimFirst: "先に SandboxClaim で Pod を確保する。", "Create a SandboxClaim first, to get a pod.";
        MountOnce: "マウントは、1 つの Pod に 1 回だけ。", "Each pod gets only one mount.";
        MountFirst:
            "いま .ready を書くと、エージェントはボリュームなしで動き出してしまう。",
            "With .ready now, the agent would start without its volume.";
        Refused: "拒否：{reason}", "Refused: {reason}";
        Takeaway:
            "ノードでのマウントが実行中の Pod に伝播するから、どの Pod でもセッションを再開できる。",
            "A mount on the node propagates into a running pod, so any warm pod can resume a session.";
    }
}

texts! {
    /// The question that each discovery answers.
    enum Question {
        Claim: "セッションは、どの Pod を受け取る？", "Which pod does a session get?";
        Mount:
            "ノード側でマウントすると、Pod には何が見える？",
            "What does the pod see of a mount on its node?";
        Signal: "エージェントは、ボリュームに書き込める？", "Can the agent write to the volume?";
        Pause: "一時停止すると、何が残る？", "What is left after a pause?";
        NoPropagation: "HostToContainer を外すと、エージェントには何が見える？", "What does the agent get without HostToContainer?";
        NotShared: "force-shared を外すと、エージェントには何が見える？", "What does the agent get without force-shared?";
        Resume: "別の Pod で再開しても、ファイルは見える？", "Does a resumed session see its earlier files?";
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
pub fn step(state: &WarmPool, step: Step, lang: Lang) -> &'static str {
    let label = match step {
        Step::Claim if state.status() == Status::Paused => StepText::Resume,
        Step::Claim => StepText::Claim,
        Step::Mount => StepText::Mount,
        Step::Signal => StepText::Signal,
        Step::Pause => StepText::Pause,
    };
    label.text(lang)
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

/// Returns the captions of a state.
#[must_use]
pub fn captions(state: &WarmPool, lang: Lang) -> Captions {
    Captions {
        verdict: verdict(state, lang),
        takeaway: Text::Takeaway.text(lang),
    }
}

fn verdict(state: &WarmPool, lang: Lang) -> Verdict {
    let world = &state.world;
    if let Some(rejection) = &state.rejection {
        let reason = match rejection.rule {
            _ if state.claim().is_none() => Text::ClaimFirst.text(lang),
            Rule::ClaimExists => Text::HasPod.text(lang),
            Rule::SignalBeforeMount => Text::MountFirst.text(lang),
            Rule::AlreadyMounted => Text::MountOnce.text(lang),
            rule => sandbox::rule(rule, lang),
        };
        return Verdict {
            tone: Tone::Danger,
            summary: fill(
                Text::Refused.text(lang),
                &[("reason", &sandbox::rejection(world, rejection, lang))],
            ),
            reason: reason.to_owned(),
        };
    }

    let why_not_visible = match state.pod().map(|pod| world.mount_view(world.pod(pod))) {
        Some(MountView::Internal) => Text::NotShared,
        _ => Text::NoPropagation,
    };
    let (tone, summary, reason) = match state.status() {
        Status::Idle => (Tone::Plain, Text::Idle, Text::IdleReason),
        Status::Claimed => (Tone::Plain, Text::Claimed, Text::ClaimedReason),
        Status::Mounted => (Tone::Success, Text::Mounted, Text::MountedReason),
        Status::MountNotVisible => (Tone::Danger, Text::MountNotVisible, why_not_visible),
        Status::Working => (Tone::Success, Text::Working, Text::WorkingReason),
        Status::Resumed => (Tone::Success, Text::Resumed, Text::ResumedReason),
        Status::WorkingOutsideVolume => (Tone::Danger, Text::WorkingOutsideVolume, why_not_visible),
        Status::ReadyNotVisible => (Tone::Danger, Text::ReadyNotVisible, why_not_visible),
        Status::Paused if !state.pause_unmounted => {
            (Tone::Plain, Text::Released, Text::NeverMountedReason)
        }
        Status::Paused => (Tone::Plain, Text::Paused, Text::PausedReason),
    };
    let name = |pod: Option<PodId>| pod.map_or("", |pod| world.pod_name(pod).as_str());
    let values = [
        ("pod", name(state.pod())),
        ("newest", name(state.pool_members().last())),
        ("volume", world.volume(VOLUME).spec.name.as_str()),
    ];
    let mut reason = fill(reason.text(lang), &values);
    if state.is_replayed {
        reason = fill(Text::Replayed.text(lang), &[("reason", &reason)]);
    }
    Verdict {
        tone,
        summary: fill(summary.text(lang), &values),
        reason,
    }
}

/// Returns the question that reaching a status answers.
#[must_use]
pub fn question(status: Status, lang: Lang) -> &'static str {
    let question = match status {
        Status::Idle | Status::Claimed => Question::Claim,
        Status::Mounted => Question::Mount,
        Status::Working => Question::Signal,
        Status::MountNotVisible | Status::WorkingOutsideVolume => Question::NoPropagation,
        Status::ReadyNotVisible => Question::NotShared,
        Status::Paused => Question::Pause,
        Status::Resumed => Question::Resume,
    };
    question.text(lang)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::late_binding::Scenario;
    use crate::late_binding::warm_pool::Action;
    use Step::{Claim, Mount, Pause};
    use alloc::vec::Vec;

    #[test]
    fn pause_mentions_an_unmount_only_after_a_mount() {
        let reason = |steps: &[Step]| {
            let actions: Vec<_> = steps.iter().copied().map(Action::Perform).collect();
            verdict(&WarmPool::replay(&actions), Lang::En).reason
        };
        let never_mounted = Text::NeverMountedReason.text(Lang::En);
        assert_eq!(
            reason(&[Claim, Mount, Pause]),
            Text::PausedReason.text(Lang::En)
        );
        assert_eq!(reason(&[Claim, Pause]), never_mounted);
        assert_eq!(reason(&[Claim, Mount, Pause, Claim, Pause]), never_mounted);
    }
}
