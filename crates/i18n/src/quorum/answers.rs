//! Answers to the article's four questions for a given placement, and a runbook.

use super::messages::AnswerText;
use super::{TemplateArgs, advice, single_points};
use crate::Lang;
use tsunagu_model::Model;
use tsunagu_model::quorum::{CACHED_READS, Command, DomainId, DomainKind, Domains, Members, World};

/// Answers the article's four questions for the current state, in the article's order:
///
/// - How many voting members lose power at once?
/// - Which site can be lost?
/// - Where is the leader when a tunnel goes down?
/// - What can the surviving sites do?
#[must_use]
pub fn answers(world: &World, lang: Lang) -> [Vec<String>; 4] {
    [
        power(world, lang),
        sites(world, lang),
        links(world, lang),
        survivors(world, lang),
    ]
}

/// Returns a runbook with one item per line: the placement's single points of failure, the four
/// answers, and the recovery steps.
#[must_use]
pub fn runbook(world: &World, lang: Lang) -> String {
    let mut text = String::from(AnswerText::Heading.text(lang));
    let mut add = |line: &str| {
        text += "\n- ";
        text += line;
    };
    if let Some(points) = single_points(world, lang) {
        add(&points);
    }
    for line in answers(world, lang).iter().flatten() {
        add(line);
    }
    add(&advice(world, lang));
    for line in [AnswerText::Wait, AnswerText::Fence, AnswerText::Recover] {
        add(line.text(lang));
    }
    for site in healthy_domains(world, DomainKind::Site).iter() {
        let remaining = after_failure(world, site);
        if remaining.leader().is_none() {
            let up = remaining
                .reachability()
                .up
                .intersection(remaining.placement().voters());
            let sentence = if world.have_all_writes(up) {
                AnswerText::HasAll
            } else {
                AnswerText::MayLack
            };
            if !up.is_empty() {
                add(&render(world, sentence, site, up, lang));
            }
        }
    }
    add(AnswerText::Replace.text(lang));
    text
}

fn healthy_domains(world: &World, kind: DomainKind) -> Domains {
    world.placement().of_kind(kind).difference(world.failed())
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
    sentence: AnswerText,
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
    args.fill(sentence.text(lang), world, lang)
}

fn power(world: &World, lang: Lang) -> Vec<String> {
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
    vec![args.fill(AnswerText::PowerOf.text(lang), world, lang)]
}

fn sites(world: &World, lang: Lang) -> Vec<String> {
    let all = healthy_domains(world, DomainKind::Site);
    if all.is_empty() {
        return vec![AnswerText::SitesUnknown.text(lang).into()];
    }
    let kept = world
        .placement()
        .tolerated_domains(world.failed(), DomainKind::Site);
    let mut output = Vec::new();
    for (sentence, domains) in [
        (AnswerText::SitesKept, kept),
        (AnswerText::SitesFatal, all.difference(kept)),
    ] {
        let args = TemplateArgs {
            domains,
            ..TemplateArgs::default()
        };
        output.push(args.fill(sentence.text(lang), world, lang));
    }
    output
}

fn links(world: &World, lang: Lang) -> Vec<String> {
    let timers = world.settings().timers;
    let mut output = Vec::new();
    for link in healthy_domains(world, DomainKind::Link).iter() {
        let remaining = after_failure(world, link);
        let sentence = match remaining.leader() {
            None => AnswerText::LinkFatal,
            now if now == world.leader() => AnswerText::LinkKeepsLeader,
            _ => AnswerText::LinkCausesElection,
        };
        let args = TemplateArgs {
            domains: Domains::singleton(link),
            leader: world.leader(),
            timing: Some(remaining.pause().duration(timers)),
            ..TemplateArgs::default()
        };
        output.push(args.fill(sentence.text(lang), world, lang));
    }
    if output.is_empty() {
        output.push(AnswerText::LinksUnknown.text(lang).into());
    }
    output
}

fn survivors(world: &World, lang: Lang) -> Vec<String> {
    let (mut output, mut writes_lost) = (Vec::new(), false);
    for site in healthy_domains(world, DomainKind::Site).iter() {
        let remaining = after_failure(world, site);
        let all = |answers: fn(tsunagu_model::quorum::EndpointStatus) -> bool| -> Members {
            remaining
                .placement()
                .current_members()
                .iter()
                .filter(|&id| answers(remaining.endpoint(id)))
                .collect()
        };
        let (writes, reads) = (
            all(|endpoint| endpoint.writes),
            all(|endpoint| endpoint.serializable),
        );
        let (sentence, members) = match (writes.is_empty(), reads.is_empty()) {
            (false, _) => (AnswerText::SurvivorsServe, writes),
            (true, false) => (AnswerText::SurvivorsRead, reads),
            (true, true) => (AnswerText::SurvivorsNone, reads),
        };
        writes_lost |= writes.is_empty();
        output.push(render(world, sentence, site, members, lang));
    }
    if writes_lost {
        let args = TemplateArgs {
            timing: Some(CACHED_READS),
            ..TemplateArgs::default()
        };
        output.push(args.fill(AnswerText::CachedReads.text(lang), world, lang));
    }
    if output.is_empty() {
        output.push(AnswerText::SitesUnknown.text(lang).into());
    }
    output
}
