//! The texts of the `unreachable` figure.

pub mod truth;

use super::Cluster;
use crate::Verdict;
use tsunagu_i18n::template::fill;
use tsunagu_i18n::{Lang, Tone, texts};
use tsunagu_model::cluster::examples::Failure;

texts! {
    /// A label of the figure.
    #[allow(missing_docs, reason = "the texts document the variants")]
    pub enum Label {
        Title: "強制してよいのはどちら？", "Which is safe to force?";
        Takeaway:
            "kubectl では見分けがつかないので、強制する前にノードの電源を切る。",
            "kubectl shows no difference. Power the node off before forcing a move.";
        Off: "電源オフ", "off";
        CutOff: "通信断", "still on";
        PowerOff: "電源を切る", "Power off";
        Force: "強制的に移す", "Force the move";
        ClusterA: "クラスター A", "Cluster A";
        ClusterB: "クラスター B", "Cluster B";
        Covered: "ここからマシンは見えない", "You cannot see the machines from here";
    }
}

texts! {
    /// The sentence of a verdict.
    enum Message {
        Opening:
            "どちらも node-a が 10 分前から応答せず、web-0 が移らない。",
            "In both, node-a stopped responding 10 minutes ago, and web-0 is stuck.";
        WasOff:
            "{cluster} の node-a は止まっていて、何も書き込まない。",
            "In {cluster}, node-a is off, and writes nothing.";
        WasRunning:
            "{cluster} の node-a は生きていて、まだ書き込んでいる。",
            "In {cluster}, node-a is alive, and still writing.";
        Moving:
            "Kubernetes は node-a に確かめずに、ボリュームを移す。",
            "Kubernetes moves the volume without asking node-a.";
        Intact:
            "{cluster} では node-a が止まっていたので、ファイルは無事だった。",
            "In {cluster}, node-a was off, so the file is intact.";
        Corrupted:
            "{cluster} では node-a が書き込みを続けていたため、ファイルが壊れた。",
            "In {cluster}, node-a kept writing, so the file is corrupted.";
    }
}

texts! {
    /// An idea that the figure is meant to show. Its text is the hint that leads to it.
    #[allow(missing_docs, reason = "the texts document the variants")]
    pub enum Discovery {
        First:
            "片方は無事に済み、もう片方はデータを失う。どちらかの Pod を強制的に移してみよう。",
            "One is safe, and the other loses its data. Force one to find out.";
        Other:
            "もう片方でも、「強制的に移す」を押してみよう。",
            "Try “Force the move” in the other cluster too.";
    }
}

/// Returns the display name of the cluster in which node-a has this failure. The name does not
/// reveal the kind of failure.
#[must_use]
pub fn name(failure: Failure, lang: Lang) -> &'static str {
    match failure {
        Failure::Network => Label::ClusterA.text(lang),
        Failure::Power => Label::ClusterB.text(lang),
    }
}

/// Returns the verdict on the cluster that the reader acted on last, if any. While its move is in
/// progress, `frame` is an index into [`Cluster::frames`].
#[must_use]
pub fn verdict(cluster: Option<&Cluster>, frame: Option<usize>, lang: Lang) -> Verdict {
    let (tone, message) = explain(cluster, frame);
    let name = cluster.map_or("", |cluster| name(cluster.failure, lang));
    Verdict::new(tone, fill(message.text(lang), &[("cluster", name)]))
}

fn explain(cluster: Option<&Cluster>, frame: Option<usize>) -> (Tone, Message) {
    let Some(cluster) = cluster else {
        return (Tone::Plain, Message::Opening);
    };
    match (frame, cluster.is_damaged()) {
        (Some(0), true) => (Tone::Plain, Message::WasRunning),
        (Some(1..), _) => (Tone::Plain, Message::Moving),
        (None, true) => (Tone::Danger, Message::Corrupted),
        (None, false) if cluster.is_forced() => (Tone::Success, Message::Intact),
        (_, false) => (Tone::Plain, Message::WasOff),
    }
}
