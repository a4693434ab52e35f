//! Parses the argument of `kubectl get -l`.

use std::str::FromStr;
use tsunagu_model::cluster::{Operator, Requirement};

/// A label selector in the syntax of `kubectl get -l`, such as `app=web,tier in (a,b),!canary`.
///
/// Source: Kubernetes v1.36 apimachinery `pkg/labels/selector.go`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LabelSelector {
    /// The selector as it was written.
    pub text: String,
    /// The conditions, all of which must hold.
    pub requirements: Vec<Requirement>,
}

impl FromStr for LabelSelector {
    type Err = String;

    fn from_str(text: &str) -> Result<LabelSelector, String> {
        let mut in_parentheses = false;
        let is_separator = |character| {
            in_parentheses = character == '(' || (in_parentheses && character != ')');
            character == ',' && !in_parentheses
        };
        let requirements = text.split(is_separator).map(|part| {
            parse_requirement(part.trim()).ok_or_else(|| {
                format!(
                    "expected KEY=VALUE, KEY!=VALUE, KEY in (A,B), KEY notin (A,B), KEY or !KEY, \
                     but found \"{part}\""
                )
            })
        });
        Ok(LabelSelector {
            requirements: requirements.collect::<Result<_, _>>()?,
            text: text.into(),
        })
    }
}

fn parse_requirement(text: &str) -> Option<Requirement> {
    const BINARY_OPERATORS: [(&str, Operator); 5] = [
        ("!=", Operator::NotIn),
        ("==", Operator::In),
        ("=", Operator::In),
        (">", Operator::Gt),
        ("<", Operator::Lt),
    ];
    let binary = BINARY_OPERATORS.into_iter().find_map(|(sign, operator)| {
        let (key, value) = text.split_once(sign)?;
        Some((key, operator, vec![value]))
    });
    let (key, operator, values) = if let Some(binary) = binary {
        binary
    } else if let Some((head, list)) = text.split_once('(') {
        let (key, operator) = match head.trim_end().rsplit_once(' ')? {
            (key, "in") => (key, Operator::In),
            (key, "notin") => (key, Operator::NotIn),
            _ => return None,
        };
        (key, operator, list.strip_suffix(')')?.split(',').collect())
    } else if let Some(key) = text.strip_prefix('!') {
        (key, Operator::DoesNotExist, Vec::new())
    } else {
        (text, Operator::Exists, Vec::new())
    };

    let is_word = |word: &str| {
        let mut bytes = word.trim().bytes();
        bytes.all(|byte| byte.is_ascii_alphanumeric() || b"-_./".contains(&byte))
    };
    let is_valid = !key.trim().is_empty() && is_word(key) && values.iter().copied().all(is_word);
    is_valid.then(|| Requirement {
        key: key.trim().into(),
        operator,
        values: values.iter().map(|value| value.trim().into()).collect(),
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use tsunagu_model::cluster::Label;

    #[test]
    fn selectors_match_as_in_kubectl() -> Result<(), String> {
        let labels = [Label::new("app", "web"), Label::new("a.io/tier", "2")];
        for (text, expected) in [
            ("app=web", true),
            ("app == web , a.io/tier>1", true),
            ("app=web,a.io/tier<2", false),
            ("app!=web", false),
            ("zone!=a", true),
            ("app=", false),
            ("app in (db, web),!zone", true),
            ("app notin (db,web)", false),
            ("app,zone", false),
        ] {
            let selector: LabelSelector = text.parse()?;
            let mut requirements = selector.requirements.iter();
            assert_eq!(requirements.all(|r| r.matches(&labels)), expected, "{text}");
        }
        Ok(())
    }

    #[test]
    fn malformed_selectors_are_rejected() {
        for text in [
            "",
            "=web",
            "app=web,",
            "a=b=c",
            "app in (a",
            "app web",
            "app: web",
        ] {
            assert!(text.parse::<LabelSelector>().is_err(), "{text}");
        }
    }
}
