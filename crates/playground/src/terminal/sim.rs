//! `sim`, the program that breaks and repairs machines, networks and the CSI driver. It stands for
//! what happens outside Kubernetes, so it works even while the API server is down.

use crate::cluster::Cluster;
use crate::error::{Error, Result};
use crate::kubectl::parse_arguments;
use crate::runtime::Supply;
use clap::{Args, Parser};
use tsunagu_i18n::{Text, localized};
use tsunagu_shell::Call;

// The doc comments of the next two types are the text of `sim --help`.

/// Act on the machines and the driver, as the switches in the picture do
#[derive(Parser)]
#[command(name = "sim")]
pub(super) enum Sim {
    /// Stop the machines of a domain and their pods without notice
    PowerOff(Domains),
    /// Stop a domain for good, as if its hardware had failed. A zone loses its disks
    Break(Domains),
    /// Boot the machines of a domain
    PowerOn(Domains),
    /// Cut a domain off from everything outside it. Its pods keep running
    Disconnect(Domains),
    /// Reconnect a domain
    Connect(Domains),
    /// Make every attach and detach fail
    FailDriver,
    /// Let attach and detach succeed again
    RepairDriver,
}

#[derive(Args)]
pub(super) struct Domains {
    /// Failure domains: nodes, zones, links, or shared hardware such as a hypervisor
    #[arg(required = true)]
    domains: Vec<String>,
}

/// What a subcommand does to each of its domains.
#[derive(Clone, Copy)]
enum Switching {
    Cut(Supply),
    Restore(Supply),
    Break,
}

pub(super) fn run(cluster: &mut Cluster, call: &mut Call<'_>) -> Result {
    let Some(command) = parse_arguments(call)? else {
        return Ok(());
    };
    // Nobody reaches a switch before the controllers have acted on the command before it.
    if !cluster.activity.is_new_line() {
        cluster.catch_up();
    }

    let (switching, Domains { domains }) = match command {
        Sim::PowerOff(domains) => (Switching::Cut(Supply::Power), domains),
        Sim::Break(domains) => (Switching::Break, domains),
        Sim::PowerOn(domains) => (Switching::Restore(Supply::Power), domains),
        Sim::Disconnect(domains) => (Switching::Cut(Supply::Network), domains),
        Sim::Connect(domains) => (Switching::Restore(Supply::Network), domains),
        Sim::FailDriver | Sim::RepairDriver => {
            cluster.set_driver_failing(matches!(command, Sim::FailDriver));
            return Ok(());
        }
    };
    switch_all(cluster, call, &domains, switching)
}

/// Switches all of these domains, or none if one of them is refused.
fn switch_all(
    cluster: &mut Cluster,
    call: &mut Call<'_>,
    domains: &[String],
    switching: Switching,
) -> Result {
    let lang = cluster.runtime.lang;
    for domain in domains {
        if let Some(reason) = refusal(cluster, domain, switching) {
            return Err(Error::Failed(reason.get(lang).into()));
        }
    }

    for domain in domains {
        match switching {
            Switching::Cut(supply) => cluster.supply(domain, supply, false),
            Switching::Restore(supply) => cluster.supply(domain, supply, true),
            Switching::Break => cluster.break_domain(domain),
        }
        if let Some(text) = confirmation(cluster, domain, switching) {
            call.print(text.get(lang));
        }
    }
    Ok(())
}

/// Returns why a domain cannot be switched.
fn refusal(cluster: &Cluster, domain: &str, switching: Switching) -> Option<Text> {
    let placement = cluster.domains().placement();
    let names = placement.names();
    if domain.is_empty() || !names.contains(&domain) {
        let names = names.join(" ");
        return Some(localized!(
            "{domain} は存在しない。指定できるのは {names}",
            "There is no {domain}. Choose from: {names}"
        ));
    }

    let needs_hardware = match switching {
        Switching::Restore(Supply::Power) => true,
        Switching::Restore(Supply::Network) => placement.links.contains_key(domain),
        Switching::Cut(_) | Switching::Break => false,
    };
    if needs_hardware && cluster.domains().broken.contains(domain) {
        return Some(localized!(
            "{domain} はハードウェアが故障していて、起動しない。",
            "{domain} does not boot. Its hardware has failed."
        ));
    }
    None
}

/// Says whether a domain has power after it was switched, since the picture may hide the machines.
fn confirmation(cluster: &Cluster, domain: &str, switching: Switching) -> Option<Text> {
    match switching {
        Switching::Cut(Supply::Power) => Some(localized!(
            "{domain} の電源は切れている。",
            "{domain} is off."
        )),
        Switching::Restore(Supply::Power) => {
            let node = cluster.machine(domain).ok();
            let failure = node.and_then(|node| cluster.domains().power_failure(node));
            Some(match failure {
                Some(cause) => localized!(
                    "{cause} の電源が切れている間、{domain} は起動しない。",
                    "{domain} stays off while {cause} is off."
                ),
                None => localized!(
                    "{domain} の電源は入っている。起動を待つには sleep 1m",
                    "{domain} is on. To wait for it to boot, run sleep 1m"
                ),
            })
        }
        _ => None,
    }
}
