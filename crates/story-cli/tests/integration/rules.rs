//! Tests of `story rules`.

use crate::support::run;
use serde_json::json;
use tsunagu_i18n::Lang;
use tsunagu_model::volume::Rule;

#[test]
fn every_rule_is_listed_with_its_source() {
    let output = run(&["rules"]);
    output.assert_success();
    let json = run(&["rules", "--json", "--model", "volume", "--lang", "ja"]).json();
    let entries = json.as_array().unwrap();
    assert_eq!(entries.len(), Rule::ALL.len());
    for ((precedence, rule), entry) in (1..).zip(Rule::ALL).zip(entries) {
        let source = rule.source();
        let heading = format!("\n{precedence:>3}. {}\n", rule.as_str());
        assert!(output.stdout.contains(&heading), "{output:?}");
        let citation = format!("\n     {}, {}\n", source.document, source.location);
        assert!(output.stdout.contains(&citation), "{output:?}");

        let expected = json!({
            "model": "volume",
            "slug": rule.as_str(),
            "precedence": precedence,
            "description": tsunagu_i18n::volume::rule(*rule, Lang::Ja),
            "source": { "document": source.document, "location": source.location },
        });
        assert_eq!(entry, &expected);
    }
}

#[test]
fn unknown_model_is_a_usage_error() {
    assert_eq!(run(&["rules", "--model", "unknown"]).code, 2);
}
