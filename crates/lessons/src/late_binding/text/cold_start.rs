//! The text of the `cold-start` figure.

pub mod truth;

use crate::Verdict;
use crate::late_binding::cold_start::{Comparison, MAX_USERS};
use crate::late_binding::platform::{Delay, Session, Wait};
use alloc::string::{String, ToString};
use tsunagu_cluster_text::format_seconds;
use tsunagu_i18n::template::fill;
use tsunagu_i18n::{Lang, Tone, texts};
use tsunagu_model::time::Millis;

texts! {
    /// Headings and short labels.
    #[allow(missing_docs, reason = "the texts document the variants")]
    pub enum Label {
        Title: "ユーザーは何秒待つ？", "How long does each user wait?";
        Takeaway:
            "プールは Pod の起動を速めるのではなく、先に済ませておく。",
            "A warm pool does not start pods faster. It starts them in advance.";
        Cold: "プールなし", "No pool";
        Warm: "プールあり", "With a pool";
        ColdNote: "来てから Pod を起動する", "Starts a pod on arrival";
        SendUser: "ユーザーを追加", "Send a user";
        SendNewUser: "初回ユーザーを追加", "Send a first-timer";
        Estimates:
            "時間はすべて推定で、GKE での実測ではない。",
            "All times are estimates. We did not measure GKE.";
        Starting: "起動中", "starting";
    }
}

texts! {
    /// A label with a placeholder.
    enum Phrase {
        Seconds: "約{seconds}秒", "≈{seconds} s";
        Handover: "{pod} を受け取った", "got {pod}";
        FirstHandover: "初回。{pod} を受け取った", "first visit, got {pod}";
        Tick: "{seconds}秒", "{seconds} s";
    }
}

texts! {
    /// The short name of each part of a wait.
    enum WaitText {
        Refill: "補充待ち", "refill";
        Schedule: "配置", "schedule";
        Pull: "イメージ取得", "image pull";
        Start: "起動", "start";
        Provision: "ボリューム作成", "new volume";
        Mount: "マウント", "mount";
    }
}

texts! {
    /// An idea that the figure is meant to show. Its text is the hint that leads to it.
    #[allow(missing_docs, reason = "the texts document the variants")]
    pub enum Discovery {
        WarmStart:
            "「ユーザーを追加」して、上段と下段を競走させよう。差は何秒つくだろう。",
            "“Send a user” to both platforms. How far apart will they finish?";
        Rush:
            "殺到しても速いままだろうか。「ユーザーを追加」を 5 回ほど連打しよう。",
            "Is it still fast in a rush? Click “Send a user” five times quickly.";
        NewVolume:
            "初めて来た人には、まだボリュームがない。「初回ユーザーを追加」で試そう。",
            "Someone on a first visit has no volume yet. “Send a first-timer”.";
    }
}

texts! {
    /// The first sentence of a verdict.
    enum Summary {
        NoUser: "まだ誰も来ていない。", "No user has arrived yet.";
        BothWait: "ユーザー {user} は、どちらでも待っている。", "User {user} is waiting on both platforms.";
        WarmFirst:
            "プールの側では、ユーザー {user} はもう作業を始めた。",
            "With the pool, user {user} is already at work.";
        ColdFirst:
            "ユーザー {user} は、プールのある側でまだ待っている。",
            "User {user} is still waiting on the platform with the pool.";
        Totals:
            "ユーザー {user} の待ち時間は、プールなしで{cold}、プールありで{warm}。",
            "User {user} waited {cold} without the pool, and {warm} with it.";
    }
}

texts! {
    /// The reason for a verdict.
    enum Reason {
        NoUser:
            "プールの Pod は起動済みだが、まだ誰のものでもなく、ボリュームもない。",
            "The pool's pods are running, but have no owner and no volume.";
        WarmStart:
            "起動済みの Pod を受け取り、自分のボリュームをマウントするだけで済む。",
            "The user takes a running pod, and only the volume has to be mounted.";
        NewVolume:
            "プールにボリュームはないので、ユーザーは作成を待つ。プールなしなら、Pod の起動中に作る。",
            "The pool has no volumes, so the user waits for provisioning. A cold start provisions as the pod starts.";
        Replacement:
            "来たときプールは空だったが、補充の Pod がすぐに起動した。",
            "The pool was empty, but a replacement pod was almost ready.";
        EmptyPool:
            "来たときプールは空だった。補充を待つのは 2 秒までで、その後は専用の Pod を一から起動する。",
            "The pool was empty on arrival. A user waits 2 s for a refill, and then falls back to a cold start.";
        Full:
            "この図に送れるのは {user} 人までだ。続けるには、リセットする。",
            "The limit is {user} users. To send more, click “Reset”.";
    }
}

/// Returns the short name of a part of a wait.
#[must_use]
pub fn wait_name(wait: Wait, lang: Lang) -> &'static str {
    let name = match wait {
        Wait::Refill => WaitText::Refill,
        Wait::Schedule => WaitText::Schedule,
        Wait::Pull => WaitText::Pull,
        Wait::Start => WaitText::Start,
        Wait::Provision => WaitText::Provision,
        Wait::Mount => WaitText::Mount,
    };
    name.text(lang)
}

/// Says which pod of the pool a user has got.
#[must_use]
pub fn handover(session: &Session, lang: Lang) -> String {
    let phrase = if session.arrival.is_new_user {
        Phrase::FirstHandover
    } else {
        Phrase::Handover
    };
    fill(phrase.text(lang), &[("pod", session.pod.name.as_str())])
}

/// Formats a mark on the time scale.
#[must_use]
pub fn tick(seconds: u64, lang: Lang) -> String {
    fill(
        Phrase::Tick.text(lang),
        &[("seconds", &seconds.to_string())],
    )
}

/// Formats a user's wait, marked as an estimate, such as `≈0.2 s`.
#[must_use]
pub fn estimate(wait: Millis, lang: Lang) -> String {
    let seconds = format_seconds(wait);
    fill(Phrase::Seconds.text(lang), &[("seconds", &seconds)])
}

/// Returns the verdict that compares the two platforms for the last user who has arrived by `now`.
#[must_use]
pub fn verdict(comparison: &Comparison, now: Millis, lang: Lang) -> Verdict {
    let (tone, summary, reason) = explain(comparison, now);
    let users = comparison.users_by(now);
    let waits = users.checked_sub(1).map(|latest| {
        (comparison.sessions_of(latest)).map(|session| estimate(session.wait(now), lang))
    });
    let ([cold, warm], user) = (waits.unwrap_or_default(), users.to_string());
    let values = [("user", &*user), ("cold", &cold), ("warm", &warm)];
    Verdict {
        tone,
        summary: fill(summary.text(lang), &values),
        reason: fill(reason.text(lang), &values),
    }
}

/// Chooses the summary and the reason of a [`verdict`].
fn explain(comparison: &Comparison, now: Millis) -> (Tone, Summary, Reason) {
    let users = comparison.users_by(now);
    let Some(latest) = users.checked_sub(1) else {
        return (Tone::Plain, Summary::NoUser, Reason::NoUser);
    };
    let [cold, warm] = comparison.sessions_of(latest);
    let summary = if now >= cold.served.max(warm.served) {
        Summary::Totals
    } else if now >= warm.served {
        Summary::WarmFirst
    } else if now >= cold.served {
        Summary::ColdFirst
    } else {
        Summary::BothWait
    };
    let tone = match warm.slot {
        Some(_) if now >= warm.served => Tone::Success,
        _ => Tone::Plain,
    };
    let reason = match warm.delay() {
        _ if users == MAX_USERS => Reason::Full,
        Delay::Mount => Reason::WarmStart,
        Delay::Provisioning => Reason::NewVolume,
        Delay::Refill => Reason::Replacement,
        Delay::ColdStart => Reason::EmptyPool,
    };
    (tone, summary, reason)
}
