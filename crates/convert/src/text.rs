//! Sentences in Japanese and English.

use std::fmt::Display;
use tsunagu_i18n::Lang;
use tsunagu_kubectl::observed::Kind;
use tsunagu_kubectl::placeholder::{
    CLAIM, CLASS, CORDONED_NODE, DRIVER, LOST_NODE, NEXT_POD, NODE, OTHER_CLAIM, OTHER_NODE,
    OTHER_POD, POD, SPARE_NODE, VOLUME,
};
use tsunagu_model::cluster::{Blocker, Resolution, World};

/// Builds a `Text` from two format strings, Japanese first.
#[macro_export]
macro_rules! localized {
    ($ja:literal, $en:literal $(,)?) => {
        $crate::text::Text::new(format!($ja), format!($en))
    };
}
pub use localized;

/// A message in both Japanese and English.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Text {
    /// The Japanese text.
    pub ja: String,
    /// The English text.
    pub en: String,
}

impl Text {
    /// Creates a text, replacing each placeholder name with its entry in `DESCRIPTIONS`.
    pub fn new(ja: String, en: String) -> Text {
        let (ja, en) = substitute(ja, en);
        Text { ja, en }
    }

    /// Appends another sentence.
    pub fn and(self, next: &Text) -> Text {
        Text {
            ja: self.ja + &next.ja,
            en: format!("{} {}", self.en, next.en).trim().into(),
        }
    }

    /// Capitalizes the first letter of the English text.
    pub fn capitalized(mut self) -> Text {
        if let Some(first) = self.en.get_mut(..1) {
            first.make_ascii_uppercase();
        }
        self
    }

    /// Lowercases the first letter of the English text.
    pub fn uncapitalized(mut self) -> Text {
        if let Some(first) = self.en.get_mut(..1) {
            first.make_ascii_lowercase();
        }
        self
    }

    /// Returns the text in `lang`.
    #[must_use]
    pub fn get(&self, lang: Lang) -> &str {
        match lang {
            Lang::Ja => &self.ja,
            Lang::En => &self.en,
        }
    }
}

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
        Kind::Pod => "Pod",
        Kind::Pvc => "PVC",
        Kind::Pv => "PV",
        Kind::Node => "Node",
        Kind::StorageClass => "StorageClass",
        Kind::VolumeAttachment => "VolumeAttachment",
        Kind::CsiNode => "CSINode",
        Kind::CsiDriver => "CSIDriver",
        Kind::Event => "Event",
        Kind::Deployment => "Deployment",
        Kind::ReplicaSet => "ReplicaSet",
        Kind::StatefulSet => "StatefulSet",
        Kind::DaemonSet => "DaemonSet",
        Kind::Job => "Job",
        Kind::DisruptionBudget => "PodDisruptionBudget",
        Kind::ResourceQuota => "ResourceQuota",
        Kind::LimitRange => "LimitRange",
        Kind::Autoscaler => "HorizontalPodAutoscaler",
        Kind::Namespace => "Namespace",
        other => other.short_name(),
    }
}

/// Formats an object for use in a sentence, such as `Pod web-0` or `PVC data`.
pub fn format_object(kind: Kind, name: &str) -> String {
    format!("{} {name}", format_kind(kind))
}

/// Returns a sentence that states the status of an object.
pub fn status_sentence(kind: Kind, name: &str, status: impl Display) -> Text {
    let object = format_object(kind, name);
    localized!(
        "{object} のステータスは {status} です。",
        "The status of {object} is {status}."
    )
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
    let describe = |lang| tsunagu_cluster_text::blocker(world, &untimed, lang);
    Text::new(describe(Lang::Ja), describe(Lang::En))
}

/// Descriptions, such as "the pod", for objects whose names are not in the input. Such an object
/// has a placeholder for a name, which starts with `\u{1}`.
///
/// Each entry is the text to replace, followed by its Japanese and English replacements. Entries
/// are applied in order, so a phrase that contains a placeholder comes before the bare placeholder.
/// A replacement is empty if the phrase does not occur in that language.
const DESCRIPTIONS: &[(&str, &str, &str)] = &[
    ("Delete Pod \u{1}other-pod", "", "Delete the other pod"),
    ("stops Pod \u{1}other-pod", "", "stops the other pod"),
    ("Uncordon \u{1}cordoned-node", "", "Uncordon the node"),
    ("Pod \u{1}pod", "この Pod", "the pod"),
    ("Pod \u{1}other-pod", "別の Pod", "another pod"),
    ("Pod \u{1}next-pod", "代わりの Pod", "the replacement pod"),
    ("CSI driver \u{1}driver", "", "CSI driver"),
    ("CSI ドライバー \u{1}driver", "CSI ドライバー", ""),
    ("PVC \u{1}claim", "この PVC", "the PVC"),
    (
        "StorageClass \u{1}class",
        "その StorageClass",
        "the StorageClass",
    ),
    ("PVC \u{1}other-claim", "別の PVC", "another PVC"),
    ("PV \u{1}volume", "その PV", "the PV"),
    (POD, "この Pod", "the pod"),
    (OTHER_POD, "別の Pod", "another pod"),
    (NEXT_POD, "代わりの Pod", "the replacement pod"),
    (CLAIM, "この PVC", "the PVC"),
    (OTHER_CLAIM, "別の PVC", "another PVC"),
    (VOLUME, "その PV", "the PV"),
    (CLASS, "その StorageClass", "the StorageClass"),
    (DRIVER, "ドライバー", "the driver"),
    (NODE, "Pod のノード", "the node"),
    (OTHER_NODE, "もう一方のノード", "the other node"),
    (SPARE_NODE, "別のノード", "another node"),
    (LOST_NODE, "到達不能なノード", "the unreachable node"),
    (CORDONED_NODE, "cordon されたノード", "the cordoned node"),
];

/// Replaces the placeholders in a Japanese and an English sentence with their descriptions.
fn substitute(mut ja: String, mut en: String) -> (String, String) {
    if !ja.contains('\u{1}') && !en.contains('\u{1}') {
        return (ja, en);
    }
    // Capitalize a description but not a real name: "web-0 is waiting", but "The pod is waiting".
    let capitalize =
        en.ends_with('.') && DESCRIPTIONS.iter().any(|(name, ..)| en.starts_with(name));
    // Strip the suffix that `placeholder::numbered` appends.
    (ja, en) = (ja.replace('\u{2}', ""), en.replace('\u{2}', ""));
    for (name, japanese, english) in DESCRIPTIONS.iter().copied() {
        // Japanese text has spaces only around Latin characters.
        if !japanese.starts_with(|c: char| c.is_ascii()) {
            ja = ja.replace(&format!(" {name}"), name);
        }
        if !japanese.ends_with(|c: char| c.is_ascii()) {
            ja = ja.replace(&format!("{name} "), name);
        }
        (ja, en) = (ja.replace(name, japanese), en.replace(name, english));
    }
    if let Some(first) = en.get_mut(..1).filter(|_| capitalize) {
        first.make_ascii_uppercase();
    }
    (ja, en)
}
