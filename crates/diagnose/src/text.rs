//! Sentences in Japanese and English.

use tsunagu_kubectl::placeholder::{
    self, CLAIM, CLASS, CORDONED_NODE, DRIVER, LOST_NODE, NEXT_POD, NODE, OTHER_CLAIM, OTHER_NODE, OTHER_POD,
    POD, SPARE_NODE, VOLUME,
};
use tsunagu_words::Lang;

/// The same in both languages.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Text {
    /// Japanese.
    pub(crate) ja: String,
    /// English.
    pub(crate) en: String,
}

impl Text {
    pub(crate) fn new(ja: String, en: String) -> Text {
        let (ja, en) = worded(ja, en);
        Text { ja, en }
    }

    /// With one more sentence.
    pub(crate) fn and(self, next: &Text) -> Text {
        Text { ja: self.ja + &next.ja, en: format!("{} {}", self.en, next.en) }
    }

    /// In one of them.
    #[must_use]
    pub(crate) fn get(&self, lang: Lang) -> &str {
        match lang {
            Lang::Ja => &self.ja,
            Lang::En => &self.en,
        }
    }
}

/// A sentence in both languages, Japanese first; both see the same variables.
macro_rules! say {
    ($ja:literal, $en:literal $(,)?) => {
        $crate::text::Text::new(format!($ja), format!($en))
    };
}
pub(crate) use say;

/// `in about 4 minutes`, `within 2 minutes`.
pub(crate) fn span(earliest: u64, latest: u64, lang: Lang) -> String {
    let minutes = |seconds: u64| seconds.div_ceil(60);
    // No more exact than the timings are.
    let latest = latest.max(1).next_multiple_of(5);
    let close = latest <= 90;
    match (lang, earliest < 60) {
        (Lang::Ja, _) if close => format!(" {latest} 秒以内に"),
        (Lang::En, _) if close => format!("within {latest} seconds"),
        (Lang::Ja, true) => format!(" {} 分以内に", minutes(latest)),
        (Lang::En, true) => format!("within {} minutes", minutes(latest)),
        (Lang::Ja, false) => format!(" {}〜{} 分で", earliest / 60, minutes(latest)),
        (Lang::En, false) => format!("in {} to {} minutes", earliest / 60, minutes(latest)),
    }
}

/// `a, b, c (+7)`
pub(crate) fn listed(names: &[&str]) -> String {
    match names.split_at_checked(3) {
        Some((first, rest)) if !rest.is_empty() => format!("{} (+{})", first.join(", "), rest.len()),
        _ => names.join(", "),
    }
}

/// Where a sentence has the kind in front of the name, that says enough.
const WORDS: [(&str, &str, &str); 18] = [
    ("claim \u{1}claim", "", "claim"),
    ("class \u{1}class", "", "class"),
    ("volume \u{1}volume", "", "volume"),
    ("PVC \u{1}claim", "この PVC", "the PVC"),
    ("クラス \u{1}class", "そのクラス", ""),
    (POD, "この Pod", "the pod"),
    (OTHER_POD, "別の Pod", "another pod"),
    (NEXT_POD, "代わりの Pod", "the replacement"),
    (CLAIM, "この PVC", "the claim"),
    (OTHER_CLAIM, "別の PVC", "another claim"),
    (VOLUME, "その PV", "the volume"),
    (CLASS, "そのクラス", "the class"),
    (DRIVER, "ドライバー", "the driver"),
    (NODE, "Pod のノード", "the pod's node"),
    (OTHER_NODE, "もう一方のノード", "the other node"),
    (SPARE_NODE, "別のノード", "another node"),
    (LOST_NODE, "応答のなかったノード", "the unreachable node"),
    (CORDONED_NODE, "cordon されたノード", "the cordoned node"),
];

/// A sentence in Japanese and in English, with words for what has no name.
fn worded(mut ja: String, mut en: String) -> (String, String) {
    if !ja.contains('\u{1}') && !en.contains('\u{1}') {
        return (ja, en);
    }
    // A name keeps its small letter: "web-0 waits", but "The pod waits".
    let capital = placeholder::is(&en) && en.ends_with('.');
    (ja, en) = (ja.replace('\u{2}', ""), en.replace('\u{2}', ""));
    for (name, japanese, english) in WORDS {
        // Blanks set off Latin letters only.
        if !japanese.starts_with(|letter: char| letter.is_ascii()) {
            ja = ja.replace(&format!(" {name}"), name);
        }
        if !japanese.ends_with(|letter: char| letter.is_ascii()) {
            ja = ja.replace(&format!("{name} "), name);
        }
        (ja, en) = (ja.replace(name, japanese), en.replace(name, english));
    }
    if let Some(first) = en.get_mut(..1).filter(|_| capital) {
        first.make_ascii_uppercase();
    }
    (ja, en)
}
