//! The programs of the reader's own machine, which a node also has while the reader is logged in.

use crate::cluster::Cluster;
use crate::error::{Error, Result, suggestion_line};
use crate::kubectl::{Client, Connection, Kubectl, parse_arguments};
use crate::runtime::{
    NODE_PROGRAMS, Place, ProcessId, Supply, TERMINAL_PROGRAMS, node_address, to_unix,
};
use crate::typos::correct_program;
use clap::{Args, Parser};
use std::sync::LazyLock;
use tsunagu_databases::CLIENTS;
use tsunagu_i18n::{Text, localized};
use tsunagu_shell::{Call, Disks, Environment, Mount, Stop, System};

pub(super) static PROGRAMS: LazyLock<Vec<&str>> = LazyLock::new(|| {
    let others = ["curl", "etcdctl", "jq", "nano", "vi", "vim", "wget"];
    [&TERMINAL_PROGRAMS[..], &others, &CLIENTS].concat()
});
/// How often `ssh` can go on from one node to another.
const MAX_LOGINS: usize = 4;

/// Act on the machines and the driver, as the switches in the picture do
#[derive(Parser)]
#[command(name = "sim")]
pub(super) enum Sim {
    /// Stop the machines of a domain and their pods without notice
    PowerOff(Domains),
    /// Stop them for good, as if the hardware had failed. A zone loses its disks
    Break(Domains),
    /// Boot them
    PowerOn(Domains),
    /// Cut a domain off from everything outside it. Its pods keep running
    Disconnect(Domains),
    /// Restore its connection
    Connect(Domains),
    /// Make every attach and detach fail
    FailDriver,
    /// Let the next retries succeed
    RepairDriver,
}

#[derive(Args)]
pub(super) struct Domains {
    /// Nodes, zones, links, or what else nodes share
    #[arg(required = true)]
    domains: Vec<String>,
}

pub(super) struct Workstation<'a> {
    cluster: &'a mut Cluster,
    client: &'a mut Client,
    /// See [`Kubectl`].
    place: Place,
    depth: usize,
    mounts: Vec<Mount>,
    /// What a program could not simulate.
    pub(super) refusal: Option<Text>,
}

impl<'a> Workstation<'a> {
    pub(super) fn new(
        cluster: &'a mut Cluster,
        client: &'a mut Client,
        place: Place,
        depth: usize,
    ) -> Workstation<'a> {
        Workstation {
            mounts: cluster.runtime.mounts(cluster.world(), place),
            place,
            depth,
            cluster,
            client,
            refusal: None,
        }
    }

    fn is_off(&self) -> bool {
        let node = self.place.node(self.cluster.world());
        node.is_some_and(|it| self.cluster.domains().power_failure(it).is_some())
    }

    /// Runs one of the [`TERMINAL_PROGRAMS`].
    fn run_on_cluster(&mut self, call: &mut Call<'_>) -> tsunagu_shell::Result {
        let mut kubectl = Kubectl {
            cluster: self.cluster,
            client: self.client,
            call,
            place: self.place,
            depth: self.depth,
            namespace: None,
        };
        let result = match kubectl.call.name {
            "sim" => sim(kubectl.cluster, kubectl.call),
            "ssh" => ssh(&mut kubectl),
            "help" => help(&mut kubectl),
            _ => kubectl.run(),
        };
        let result = kubectl.tolerate(result);
        self.cluster.settle();
        result.map(drop).map_err(|error| match error {
            Error::Failed(message) | Error::Typo(message, _) => Stop::Failed(message),
            Error::Wait(wait) => Stop::Wait(wait),
            Error::NotSimulated(subject) => Stop::unsupported(&self.refusal.insert(subject).en),
        })
    }
}

impl System for Workstation<'_> {
    fn now(&self) -> u64 {
        to_unix(self.cluster.now())
    }

    fn storage(&mut self, _: &Environment) -> (&mut Disks, &[Mount]) {
        (&mut self.cluster.runtime.disks, &self.mounts)
    }

    fn programs(&self) -> &'static [&'static str] {
        match self.place {
            Place::Workstation => &PROGRAMS,
            _ => &NODE_PROGRAMS,
        }
    }

    fn correct(&self, name: &str) -> Option<String> {
        correct_program(name, self.programs())
    }

    fn suggest(&self, name: &str) -> String {
        suggestion_line(name, self.cluster.runtime.lang)
    }

    fn run(&mut self, call: &mut Call<'_>) -> tsunagu_shell::Result {
        /// What parsing the arguments and formatting a few objects counts as.
        const STEPS: u64 = 5_000;
        if self.cluster.is_exhausted() && self.client.connections.len() <= self.depth {
            return Err(Stop::Wait(tsunagu_shell::Wait::Forever));
        }
        self.cluster.runtime.steps += STEPS;
        let result = if TERMINAL_PROGRAMS.contains(&call.name) {
            self.run_on_cluster(call)
        } else {
            self.cluster.host(self.place).run(call)
        };
        self.mounts = self
            .cluster
            .runtime
            .mounts(self.cluster.world(), self.place);
        // It may have powered off its own machine.
        if self.is_off() {
            return Err(Stop::Wait(tsunagu_shell::Wait::Forever));
        }
        result
    }
}

fn sim(cluster: &mut Cluster, call: &mut Call<'_>) -> Result {
    let Some(command) = parse_arguments(call)? else {
        return Ok(());
    };
    // Nobody reaches a switch before the controllers have acted on the command before it.
    if !cluster.is_new_line {
        cluster.catch_up();
    }
    let (Domains { domains }, supply, is_up) = match &command {
        Sim::PowerOff(domains) | Sim::Break(domains) => (domains, Supply::Power, false),
        Sim::PowerOn(domains) => (domains, Supply::Power, true),
        Sim::Disconnect(domains) => (domains, Supply::Network, false),
        Sim::Connect(domains) => (domains, Supply::Network, true),
        Sim::FailDriver | Sim::RepairDriver => {
            cluster.begin_change();
            cluster.is_driver_failing = matches!(command, Sim::FailDriver);
            return Ok(());
        }
    };
    let lang = cluster.runtime.lang;
    if let Some(text) = domains
        .iter()
        .find_map(|it| refusal(cluster, it, supply, is_up))
    {
        return Err(Error::Failed(text.get(lang).into()));
    }
    for domain in domains {
        match command {
            Sim::Break(_) => cluster.break_domain(domain),
            _ => cluster.supply(domain, supply, is_up),
        }
        // The picture may hide the machines.
        let node = cluster.machine(domain).ok();
        let text = match (
            &command,
            node.and_then(|it| cluster.domains().power_failure(it)),
        ) {
            (Sim::PowerOff(_), _) => {
                localized!("{domain} の電源は切れている。", "{domain} is off.")
            }
            (Sim::PowerOn(_), Some(cause)) => localized!(
                "{cause} の電源が切れている間、{domain} は起動しない。",
                "{domain} stays off while {cause} is off."
            ),
            (Sim::PowerOn(_), None) => localized!(
                "{domain} の電源は入っている。起動を待つには sleep 1m",
                "{domain} is on. To wait for it to boot, run sleep 1m"
            ),
            _ => continue,
        };
        call.print(text.get(lang));
    }
    Ok(())
}

/// Returns why a domain cannot be switched.
fn refusal(cluster: &Cluster, domain: &str, supply: Supply, is_up: bool) -> Option<Text> {
    let placement = cluster.domains().placement();
    let names = placement.names();
    if domain.is_empty() || !names.contains(&domain) {
        let names = names.join(" ");
        return Some(localized!(
            "{domain} は存在しない。指定できるのは {names}",
            "There is no {domain}. Choose from: {names}"
        ));
    }
    let is_hardware = supply == Supply::Power || placement.links.contains_key(domain);
    (is_up && is_hardware && cluster.domains().broken.contains(domain)).then(|| {
        localized!(
            "{domain} はハードウェアが故障していて、起動しない。",
            "{domain} does not boot. Its hardware has failed."
        )
    })
}

/// Logs in as root, whichever user is named, over a management network that no failure affects. A
/// zone stands for its first node that is on.
fn ssh(kubectl: &mut Kubectl<'_, '_>) -> Result {
    if let Some(connection) = kubectl.call.recall() {
        return kubectl.communicate(connection);
    }
    if kubectl.depth >= MAX_LOGINS {
        return Err(Error::NotSimulated(localized!(
            "{MAX_LOGINS} 段を超える ssh",
            "more than {MAX_LOGINS} nested logins"
        )));
    }
    let options = kubectl.call.options("+Ttqi:o:")?;
    let (host, words) = options
        .operands
        .split_first()
        .ok_or_else(|| Error::Failed("usage: ssh NODE [COMMAND]".into()))?;
    let host = host.rsplit('@').next().unwrap_or(host);
    let world = kubectl.cluster.world();
    let machines = &kubectl.cluster.domains().placement().nodes;
    let named = world.nodes().filter(|(id, _)| {
        let machine = &machines[id.index()];
        [&machine.name, &machine.zone, &node_address(id.index())]
            .iter()
            .any(|it| *it == host)
    });
    let found = named.min_by_key(|(_, it)| !it.powered);
    let (id, node) = found.ok_or_else(|| {
        Error::Failed(format!(
            "ssh: Could not resolve hostname {host}: Name or service not known"
        ))
    })?;
    if !node.powered {
        return Err(Error::Failed(format!(
            "ssh: connect to host {host} port 22: Connection timed out"
        )));
    }
    let command = [
        "bash".into(),
        "-c".into(),
        words
            .strip_prefix(&["--".into()])
            .unwrap_or(words)
            .join(" "),
    ];
    kubectl.connect(
        Place::Node(id),
        &command[..if words.is_empty() { 1 } else { 3 }],
        Connection::login(run_on_node),
    )
}

/// Runs the process of a login until it blocks.
fn run_on_node(kubectl: &mut Kubectl<'_, '_>, id: ProcessId) -> Result {
    let Some(mut process) = kubectl.cluster.runtime.take_process(id) else {
        return Ok(());
    };
    let mut node = Workstation::new(
        kubectl.cluster,
        kubectl.client,
        process.place,
        kubectl.depth + 1,
    );
    process.group.wake();
    let steps = process.group.run(&mut node);
    if let Some(subject) = node.refusal.take() {
        return Err(Error::NotSimulated(subject));
    }
    if !node.is_off() {
        kubectl.cluster.runtime.return_process(id, process);
    }
    kubectl.cluster.runtime.steps += steps;
    Ok(())
}

fn help(kubectl: &mut Kubectl<'_, '_>) -> Result {
    let mut names = Vec::from_iter(
        tsunagu_shell::utilities()
            .chain(["curl", "jq", "nsenter", "nslookup", "umount", "wget"])
            .chain(CLIENTS)
            .filter(|it| it.len() > 1),
    );
    names.sort_unstable();
    let names = Vec::from_iter(names.chunks(12).map(|it| it.join(" "))).join("\n  ");
    let text = localized!(
        "kubectl (k)  クラスターを読み書きする。一覧は kubectl --help\n\
         ssh NODE     ノードのシェルを開く。exit で戻る\n\
         vi FILE      ファイルをエディターで開く\n\
         etcdctl      quorum シナリオで etcd の状態を表示する\n\
         sim          マシンやドライバーを故障させる。一覧は sim --help\n\
         sleep 5m     時間を進める\n\n\
         このシェル、コンテナ、ノードでは、パイプ、ヒアドキュメント、ループと次のコマンドが使える。\n  {names}",
        "kubectl (k)  Read and change the cluster. See kubectl --help\n\
         ssh NODE     Open a shell on a node. exit returns\n\
         vi FILE      Open a file in the editor\n\
         etcdctl      Show the state of etcd, in the quorum scenario\n\
         sim          Break machines and the driver. See sim --help\n\
         sleep 5m     Let time pass\n\n\
         This shell, the containers and the nodes have pipes, here-documents, loops, and:\n  {names}"
    );
    kubectl.call.print(text.get(kubectl.cluster.runtime.lang));
    Ok(())
}
