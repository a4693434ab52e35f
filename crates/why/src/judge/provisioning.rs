//! A claim whose volume is still to be made.

use super::claim::{LONG, MAKING, SILENT};
use super::pod::Life;
use super::{Judge, claim_name, lines, namespace, object};
use crate::Lines;
use crate::answer::{Answer, Cause, Ends, say};
use crate::message::{Fault, What};
use crate::situation::{Claim, Event, Kind, text};

impl<'s> Judge<'s> {
    pub(super) fn no_such_class(&self, claim: &'s Claim, class: &str, at: Lines) -> Answer {
        let name = claim_name(claim);
        let space = namespace(claim);
        let sentence = say!(
            "PVC {name} のクラス {class} がありません。",
            "The claim {name} names the class {class}, which does not exist."
        );
        let near = self.seen.classes.iter().find(|other| other.default == Some(true)).or(self
            .seen
            .classes
            .iter()
            .next());
        let answer =
            Answer::new(object(Kind::Pvc, &claim.meta.name), Ends::Never, Cause::ClassUnknown, sentence)
                .because(
                    say!("StorageClass {class} はありません。", "There is no StorageClass {class}."),
                    &[object(Kind::StorageClass, class)],
                    &[at],
                );
        let others = self
            .seen
            .claims
            .iter()
            .filter(|other| !std::ptr::eq(*other, claim) && text(&other.status) == Some("Pending"));
        let others: Vec<String> = others
            .filter_map(|other| {
                let class = text(&other.class).filter(|class| {
                    !class.is_empty()
                        && self.seen.lists(Kind::StorageClass)
                        && self.seen.classes.get("", class).is_none()
                })?;
                Some(format!("{} ({class})", other.meta.name))
            })
            .take(5)
            .collect();
        let answer = if others.is_empty() {
            answer
        } else {
            let all = others.join(", ");
            answer.because(
                say!("同じ理由で待っている PVC: {all}", "Other claims wait for the same reason: {all}"),
                &[],
                &[],
            )
        };
        let answer = match near {
            Some(other) => {
                let other = &other.meta.name;
                answer.way(
                    say!("PVC を削除し、あるクラス({other} など)で作り直す。クラスは後から変えられません。", "Delete the claim and make it anew with a class that exists, such as {other}. A claim's class cannot be changed."),
                    &[format!("kubectl delete pvc {name}{space}")],
                    Some([5, 60]),
                    None,
                )
            }
            None => answer.way(
                say!("PVC を削除し、あるクラスで作り直す。クラスは後から変えられません。", "Delete the claim and make it anew with a class that exists. A claim's class cannot be changed."),
                &["kubectl get storageclass".into(), format!("kubectl delete pvc {name}{space}")],
                Some([5, 60]),
                None,
            ),
        };
        answer.way(
            say!(
                "{class} という名前の StorageClass を作る。",
                "Create a StorageClass with the name {class}."
            ),
            &[],
            Some([1, 60]),
            None,
        )
    }

    pub(super) fn without_class(&self, claim: &'s Claim, at: Lines) -> Answer {
        let name = claim_name(claim);
        let sentence = say!(
            "PVC {name} にはクラスがなく、既定のクラスもありません。",
            "The claim {name} names no class, and there is no default class."
        );
        let answer = Answer::new(object(Kind::Pvc, &claim.meta.name), Ends::Never, Cause::NoClass, sentence)
            .because(
                say!(
                    "合うボリュームも、それを作るクラスもありません。",
                    "No volume fits, and no class can make one."
                ),
                &[],
                &[at],
            );
        match self.seen.classes.iter().next() {
            Some(class) => {
                let class = &class.meta.name;
                answer.way(
                    say!("{class} を既定のクラスにする。待っている PVC にも付きます。", "Make {class} the default class. Waiting claims get it as well."),
                    &[format!("kubectl annotate storageclass {class} storageclass.kubernetes.io/is-default-class=true")],
                    Some([1, 45]),
                    Some(say!("これからクラスなしで作られる PVC もすべて {class} になります。", "All later claims without a class get {class}, too.")),
                )
            }
            None => answer
                .way(
                    say!(
                        "クラスを 1 つ既定にするか、クラスを書いて PVC を作り直す。",
                        "Make one class the default, or make the claim anew with a class."
                    ),
                    &["kubectl get storageclass".into()],
                    Some([1, 60]),
                    None,
                )
                .ask(
                    "kubectl get storageclass".into(),
                    say!("どんなクラスがあるか", "which classes there are"),
                ),
        }
    }

    pub(super) fn provisioning_failed(&self, claim: &'s Claim, event: &'s Event) -> Answer {
        let name = claim_name(claim);
        let error = event.message.error();
        let passing = event.message.cut_off()
            || matches!(event.message.fault, Fault::Passing | Fault::Silent | Fault::Busy)
                && event.first.ago.is_none_or(|ago| ago < LONG);
        let sentence = say!(
            "ストレージが PVC {name} のボリュームを作れません。",
            "The storage cannot make the volume for the claim {name}."
        );
        let ends = if passing { Ends::Unknown } else { Ends::Never };
        let class = event.message.get("class").or(text(&claim.class)).unwrap_or_default();
        let answer =
            Answer::new(object(Kind::Pvc, &claim.meta.name), ends, Cause::ProvisioningFailed, sentence);
        let about = if class.is_empty() { vec![] } else { vec![object(Kind::StorageClass, class)] };
        let answer = answer.because(
            say!("ドライバーの返事: {error}", "The driver says: {error}"),
            &about,
            &[event.lines],
        );
        if passing {
            return answer
                .outlook(say!(
                    "何度も試されるので、ストレージが応えれば自分で終わります。",
                    "It is tried again and again, and ends by itself if the storage answers."
                ))
                .ask(
                    format!("kubectl describe pvc {name}{}", namespace(claim)),
                    say!("まだ失敗しているか", "whether it still fails"),
                );
        }
        let answer = answer.outlook(say!(
            "5 分以内の間隔で試されますが、原因が直るまで終わりません。",
            "It is tried again at least every 5 minutes, but does not end until the cause is repaired."
        ));
        let repair = match event.message.fault {
            Fault::Full => say!(
                "空きを作る: 使っていないボリューム(Released)を消すか、上限を上げる。",
                "Make room: delete volumes that nobody needs (status Released), or raise the limit."
            ),
            _ => say!(
                "上のエラーの原因を直す。次の試みは自分で始まります。",
                "Repair what the error names. The next try comes by itself."
            ),
        };
        answer.way(repair, &[], Some([0, 300]), None)
    }

    /// A provisioner was asked, or has begun.
    pub(super) fn provisioning(
        &self,
        claim: &'s Claim,
        asked: Option<&'s Event>,
        begun: Option<&'s Event>,
    ) -> Answer {
        let name = claim_name(claim);
        let of = object(Kind::Pvc, &claim.meta.name);
        // The scheduler tells of a claim without a volume, too.
        let unbound = self.seen.events.iter().filter(|event| {
            claim.meta.made.ago.is_none()
                && event.message.what == What::Unschedulable
                && event.message.text.contains("unbound")
        });
        let lasts = unbound.filter_map(|event| event.first.ago).max().max(claim.meta.made.ago);
        let age = |event: &Event| {
            self.events(Kind::Pvc, &claim.meta.namespace, &claim.meta.name)
                .filter_map(|event| event.first.ago)
                .max()
                .max(event.last.ago)
                .max(lasts)
        };
        match (begun, asked) {
            (Some(begun), _) => {
                let since = age(begun).or(claim.meta.made.ago);
                let sentence = say!(
                    "PVC {name} のボリュームは、作られているところです。",
                    "The volume for the claim {name} is being made."
                );
                let told = self.seen.all_events_of(Kind::Pvc, &claim.meta.name);
                let slow = !told || since.is_none_or(|since| since > MAKING);
                let answer = Answer::new(
                    of,
                    if slow { Ends::Unknown } else { Ends::Itself },
                    Cause::SlowButNormal,
                    sentence,
                );
                let answer = if slow {
                    answer.ask(
                        format!("kubectl describe pvc {name}{}", namespace(claim)),
                        say!("作り終わったか、失敗したか", "whether it was made or failed"),
                    )
                } else {
                    answer.within(0, MAKING)
                };
                answer.because(
                    say!(
                        "プロビジョナーが始めていて、失敗は伝えられていません。",
                        "The provisioner has begun, and nothing tells of a failure."
                    ),
                    &[],
                    &[begun.lines],
                )
            }
            (None, Some(asked)) => {
                let who = asked.message.get("provisioner").unwrap_or_default();
                let since = age(asked).or(claim.meta.made.ago);
                // Its provisioner's first event comes at once, if it comes and was not cut off.
                let told = self.seen.all_events_of(Kind::Pvc, &claim.meta.name)
                    || asked.last.ago.is_none()
                    || asked.first.ago > Some(60 + asked.last.ago.unwrap_or_default());
                let young = claim.meta.made.most().is_some_and(|made| made < SILENT);
                // A row that names its object has had an age in front.
                let beheaded = since.is_none() && claim.status.is_none() && !asked.name.is_empty();
                match since {
                    _ if beheaded || since.is_some_and(|since| !told || (since < SILENT && !young)) => {
                        let sentence = say!(
                            "PVC {name} は、{who} がボリュームを作るのを待っています。",
                            "The claim {name} waits for {who} to make its volume."
                        );
                        Answer::new(of, Ends::Unknown, Cause::ProvisionerSilent, sentence)
                            .outlook(say!(
                                "{who} が動いていれば、すぐに終わります。",
                                "It ends soon if {who} runs."
                            ))
                            .because(
                                say!(
                                    "{who} からのイベントはまだありません。",
                                    "There is no event of {who} yet."
                                ),
                                &[],
                                &[asked.lines],
                            )
                            .ask(
                                format!("kubectl describe pvc {name}{}", namespace(claim)),
                                say!("{who} が応えたか", "whether {who} has answered"),
                            )
                    }
                    Some(since) if since < SILENT => {
                        let sentence = say!(
                            "PVC {name} は、{who} がボリュームを作るのを待っています。",
                            "The claim {name} waits for {who} to make its volume."
                        );
                        Answer::new(of, Ends::Itself, Cause::SlowButNormal, sentence)
                            .within(0, MAKING)
                            .because(
                                say!("頼んだばかりです。", "It was asked only just now."),
                                &[],
                                &[asked.lines],
                            )
                    }
                    _ => {
                        let sentence = say!(
                            "PVC {name} は、{who} がボリュームを作るのを待っていますが、{who} は応えていません。",
                            "The claim {name} waits for {who} to make its volume, but {who} does not answer."
                        );
                        let answer = Answer::new(of, Ends::Never, Cause::ProvisionerSilent, sentence)
                            .because(say!("頼まれた {who} からのイベントが 1 つもありません。", "There is not one event of {who}, which was asked."), &[], &[asked.lines])
                            .way(
                                say!("{who} の Pod を入れるか、直す。名前がクラスの provisioner と同じか確かめる。", "Install or repair the pod of {who}, and check that its name is the class's provisioner."),
                                &[],
                                Some([5, 60]),
                                None,
                            );
                        answer.ask(
                            "kubectl get pods -A".into(),
                            say!("{who} の Pod が動いているか", "whether the pod of {who} runs"),
                        )
                    }
                }
            }
            (None, None) => unreachable_wait(of, name),
        }
    }

    /// The claim's volume is made when a pod needs it.
    pub(super) fn waits_for_pod(&self, claim: &'s Claim) -> Option<Answer> {
        let name = claim_name(claim);
        let space = namespace(claim);
        let waits = self.newest_of(claim, |event| {
            matches!(event.message.what, What::WaitsForConsumer | What::WaitsForPod)
        });
        let class = text(&claim.class).and_then(|class| self.seen.classes.get("", class));
        let late = class.is_some_and(|class| text(&class.binding) == Some("WaitForFirstConsumer"));
        if waits.is_none() && !late {
            return None;
        }
        let at = waits.map_or(lines(&claim.status), |event| event.lines);
        let of = object(Kind::Pvc, &claim.meta.name);
        let users = self.users_of(claim);
        if let Some(pod) =
            users.iter().find(|pod| matches!(self.life(pod), Life::Placed) && claim.selected_node.is_none())
        {
            let scheduled = self.newest(pod, |event| event.message.what == What::Scheduled);
            if scheduled.is_none() {
                return Some(self.node_named(pod, claim));
            }
        }
        let class_name = text(&claim.class).unwrap_or_default();
        let pod = waits.and_then(|event| event.message.get("pod")).map(str::to_owned);
        let pod = pod.or_else(|| users.first().map(|pod| self.name(pod).to_owned()));
        let pod = pod.or_else(|| claim.used_by.as_ref()?.value.first().cloned());
        let unused = claim.used_by.is_some()
            || self.seen.lists(Kind::Pod) && self.seen.pods.iter().all(|pod| pod.claims.is_some());
        Some(match pod {
            Some(pod) => {
                let sentence = say!(
                    "PVC {name} は、{pod} がノードに置かれるのを待っています。",
                    "The claim {name} waits for {pod} to get a node."
                );
                Answer::new(of, Ends::Unknown, Cause::WaitsForFirstConsumer, sentence)
                    .outlook(say!(
                        "PVC に問題はありません。{pod} が置かれない理由は、その Pod のイベントにあります。",
                        "Nothing is wrong with the claim. Why {pod} has no node stands in that pod's events."
                    ))
                    .because(
                        say!(
                            "ボリュームは、Pod の場所が決まってから作られます。",
                            "Its volume is made when the pod's place is known."
                        ),
                        &[object(Kind::Pod, &pod)],
                        &[at],
                    )
                    .ask(
                        format!("kubectl describe pod {pod}{space}"),
                        say!("{pod} が置かれない理由", "why {pod} has no node"),
                    )
            }
            // Every such claim is told so once, at its beginning.
            None if claim.status.is_none()
                && (self.seen.cut
                    || !claim.meta.name.is_empty()
                        && waits.is_some_and(|event| event.first.ago <= event.last.ago)) =>
            {
                let sentence = say!(
                    "PVC {name} は、それを使う Pod を待っていました。それ自体は正常です。",
                    "The claim {name} was waiting for a pod that uses it, which is normal."
                );
                Answer::new(of, Ends::Unknown, Cause::WaitsForFirstConsumer, sentence)
                    .because(
                        say!(
                            "ボリュームは、Pod の場所が決まってから作られます。",
                            "Its volume is made when the pod's place is known."
                        ),
                        &[],
                        &[at],
                    )
                    .ask(
                        format!("kubectl describe pvc {name}{space}"),
                        say!("その後、使う Pod ができたか", "whether such a pod has come since"),
                    )
            }
            None => {
                let sentence = say!(
                    "PVC {name} は、それを使う Pod を待っています。問題はありません。",
                    "The claim {name} waits for a pod that uses it. Nothing is wrong."
                );
                let answer = Answer::new(
                    of,
                    if unused { Ends::Healthy } else { Ends::Never },
                    Cause::WaitsForFirstConsumer,
                    sentence,
                )
                .outlook(say!(
                    "そういう Pod を作ると、数秒で Bound になります。",
                    "It is bound within seconds when there is such a pod."
                ));
                let about =
                    if class_name.is_empty() { vec![] } else { vec![object(Kind::StorageClass, class_name)] };
                let by = if class_name.is_empty() {
                    say!("このクラス", "Its class")
                } else {
                    say!("クラス {class_name}", "The class {class_name}")
                };
                let (ja, en) = (&by.ja, &by.en);
                answer
                    .because(
                        say!(
                            "{ja} は、Pod が必要とするまでボリュームを作りません。",
                            "{en} makes no volume before a pod needs it."
                        ),
                        &about,
                        &[at],
                    )
                    .way(
                        say!("{name} を使う Pod を作る。", "Create a pod that uses {name}."),
                        &[],
                        Some([1, 60]),
                        None,
                    )
            }
        })
    }
}

fn unreachable_wait(of: String, name: &str) -> Answer {
    Answer::new(
        of,
        Ends::Unknown,
        Cause::Unknown,
        say!("PVC {name} は待っています。", "The claim {name} waits."),
    )
}
