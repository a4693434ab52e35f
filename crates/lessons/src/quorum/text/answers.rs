//! Describes how a placement of etcd members tolerates failures.

use super::TemplateArgs;
use super::messages::AnswerText;
use alloc::string::String;
use alloc::vec;
use alloc::vec::Vec;
use tsunagu_i18n::Lang;
use tsunagu_model::Model;
use tsunagu_model::quorum::{
    CACHED_READS, Command, DomainId, DomainKind, Domains, EndpointStatus, Members, World,
};

/// Answers four questions about the current state, in order:
///
/// - How many voting members lose power at once?
/// - Which site can be lost?
/// - Where is the leader when a link between sites goes down?
/// - What can the surviving sites do?
#[must_use]
pub fn answers(world: &World, lang: Lang) -> [Vec<String>; 4] {
    [
        power_answer(world, lang),
        site_answer(world, lang),
        link_answer(world, lang),
        survivor_answer(world, lang),
    ]
}

fn healthy_domains(world: &World, kind: DomainKind) -> Domains {
    world
        .placement()
        .domains_of_kind(kind)
        .difference(world.failed())
}

/// Returns the state after `domain` also fails.
fn after_failure(world: &World, domain: DomainId) -> World {
    let mut world = world.clone();
    // Failing a domain of the placement is never rejected.
    let _ = world.apply(&Command::Fail(Domains::singleton(domain)));
    world
}

fn render(
    world: &World,
    template: AnswerText,
    domain: DomainId,
    members: Members,
    lang: Lang,
) -> String {
    let args = TemplateArgs {
        domains: Domains::singleton(domain),
        members,
        leader: world.leader(),
        ..TemplateArgs::default()
    };
    args.fill(template.text(lang), world, lang)
}

fn power_answer(world: &World, lang: Lang) -> Vec<String> {
    let Some((domain, voters)) = world
        .placement()
        .most_critical_domain(world.failed(), DomainKind::Power)
    else {
        return vec![AnswerText::PowerUnknown.text(lang).into()];
    };
    let args = TemplateArgs {
        domains: Domains::singleton(domain),
        count: voters as u32,
        ..TemplateArgs::default()
    };
    vec![args.fill(AnswerText::PowerLoss.text(lang), world, lang)]
}

fn site_answer(world: &World, lang: Lang) -> Vec<String> {
    let sites = healthy_domains(world, DomainKind::Site);
    if sites.is_empty() {
        return vec![AnswerText::SitesUnknown.text(lang).into()];
    }
    let tolerated = world
        .placement()
        .tolerated_domains(world.failed(), DomainKind::Site);
    let mut lines = Vec::new();
    for (template, domains) in [
        (AnswerText::SitesTolerated, tolerated),
        (AnswerText::SitesFatal, sites.difference(tolerated)),
    ] {
        let args = TemplateArgs {
            domains,
            ..TemplateArgs::default()
        };
        lines.push(args.fill(template.text(lang), world, lang));
    }
    lines
}

fn link_answer(world: &World, lang: Lang) -> Vec<String> {
    let timers = world.settings().timers;
    let mut lines = Vec::new();
    for link in healthy_domains(world, DomainKind::Link).iter() {
        let remaining = after_failure(world, link);
        let template = match remaining.leader() {
            None => AnswerText::LinkFatal,
            leader if leader == world.leader() => AnswerText::LinkKeepsLeader,
            _ => AnswerText::LinkCausesElection,
        };
        let args = TemplateArgs {
            domains: Domains::singleton(link),
            leader: world.leader(),
            timing: Some(remaining.write_pause().duration(timers)),
            ..TemplateArgs::default()
        };
        lines.push(args.fill(template.text(lang), world, lang));
    }
    if lines.is_empty() {
        lines.push(AnswerText::LinksUnknown.text(lang).into());
    }
    lines
}

fn survivor_answer(world: &World, lang: Lang) -> Vec<String> {
    let mut lines = Vec::new();
    let mut writes_lost = false;
    for site in healthy_domains(world, DomainKind::Site).iter() {
        let remaining = after_failure(world, site);
        let members_where = |predicate: fn(EndpointStatus) -> bool| -> Members {
            remaining
                .placement()
                .current_members()
                .iter()
                .filter(|&id| predicate(remaining.endpoint(id)))
                .collect()
        };
        let writes = members_where(|endpoint| endpoint.writes);
        let reads = members_where(|endpoint| endpoint.serializable);
        let (template, members) = match (writes.is_empty(), reads.is_empty()) {
            (false, _) => (AnswerText::SurvivorsServe, writes),
            (true, false) => (AnswerText::SurvivorsRead, reads),
            (true, true) => (AnswerText::SurvivorsNone, reads),
        };
        writes_lost |= writes.is_empty();
        lines.push(render(world, template, site, members, lang));
    }
    if writes_lost {
        let args = TemplateArgs {
            timing: Some(CACHED_READS),
            ..TemplateArgs::default()
        };
        lines.push(args.fill(AnswerText::CachedReads.text(lang), world, lang));
    }
    if lines.is_empty() {
        lines.push(AnswerText::SitesUnknown.text(lang).into());
    }
    lines
}
