//! Judges by their names whether one PVC may have replaced another.

use super::name_ordinal;

/// The words that say nothing about the application in the name of a PVC or PV.
const GENERIC_WORDS: [&str; 12] = [
    "claim",
    "data",
    "datadir",
    "disk",
    "local",
    "persistence",
    "persistent",
    "pv",
    "pvc",
    "storage",
    "vol",
    "volume",
];

/// How well the names of two PVCs suggest that they belong to the same application.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Likeness {
    /// They belong to different applications or replicas.
    None,
    /// They have only a claim template and an ordinal in common, or the new name is shorter.
    Weak,
    /// The new name has all that the old one says about the application, or has the same chart.
    Strong,
}

/// Compares the name of an earlier PVC with that of a new one.
#[must_use]
pub fn likeness(old: &str, new: &str) -> Likeness {
    // A second attempt at a PVC often gets a number, which is not an ordinal.
    if name_ordinal(old).is_none()
        && name_ordinal(new).is_some()
        && new.rsplit_once('-').is_some_and(|(it, _)| it == old)
    {
        return Likeness::Strong;
    }
    let [old_words, new_words] = [old, new].map(words);
    let numbers =
        |words: &[&str]| Vec::from_iter(words.iter().filter_map(|it| it.parse::<u32>().ok()));
    let [old_numbers, new_numbers] = [&old_words, &new_words].map(|it| numbers(it));
    // A Deployment's PVC corresponds to that of the first replica.
    if name_ordinal(old).unwrap_or(0) != name_ordinal(new).unwrap_or(0)
        || is_other_replica(old, new)
        || (old_numbers != new_numbers && !old_numbers.is_empty() && !new_numbers.is_empty())
    {
        return Likeness::None;
    }
    let are_replicas = name_ordinal(old).and(name_ordinal(new)).is_some();
    let is_within = |part: &[&str], whole: &[&str]| {
        !part.is_empty() && part.iter().all(|word| whole.contains(word))
    };
    // Helm puts the name of the chart after that of the release.
    let has_same_chart = !old_words.is_empty() && old_words.last() == new_words.last();
    let is_shortened = is_within(&new_words, &old_words);
    if is_within(&old_words, &new_words) || has_same_chart || (are_replicas && is_shortened) {
        Likeness::Strong
    } else if are_replicas || is_shortened || old == new {
        Likeness::Weak
    } else {
        Likeness::None
    }
}

/// Returns whether two PVC names belong to different templates or replicas of StatefulSets.
pub(super) fn is_other_replica(a: &str, b: &str) -> bool {
    let key = |name| {
        let (template, _) = str::split_once(name, '-')?;
        let is_generic = GENERIC_WORDS.contains(&template) || template.contains("data");
        let template = (!is_generic).then_some(template);
        Some((template, name_ordinal(name)?))
    };
    key(a).zip(key(b)).is_some_and(|(a, b)| a != b)
}

/// Returns whether two names have a word in common that could be the name of an application.
pub(super) fn share_word(a: &str, b: &str) -> bool {
    let others = words(b);
    (words(a).iter()).any(|it| it.contains(char::is_alphabetic) && others.contains(it))
}

/// Returns the words of a name that say something about its application, without its ordinal.
fn words(name: &str) -> Vec<&str> {
    let mut words = Vec::from_iter(name.split(['-', '.']));
    words.truncate(words.len() - usize::from(name_ordinal(name).is_some()));
    words.retain(|it| !GENERIC_WORDS.contains(it));
    words
}

#[cfg(test)]
mod tests {
    use super::{Likeness, likeness};

    #[test]
    fn only_a_name_that_keeps_the_application_is_a_strong_sign_of_a_reinstall() {
        use Likeness::{None, Strong, Weak};
        for (old, new, expected) in [
            ("data-orders-0", "data-orders-db-0", Strong),
            ("data-old-postgresql-1", "data-new-postgresql-1", Strong),
            ("datadir-kafka-0", "data-kafka-0", Strong),
            ("loki", "storage-loki-0", Strong),
            ("blog-data", "blog-data-v2", Strong),
            ("pgdata-postgres-0", "data-postgres-0", Strong),
            ("mysql-pvc", "mysql-pvc-2", Strong),
            ("mon-grafana", "obs-grafana", Strong),
            ("data-redis-0", "data-mysql-0", Weak),
            ("data-acme-redis-0", "data-acme-kafka-0", Weak),
            ("blog-uploads", "blog", Weak),
            ("data", "data", Weak),
            ("data-db-0", "data-db-1", None),
            ("logs-kafka-0", "data-kafka-0", None),
            ("loki", "storage-loki-1", None),
            ("worker-1-cache", "worker-2-cache", None),
            ("shop-uploads", "shop-config", None),
        ] {
            assert_eq!(likeness(old, new), expected, "{old} {new}");
        }
    }
}
