//! Messages for [`tsunagu_model::quorum`].

mod answers;
pub mod election;
mod label;
pub mod majority;
mod messages;
pub mod partition;
pub mod placement;
pub mod slow_vpn;
pub mod truth;
mod verdict;

use crate::quorum::Preset;
use alloc::borrow::ToOwned;
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
pub use answers::answers;
pub use label::{Discovery, HintText, Label};
use messages::{Name, Reason, RejectionText, StatusText};
use tsunagu_i18n::Lang;
use tsunagu_i18n::template::{fill, list};
use tsunagu_model::quorum::{Domains, MemberId, Members, Rejection, Rule, World};
use tsunagu_model::time::{Millis, Timing};
pub use verdict::{quorum_label, rejected, smallest_cut_label, verdict, verdict_after_change};

/// The values that fill the placeholders of a message.
#[derive(Default)]
struct TemplateArgs<'e> {
    domains: Domains,
    member: Option<MemberId>,
    leader: Option<MemberId>,
    members: Members,
    count: u32,
    /// The number of voting members.
    total: usize,
    /// The quorum size.
    needed: usize,
    /// The quorum size of the previous placement.
    needed_before: usize,
    /// The name of a placement, or of an object that does not exist.
    name: &'e str,
    timing: Option<Timing>,
}

/// Explains why a command was rejected, with the names and counts involved.
#[must_use]
pub fn rejection(world: &World, rejection: &Rejection, lang: Lang) -> String {
    let args = TemplateArgs::default();

    let (template, args) = match rejection {
        Rejection::UnknownDomain { name: Some(name) } => {
            (RejectionText::UnknownDomainName, args.with_name(name))
        }
        Rejection::UnknownDomain { name: None } => (RejectionText::UnknownDomainId, args),
        Rejection::UnknownMember { name: Some(name) } => {
            (RejectionText::UnknownMemberName, args.with_name(name))
        }
        Rejection::UnknownMember { name: None } => (RejectionText::UnknownMemberId, args),
        Rejection::MemberDown { member } => (RejectionText::MemberDown, args.with_member(*member)),
        Rejection::LearnerOnlyReads { member } => {
            (RejectionText::LearnerOnlyReads, args.with_member(*member))
        }
        Rejection::NoLeader { up, voters } => (
            RejectionText::NoLeader,
            args.with_count(u32::from(*up))
                .with_total(usize::from(*voters)),
        ),
        Rejection::LeaderUnreachable { member, leader } => (
            RejectionText::LeaderUnreachable,
            args.with_member(*member).with_leader(*leader),
        ),
        Rejection::NotAVoter { member } => (RejectionText::NotAVoter, args.with_member(*member)),
    };

    args.fill(template.text(lang), world, lang)
}

/// Returns the rationale for a rule.
#[must_use]
pub fn rule(rule: Rule, lang: Lang) -> &'static str {
    let reason = match rule {
        Rule::UnknownDomain => Reason::UnknownDomain,
        Rule::UnknownMember => Reason::UnknownMember,
        Rule::MemberDown => Reason::MemberDown,
        Rule::LearnerOnlyReads => Reason::LearnerOnlyReads,
        Rule::NoLeader => Reason::NoLeader,
        Rule::LeaderUnreachable => Reason::LeaderUnreachable,
        Rule::NotAVoter => Reason::NotAVoter,
    };
    reason.text(lang)
}

/// Returns the name of an example placement.
#[must_use]
pub fn placement_name(preset: Preset, lang: Lang) -> &'static str {
    let name = match preset {
        Preset::TwoSites => Name::TwoSites,
        Preset::SharedHypervisor => Name::SharedHypervisor,
        Preset::OneHypervisor => Name::OneHypervisor,
        Preset::ThreeSites => Name::ThreeSites,
        Preset::HubAndSpoke => Name::HubAndSpoke,
        Preset::FourVoters => Name::FourVoters,
        Preset::SharedIsp => Name::SharedIsp,
    };
    name.text(lang)
}

/// Lists the names of failure domains.
#[must_use]
pub fn domains(world: &World, domains: Domains, lang: Lang) -> String {
    TemplateArgs {
        domains,
        ..TemplateArgs::default()
    }
    .fill("{domains}", world, lang)
}

impl<'e> TemplateArgs<'e> {
    fn with_member(mut self, member: MemberId) -> Self {
        self.member = Some(member);
        self
    }

    fn with_leader(mut self, leader: MemberId) -> Self {
        self.leader = Some(leader);
        self
    }

    fn with_count(mut self, count: u32) -> Self {
        self.count = count;
        self
    }

    fn with_total(mut self, total: usize) -> Self {
        self.total = total;
        self
    }

    fn with_name(mut self, name: &'e str) -> Self {
        self.name = name;
        self
    }

    fn fill(&self, template: &str, world: &World, lang: Lang) -> String {
        let placement = world.placement();
        let member = |id: Option<MemberId>| {
            id.and_then(|id| placement.member(id))
                .map_or("?", |member| &member.name)
        };
        let join = |names: Vec<&str>| {
            if names.is_empty() {
                return StatusText::EmptyList.text(lang).to_owned();
            }
            list(&names, lang)
        };
        let domains = self.domains.iter().filter_map(|id| placement.domain(id));
        let domains = join(domains.map(|domain| &*domain.name).collect());
        let members = join(self.members.iter().map(|id| member(Some(id))).collect());
        let format_time = |time: fn(Timing) -> Millis| {
            self.timing
                .map_or(String::new(), |timing| format_seconds(time(timing)))
        };
        let step_down = world.settings().timers.step_down();
        fill(
            template,
            &[
                ("step_down_min", &format_seconds(step_down.earliest)),
                ("step_down_max", &format_seconds(step_down.latest)),
                ("domain", &domains),
                ("domains", &domains),
                ("member", member(self.member)),
                ("leader", member(self.leader)),
                ("members", &members),
                ("count", &self.count.to_string()),
                ("total", &self.total.to_string()),
                ("needed", &self.needed.to_string()),
                ("needed_before", &self.needed_before.to_string()),
                ("name", self.name),
                ("earliest", &format_time(|timing| timing.earliest)),
                ("typical", &format_time(|timing| timing.typical)),
                ("latest", &format_time(|timing| timing.latest)),
            ],
        )
    }
}

/// Formats a duration in seconds with one decimal place, omitting a trailing `.0`.
fn format_seconds(time: Millis) -> String {
    let tenths = (time.0 + 50) / 100;
    match (tenths / 10, tenths % 10) {
        (whole, 0) => whole.to_string(),
        (whole, fraction) => format!("{whole}.{fraction}"),
    }
}
