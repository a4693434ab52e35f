//! What a pod does, and who is to be asked why it waits.

use super::{Judge, lines, namespace, newest, object, older};
use crate::Lines;
use crate::answer::{Answer, Cause, Ends, say};
use crate::judge::node::Life as NodeLife;
use crate::message::What;
use crate::situation::{Claim, Event, Fact, Kind, Pod, text};

/// Where a pod is in its life.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Life {
    /// It has no node yet.
    Unplaced,
    /// It has a node and does not run yet.
    Placed,
    Running,
    /// It is being deleted.
    Ending,
    /// Its containers have ended for good.
    Over,
    /// Something other than storage keeps its containers from running.
    Failing,
    /// Events tell that it was ended.
    Stopped,
    Unknown,
}

/// How the reasons end with which the kubelet says that a container does not run
/// (pkg/kubelet/images, pkg/kubelet/kuberuntime).
const FAILING: &[&str] = &[
    "Error",
    "ErrImagePull",
    "ErrImageNeverPull",
    "BackOff",
    "InvalidImageName",
    "OOMKilled",
    "ContainerCannotRun",
    "DeadlineExceeded",
    "ContainerStatusUnknown",
    "StartError",
];

impl<'s> Judge<'s> {
    pub(super) fn life(&self, pod: &Pod) -> Life {
        let node = text(&pod.node);
        let Some(status) = text(&pod.status) else { return self.life_by_events(pod) };
        match status {
            "Running" => Life::Running,
            "Terminating" => Life::Ending,
            _ if pod.finished() => Life::Over,
            "Pending" if node.is_some_and(|node| !node.is_empty()) => Life::Placed,
            "Pending" | "SchedulingGated" => Life::Unplaced,
            "ContainerCreating" | "PodInitializing" => Life::Placed,
            "Unknown" | "NodeLost" => Life::Running,
            status if status.starts_with("Init:") && status.bytes().any(|byte| byte == b'/') => Life::Placed,
            status if FAILING.iter().any(|word| status.ends_with(word)) => Life::Failing,
            _ => Life::Unknown,
        }
    }

    fn life_by_events(&self, pod: &Pod) -> Life {
        let last = self.newest(pod, |event| {
            matches!(
                event.message.what,
                What::Started
                    | What::Killing
                    | What::ImageFailed
                    | What::CrashLoop
                    | What::ConfigMissing
                    | What::Evicting
                    | What::Unschedulable
                    | What::BindingFailed
            )
        });
        let placed = self.newest(pod, |event| event.message.what == What::Scheduled);
        match (last.map(|event| event.message.what), placed) {
            (Some(What::Started), _) => Life::Running,
            (Some(What::Killing), _) => Life::Stopped,
            (Some(What::Evicting), _) => Life::Ending,
            // It was made anew under the same name.
            (Some(What::Unschedulable | What::BindingFailed), None) => Life::Unplaced,
            (Some(What::Unschedulable | What::BindingFailed), Some(placed)) => {
                let last = last.filter(|last| older(placed, last));
                if last.is_some() { Life::Unplaced } else { Life::Placed }
            }
            (Some(_), _) => Life::Failing,
            (None, Some(_)) => Life::Placed,
            (None, None) => {
                let asked = |event: &Event| {
                    matches!(
                        event.message.what,
                        What::Unschedulable
                            | What::BindingFailed
                            | What::ClaimMissing
                            | What::ClaimDeleted
                            | What::ClaimLost
                    )
                };
                let mounts = |event: &Event| {
                    !asked(event)
                        && !matches!(event.message.what, What::Other | What::CreateFailed | What::PodCreated)
                };
                match (self.newest(pod, asked), self.newest(pod, mounts)) {
                    (_, Some(_)) => Life::Placed,
                    (Some(_), None) => Life::Unplaced,
                    (None, None) => Life::Unknown,
                }
            }
        }
    }

    /// Why a pod does not run, or does not end.
    pub(super) fn pod(&self, pod: &'s Pod) -> Option<Answer> {
        match self.life(pod) {
            Life::Unplaced => Some(self.unplaced(pod)),
            Life::Placed => Some(self.placed(pod)),
            Life::Running => self.cut_off(pod),
            Life::Ending => Some(self.ending(pod)),
            Life::Failing => Some(self.failing(pod)),
            Life::Over | Life::Stopped | Life::Unknown => None,
        }
    }

    /// What a controller could not create: the API server refused it.
    pub(super) fn not_created(&self, kind: Kind, name: &str, events: &[&'s Event]) -> Option<Answer> {
        let last = newest(
            events
                .iter()
                .copied()
                .filter(|event| matches!(event.message.what, What::CreateFailed | What::PodCreated)),
        )?;
        if last.message.what != What::CreateFailed {
            return None;
        }
        let named = |key: &str| last.message.get(key).filter(|name| !name.contains(' '));
        let error = last.message.error();
        let (of, what) = match (named("claim"), named("pod")) {
            (Some(claim), _) => (object(Kind::Pvc, claim), claim),
            (None, Some(pod)) => (object(Kind::Pod, pod), pod),
            (None, None) => {
                (object(kind, name), if name.is_empty() { crate::answer::SOME_POD } else { name })
            }
        };
        let sentence = say!(
            "{what} を作ることを、API サーバーが断っています。",
            "The API server refuses to create what {what} needs."
        );
        Some(
            Answer::new(of, Ends::Never, Cause::NotStorage, sentence)
                .because(
                    say!("API サーバーの返事: {error}", "The API server says: {error}"),
                    &[],
                    &[last.lines],
                )
                .way(
                    say!(
                        "断られた理由(割り当てや権限)を直す。次の試みは自分で始まります。",
                        "Correct what it refuses for: a quota or a policy. The next try comes by itself."
                    ),
                    &[],
                    None,
                    None,
                ),
        )
    }

    /// A pod that runs, as far as anybody knows: its node does not answer.
    fn cut_off(&self, pod: &Pod) -> Option<Answer> {
        let (node, life) = self.home(pod);
        let name = self.name(pod);
        match life {
            NodeLife::Silent(at) => Some(self.node_dead(pod, pod, &node, at)),
            NodeLife::OutOfService(at) => Some(self.forced_detach(pod, &node, life, None, at)),
            NodeLife::Unknown => {
                let lost = self
                    .newest(pod, |event| event.message.what == What::NodeNotReady)
                    .filter(|_| pod.status.is_none());
                let started = self.newest(pod, |event| event.message.what == What::Started);
                let lost = lost
                    .filter(|lost| started.is_none_or(|started| !older(lost, started)))
                    .map(|event| event.lines);
                let status = Some(lines(&pod.status))
                    .filter(|_| matches!(text(&pod.status), Some("Unknown" | "NodeLost")));
                let lost = lost.or(status).or(pod.cut_off.as_ref().map(|cut| (cut.line, cut.line)))?;
                let sentence = say!(
                    "{name} のノードが応答しなくなりました。",
                    "The node of {name} has stopped answering."
                );
                let command = if node.is_empty() {
                    "kubectl get nodes".into()
                } else {
                    format!("kubectl get node {node}")
                };
                Some(
                    Answer::new(object(Kind::Pod, &pod.meta.name), Ends::Unknown, Cause::NodeDead, sentence)
                        .because(
                            say!("ノードは NotReady になりました。", "The node became NotReady."),
                            &[],
                            &[lost],
                        )
                        .ask(
                            command,
                            say!("ノードが今も応答しないか", "whether the node still does not answer"),
                        ),
                )
            }
            _ => None,
        }
    }

    /// Containers that fail for reasons of their own: the volumes are there.
    fn failing(&self, pod: &Pod) -> Answer {
        let name = self.name(pod);
        let image = self.newest(pod, |event| {
            event.message.what == What::ImageFailed && event.message.get("image").is_some()
        });
        let missing = self.newest(pod, |event| event.message.what == What::ConfigMissing);
        let status = text(&pod.status).unwrap_or("Failed");
        let of = object(Kind::Pod, &pod.meta.name);
        match (image, missing) {
            (_, Some(event)) => {
                let what = event
                    .message
                    .get("secret")
                    .or_else(|| event.message.get("configmap"))
                    .unwrap_or(&event.message.text);
                self.config_missing(pod, what, event)
            }
            (Some(event), _) => {
                let image = event.message.get("image").unwrap_or_default();
                let sentence = say!(
                    "{name} はイメージ {image} を待っています。ストレージの問題ではありません。",
                    "{name} waits for the image {image}. Storage is not the problem."
                );
                Answer::new(of, Ends::Never, Cause::NotStorage, sentence)
                    .because(
                        say!("イメージを取得できません。", "The image cannot be pulled."),
                        &[],
                        &[event.lines],
                    )
                    .way(
                        say!(
                            "イメージの名前とタグ、レジストリの認証を直す。",
                            "Correct the image's name and tag, or the registry's credentials."
                        ),
                        &[],
                        None,
                        None,
                    )
            }
            _ => {
                let sentence = say!(
                    "{name} のコンテナが動きません({status})。ストレージの問題ではありません。",
                    "The containers of {name} do not run ({status}). Storage is not the problem."
                );
                let line = lines(&pod.status);
                Answer::new(of, Ends::Never, Cause::NotStorage, sentence)
                    .because(say!("状態は {status} です。", "Its status is {status}."), &[], &[line])
                    .ask(
                        format!("kubectl logs {name}{} --previous", namespace(pod)),
                        say!("コンテナが終わる理由", "why the container ends"),
                    )
            }
        }
    }

    /// A Secret or ConfigMap that does not exist.
    pub(super) fn config_missing(&self, pod: &Pod, what: &str, event: &Event) -> Answer {
        let name = self.name(pod);
        let text = &event.message.text;
        let kind = if text.to_ascii_lowercase().contains("configmap") { "ConfigMap" } else { "Secret" };
        let sentence = say!(
            "{name} は {kind} {what} を待っています。ストレージの問題ではありません。",
            "{name} waits for the {kind} {what}. Storage is not the problem."
        );
        Answer::new(object(Kind::Pod, &pod.meta.name), Ends::Never, Cause::NotStorage, sentence)
            .because(say!("{kind} {what} がありません。", "There is no {kind} {what}."), &[], &[event.lines])
            .way(
                say!(
                    "同じ Namespace に {kind} {what} を作る。Pod はその後、自分で起動します。",
                    "Create the {kind} {what} in the pod's namespace. The pod then starts by itself."
                ),
                &[],
                Some([0, 130]),
                None,
            )
    }

    /// A pod that was deleted and is still there.
    fn ending(&self, pod: &'s Pod) -> Answer {
        let name = self.name(pod);
        let (node, life) = self.home(pod);
        let of = object(Kind::Pod, &pod.meta.name);
        let since = lines(&pod.meta.deleted);
        let since = if since.0 > 0 { since } else { lines(&pod.status) };
        match life {
            NodeLife::Silent(_) if self.somebody_helps(pod, &node, None) => {
                self.undecided(pod, pod, &node, None)
            }
            NodeLife::Silent(at) => self.node_dead(pod, pod, &node, at),
            NodeLife::Gone | NodeLife::OutOfService(_) => self.forced_detach(pod, &node, life, None, since),
            _ if pod.runs == Some(false)
                && pod.meta.finalizers.as_ref().is_some_and(|all| !all.value.is_empty()) =>
            {
                let who = pod.meta.finalizers.as_ref().map(|all| all.value.join(", ")).unwrap_or_default();
                let sentence = say!(
                    "{name} はもう動いていませんが、ファイナライザー {who} が残しています。",
                    "{name} no longer runs, but its finalizer {who} keeps it."
                );
                Answer::new(of, Ends::Never, Cause::Finalizer, sentence)
                    .because(
                        say!(
                            "付けたコントローラーが外すまで消えません。",
                            "It goes only when the controller that set it removes it."
                        ),
                        &[],
                        &[since, lines(&pod.meta.finalizers)],
                    )
                    .way(
                        say!(
                            "そのコントローラーが動いているか確かめる。",
                            "See whether that controller runs."
                        ),
                        &[],
                        None,
                        None,
                    )
            }
            NodeLife::Ready(at) => {
                let failed = self.newest(pod, |event| event.message.what == What::UnmountFailed);
                let long = pod
                    .meta
                    .deleted
                    .as_ref()
                    .and_then(|deleted| deleted.value.most())
                    .is_none_or(|ago| ago > 30 + self.letting_go());
                if let Some(event) = failed {
                    return self.unmount_fails(pod, Some(pod), &node, Some(event), at);
                }
                let sentence = say!("{name} は {node} で終了中です。", "{name} is ending on {node}.");
                let answer = Answer::new(
                    of,
                    if long { Ends::Unknown } else { Ends::Itself },
                    Cause::SlowButNormal,
                    sentence,
                )
                .because(
                    say!("削除され、まだ残っています。", "It was deleted and is still there."),
                    &[],
                    &[since],
                );
                if long {
                    answer.ask(
                        format!("kubectl describe pod {name}{}", namespace(pod)),
                        say!("終わらない理由", "why it does not end"),
                    )
                } else {
                    answer.within(0, 30 + self.letting_go())
                }
            }
            NodeLife::Unknown => {
                let sentence =
                    say!("{name} は終了中のまま残っています。", "{name} is being deleted and does not go.");
                let command = if node.is_empty() {
                    format!("kubectl get pod {name}{} -o wide", namespace(pod))
                } else {
                    format!("kubectl get node {node}")
                };
                Answer::new(of, Ends::Unknown, Cause::NodeDead, sentence)
                    .because(
                        say!(
                            "終了を伝えられるのはノードだけです。",
                            "Only its node can say that it has ended."
                        ),
                        &[],
                        &[since],
                    )
                    .ask(command, say!("ノードが応答しているか", "whether its node answers"))
            }
        }
    }

    /// The claims that a pod mounts, with what was seen of them.
    pub(super) fn claims(&self, pod: &'s Pod) -> Vec<(&'s Fact<String>, Option<&'s Claim>)> {
        let named = pod.claims.iter().flatten();
        named.map(|name| (name, self.seen.claims.get(&pod.meta.namespace, &name.value))).collect()
    }

    /// The claims that a pod mounts as far as anything tells: itself, the claims, or its being the
    /// only one there.
    pub(super) fn wanted(&self, pod: &'s Pod) -> Vec<&'s Claim> {
        if pod.claims.is_some() {
            return self.claims(pod).into_iter().filter_map(|(_, claim)| claim).collect();
        }
        let all = || {
            self.seen.claims.iter().filter(|claim| {
                claim.meta.namespace.is_empty()
                    || pod.meta.namespace.is_empty()
                    || claim.meta.namespace == pod.meta.namespace
            })
        };
        let uses = |claim: &&Claim| {
            claim.used_by.as_ref().is_some_and(|users| users.value.contains(&pod.meta.name))
                || self.newest_of(claim, |event| event.message.get("pod") == Some(&pod.meta.name)).is_some()
        };
        let using: Vec<&Claim> = all().filter(uses).collect();
        let alone = self.seen.pods.iter().take(2).count() == 1;
        if using.is_empty() && alone { all().take(2).collect() } else { using }
    }

    /// The line that a pod was seen on.
    pub(super) fn seen_at(&self, pod: &Pod) -> Lines {
        let status = lines(&pod.status);
        if status.0 > 0 { status } else { (pod.meta.line, pod.meta.line) }
    }
}
