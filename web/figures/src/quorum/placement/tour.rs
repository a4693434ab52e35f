//! The hints of the `placement` figure.

use super::Action;
use tsunagu_lessons::quorum::placement::{Finding, FourthMember, Host, Layout};
use tsunagu_lessons::quorum::text::placement::Hint;
use tsunagu_model::quorum::MemberId;

/// A step of the guided tour: a property of etcd member placement that the reader should discover,
/// and the change to the layout that demonstrates it.
#[derive(Clone, Copy, Debug, PartialEq)]
struct Goal {
    finding: Finding,
    change: LayoutChange,
    hint: Hint,
}

/// The change to the layout that reaches a goal.
#[derive(Clone, Copy, Debug, PartialEq)]
enum LayoutChange {
    /// Put exactly three members on these hosts.
    Arrange([Host; 3]),
    /// Give the fourth member this role.
    SetFourth(FourthMember),
}

/// The goals that have not been reached yet.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Tour(Vec<Goal>);

impl Default for Tour {
    fn default() -> Tour {
        let goal = |finding, change, hint| Goal {
            finding,
            change,
            hint,
        };
        // The first and third members stay on their hosts; only the second, m2, moves.
        let m2_on = |host| LayoutChange::Arrange([Host::A1, host, Host::B1]);
        let majority_with = |host: Host| Finding::MajoritySite(host.site());
        Tour(vec![
            goal(
                majority_with(Host::A2),
                m2_on(Host::A2),
                Hint::SeparateHosts,
            ),
            goal(majority_with(Host::B2), m2_on(Host::B2), Hint::OtherSite),
            goal(
                Finding::Learner,
                LayoutChange::SetFourth(FourthMember::Learner),
                Hint::Learner,
            ),
            goal(
                Finding::FourVoters,
                LayoutChange::SetFourth(FourthMember::Voter),
                Hint::Voter,
            ),
            goal(Finding::NoSinglePoint, m2_on(Host::C1), Hint::ThreeSites),
        ])
    }
}

impl Tour {
    /// Removes the goal that this layout reaches, if any.
    pub(super) fn observe(&mut self, layout: Layout) {
        let finding = layout.finding();
        self.0.retain(|goal| goal.finding != finding);
    }

    /// Returns the next click toward the first remaining goal, with its hint.
    pub(super) fn suggest(&self, layout: Layout, selected: MemberId) -> Option<(Action, Hint)> {
        let goal = self.0.first()?;
        let hosts = match goal.change {
            LayoutChange::SetFourth(fourth) => return Some((Action::SetFourth(fourth), goal.hint)),
            LayoutChange::Arrange(_) if layout.fourth() != FourthMember::Absent => {
                return Some((Action::SetFourth(FourthMember::Absent), Hint::RemoveFourth));
            }
            LayoutChange::Arrange(hosts) => hosts,
        };
        let (member, _) = layout
            .members()
            .find(|&(id, host)| host != hosts[id.index()])?;
        let action = if member == selected {
            Action::MoveTo(hosts[member.index()])
        } else {
            Action::Select(member)
        };
        Some((action, goal.hint))
    }
}

#[cfg(test)]
mod tests {
    use super::super::Demo;
    use super::*;
    use std::rc::Rc;
    use tsunagu_model::quorum::Numbered;
    use yew::Reducible;

    /// Follows the hints after `actions`, and returns how many there were.
    fn follow(actions: &[Action]) -> usize {
        let mut demo = Rc::new(Demo::from_permalink(""));
        for &action in actions {
            demo = demo.reduce(action);
        }
        for count in 0..20 {
            let Some((action, _)) = demo.tour.suggest(demo.layout(), demo.selected) else {
                assert!(demo.tour.0.is_empty(), "{:?} remain", demo.tour);
                return count;
            };
            demo = demo.reduce(action);
        }
        panic!("the tour does not finish after {actions:?}");
    }

    #[test]
    fn the_tour_takes_six_clicks() {
        assert_eq!(follow(&[]), 6);
    }

    #[test]
    fn the_tour_finishes_after_any_move() {
        for member in (0..4).map(MemberId::numbered) {
            for host in Host::ALL {
                let add = Action::SetFourth(FourthMember::Voter);
                assert!(follow(&[add, Action::Select(member), Action::MoveTo(host)]) > 0);
            }
        }
    }
}
