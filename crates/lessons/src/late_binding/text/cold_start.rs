//! The text of the `cold-start` figure.

use super::Captions;
use crate::Verdict;
use crate::late_binding::cold_start::{Conditions, Race};
use alloc::borrow::ToOwned;
use alloc::format;
use alloc::string::String;
use tsunagu_i18n::template::fill;
use tsunagu_i18n::{Lang, Tone, texts};
use tsunagu_model::time::Millis;

texts! {
    /// Headings and short labels.
    #[allow(missing_docs, reason = "the texts document the variants")]
    pub enum Label {
        Title: "エージェントが動き出すまで", "How long until the agent can work?";
        Start: "スタート", "Start";
        Conditions: "条件", "Conditions";
        Cold: "PVC 付きの新しい Pod", "New pod with a PVC";
        Warm: "ウォームプールと遅延バインディング", "Warm pool and late binding";
    }
}

texts! {
    /// The label of each option for the starting conditions.
    enum ConditionsText {
        ExistingVolume: "既存の PV", "Existing PV";
        NewVolume: "新規の PV", "New PV";
        CachedImage: "イメージ取得済み", "Image cached";
        EmptyPool: "プールが空", "Pool empty";
    }
}

texts! {
    /// The verdicts and the takeaway.
    enum Text {
        NotStarted: "2 つのセッションを同時に始める。", "Two sessions start at the same moment.";
        WarmFirst:
            "プールのエージェントは作業を始めたが、新しい Pod はまだ起動中。",
            "The pool's agent is at work, while the new pod is still starting.";
        Legend:
            "塗りつぶした棒は公表値、白抜きの棒は私たちの推定。どれも GKE での実測ではない。",
            "Solid bars are published times, and hollow bars are our estimates. We did not measure GKE.";
        Totals:
            "新しい Pod は約 {cold}、プールなら約 {warm}。",
            "About {cold} with a new pod, and {warm} with the pool.";
        ExistingVolume:
            "プールの Pod は、イメージの取得も起動も済ませてある。残るのは割り当てとマウントだけ。",
            "The pool started its pod in advance. Only the adoption and the mount are left.";
        NewVolume:
            "プールが用意するのは Pod だけ。新しいボリュームは、どちらも待つ。",
            "The pool prepares pods, not volumes, so both sessions wait for provisioning.";
        CachedImage:
            "イメージの取得がなくても、スケジューリングと起動には数秒かかる。",
            "Even with no image to pull, scheduling and starting a pod still take seconds.";
        EmptyPool:
            "空きがないと、SandboxClaim はコールドスタートになる。",
            "With no warm pod left, the SandboxClaim falls back to a cold start.";
        Takeaway:
            "ウォームプールは Pod の起動を速くするのではない。求められる前に済ませておく。",
            "A warm pool does not start pods faster. It starts them in advance.";
    }
}

texts! {
    /// The hint that suggests each option.
    enum Question {
        ExistingVolume: "起動済みの Pod を使うと、どれだけ速い？", "How much time does an already running pod save?";
        NewVolume: "ボリュームをこれから作る場合は？", "What if the volume does not exist yet?";
        CachedImage: "ノードにイメージがあれば、差はなくなる？", "Does a cached image close the gap?";
        EmptyPool: "プールを使い切ったら？", "What if the pool has run out?";
    }
}

texts! {
    /// The units of a duration in a sentence.
    enum Unit {
        Milliseconds: "ミリ秒", "ms";
        Seconds: "秒", "s";
    }
}

/// Returns the question that a race under these conditions answers.
#[must_use]
pub fn question(conditions: Conditions, lang: Lang) -> &'static str {
    let question = match conditions {
        Conditions::ExistingVolume => Question::ExistingVolume,
        Conditions::NewVolume => Question::NewVolume,
        Conditions::CachedImage => Question::CachedImage,
        Conditions::EmptyPool => Question::EmptyPool,
    };
    question.text(lang)
}

/// Returns the label of the option that selects these conditions.
#[must_use]
pub fn conditions(conditions: Conditions, lang: Lang) -> &'static str {
    let label = match conditions {
        Conditions::ExistingVolume => ConditionsText::ExistingVolume,
        Conditions::NewVolume => ConditionsText::NewVolume,
        Conditions::CachedImage => ConditionsText::CachedImage,
        Conditions::EmptyPool => ConditionsText::EmptyPool,
    };
    label.text(lang)
}

/// Formats a duration, such as `250 ms` or `1.5 s`.
#[must_use]
pub fn duration(time: Millis) -> String {
    duration_with_units(time, "ms", "s")
}

/// Like [`duration`], with the units that a sentence in this language uses.
fn duration_in_sentence(time: Millis, lang: Lang) -> String {
    duration_with_units(
        time,
        Unit::Milliseconds.text(lang),
        Unit::Seconds.text(lang),
    )
}

fn duration_with_units(Millis(millis): Millis, milliseconds: &str, seconds: &str) -> String {
    if millis < 1_000 {
        return format!("{millis} {milliseconds}");
    }
    let tenths = (millis + 50) / 100;
    format!("{}.{} {seconds}", tenths / 10, tenths % 10)
}

/// Returns the captions that compare a cold and a warm start. `now` is the time since both began,
/// if they have.
#[must_use]
pub fn captions(race: &Race, now: Option<Millis>, lang: Lang) -> Captions {
    let [cold, warm] = race.totals();
    let is_over = now >= Some(cold.max(warm));
    let reason = match race.conditions {
        _ if !is_over => Text::Legend,
        Conditions::ExistingVolume => Text::ExistingVolume,
        Conditions::NewVolume => Text::NewVolume,
        Conditions::CachedImage => Text::CachedImage,
        Conditions::EmptyPool => Text::EmptyPool,
    };
    let (tone, summary) = if now < Some(warm) {
        (Tone::Plain, Text::NotStarted)
    } else if !is_over {
        (Tone::Plain, Text::WarmFirst)
    } else if race.is_adopted {
        (Tone::Success, Text::Totals)
    } else {
        (Tone::Plain, Text::Totals)
    };
    let [cold, warm] = [cold, warm].map(|time| duration_in_sentence(time, lang));
    Captions {
        verdict: Verdict {
            tone,
            summary: fill(summary.text(lang), &[("cold", &cold), ("warm", &warm)]),
            reason: reason.text(lang).to_owned(),
        },
        takeaway: Text::Takeaway.text(lang),
    }
}
