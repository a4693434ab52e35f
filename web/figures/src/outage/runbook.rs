//! The article's table of single failures and what to do about them.

use tsunagu_i18n::Lang;
use tsunagu_lessons::outage::Example;
use tsunagu_lessons::outage::text::{self as messages, Label};
use tsunagu_ui::inline_code;
use yew::prelude::*;

/// The failure domains in the table. Between them, they call for every kind of step.
const FAILURES: [&str; 3] = ["power-a", "rack-a2", "node-a1"];

/// A table with a row for a few failure domains of the two-site cluster: the impact of losing one
/// for 15 minutes, and the steps to take.
pub fn view(lang: Lang) -> Html {
    let row = |domain| {
        let world = Example::TwoSites.after_losing(domain);
        let report = world.report()?;
        let steps = messages::runbook(&world, report, lang);
        Some(html! {
            <tr key={domain}>
                <td><code>{ domain }</code></td>
                <td data-label={Label::Impact.text(lang)}>{ messages::impact(world.layout(), report, lang) }</td>
                <td data-label={Label::Steps.text(lang)}>
                    { for steps.iter().map(|step| html! { <p>{ inline_code(step) }</p> }) }
                </td>
            </tr>
        })
    };
    html! {
        <table class="sentences">
            <thead>
                <tr>
                    <th>{ Label::Failure.text(lang) }</th>
                    <th>{ Label::Impact.text(lang) }</th>
                    <th>{ Label::Steps.text(lang) }</th>
                </tr>
            </thead>
            <tbody>{ for FAILURES.into_iter().filter_map(row) }</tbody>
        </table>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn warning_that_a_node_is_still_running_lists_only_powered_on_nodes() {
        let mut warnings = 0;
        for domain in Example::TwoSites.domains() {
            let world = Example::TwoSites.after_losing(domain);
            let report = world.report().expect("a domain has failed");
            let steps = messages::runbook(&world, report, Lang::En);
            for step in steps.iter().filter(|step| step.contains("still running")) {
                let nodes = report.during_outage.cluster.nodes();
                let named: Vec<_> = nodes
                    .filter(|(_, node)| step.contains(node.spec.name.as_str()))
                    .collect();
                assert!(
                    !named.is_empty() && named.iter().all(|(_, node)| node.powered),
                    "{domain}: {step}"
                );
                warnings += 1;
            }
        }
        assert!(warnings > 0, "no step contains \"still running\"");
    }
}
