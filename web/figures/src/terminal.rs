//! A figure's state as a real cluster would show it: manifests, and the output of commands.
//!
//! This code is kept out of [`Figure`](crate::figure::Figure), so that the `<tsunagu-demo>` custom
//! element does not include it. Likewise, each [`Bundle`](crate::Bundle) has its own [`Observe`]
//! function, so that it does not include the code for the figures of other bundles.

mod cluster;
mod sandbox_quorum;

pub use cluster::{chapter, cluster, during_outage, outage};
pub use sandbox_quorum::sandbox_quorum;

use crate::storage::Orders;
use tsunagu_i18n::{Lang, texts};
use tsunagu_lessons::permalink::{self, LinkError};
use tsunagu_model::cluster::{Event, World};
use tsunagu_printer::{Printer, table};
use tsunagu_ui::components::File;

/// The manifests and commands for one state of a figure.
#[derive(Debug, Default)]
pub struct Terminal {
    /// The CSI calls or shell commands that would perform the last click in a real cluster, as
    /// lines of text.
    pub behind: Vec<String>,
    /// Abridged YAML documents.
    pub manifests: Vec<String>,
    /// Command lines, each with its output.
    pub commands: Vec<(String, String)>,
    /// A note on how the output of the commands differs from what the figure shows.
    pub caveat: Option<Caveat>,
    /// Whether the figure draws this terminal itself, so that the page shows no separate panel for
    /// it.
    pub is_in_figure: bool,
    /// The source of the input for the diagnosis page. It is `None` if there is nothing to
    /// diagnose, or if a diagnosis would give away the answer to a quiz.
    dump: Option<Dump>,
    /// The cluster and its history, if the figure has one.
    source: Option<(World, Vec<Event>)>,
    /// The file that the figure draws on the cluster's first PV.
    orders: Orders,
}

/// The source of the input for the diagnosis page. Only that page includes the code to render it.
#[derive(Debug)]
enum Dump {
    Cluster(Box<Printer>),
    Transcript(String),
}

texts! {
    /// A difference between a figure and the output of `kubectl`.
    #[allow(missing_docs, reason = "the texts document the variants")]
    pub enum Caveat {
        OutsideKubernetes:
            "このボリュームは Kubernetes を経由せずにマウントされる。マウントもファイルの消失も、kubectl には現れない。",
            "This volume is mounted outside Kubernetes, so kubectl shows neither the mount nor lost files.";
        LoadBalancerDown:
            "ロードバランサーが停止しているので、kubectl は API サーバーに直接接続する必要がある。",
            "The load balancer is down, so kubectl must connect to an API server directly.";
        CutOff:
            "kubectl が示すのはコントロールプレーンの認識だ。通信が切れただけのノードでは、Terminating の Pod も動き続けている。",
            "kubectl shows what the control plane believes. On a node that is only cut off, even a Terminating pod still runs.";
        WaitingPod:
            "実際のクラスターでは、この操作は Pod が始める。ここでは Pod「example」がクリックの代わりをする。",
            "In a real cluster, a pod triggers this step. The pod “example” stands in for your click.";
        ForceDetached:
            "古い Pod は Kubernetes から強制的に削除されたので、まだ動いていても kubectl には現れない。",
            "The old pod was deleted from Kubernetes by force. It may still be running, which kubectl cannot show.";
    }
}

impl Terminal {
    /// Returns a terminal whose commands are also the input for the diagnosis.
    fn from_commands(commands: Vec<(String, String)>) -> Terminal {
        let lines = commands.iter().map(|it| prompted(it) + "\n");
        Terminal {
            dump: Some(Dump::Transcript(lines.collect())),
            commands,
            ..Terminal::default()
        }
    }

    /// Returns whether [`dump`](Terminal::dump) has any input for the diagnosis page.
    #[must_use]
    pub const fn has_dump(&self) -> bool {
        self.dump.is_some()
    }

    /// Returns the input for the diagnosis page, or `None` if there is nothing to diagnose.
    #[must_use]
    pub fn dump(&self) -> Option<String> {
        let transcript = match self.dump.as_ref()? {
            Dump::Cluster(printer) => cluster::dump(printer),
            Dump::Transcript(text) => text.clone(),
        };
        // The trailing prompt shows that the output is not truncated.
        Some(transcript + "$ ")
    }
}

/// Returns `kubectl get nodes` with the name, the status and the roles of each node.
fn get_nodes(rows: Vec<[String; 3]>) -> (String, String) {
    (
        "kubectl get nodes".into(),
        table(&["NAME", "STATUS", "ROLES"], rows, "   "),
    )
}

/// Returns a command line after a prompt, followed by its output.
pub(crate) fn prompted((command, output): &(String, String)) -> String {
    format!("$ {command}\n{output}")
}

/// A function that returns the terminal for a figure's slug and a permalink body, or `None` if it
/// has no terminal for that figure.
pub type Observe = fn(&str, &str) -> Result<Option<Terminal>, LinkError>;

/// Returns the terminal for the figure `slug` in the state that the permalink body `body` encodes,
/// or `None` if that figure has none. This is the [`Observe`] function for all bundles.
///
/// # Errors
/// If the body is not a state of the figure.
pub fn any(slug: &str, body: &str) -> Result<Option<Terminal>, LinkError> {
    let terminals = [chapter, cluster, outage, sandbox_quorum].map(|observe| observe(slug, body));
    terminals
        .into_iter()
        .find_map(Result::transpose)
        .transpose()
}

/// Returns the terminal for the state that a permalink encodes, or `None` if its figure has none.
///
/// # Errors
/// If the permalink is invalid.
pub fn observe(code: &str) -> Result<Option<Terminal>, LinkError> {
    permalink::decode(code).and_then(|link| any(link.figure, &link.body))
}

/// Returns the simulated cluster, its events, and the file that the figure draws on its first PV,
/// for the state that a permalink encodes. Returns `None` if the permalink is invalid, or its
/// figure is not in the bundle [`CHAPTER`](crate::CHAPTER) or [`CLUSTER`](crate::CLUSTER), or has
/// no cluster.
#[must_use]
pub fn storage_cluster(code: &str, lang: Lang) -> Option<(World, Vec<Event>, File)> {
    let link = permalink::decode(code).ok()?;
    let observers = [chapter, cluster];
    let terminal = observers
        .iter()
        .find_map(|it| it(link.figure, &link.body).ok()?)?;
    let (world, history) = terminal.source?;
    Some((world, history, terminal.orders.file(lang)))
}

#[cfg(test)]
mod tests {
    use super::*;
    use tsunagu_lessons::volumes::{NODE_A, NODE_B, Scene, Session, Settings, UserAction};
    use tsunagu_lessons::{node_failure, outage, pv_binding, reclaim};

    fn terminal(code: &str) -> Terminal {
        observe(code).expect("a valid link").expect("a terminal")
    }

    #[test]
    fn states_with_nothing_to_diagnose_have_no_dump() {
        let before_guess = node_failure::Scene::Downtime.permalink(Default::default());
        let rejected =
            pv_binding::Scene::Full.permalink(&[pv_binding::UserAction::SetSize("0".into())]);
        let deleted = reclaim::Scene::Deletion.permalink(&[
            reclaim::UserAction::ToggleClaim,
            reclaim::UserAction::TogglePod,
        ]);
        for code in [before_guess, rejected, deleted] {
            assert_eq!(terminal(&code).dump(), None, "{code}");
        }
        let invalid =
            pv_binding::Scene::Full.permalink(&[pv_binding::UserAction::SetAccessMode(9)]);
        assert_eq!(observe(&invalid).err(), Some(LinkError::InvalidState));
    }

    #[test]
    fn force_detach_has_a_caveat_while_the_old_pod_may_still_be_running() {
        use UserAction::{Attach, ForceDetach, Mount};
        let actions = [
            Attach(NODE_A),
            Mount(NODE_A),
            ForceDetach,
            Attach(NODE_B),
            Mount(NODE_B),
        ];
        let after = |count| {
            let actions = actions.into_iter().take(count);
            terminal(&Session::replay(Scene::Full, Settings::default(), actions).permalink()).caveat
        };
        assert_eq!(after(2), None);
        assert_eq!(after(3), Some(Caveat::ForceDetached));
        assert_eq!(after(5), Some(Caveat::ForceDetached));
    }

    #[test]
    fn a_cut_off_node_stays_not_ready_whatever_happens_to_the_volume() {
        use UserAction::{Detach, ForceDetach, StartPod, ToggleCutOff, UnmountAll};
        let start = StartPod(NODE_B);
        for actions in [
            [ToggleCutOff, ForceDetach, start, UnmountAll],
            [UnmountAll, ToggleCutOff, start, Detach],
        ] {
            let mut session = Session::opening(Scene::Moving);
            for action in actions {
                session.apply(action);
                let (_, nodes) = &terminal(&session.permalink()).commands[0];
                let is_cut_off = session.cluster().is_cut_off();
                assert_eq!(
                    nodes.contains("NotReady"),
                    is_cut_off,
                    "{action:?}: {nodes}"
                );
            }
        }
    }

    #[test]
    fn a_node_that_is_cut_off_after_the_unmount_keeps_its_attachment_and_no_pod() {
        use UserAction::{StartPod, ToggleCutOff, UnmountAll};
        let mut session = Session::opening(Scene::Moving);
        session.apply(UnmountAll);
        for action in [ToggleCutOff, StartPod(NODE_B)] {
            session.apply(action);
            let Terminal {
                commands, caveat, ..
            } = terminal(&session.permalink());
            assert_eq!(caveat, None);
            let panel = String::from_iter(commands.into_iter().map(|(_, output)| output));
            assert!(panel.contains("node-a   true"), "{panel}");
            assert!(
                !panel.contains("web-1") && !panel.contains("old-"),
                "{panel}"
            );
        }
    }

    #[test]
    fn kubectl_has_a_caveat_while_no_load_balancer_is_left() {
        let caveat = |example: outage::Example| during_outage(&example.after_losing("lb-a")).caveat;
        assert_eq!(
            caveat(outage::Example::TwoSites),
            Some(Caveat::LoadBalancerDown)
        );
        assert_eq!(caveat(outage::Example::ThreeSites), None);
    }

    #[test]
    fn the_multi_attach_error_names_every_pod_that_uses_the_volume() {
        let actions = [NODE_A, NODE_B].map(UserAction::StartPod);
        let Terminal { commands, .. } =
            terminal(&Session::replay(Scene::Sharing, Settings::default(), actions).permalink());
        assert!(
            commands
                .iter()
                .any(|(_, output)| output.contains("used by pod(s) web-1, web-2"))
        );
    }

    #[test]
    fn a_recreated_pvc_has_another_uid_than_the_released_pv_refers_to() {
        use reclaim::UserAction::{ToggleClaim, TogglePod, TogglePolicy};
        let uids = |actions: &[_]| {
            let yaml = terminal(&reclaim::Scene::Deletion.permalink(actions))
                .manifests
                .concat();
            Vec::from_iter(
                yaml.lines()
                    .filter_map(|line| Some(line.split_once("uid: ")?.1.to_owned())),
            )
        };
        let [bound, recreated] = [
            uids(&[]),
            uids(&[TogglePolicy, ToggleClaim, TogglePod, ToggleClaim]),
        ];
        assert!(bound[0] == bound[1] && bound[0] == recreated[0] && recreated[0] != recreated[1]);
    }

    #[test]
    fn each_stage_has_its_csi_calls() {
        let calls = |actions: &[UserAction]| {
            let session =
                Session::replay(Scene::Sharing, Settings::default(), actions.iter().copied());
            let lines = terminal(&session.permalink()).behind;
            Vec::from_iter(lines.iter().filter_map(|line| line.split(' ').next())).join(" ")
        };
        assert_eq!(calls(&[UserAction::StartPod(NODE_A)]), "NodePublishVolume");
        assert_eq!(calls(&[UserAction::StartPod(NODE_B)]), "");
        assert_eq!(
            calls(&[UserAction::StartPod(NODE_B), UserAction::StopPods(NODE_A)]),
            "NodeUnpublishVolume NodeUnstageVolume ControllerUnpublishVolume \
             ControllerPublishVolume NodeStageVolume NodePublishVolume"
        );
    }

    #[test]
    fn a_rejected_pod_waits_on_a_node_with_its_own_address() {
        let mut session = Session::opening(Scene::Sharing);
        session.apply(UserAction::StartPod(NODE_B));
        let dump = terminal(&session.permalink()).dump().expect("a dump");
        assert!(
            dump.contains("node-a/10.0.0.1") && dump.contains("node-b/10.0.0.2"),
            "{dump}"
        );
    }
}
