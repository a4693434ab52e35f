//! The text of the `cold-start` figure.

use crate::Verdict;
use crate::late_binding::cold_start::{Conditions, Race};
use alloc::borrow::ToOwned;
use alloc::format;
use alloc::string::String;
use tsunagu_cluster_text::format_seconds;
use tsunagu_i18n::template::fill;
use tsunagu_i18n::{Lang, Tone, texts};
use tsunagu_model::time::Millis;

texts! {
    /// Headings and short labels.
    #[allow(missing_docs, reason = "the texts document the variants")]
    pub enum Label {
        Title: "エージェントが動き出すまで", "How long until the agent can work?";
        Takeaway:
            "プールは起動を速くするのではなく、先に済ませておく仕組みだ。",
            "A warm pool does not start pods faster. It starts them in advance.";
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
    /// The verdicts.
    enum Text {
        NotStarted: "2 つのセッションを同時に始める。", "Two sessions start at the same moment.";
        WarmFirst:
            "プールの側はもう作業を始めたが、新しい Pod はまだ起動している。",
            "The pool's agent is at work, while the new pod is still starting.";
        Legend:
            "塗りつぶした棒は公表値、白抜きは推定で、GKE での実測ではない。",
            "Solid bars are published times, and hollow ones our estimates. We did not measure GKE.";
        Totals:
            "新しい Pod では約 {cold}、プールなら約 {warm}かかる。",
            "About {cold} with a new pod, and {warm} with the pool.";
        ExistingVolume:
            "起動は済んでいるので、割り当てとマウントしか残っていない。",
            "The pool started its pod in advance. Only the adoption and the mount are left.";
        NewVolume:
            "プールが用意するのは Pod だけなので、ボリュームの作成はどちらも待つ。",
            "The pool prepares pods, not volumes, so both sessions wait for provisioning.";
        CachedImage:
            "イメージの取得がなくても、スケジューリングと起動には数秒かかる。",
            "Even with no image to pull, scheduling and starting a pod still take seconds.";
        EmptyPool:
            "空きがなければ、結局は Pod を一から起動することになる。",
            "With no warm pod left, the SandboxClaim falls back to a cold start.";
    }
}

texts! {
    /// The hint for each click on the way to a discovery.
    #[allow(missing_docs, reason = "the texts document the variants")]
    pub enum HintText {
        Start: "「スタート」で、2 つを競走させてみよう。", "Click “Start” to race the two.";
        EmptyPool:
            "ユーザーが殺到して「プールが空」になっても、速いままだろうか。",
            "Is it still fast in a rush, with the “Pool empty”?";
    }
}

texts! {
    /// The units of a duration in a sentence.
    enum Unit {
        Milliseconds: "ミリ秒", "ms";
        Seconds: "秒", "s";
    }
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
    format!("{} {seconds}", format_seconds(Millis(millis)))
}

/// Returns the verdict that compares a cold and a warm start. `now` is the time since both began,
/// if they have.
#[must_use]
pub fn verdict(race: &Race, now: Option<Millis>, lang: Lang) -> Verdict {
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
    Verdict {
        tone,
        summary: fill(summary.text(lang), &[("cold", &cold), ("warm", &warm)]),
        reason: reason.text(lang).to_owned(),
    }
}
