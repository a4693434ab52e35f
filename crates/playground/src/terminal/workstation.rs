//! The programs of the reader's own machine.

use crate::cluster::Cluster;
use crate::error::{Error, Result};
use crate::kubectl::{Client, Kubectl, parse_arguments};
use crate::runtime::{Place, to_unix};
use crate::store::Kind;
use clap::Parser;
use tsunagu_i18n::{Text, localized};
use tsunagu_model::cluster::Command;
use tsunagu_model::names::NodeId;
use tsunagu_shell::{Call, Disks, Mount, Stop, System};

pub(super) const PROGRAMS: [&str; 11] = [
    "kubectl", "k", "sim", "ssh", "help", "curl", "jq", "nano", "vi", "vim", "wget",
];

/// Act on the machines and the driver, as the switches in the picture do
#[derive(Parser)]
#[command(name = "sim")]
pub(super) enum Sim {
    /// Stop a machine and its pods without notice
    PowerOff { node: String },
    /// Stop a machine for good, as if its hardware had failed
    Break { node: String },
    /// Boot a machine
    PowerOn { node: String },
    /// Cut a machine off from the API server. Its pods keep running
    Disconnect { node: String },
    /// Restore a machine's connection
    Connect { node: String },
    /// Make every attach and detach fail
    FailDriver,
    /// Let the next retries succeed
    RepairDriver,
}

pub(super) struct Workstation<'a> {
    cluster: &'a mut Cluster,
    client: &'a mut Client,
    mounts: Vec<Mount>,
    /// What a program could not simulate.
    pub(super) refusal: Option<Text>,
}

impl<'a> Workstation<'a> {
    pub(super) fn new(cluster: &'a mut Cluster, client: &'a mut Client) -> Workstation<'a> {
        Workstation {
            mounts: cluster.runtime.mounts(cluster.world(), Place::Workstation),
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

    fn storage(&mut self) -> (&mut Disks, &[Mount]) {
        (&mut self.cluster.runtime.disks, &self.mounts)
    }

    fn programs(&self) -> &'static [&'static str] {
        &PROGRAMS
    }

    fn run(&mut self, call: &mut Call<'_>) -> tsunagu_shell::Result {
        /// What parsing the arguments and formatting a few objects counts as.
        const STEPS: u64 = 5_000;
        if self.cluster.is_exhausted() && self.client.connection.is_none() {
            return Err(Stop::Wait(tsunagu_shell::Wait::Forever));
        }
        self.cluster.runtime.steps += STEPS;
        let mut kubectl = Kubectl {
            cluster: self.cluster,
            client: self.client,
            call,
            namespace: None,
        };
        let result = match kubectl.call.name {
            "kubectl" | "k" => kubectl.run(),
            "sim" => sim(kubectl.cluster, kubectl.call),
            "ssh" => ssh(&mut kubectl),
            "help" => help(&mut kubectl),
            _ => return self.cluster.host(Place::Workstation).run(call),
        };
        let result = kubectl.tolerate(result);
        self.cluster.settle();
        result.map(drop).map_err(|error| match error {
            Error::Failed(message) => Stop::Failed(message),
            Error::Wait(wait) => Stop::Wait(wait),
            Error::NotSimulated(subject) => Stop::unsupported(&self.refusal.insert(subject).en),
        })
    }
}

fn sim(cluster: &mut Cluster, call: &mut Call<'_>) -> Result {
    let (node, command): (String, fn(NodeId) -> Command) = match parse_arguments(call)? {
        Some(Sim::PowerOff { node }) => {
            // The picture may hide the machine.
            cluster.machine(&node)?;
            call.print(
                localized!("{node} の電源は切れている。", "{node} is off.")
                    .get(cluster.runtime.lang),
            );
            (node, Command::PowerOff)
        }
        Some(Sim::Break { node }) => {
            cluster.broken_machines.insert(cluster.machine(&node)?);
            (node, Command::PowerOff)
        }
        Some(Sim::PowerOn { node })
            if cluster.broken_machines.contains(&cluster.machine(&node)?) =>
        {
            let text = localized!(
                "{node} はハードウェアが故障していて、起動しない。",
                "{node} does not boot. Its hardware has failed."
            );
            return Err(Error::Failed(text.get(cluster.runtime.lang).into()));
        }
        Some(Sim::PowerOn { node }) => (node, Command::PowerOn),
        Some(Sim::Disconnect { node }) => (node, Command::Disconnect),
        Some(Sim::Connect { node }) => (node, Command::Connect),
        Some(driver) => {
            cluster.begin_change();
            cluster.is_driver_failing = matches!(driver, Sim::FailDriver);
            return Ok(());
        }
        None => return Ok(()),
    };
    cluster.execute(
        &Kind::NODE.key("", &node),
        &command(cluster.machine(&node)?),
    )
}

/// Logs in as root, whichever user is named.
fn ssh(kubectl: &mut Kubectl<'_, '_>) -> Result {
    if let Some(connection) = kubectl.call.recall() {
        return kubectl.communicate(connection);
    }
    let options = kubectl.call.options("+Ttqi:o:")?;
    let (host, words) = options
        .operands
        .split_first()
        .ok_or_else(|| Error::Failed("usage: ssh NODE [COMMAND]".into()))?;
    let host = host.rsplit('@').next().unwrap_or(host);
    let world = kubectl.cluster.world();
    let found = world.nodes().find(|(id, node)| {
        node.spec.name.as_str() == host || crate::runtime::node_address(id.index()) == host
    });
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
        true,
    )
}

fn help(kubectl: &mut Kubectl<'_, '_>) -> Result {
    let mut names = Vec::from_iter(
        tsunagu_shell::utilities()
            .chain(["curl", "jq", "nslookup", "wget"])
            .filter(|it| it.len() > 1),
    );
    names.sort_unstable();
    let names = Vec::from_iter(names.chunks(12).map(|it| it.join(" "))).join("\n  ");
    let text = localized!(
        "kubectl (k)  クラスターを読み書きする。一覧は kubectl --help\n\
         ssh NODE     ノードのシェルを開く。exit で戻る\n\
         vi FILE      ファイルをエディターで開く\n\
         sim          マシンやドライバーを故障させる。一覧は sim --help\n\
         sleep 5m     時間を進める\n\n\
         このシェル、コンテナ、ノードでは、パイプ、ヒアドキュメント、ループと次のコマンドが使える。\n  {names}",
        "kubectl (k)  Read and change the cluster. See kubectl --help\n\
         ssh NODE     Open a shell on a node. exit returns\n\
         vi FILE      Open a file in the editor\n\
         sim          Break machines and the driver. See sim --help\n\
         sleep 5m     Let time pass\n\n\
         This shell, the containers and the nodes have pipes, here-documents, loops, and:\n  {names}"
    );
    kubectl.call.print(text.get(kubectl.cluster.runtime.lang));
    Ok(())
}
