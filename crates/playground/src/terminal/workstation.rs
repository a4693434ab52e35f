//! The reader's own machine, as its shell sees it: the clock, the disks, and the programs that are
//! not built into the shell. A node has these programs too while the reader is logged in.

use super::{sim, ssh};
use crate::cluster::Cluster;
use crate::error::{Error, Result, suggestion_line};
use crate::kubectl::{Client, Kubectl};
use crate::runtime::{NODE_PROGRAMS, Place, TERMINAL_PROGRAMS, to_unix};
use crate::typos::correct_program;
use std::sync::LazyLock;
use tsunagu_databases::CLIENTS;
use tsunagu_i18n::{Text, localized};
use tsunagu_shell::{Call, Disks, Environment, Mount, Stop, System, Wait};

/// The programs of the workstation, besides the shell's own utilities.
pub(super) static PROGRAMS: LazyLock<Vec<&str>> = LazyLock::new(|| {
    let others = ["curl", "etcdctl", "jq", "nano", "vi", "vim", "wget"];
    [&TERMINAL_PROGRAMS[..], &others, &CLIENTS].concat()
});

/// The work that a call of a program counts as, for parsing arguments and formatting a few objects.
const STEPS_PER_CALL: u64 = 5_000;

/// The shell's interface to the machine on which the reader is typing. It exists only until that
/// shell blocks.
pub(super) struct Workstation<'a> {
    cluster: &'a mut Cluster,
    client: &'a mut Client,
    /// The workstation itself, or the node on which the reader has logged in.
    place: Place,
    /// The number of [`Client::connections`] between the terminal and `place`.
    depth: usize,
    mounts: Vec<Mount>,
    /// What a program could not simulate, in both languages. The shell keeps only the English.
    pub(super) refusal: Option<Text>,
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
        // An open connection goes on at the limit, so that a Ctrl-C reaches its other end.
        let is_connected = self.client.connections.len() > self.depth;
        if self.cluster.is_exhausted() && !is_connected {
            return Err(Stop::Wait(Wait::Forever));
        }

        self.cluster.runtime.steps += STEPS_PER_CALL;
        let result = if TERMINAL_PROGRAMS.contains(&call.name) {
            self.run_on_cluster(call)
        } else {
            self.cluster.host(self.place).run(call)
        };

        // The program may have changed the mounts of its own machine, or powered it off.
        let world = self.cluster.world();
        self.mounts = self.cluster.runtime.mounts(world, self.place);
        if self.is_off() {
            return Err(Stop::Wait(Wait::Forever));
        }
        result
    }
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

    /// Returns whether this is a node that has lost its power.
    pub(super) fn is_off(&self) -> bool {
        let node = self.place.node(self.cluster.world());
        node.is_some_and(|node| self.cluster.domains().power_failure(node).is_some())
    }

    /// Runs one of the [`TERMINAL_PROGRAMS`], and lets the cluster react before the next command.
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
            "sim" => sim::run(kubectl.cluster, kubectl.call),
            "ssh" => ssh::run(&mut kubectl),
            "help" => help(&mut kubectl),
            _ => kubectl.run(),
        };
        let result = kubectl.tolerate(result);
        self.cluster.settle();

        match result {
            Ok(_) => Ok(()),
            Err(Error::Failed(message) | Error::Typo(message, _)) => Err(Stop::Failed(message)),
            Err(Error::Wait(wait)) => Err(Stop::Wait(wait)),
            Err(Error::NotSimulated(subject)) => {
                let stop = Stop::unsupported(&subject.en);
                self.refusal = Some(subject);
                Err(stop)
            }
        }
    }
}

fn help(kubectl: &mut Kubectl<'_, '_>) -> Result {
    const NAMES_PER_LINE: usize = 12;
    let mut names: Vec<_> = tsunagu_shell::utilities()
        .chain(["curl", "jq", "nsenter", "nslookup", "umount", "wget"])
        .chain(CLIENTS)
        // This leaves out punctuation such as `[`.
        .filter(|name| name.len() > 1)
        .collect();
    names.sort_unstable();
    let lines: Vec<_> = names
        .chunks(NAMES_PER_LINE)
        .map(|line| line.join(" "))
        .collect();
    let names = lines.join("\n  ");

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
