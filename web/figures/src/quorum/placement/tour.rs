//! The hints of the `placement` figure.

use super::Click;
use tsunagu_lessons::quorum::placement::{Finding, FourthMember, Host, Layout};
use tsunagu_lessons::quorum::text::placement::Hint;
use tsunagu_model::quorum::MemberId;

/// A step of the guided tour: a property of etcd member placement that the reader should discover,
/// and the change to the layout that demonstrates it.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Goal {
    pub(super) finding: Finding,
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

impl Goal {
    /// Returns the goals, in the order of the tour.
    pub(super) fn all() -> Vec<Goal> {
        let goal = |finding, change, hint| Goal {
            finding,
            change,
            hint,
        };
        // The first and third members stay on their hosts; only the second, m2, moves.
        let m2_on = |host| LayoutChange::Arrange([Host::A1, host, Host::B1]);
        let majority_with = |host: Host| Finding::MajoritySite(host.site());
        vec![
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
        ]
    }

    /// Returns the next click toward this goal, with its hint.
    pub(super) fn next_click(self, layout: Layout, selected: MemberId) -> Option<(Click, Hint)> {
        let hosts = match self.change {
            LayoutChange::SetFourth(fourth) => return Some((Click::SetFourth(fourth), self.hint)),
            LayoutChange::Arrange(_) if layout.fourth() != FourthMember::Absent => {
                return Some((Click::SetFourth(FourthMember::Absent), Hint::RemoveFourth));
            }
            LayoutChange::Arrange(hosts) => hosts,
        };
        let (member, _) = layout
            .members()
            .find(|&(id, host)| host != hosts[id.index()])?;
        let action = if member == selected {
            Click::MoveTo(hosts[member.index()])
        } else {
            Click::Select(member)
        };
        Some((action, self.hint))
    }
}

#[cfg(test)]
mod tests {
    use super::super::Placement;
    use super::*;
    use crate::figure::Demo;
    use tsunagu_model::quorum::Numbered;

    /// Follows the hints after `clicks`, and returns how many there were.
    fn follow(clicks: &[Click]) -> usize {
        Demo::after(Placement::new(Layout::default()), clicks.to_vec())
            .follow()
            .len()
    }

    #[test]
    fn the_tour_takes_six_clicks() {
        assert_eq!(follow(&[]), 6);
    }

    #[test]
    fn the_tour_finishes_after_any_move() {
        for member in (0..4).map(MemberId::numbered) {
            for host in Host::ALL {
                let add = Click::SetFourth(FourthMember::Voter);
                assert!(follow(&[add, Click::Select(member), Click::MoveTo(host)]) > 0);
            }
        }
    }
}
