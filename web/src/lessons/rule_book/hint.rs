//! Suggests the most instructive next click.

use tsunagu_lessons::rule_book::UserAction;
use tsunagu_lessons::rule_book::static_provisioning::{Field, Outcome, Request};
use tsunagu_model::cluster::Rule;
use tsunagu_model::volume::AccessMode;

/// The index of the option that omits the class, which selects the default, `standard`.
const CLASS_OMITTED: usize = 3;

/// Returns the next step of the tour: 10G is less than 10Gi, a shared volume, an omitted
/// StorageClass, and finally a bound PVC whose pod cannot start.
#[must_use]
pub(super) fn suggest(clicks: &[UserAction]) -> Option<UserAction> {
    if clicks.is_empty() {
        return Some(UserAction::Guess(0));
    }
    let request = Request::from_actions(clicks);
    let result = request.evaluate();
    match result.outcome {
        Outcome::InvalidQuantity(_) | Outcome::Invalid(Rule::InvalidSize) => {
            return Some(UserAction::SetSize("10Gi".into()));
        }
        Outcome::Invalid(_)
        | Outcome::Pending(Rule::MultiNodeUnsupported | Rule::ReadOnlyWithoutSource) => {
            return Some(UserAction::SetAccessMode(
                AccessMode::ReadWriteOnce as usize,
            ));
        }
        Outcome::Pending(Rule::SelectorUnsupported) => return None,
        Outcome::Pending(_) => return Some(UserAction::SelectOption(Field::Class, CLASS_OMITTED)),
        Outcome::Bound(_) if result.pod.is_err() => {
            return Some(UserAction::SelectOption(Field::Binding, 1));
        }
        Outcome::Provisioned => {
            let restore_class = UserAction::SelectOption(Field::Class, 0);
            let mut request = request;
            request.apply(&restore_class);
            return matches!(request.evaluate().outcome, Outcome::Bound(_))
                .then_some(restore_class);
        }
        Outcome::Bound(_) => {}
    }
    let tour = [
        UserAction::SetSize("10G".into()),
        UserAction::SetAccessMode(AccessMode::ReadWriteMany as usize),
        UserAction::SelectOption(Field::Class, CLASS_OMITTED),
        UserAction::SelectOption(Field::Node, 1),
    ];
    tour.into_iter().find(|click| !clicks.contains(click))
}

#[cfg(test)]
mod tests {
    use super::super::reducer::{Action, Demo};
    use crate::lessons::terminal;
    use std::rc::Rc;
    use tsunagu_diagnose::Cause;
    use tsunagu_lessons::rule_book::permalink;
    use yew::Reducible;

    #[test]
    fn suggested_clicks_reach_every_outcome() {
        let mut demo = Rc::new(Demo::from_permalink(""));
        let mut outcomes = Vec::new();
        while let Some(click) = demo.suggestion() {
            demo = demo.reduce(Action::Click(click));
            outcomes.push(demo.outcome());
            let cause = match demo.outcome() {
                "multi-node-unsupported" => Cause::ProvisioningFailed,
                "volume-node-affinity-conflict" => Cause::ZoneConflict,
                _ => Cause::Healthy,
            };
            assert_eq!(terminal::cause(&permalink(demo.clicks())), Some(cause));
            assert!(outcomes.len() < 20, "the suggestions should terminate");
        }
        let expected = [
            "volume-too-small",
            "ok",
            "ok",
            "multi-node-unsupported",
            "ok",
            "ok",
            "volume-node-affinity-conflict",
            "ok",
        ];
        assert_eq!(outcomes, expected);
    }
}
