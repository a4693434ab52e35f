//! Replaces the names in a minimized input with pseudonyms, so that it can be shared.

use std::cell::RefCell;
use tsunagu_kubectl::message::reason_phrases;

/// How objects are named in a minimized input.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NameStyle {
    /// The names from the input.
    Original,
    /// Pseudonyms, from which the real names cannot be recovered.
    Anonymized,
}

/// Kubernetes words that occur in names and keys. Diagnostics depend on them, and they are the same
/// in every cluster.
const COMMON_WORDS: &str = "kubernetes k8s io beta csi pv pvc node nodes default scheduler topology zone region \
    hostname no provisioner protection external attacher volume finalizer out of service nodeshutdown \
    unreachable not ready unschedulable role control plane NoSchedule NoExecute http https one";

/// The words in the filter messages of the scheduler's plugins (pkg/scheduler/framework/plugins).
const SCHEDULER_WORDS: &str = "node(s) node nodes pod pods pod's didn't did not no match had has have were is are in \
    to the that due of with and or by for one more another same name mode access already in-use using \
    affinity anti-affinity affinity/selector selector rules topology spread constraints volume volumes \
    persistent persistentvolume's persistentvolumeclaim persistentvolumeclaims pvc(s) pv(s) conflict available \
    unavailable zone find found bind bound unbound immediate non-existent exceed max count readwriteoncepod \
    enough free storage ready unschedulable untolerated taint taints taint(s) tolerate insufficient cpu memory \
    too many ports requested satisfy existing nvidia.com/gpu amd.com/gpu";

const PSEUDONYMS: [&str; 16] = [
    "ash", "birch", "cedar", "elm", "fir", "ginkgo", "hazel", "ivy", "larch", "maple", "oak",
    "pine", "rowan", "spruce", "teak", "yew",
];

/// The characters of generated name suffixes (apimachinery, pkg/util/rand).
const GENERATED_ALPHABET: &[u8] = b"bcdfghjklmnpqrstvwxz2456789";

/// Replaces names word by word, so that `data-web-0` still matches `web-0`. The replacement for a
/// word depends only on how many distinct words came before it.
pub(super) struct Anonymizer {
    names: NameStyle,
    words: RefCell<Vec<String>>,
}

impl Anonymizer {
    pub(super) fn new(names: NameStyle) -> Anonymizer {
        Anonymizer {
            names,
            words: RefCell::default(),
        }
    }

    /// Anonymizes a name, an address, a label or a list of them.
    pub(super) fn anonymize(&self, name: &str) -> String {
        if self.names == NameStyle::Original {
            return name.to_owned();
        }
        let is_separator = |c: char| !c.is_alphanumeric();
        // A single small number is an ordinal. Several numbers may be an address.
        let number_count = name
            .split(is_separator)
            .filter(|word| word.parse::<u32>().is_ok())
            .count();
        let anonymize_piece = |piece: &str| {
            let (word, separator) = piece.split_at(piece.trim_end_matches(is_separator).len());
            let is_ordinal = number_count == 1 && word.parse::<u8>().is_ok();
            let keep = word.is_empty()
                || is_ordinal
                || COMMON_WORDS.split(' ').any(|common| common == word);
            if keep {
                piece.to_owned()
            } else {
                self.pseudonym(word) + separator
            }
        };
        name.split_inclusive(is_separator)
            .map(anonymize_piece)
            .collect()
    }

    /// Returns the replacement for a word, which is the same every time.
    fn pseudonym(&self, word: &str) -> String {
        let mut words = self.words.borrow_mut();
        let index = words
            .iter()
            .position(|known| known == word)
            .unwrap_or_else(|| {
                words.push(word.to_owned());
                words.len() - 1
            });
        // The random suffix of a pod has 5 characters, and a pod template hash has 8 to 10.
        if matches!(word.len(), 5 | 8..=10)
            && word.bytes().all(|byte| GENERATED_ALPHABET.contains(&byte))
        {
            // The pods of a Deployment are recognized by these suffixes, so the replacement must
            // look like one. Encode the index in three repeating digits, each shifted by an
            // arbitrary offset so that the result does not look like `bbbbb`.
            let base = GENERATED_ALPHABET.len();
            let char_at = |position: usize| {
                let digit = index / base.pow(position as u32 % 3);
                let offset = 7 * position;
                GENERATED_ALPHABET[(digit + offset) % base] as char
            };
            return (0..word.len()).map(char_at).collect();
        }
        if word.bytes().all(|byte| byte.is_ascii_hexdigit()) && word.contains(char::is_numeric) {
            // Replace a decimal or hexadecimal number with a number that is too large to be
            // mistaken for an ordinal (a `u8`).
            return (256 + index).to_string();
        }
        match index / PSEUDONYMS.len() {
            0 => PSEUDONYMS[index].to_owned(),
            round => format!("{}{round}", PSEUDONYMS[index % PSEUDONYMS.len()]),
        }
    }

    /// Returns the anonymized value for a placeholder of a message pattern.
    pub(super) fn placeholder_value(&self, placeholder: &str, text: &str) -> String {
        match placeholder {
            "reasons" => self.anonymize_reasons(text),
            // Keep only the trailing digits, because the capture may include text before them.
            "free" | "total" | "count" => {
                text.rsplit(|c: char| !c.is_ascii_digit()).take(1).collect()
            }
            // The first word is a Kubernetes term, such as `SetUp` or `pods`, and is not private.
            "step" | "kind" => text
                .split_whitespace()
                .next()
                .unwrap_or_default()
                .to_owned(),
            // The Multi-Attach message may say "one node" in place of a node name.
            "node" if text == "one node" => text.to_owned(),
            // A placeholder at the end of a pattern also captures the rest of the message. Keep
            // only the leading name, or the leading comma-separated list of names.
            _ => {
                let name_count = text
                    .split_whitespace()
                    .take_while(|word| word.ends_with(','))
                    .count()
                    + 1;
                text.split_whitespace()
                    .take(name_count)
                    .map(|name| self.anonymize(name))
                    .collect::<Vec<_>>()
                    .join(" ")
            }
        }
    }

    /// Keeps only the scheduler's own words, numbers and anonymized taints.
    fn anonymize_reasons(&self, text: &str) -> String {
        // Drop the text that the PostFilter plugins append after the filter reasons.
        let end = ["preemption:", "no new claims"]
            .iter()
            .filter_map(|words| text.find(words))
            .min();
        let anonymize_word = |word: &str| {
            let (trimmed, punctuation) = word.split_at(word.trim_end_matches([',', '.']).len());
            let mut known = SCHEDULER_WORDS
                .split(' ')
                .chain(reason_phrases().flat_map(|phrase| phrase.split(' ')));
            if trimmed.parse::<u16>().is_ok()
                || known.any(|known| known.eq_ignore_ascii_case(trimmed))
            {
                word.to_owned()
            } else if word.contains(['{', '}']) {
                self.anonymize(word)
            } else {
                format!("…{punctuation}")
            }
        };
        text[..end.unwrap_or(text.len())]
            .split_whitespace()
            .map(anonymize_word)
            .collect::<Vec<_>>()
            .join(" ")
    }
}
