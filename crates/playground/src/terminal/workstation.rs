//! The programs of the reader's own machine, which a node also has while the reader is logged in.

use crate::cluster::Cluster;
use crate::error::{Error, Result};
use crate::kubectl::{Client, Connection, Kubectl, parse_arguments};
use crate::runtime::{NODE_PROGRAMS, Place, ProcessId, Supply, node_address, to_unix};
use clap::Parser;
use tsunagu_i18n::{Text, localized};
use tsunagu_shell::{Call, Disks, Environment, Mount, Stop, System};

pub(super) const PROGRAMS: [&str; 12] = [
    "kubectl", "k", "sim", "ssh", "help", "curl", "etcdctl", "jq", "nano", "vi", "vim", "wget",
];
/// How often `ssh` can go on from one node to another.
const MAX_LOGINS: usize = 4;

/// Act on the machines and the driver, as the switches in the picture do. A domain is a node, a
/// zone, a link or something else that nodes share
#[derive(Parser)]
#[command(name = "sim")]
pub(super) enum Sim {
    /// Stop the machines of a domain and their pods without notice
    PowerOff { domain: String },
    /// Stop them for good, as if the hardware had failed. A zone loses its disks
    Break { domain: String },
    /// Boot them
    PowerOn { domain: String },
    /// Cut a domain off from everything outside it. Its pods keep running
    Disconnect { domain: String },
    /// Restore its connection
    Connect { domain: String },
    /// Make every attach and detach fail
    FailDriver,
    /// Let the next retries succeed
    RepairDriver,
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

    fn run(&mut self, call: &mut Call<'_>) -> tsunagu_shell::Result {
        /// What parsing the arguments and formatting a few objects counts as.
        const STEPS: u64 = 5_000;
        if self.cluster.is_exhausted() && self.client.connections.len() <= self.depth {
            return Err(Stop::Wait(tsunagu_shell::Wait::Forever));
        }
        self.cluster.runtime.steps += STEPS;
        let mut kubectl = Kubectl {
            cluster: self.cluster,
            client: self.client,
            call,
            place: self.place,
            depth: self.depth,
            namespace: None,
        };
        let result = match kubectl.call.name {
            "kubectl" | "k" => kubectl.run(),
            "sim" => sim(kubectl.cluster, kubectl.call),
            "ssh" => ssh(&mut kubectl),
            "help" => help(&mut kubectl),
            _ => {
                let result = self.cluster.host(self.place).run(call);
                self.mounts = self
                    .cluster
                    .runtime
                    .mounts(self.cluster.world(), self.place);
                return result;
            }
        };
        let result = kubectl.tolerate(result);
        self.cluster.settle();
        self.mounts = self
            .cluster
            .runtime
            .mounts(self.cluster.world(), self.place);
        result.map(drop).map_err(|error| match error {
            Error::Failed(message) => Stop::Failed(message),
            Error::Wait(wait) => Stop::Wait(wait),
            Error::NotSimulated(subject) => Stop::unsupported(&self.refusal.insert(subject).en),
        })
    }
}

fn sim(cluster: &mut Cluster, call: &mut Call<'_>) -> Result {
    let Some(command) = parse_arguments(call)? else {
        return Ok(());
    };
    let (domain, supply, is_up) = match &command {
        Sim::PowerOff { domain } | Sim::Break { domain } => (domain, Supply::Power, false),
        Sim::PowerOn { domain } => (domain, Supply::Power, true),
        Sim::Disconnect { domain } => (domain, Supply::Network, false),
        Sim::Connect { domain } => (domain, Supply::Network, true),
        Sim::FailDriver | Sim::RepairDriver => {
            cluster.begin_change();
            cluster.is_driver_failing = matches!(command, Sim::FailDriver);
            return Ok(());
        }
    };
    let (lang, domains) = (cluster.runtime.lang, cluster.domains());
    let fail = |text: Text| Err(Error::Failed(text.get(lang).into()));
    let names = domains.placement().names();
    if domain.is_empty() || !names.contains(&&**domain) {
        let names = names.join(" ");
        return fail(localized!(
            "{domain} は存在しない。指定できるのは {names}",
            "There is no {domain}. Choose from: {names}"
        ));
    }
    let is_link = domains.placement().links.contains_key(domain);
    if is_up && (supply == Supply::Power || is_link) && domains.broken.contains(domain) {
        return fail(localized!(
            "{domain} はハードウェアが故障していて、起動しない。",
            "{domain} does not boot. Its hardware has failed."
        ));
    }
    match command {
        Sim::Break { .. } => cluster.break_domain(domain),
        _ => cluster.supply(domain, supply, is_up),
    }
    // The picture may hide the machines.
    let node = cluster.machine(domain).ok();
    let text = match (
        &command,
        node.and_then(|it| cluster.domains().power_failure(it)),
    ) {
        (Sim::PowerOff { .. }, _) => {
            localized!("{domain} の電源は切れている。", "{domain} is off.")
        }
        (Sim::PowerOn { .. }, Some(cause)) => localized!(
            "{cause} の電源が切れている間、{domain} は起動しない。",
            "{domain} stays off while {cause} is off."
        ),
        _ => return Ok(()),
    };
    call.print(text.get(lang));
    Ok(())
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
    if let Some(subject) = node.refusal {
        return Err(Error::NotSimulated(subject));
    }
    let cluster = &mut *kubectl.cluster;
    cluster.runtime.steps += steps;
    // It may have powered off its own machine.
    let node = process.place.node(cluster.world());
    if node.is_some_and(|it| cluster.domains().power_failure(it).is_none()) {
        cluster.runtime.return_process(id, process);
    }
    Ok(())
}

fn help(kubectl: &mut Kubectl<'_, '_>) -> Result {
    let mut names = Vec::from_iter(
        tsunagu_shell::utilities()
            .chain(["curl", "jq", "nsenter", "nslookup", "umount", "wget"])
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
