//! Suggests the most instructive next click.

use tsunagu_lessons::rule_book::Press;
use tsunagu_lessons::rule_book::static_provisioning::{Field, Outcome, Request};
use tsunagu_model::cluster::Rule;
use tsunagu_model::volume::AccessMode;

/// The index of the option that omits the class, which selects the default, `standard`.
const LEFT_OUT: usize = 3;

/// Returns the next step of the tour: 10G is less than 10Gi, a shared volume, an omitted
/// StorageClass, and finally a bound PVC whose pod cannot start.
#[must_use]
pub(super) fn next(presses: &[Press]) -> Option<Press> {
    if presses.is_empty() {
        return Some(Press::Ask(0));
    }
    let request = Request::after(presses);
    let answer = request.answer();
    match answer.outcome {
        Outcome::Unreadable(_) | Outcome::Invalid(Rule::InvalidSize) => {
            return Some(Press::Size("10Gi".into()));
        }
        Outcome::Invalid(_) | Outcome::Pending(Rule::ManyNodesUnsupported | Rule::EmptyReadOnly) => {
            return Some(Press::Mode(AccessMode::ReadWriteOnce as usize));
        }
        Outcome::Pending(Rule::SelectorUnsupported) => return None,
        Outcome::Pending(_) => return Some(Press::Choose(Field::Class, LEFT_OUT)),
        Outcome::Bound(_) if answer.pod.is_err() => return Some(Press::Choose(Field::Binding, 1)),
        Outcome::Provisioned => {
            let back = Press::Choose(Field::Class, 0);
            let mut request = request;
            request.press(&back);
            return matches!(request.answer().outcome, Outcome::Bound(_)).then_some(back);
        }
        Outcome::Bound(_) => {}
    }
    let surprises = [
        Press::Size("10G".into()),
        Press::Mode(AccessMode::ReadWriteMany as usize),
        Press::Choose(Field::Class, LEFT_OUT),
        Press::Choose(Field::Node, 1),
    ];
    surprises.into_iter().find(|press| !presses.contains(press))
}

#[cfg(test)]
mod tests {
    use super::super::reducer::{Action, Demo};
    use crate::lessons::terminal;
    use std::rc::Rc;
    use tsunagu_diagnose::Cause;
    use tsunagu_lessons::rule_book::link;
    use yew::Reducible;

    #[test]
    fn the_press_that_stands_out_leads_to_every_surprise() {
        let mut demo = Rc::new(Demo::open(""));
        let mut outcomes = Vec::new();
        while let Some(press) = demo.next() {
            demo = demo.reduce(Action::Press(press));
            outcomes.push(demo.outcome());
            let cause = match demo.outcome() {
                "many-nodes-unsupported" => Cause::ProvisioningFailed,
                "volume-affinity" => Cause::ZoneConflict,
                _ => Cause::Healthy,
            };
            assert_eq!(terminal::cause(&link(demo.presses())), Some(cause));
            assert!(outcomes.len() < 20, "the suggestions should terminate");
        }
        let expected =
            ["volume-too-small", "ok", "ok", "many-nodes-unsupported", "ok", "ok", "volume-affinity", "ok"];
        assert_eq!(outcomes, expected);
    }
}
