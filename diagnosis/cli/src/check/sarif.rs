//! Converts a check report to [SARIF 2.1.0](https://docs.oasis-open.org/sarif/sarif/v2.1.0/), which
//! code scanning services read.

use super::application::STDIN_NAME;
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};
use serde_json::{Value, json};
use tsunagu_check::text::{Label, rendered_from};
use tsunagu_check::{CheckReport, CheckRule, Finding, Location};
use tsunagu_i18n::Lang;

/// The characters to escape in the path of a URI.
const URI_PATH: &AsciiSet = &NON_ALPHANUMERIC
    .remove(b'/')
    .remove(b'.')
    .remove(b'-')
    .remove(b'_');

/// Returns a SARIF log with one run. Findings become results. Assumptions and unchecked objects
/// become tool execution notifications.
pub(super) fn log(report: &CheckReport, lang: Lang) -> Value {
    let rules = CheckRule::ALL.iter().map(
        |rule| json!({ "id": rule.as_str(), "shortDescription": { "text": rule.description() } }),
    );
    let assumptions = report
        .assumptions
        .iter()
        .map(|text| json!({ "level": "note", "message": { "text": text } }));
    let not_checked = report.not_checked.iter().map(|entry| {
        let parts = [Label::NotChecked.text(lang), &entry.object, &entry.reason];
        let text = Vec::from_iter(parts.into_iter().filter(|part| !part.is_empty())).join(": ");
        json!({
            "level": "note",
            "message": { "text": text },
            "locations": [location(&entry.location)],
        })
    });
    json!({
        "version": "2.1.0",
        "runs": [{
            "tool": {
                "driver": {
                    "name": "tsunagu",
                    "version": env!("CARGO_PKG_VERSION"),
                    "rules": Vec::from_iter(rules),
                },
            },
            "invocations": [{
                "executionSuccessful": true,
                "toolExecutionNotifications": Vec::from_iter(assumptions.chain(not_checked)),
            }],
            "results": Vec::from_iter(report.findings.iter().map(|finding| result(finding, lang))),
        }],
    })
}

fn result(finding: &Finding, lang: Lang) -> Value {
    let mut paragraphs = vec![finding.message.clone(), finding.steps.join(" ")];
    let template = finding.location.template.as_ref();
    paragraphs.extend(template.map(|path| rendered_from(path, lang)));
    let assumes = Label::Assumes.text(lang);
    paragraphs.extend(
        finding
            .assumption
            .iter()
            .map(|text| format!("{assumes}: {text}")),
    );
    paragraphs.extend(finding.note.clone());
    for fix in &finding.fixes {
        let cost = Label::Cost.text(lang);
        paragraphs.push(format!(
            "{}\n{cost}: {}\n{}",
            fix.description,
            fix.caveats(lang),
            fix.yaml(lang)
        ));
    }
    let related = (1..).zip(&finding.related).map(|(id, related)| {
        let mut related = location(related);
        related["id"] = id.into();
        related
    });
    let identity = format!(
        "{}/{}/{}/{}",
        finding.rule.as_str(),
        finding.application,
        finding.namespace,
        finding.object
    );
    json!({
        "ruleId": finding.rule.as_str(),
        "level": finding.severity,
        "message": { "text": paragraphs.join("\n\n") },
        "locations": [location(&finding.location)],
        "relatedLocations": Vec::from_iter(related),
        "partialFingerprints": { "object/v1": identity },
        "properties": { "object": finding.object, "when": finding.when },
    })
}

/// Converts a location. Standard input is no file, so its template takes its place, without a line.
fn location(location: &Location) -> Value {
    let (file, line) = match &location.template {
        Some(template) if location.file == STDIN_NAME => (template, 0),
        _ => (&location.file, location.line),
    };
    let path = file.replace('\\', "/");
    let uri = utf8_percent_encode(path.trim_start_matches("./"), URI_PATH).to_string();
    let mut value = json!({ "physicalLocation": { "artifactLocation": { "uri": uri } } });
    if line > 0 {
        value["physicalLocation"]["region"] = json!({ "startLine": line });
    }
    if !location.label.is_empty() {
        value["message"] = json!({ "text": location.label });
    }
    value
}
