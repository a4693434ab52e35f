//! Sentences in Japanese and English.

use std::fmt::Display;
use tsunagu_i18n::{Lang, Text, localized};
use tsunagu_model::cluster::{Blocker, Resolution, World};
use tsunagu_parser::observed::Kind;
use tsunagu_parser::unnamed::Unnamed;

/// Times are rounded up to a multiple of this, because the simulation is not more precise.
const PRECISION_SECS: u64 = 5;
/// The longest time that is shown in seconds instead of minutes.
const MAX_SHOWN_SECS: u64 = 90;

/// Formats a range of seconds, such as `in 4 to 6 minutes` or `within 2 minutes`.
pub fn format_time_range(earliest: u64, latest: u64, lang: Lang) -> String {
    let minutes = |seconds: u64| seconds.div_ceil(60);
    let latest = latest.max(1).next_multiple_of(PRECISION_SECS);
    let use_seconds = latest <= MAX_SHOWN_SECS;
    let omit_earliest = earliest < 60;
    match lang {
        Lang::Ja if use_seconds => format!(" {latest} 秒以内に"),
        Lang::En if use_seconds => format!("within {latest} seconds"),
        Lang::Ja if omit_earliest => format!(" {} 分以内に", minutes(latest)),
        Lang::En if omit_earliest => format!("within {} minutes", minutes(latest)),
        Lang::Ja => format!(" {}〜{} 分で", earliest / 60, minutes(latest)),
        Lang::En => format!("in {} to {} minutes", earliest / 60, minutes(latest)),
    }
}

/// Formats an upper bound given in seconds. Above 90 seconds, it is rounded up to whole minutes.
#[must_use]
pub fn within(seconds: u64, lang: Lang) -> String {
    match (lang, seconds) {
        (Lang::Ja, 0) => "すぐに".into(),
        (Lang::En, 0) => "immediately".into(),
        (Lang::Ja, 1..=90) => format!("{seconds} 秒以内"),
        (Lang::Ja, _) => format!("{} 分以内", seconds.div_ceil(60)),
        (Lang::En, 1) => "within 1 second".into(),
        (Lang::En, 2..=90) => format!("within {seconds} seconds"),
        (Lang::En, _) => format!("within {} minutes", seconds.div_ceil(60)),
    }
}

/// Returns the name of a kind as it is written in a sentence, such as `PVC` or `StatefulSet`.
pub fn format_kind(kind: Kind) -> &'static str {
    match kind {
        Kind::Pvc => "PVC",
        Kind::Pv => "PV",
        _ => kind.api().map_or(kind.short_name(), |api| api.name),
    }
}

/// Formats an object for use in a sentence, such as `Pod web-0` or `PVC data`.
pub fn format_object(kind: Kind, name: &str) -> String {
    format!("{} {name}", format_kind(kind))
}

/// Returns a sentence that states the status of an object.
pub fn status_sentence(kind: Kind, name: &str, status: impl Display) -> Text {
    let object = format_object(kind, name);
    describe_unnamed(localized!(
        "{object} のステータスは {status} です。",
        "The status of {object} is {status}."
    ))
}

/// The number of names that a list shows before it counts the rest.
pub const MAX_LISTED_NAMES: usize = 3;

/// Formats the first few names and counts the rest: `a, b, c (+7)`.
pub fn format_list(names: &[&str]) -> String {
    abbreviate_list(names, |count| format!("(+{count})"))
}

/// Like [`format_list`], for an English sentence: `a, b and c`, or `a, b, c and 7 more`.
pub fn format_english_list(names: &[&str]) -> String {
    match names {
        [others @ .., last] if (2..=MAX_LISTED_NAMES).contains(&names.len()) => {
            format!("{} and {last}", others.join(", "))
        }
        _ => abbreviate_list(names, |count| format!("and {count} more")),
    }
}

/// Formats names with [`format_list`] in Japanese, and [`format_english_list`] in English.
pub fn list_names<'n>(names: impl IntoIterator<Item = &'n str>) -> Text {
    let names = Vec::from_iter(names);
    Text {
        ja: format_list(&names),
        en: format_english_list(&names),
    }
}

/// Joins up to [`MAX_LISTED_NAMES`] names. `format_rest` formats the number of omitted names.
fn abbreviate_list(names: &[&str], format_rest: fn(usize) -> String) -> String {
    match names.split_at_checked(MAX_LISTED_NAMES) {
        Some((first, rest)) if !rest.is_empty() => {
            format!("{} {}", first.join(", "), format_rest(rest.len()))
        }
        _ => names.join(", "),
    }
}

/// Formats pods for use in an English sentence: `Pod a` or `Pods a and b`.
pub fn format_pods(names: &[&str]) -> String {
    let kind = if names.len() == 1 { "Pod" } else { "Pods" };
    format!("{kind} {}", format_english_list(names))
}

/// Returns the model's description of a blocker, without the estimate of when it resolves.
pub fn describe_blocker(world: &World, blocker: &Blocker) -> Text {
    let untimed = Blocker {
        resolution: Resolution::WithNext,
        ..blocker.clone()
    };
    let [ja, en] = Lang::ALL.map(|lang| tsunagu_cluster_text::blocker(world, &untimed, lang));
    describe_unnamed(Text { ja, en })
}

/// Returns the kind that a sentence may put before the name of an object in this role, and the
/// words that replace both.
fn description(role: Unnamed, lang: Lang) -> (&'static str, &'static str) {
    let (kind, ja, en) = match role {
        Unnamed::Pod => ("Pod ", "この Pod", "the pod"),
        Unnamed::OtherPod => ("Pod ", "別の Pod", "another pod"),
        Unnamed::MentionedPod => ("Pod ", "その Pod", "the other pod"),
        Unnamed::NextPod => ("Pod ", "代わりの Pod", "the replacement pod"),
        Unnamed::Claim => ("PVC ", "この PVC", "the PVC"),
        Unnamed::OtherClaim => ("PVC ", "別の PVC", "another PVC"),
        Unnamed::Volume => ("PV ", "その PV", "the PV"),
        Unnamed::Class => ("StorageClass ", "その StorageClass", "the StorageClass"),
        Unnamed::Driver if lang == Lang::Ja => ("CSI ドライバー ", "CSI ドライバー", ""),
        Unnamed::Driver => ("the CSI driver ", "", "the CSI driver"),
        Unnamed::Node => ("", "Pod のノード", "the node"),
        Unnamed::OtherNode => ("", "もう一方のノード", "the other node"),
        Unnamed::SpareNode | Unnamed::Nowhere => ("", "別のノード", "another node"),
        Unnamed::LostNode => ("", "到達不能なノード", "the unreachable node"),
        Unnamed::CordonedNode => ("", "cordon されたノード", "the cordoned node"),
    };
    (kind, if lang == Lang::Ja { ja } else { en })
}

/// Replaces the reserved name of each [`Unnamed`] object with its role, such as `the pod`. The role
/// is capitalized only at the start of `text`, so call this before joining sentences.
pub fn describe_unnamed(text: Text) -> Text {
    Text {
        ja: replace_unnamed(text.ja, Lang::Ja),
        en: replace_unnamed(text.en, Lang::En),
    }
}

fn replace_unnamed(mut message: String, lang: Lang) -> String {
    while let Some((before, role, mut after)) = Unnamed::split_once(&message) {
        let (kind, words) = description(role, lang);
        let mut before = before.strip_suffix(kind).unwrap_or(before);
        // Japanese text has spaces only around Latin characters.
        if !words.starts_with(|c: char| c.is_ascii()) {
            before = before.strip_suffix(' ').unwrap_or(before);
        }
        if !words.ends_with(|c: char| c.is_ascii()) {
            after = after.strip_prefix(' ').unwrap_or(after);
        }
        let starts_sentence = before.is_empty() && after.ends_with('.');
        message = [before, words, after].concat();
        if let Some(first) = message.get_mut(..1).filter(|_| starts_sentence) {
            first.make_ascii_uppercase();
        }
    }
    message
}
