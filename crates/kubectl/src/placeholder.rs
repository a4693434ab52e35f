//! Names for what a paste speaks of without naming it. No real name has their first letter, so none of
//! them can get into a command, and a sentence has plain words in their place.

pub(crate) const POD: &str = "\u{1}pod";
pub(crate) const OTHER_POD: &str = "\u{1}other-pod";
pub(crate) const NEXT_POD: &str = "\u{1}next-pod";
pub(crate) const CLAIM: &str = "\u{1}claim";
pub(crate) const OTHER_CLAIM: &str = "\u{1}other-claim";
pub(crate) const VOLUME: &str = "\u{1}volume";
pub(crate) const CLASS: &str = "\u{1}class";
pub(crate) const DRIVER: &str = "\u{1}driver";
pub(crate) const NODE: &str = "\u{1}node";
pub(crate) const OTHER_NODE: &str = "\u{1}other-node";
pub(crate) const SPARE_NODE: &str = "\u{1}spare-node";
pub(crate) const LOST_NODE: &str = "\u{1}lost-node";
pub(crate) const CORDONED_NODE: &str = "\u{1}cordoned-node";
/// The host of a volume that no node reaches. No sentence has it.
pub(crate) const NOWHERE: &str = "\u{1}nowhere";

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

pub(crate) fn is(name: &str) -> bool {
    name.starts_with('\u{1}')
}

/// The name, or what stands for it where it is empty.
pub(crate) fn or<'n>(name: &'n str, unnamed: &'static str) -> &'n str {
    if name.is_empty() { unnamed } else { name }
}

/// The name as the paste has it: empty where it has none.
pub(crate) fn as_seen(name: &str) -> &str {
    if is(name) { "" } else { name }
}

/// One of several that a sentence calls alike.
pub(crate) fn nth(unnamed: &str, number: usize) -> String {
    unnamed.to_owned() + &"\u{2}".repeat(number)
}

/// A sentence in Japanese and in English, with words for what has no name.
pub(crate) fn worded(mut ja: String, mut en: String) -> (String, String) {
    if !ja.contains('\u{1}') && !en.contains('\u{1}') {
        return (ja, en);
    }
    // A name keeps its small letter: "web-0 waits", but "The pod waits".
    let capital = is(&en) && en.ends_with('.');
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
