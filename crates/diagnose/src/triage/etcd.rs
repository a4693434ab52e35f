//! Members of etcd that do not answer, or do not belong together. The arithmetic is the model's.

use crate::answer::{Answer, Cause};
use crate::evidence::{Evidence, NodeLife};
use crate::simulation::Ends;
use crate::text::say;
use tsunagu_kubectl::etcdctl::{Endpoint, Etcd, Symptom};
use tsunagu_model::quorum::quorum;

pub(super) fn answers(evidence: &Evidence<'_>) -> Vec<Answer> {
    let etcd = &evidence.seen.etcd;
    if etcd.is_empty() {
        return Vec::new();
    }
    let of = || "etcd".to_owned();
    let found = |complaint: Symptom| {
        etcd.symptoms.iter().find(|(known, _)| *known == complaint).map(|(_, line)| (*line, *line))
    };
    let who = if etcd.mentioned_members.is_empty() {
        String::new()
    } else {
        format!(" ({})", etcd.mentioned_members.join(", "))
    };
    let mismatch = [
        (
            Symptom::ClusterIdMismatch,
            say!(
                "etcd のメンバーが、別々のクラスターに属しています{who}。",
                "Members of etcd belong to different clusters{who}."
            ),
            say!(
                "新しいクラスターとして起動したメンバーがあります。",
                "One of them was started as a new cluster instead of joining the old one."
            ),
        ),
        (
            Symptom::MemberRemoved,
            say!(
                "etcd のメンバーの一覧から外されたものが、まだ動いています{who}。",
                "A member of etcd runs that was removed from the list{who}."
            ),
            say!(
                "外されたメンバーは、そのままでは戻れません。",
                "A member that was removed cannot come back as it is."
            ),
        ),
        (
            Symptom::RaftLogLost,
            say!(
                "etcd のメンバーが、書いたはずのデータを失っています{who}。",
                "A member of etcd has lost data that it had acknowledged{who}."
            ),
            say!(
                "ディスクを失ったメンバーは、同じ名前では続けられません。",
                "A member that lost its disk cannot go on under its old identity."
            ),
        ),
        (
            Symptom::MemberListMismatch,
            say!(
                "etcd の起動時のメンバーの一覧が、実際の一覧と違います{who}。",
                "A member of etcd was started with a list that is not the cluster's{who}."
            ),
            say!(
                "--initial-cluster が今の一覧と合いません。",
                "Its --initial-cluster does not match the list."
            ),
        ),
    ];
    for (complaint, sentence, reason) in mismatch {
        let Some(at) = found(complaint) else { continue };
        return vec![
                Answer::new(of(), Ends::Never, Cause::MemberMismatch, sentence)
                    .because(reason, &[], &[at])
                    .advice(
                        say!(
                            "正しいデータを持つ側を確かめ、もう一方のデータディレクトリーを空にして、member remove と member add でやり直す(--initial-cluster-state existing)。",
                            "Find out which side has the real data. Empty the data directory of the other, then member remove, member add, and start it with --initial-cluster-state existing."
                        ),
                        &["etcdctl member list".into(), "etcdctl endpoint status --cluster -w table".into()],
                        Some(say!("逆の側を空にすると、データを失います。先にスナップショットを取ります。", "Emptying the wrong side loses the data. Take a snapshot first.")),
                    )
                    .ask("etcdctl endpoint status --cluster -w json".into(), say!("それぞれのクラスター ID とリビジョン", "the cluster id and revision of each")),
            ];
    }
    if let Some(answer) = stranger(evidence, etcd) {
        return vec![answer];
    }
    let voters: Vec<&Endpoint> = etcd.endpoints.iter().filter(|endpoint| !endpoint.learner).collect();
    let members = etcd.members.iter().filter(|member| !member.learner).count();
    let all = members.max(voters.len()).max(etcd.requested_endpoints);
    let up = voters.iter().filter(|endpoint| endpoint.up).count();
    let needed = quorum(all);
    let leads = voters.iter().any(|endpoint| endpoint.is_leader || endpoint.healthy);
    // Without the whole list there may be others that answer.
    let whole = members > 0 || etcd.requested_endpoints > 0 || voters.len() > 2;
    let leaderless = voters.iter().find(|endpoint| endpoint.leaderless);
    let down: Vec<&str> =
        voters.iter().filter(|endpoint| !endpoint.up).map(|endpoint| endpoint.address.as_str()).collect();
    let silent = down.join(", ");
    let at: Vec<tsunagu_kubectl::Lines> = voters
        .iter()
        .filter(|endpoint| !endpoint.up)
        .map(|endpoint| (endpoint.line, endpoint.line))
        .collect();
    if voters.len() > 1 || (voters.len() == 1 && up == 1) {
        let lost =
            !leads && (leaderless.is_some() || (whole && up < needed && voters.len() - up > all - needed));
        if let Some(endpoint) = leaderless.filter(|_| lost && !whole) {
            let address = &endpoint.address;
            let sentence = say!(
                "etcd は書き込めません。{address} は応答しますが、リーダーがいません。",
                "etcd accepts no writes: {address} answers, but nobody leads."
            );
            return vec![
                Answer::new(of(), Ends::Never, Cause::QuorumLost, sentence)
                    .because(
                        say!("過半数のメンバーがそろっていません。", "No majority of the members is there."),
                        &[],
                        &[(endpoint.line, endpoint.line)],
                    )
                    .advice(
                        say!("止まっているメンバーを起動する。", "Start the members that are down."),
                        &[],
                        None,
                    )
                    .ask(
                        "etcdctl member list".into(),
                        say!(
                            "メンバーがいくつあり、どれが応答しないか",
                            "how many members there are, and which do not answer"
                        ),
                    ),
            ];
        }
        if lost {
            let sentence = say!(
                "etcd は書き込めません。{all} メンバーのうち {needed} が必要ですが、応答するのは {up} です。",
                "etcd accepts no writes: of {all} members {needed} are needed, but only {up} can be reached."
            );
            let line = leaderless.map_or((0, 0), |endpoint| (endpoint.line, endpoint.line));
            let answer = Answer::new(of(), Ends::Never, Cause::QuorumLost, sentence);
            let answer = if down.is_empty() {
                answer.because(say!("リーダーがいません。", "Nobody leads."), &[], &[line])
            } else {
                answer.because(say!("応答しないのは {silent} です。", "{silent} do not answer."), &[], &at)
            };
            return vec![
                    answer
                        .advice(say!("止まっているメンバーを起動する。データがあれば、それだけで戻ります。", "Start the members that are down. If their data is there, that is all it needs."), &[], None)
                        .advice(
                            say!("ディスクを失ったなら、スナップショットから新しいクラスターを作る。", "If their disks are lost, make a new cluster from a snapshot."),
                            &[],
                            Some(say!("スナップショットより後の書き込みは失われます。元のメンバーが戻りうる間はしてはいけません。", "All that was written after the snapshot is lost. Never do it while an old member may come back.")),
                        ),
                ];
        }
        if up <= needed && leads && all > 1 {
            let sentence = say!(
                "etcd は動いていますが、予備がありません。{all} メンバーのうち {up} が応答し、{needed} が必要です。",
                "etcd works, but without reserve: {up} of {all} members answer, and {needed} are needed."
            );
            let answer = Answer::new(of(), Ends::Healthy, Cause::QuorumAtRisk, sentence)
                .outlook(say!("あと 1 つ失うと、書き込みが止まります。", "The next loss stops all writes."));
            let answer = if down.is_empty() {
                answer
            } else {
                answer.because(say!("応答しないのは {silent} です。", "{silent} do not answer."), &[], &at)
            };
            return vec![answer.advice(
                    say!("止まっているメンバーを今のうちに起動する。ディスクを失ったものは、先に member remove、それから member add。", "Start the members that are down now. Replace one whose disk is lost: member remove first, then member add."),
                    &["etcdctl member list".into()],
                    None,
                )];
        }
        if up >= needed && (leads || whole) {
            let sentence = say!(
                "etcd は動いています。{all} メンバーのうち {up} が応答しています。",
                "etcd works: {up} of {all} members answer."
            );
            let answer = Answer::new(of(), Ends::Healthy, Cause::Healthy, sentence);
            return vec![if down.is_empty() {
                answer
            } else {
                answer.because(say!("応答しないのは {silent} です。", "{silent} does not answer."), &[], &at)
            }];
        }
    }
    if let Some(at) = found(Symptom::ReconfigurationRejected) {
        let sentence = say!(
            "etcd はメンバーの変更を断りました。起動したことのあるメンバーが、足りなくなるからです。",
            "etcd refused to change its members: too few would be left that have ever started."
        );
        return vec![
            Answer::new(of(), Ends::Unknown, Cause::QuorumAtRisk, sentence)
                .outlook(say!("何も変わっていません。", "Nothing was changed."))
                .because(
                    say!("残るメンバーでは、過半数になりません。", "Those that remain would be no majority."),
                    &[],
                    &[at],
                )
                .ask(
                    "etcdctl member list".into(),
                    say!(
                        "起動していないメンバー(unstarted)があるか。あれば、先に起動するか外します",
                        "whether a member was never started (unstarted): start or remove that one first"
                    ),
                ),
        ];
    }
    let started = etcd.members.iter().filter(|member| !member.learner && member.started).count();
    if members > 0 {
        let fresh = etcd.members.iter().find(|member| !member.learner && !member.started);
        if let Some(fresh) = fresh {
            let (name, line) = (&fresh.name, (fresh.line, fresh.line));
            let (ends, cause) = if started < quorum(members) {
                (Ends::Never, Cause::QuorumLost)
            } else {
                (Ends::Unknown, Cause::QuorumAtRisk)
            };
            let (way, commands) = match ends {
                Ends::Never => (
                    say!(
                        "{name} を起動する。過半数がないと、一覧からは外せません。",
                        "Start {name}. Without a majority it cannot be removed from the list."
                    ),
                    vec![],
                ),
                _ => (
                    say!("{name} を起動するか、一覧から外す。", "Start {name}, or remove it from the list."),
                    vec![format!("etcdctl member remove {name}")],
                ),
            };
            let needed = quorum(members);
            let sentence = say!(
                "etcd のメンバー {name} は一度も起動していません。{members} メンバーになったので、{needed} が必要です。",
                "The member {name} of etcd was never started. With {members} members, {needed} are needed."
            );
            return vec![
                Answer::new(of(), ends, cause, sentence)
                    .because(
                        say!(
                            "起動していないメンバーも数に入ります。",
                            "A member that never started counts as well."
                        ),
                        &[],
                        &[line],
                    )
                    .advice(way, &commands, None)
                    .ask(
                        "etcdctl endpoint health --cluster".into(),
                        say!("ほかのメンバーが応答しているか", "whether the others answer"),
                    ),
            ];
        }
    }
    if let Some(at) = found(Symptom::Unavailable) {
        let sentence = say!("etcd が時間内に答えません。", "etcd does not answer in time.");
        return vec![
            Answer::new(of(), Ends::Unknown, Cause::QuorumLost, sentence)
                .because(
                    say!(
                        "過半数が応答しないか、遅すぎます。",
                        "Either no majority answers, or it is too slow."
                    ),
                    &[],
                    &[at],
                )
                .ask(
                    "etcdctl endpoint health --cluster".into(),
                    say!("いくつのメンバーが応答しているか", "how many members answer"),
                ),
        ];
    }
    if members == 0 && !down.is_empty() {
        let sentence = say!("etcd の {silent} が応答しません。", "{silent} of etcd does not answer.");
        return vec![
            Answer::new(of(), Ends::Unknown, Cause::QuorumLost, sentence)
                .because(
                    say!("ほかのメンバーは、ここには出ていません。", "The other members are not in this."),
                    &[],
                    &at,
                )
                .ask(
                    "etcdctl endpoint health --cluster".into(),
                    say!("いくつのメンバーが応答しているか", "how many members answer"),
                ),
        ];
    }
    if members == 0 && voters.is_empty() {
        return Vec::new();
    }
    let sentence = say!(
        "etcd には {all} メンバーがあり、{needed} が必要です。",
        "etcd has {all} members, of which {needed} are needed."
    );
    vec![
        Answer::new(of(), Ends::Unknown, Cause::Unknown, sentence)
            .outlook(say!(
                "今応答しているかは、ここからは分かりません。",
                "Whether they answer now cannot be told from this."
            ))
            .ask(
                "etcdctl endpoint health --cluster".into(),
                say!("いくつのメンバーが応答しているか", "how many members answer"),
            ),
    ]
}

/// A member whose machine is gone: the others are named as nodes are.
fn stranger(evidence: &Evidence<'_>, etcd: &Etcd) -> Option<Answer> {
    let known = |name: &str| evidence.seen.nodes.get("", name).is_some();
    let (there, gone): (Vec<_>, Vec<_>) = etcd.members.iter().partition(|member| known(&member.name));
    let gone = gone.into_iter().find(|member| member.started && !there.is_empty())?;
    if !matches!(evidence.node_life(&gone.name), NodeLife::Gone) {
        return None;
    }
    let (name, count) = (&gone.name, etcd.members.len());
    let needed = quorum(count);
    let sentence = say!(
        "etcd の一覧には {name} がありますが、そのノードはもうありません。",
        "The list of etcd still has {name}, whose node is gone."
    );
    Some(
        Answer::new("etcd".into(), Ends::Never, Cause::MemberMismatch, sentence)
            .because(
                say!(
                    "いないメンバーも数に入るので、{count} のうち {needed} が必要です。",
                    "A member that is gone still counts: {needed} of {count} are needed."
                ),
                &[],
                &[(gone.line, gone.line)],
            )
            .advice(
                say!(
                    "{name} を一覧から外す(ID は member list の最初の列)。",
                    "Remove {name} from the list; its id is the first column of member list."
                ),
                &["etcdctl member list".into()],
                None,
            ),
    )
}
