//! The guided tour: the results that the reader should see, and the clicks that lead to them.

use super::PvBinding;
use crate::figure::{Action, Tool};
use tsunagu_lessons::pv_binding::UserAction;
use tsunagu_lessons::pv_binding::static_provisioning::{Field, Request};
use tsunagu_lessons::pv_binding::text::Hint;
use tsunagu_model::volume::AccessMode;

/// The fields that have no control. A permalink can set them, and only a reset restores them.
const READ_ONLY_FIELDS: [Field; 3] = [Field::Name, Field::VolumeMode, Field::Selector];

/// A result that the tour leads to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Goal {
    /// A 10G PV is too small for a PVC that requests 10Gi.
    TooSmall,
    /// A PV with fewer access modes is preferred to a smaller one.
    Outranked,
    /// A PVC that requests 10G binds to the 10G PV.
    ExactSize,
    /// With `Immediate`, the PVC binds to a PV that its pod cannot use.
    WrongNode,
    /// With `WaitForFirstConsumer`, the PVC binds to a PV that its pod can use.
    RightNode,
    /// The default StorageClass provisions a PV.
    Provisioned,
    /// The default StorageClass cannot provision a ReadWriteMany PV.
    Pending,
}

impl Goal {
    /// All goals, in the order of the tour.
    pub(super) const ALL: [Goal; 7] = [
        Goal::TooSmall,
        Goal::Outranked,
        Goal::ExactSize,
        Goal::WrongNode,
        Goal::RightNode,
        Goal::Provisioned,
        Goal::Pending,
    ];

    /// Returns the first action that is still needed, or `None` if the goal is reached.
    pub(super) fn next_action(self, state: &PvBinding) -> Option<(Action<UserAction>, Hint)> {
        let request = &state.request;
        let is_changed = |field| request.value_of(field) != Request::default().value_of(field);
        if READ_ONLY_FIELDS.into_iter().any(is_changed) {
            return Some((Action::Tool(Tool::Reset), Hint::Reset));
        }
        let is_needed = |(click, _): &(UserAction, Hint)| match click {
            UserAction::CheckVolume(_) => state.clicks.last() != Some(click),
            _ => !request.is_unchanged_by(click),
        };
        let (click, hint) = self.required_clicks().into_iter().find(is_needed)?;
        Some((Action::Click(click), hint))
    }

    /// Returns the clicks that lead to this result, assuming that no read-only field is changed.
    fn required_clicks(self) -> Vec<(UserAction, Hint)> {
        let mode = |mode: AccessMode| UserAction::SetAccessMode(mode as usize);
        let binary = (UserAction::SetSize("10Gi".into()), Hint::BinarySize);
        let decimal = (UserAction::SetSize("10G".into()), Hint::DecimalSize);
        let once = (mode(AccessMode::ReadWriteOnce), Hint::ReadWriteOnce);
        let many = (mode(AccessMode::ReadWriteMany), Hint::ReadWriteMany);
        let manual = (select(Field::Class, "manual"), Hint::ManualClass);
        let omitted = (select(Field::Class, ""), Hint::OmittedClass);
        let immediate = (select(Field::Binding, "Immediate"), Hint::Immediate);
        let delayed = (
            select(Field::Binding, "WaitForFirstConsumer"),
            Hint::WaitForFirstConsumer,
        );
        let node_b = (select(Field::Node, "node-b"), Hint::OtherNode);
        let check_pv_1 = (UserAction::CheckVolume(0), Hint::TooSmall);
        let check_pv_3 = (UserAction::CheckVolume(2), Hint::Outranked);
        match self {
            Goal::TooSmall => vec![binary, manual, once, check_pv_1],
            Goal::Outranked => vec![binary, manual, once, immediate, check_pv_3],
            Goal::ExactSize => vec![decimal, manual, once, immediate],
            Goal::WrongNode => vec![decimal, manual, once, immediate, node_b],
            Goal::RightNode => vec![decimal, manual, once, node_b, delayed],
            Goal::Provisioned => vec![decimal, once, omitted],
            Goal::Pending => vec![decimal, omitted, many],
        }
    }
}

/// Returns the action that sets a field to one of its options.
fn select(field: Field, value: &str) -> UserAction {
    let index = field.options().iter().position(|&option| option == value);
    UserAction::SelectOption(field, index.unwrap_or_default())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::figure::Demo;

    fn after(clicks: &[UserAction]) -> std::rc::Rc<Demo<PvBinding>> {
        Demo::after(PvBinding::new(Vec::new()), clicks.to_vec())
    }

    #[test]
    fn tour_takes_one_click_per_result() {
        assert_eq!(
            after(&[]).tour_outcomes(),
            [
                "volume-too-small",
                "ok",
                "ok",
                "volume-node-affinity-conflict",
                "ok",
                "ok",
                "multi-node-unsupported"
            ]
        );
    }

    #[test]
    fn tour_starts_with_a_reset_if_a_permalink_sets_a_read_only_field() {
        let expected = after(&[]).tour_outcomes();
        for field in READ_ONLY_FIELDS {
            let demo = after(&[UserAction::SelectOption(field, 1)]);
            let reset = (Action::Tool(Tool::Reset), Hint::Reset);
            assert_eq!(Goal::TooSmall.next_action(&demo.state), Some(reset));
            assert_eq!(demo.tour_outcomes()[1..], expected, "{field:?}");
        }
    }

    #[test]
    fn tour_terminates_after_any_two_actions() {
        let required = Goal::ALL.into_iter().flat_map(Goal::required_clicks);
        let invalid = [
            UserAction::SetSize("10GB".into()),
            select(Field::Class, "\"\""),
        ];
        let clicks: Vec<_> = required.map(|(click, _)| click).chain(invalid).collect();
        after(&[]).assert_tour_ends(&clicks, 2);
    }
}
