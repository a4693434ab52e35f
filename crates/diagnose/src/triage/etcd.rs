//! Diagnoses etcd members that are unreachable or have inconsistent membership. The quorum
//! arithmetic comes from the model.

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
                "etcd のメンバー間でクラスター ID が一致しません{who}。",
                "The etcd members have a cluster ID mismatch{who}."
            ),
            say!(
                "既存のクラスターに参加せず、新しいクラスターとして起動したメンバーがあります。",
                "One member was bootstrapped as a new cluster instead of joining the existing one."
            ),
        ),
        (
            Symptom::MemberRemoved,
            say!(
                "クラスターから削除された etcd メンバーが、まだ実行されています{who}。",
                "An etcd member that was removed from the cluster is still running{who}."
            ),
            say!(
                "削除されたメンバーは、そのままでは再参加できません。",
                "A removed member cannot rejoin with its old data."
            ),
        ),
        (
            Symptom::RaftLogLost,
            say!(
                "etcd のメンバーが、書き込み済みとして応答したデータを失っています{who}。",
                "An etcd member has lost data that it had acknowledged{who}."
            ),
            say!(
                "データディレクトリを失ったメンバーは、同じメンバー ID では再参加できません。",
                "A member that lost its data directory cannot rejoin with its old member ID."
            ),
        ),
        (
            Symptom::MemberListMismatch,
            say!(
                "etcd のメンバーが、実際のクラスターと異なるメンバーリストで起動されました{who}。",
                "An etcd member was started with a member list that does not match the cluster{who}."
            ),
            say!(
                "--initial-cluster が現在のメンバーリストと一致しません。",
                "Its --initial-cluster does not match the current member list."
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
                            "どちらが正しいデータを持っているかを確認する。もう一方のデータディレクトリを空にし、member remove と member add を実行して、--initial-cluster-state existing で起動する。",
                            "Determine which side has the correct data. On the other, empty the data directory, run member remove and member add, and start it with --initial-cluster-state existing."
                        ),
                        &["etcdctl member list".into(), "etcdctl endpoint status --cluster -w table".into()],
                        Some(say!("空にする側を間違えると、データが失われます。先にスナップショットを取得してください。", "Emptying the wrong side loses the data. Take a snapshot first.")),
                    )
                    .ask("etcdctl endpoint status --cluster -w json".into(), say!("各メンバーのクラスター ID とリビジョン", "the cluster ID and revision of each member")),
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
    // Without the full member list, other members may be reachable.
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
                "etcd は書き込みを受け付けられません。{address} は応答していますが、リーダーがいません。",
                "etcd cannot accept writes: {address} responds, but there is no leader."
            );
            return vec![
                Answer::new(of(), Ends::Never, Cause::QuorumLost, sentence)
                    .because(
                        say!("過半数のメンバーがそろわず、クォーラムを失っています。", "Quorum is lost: a majority of the members is not available."),
                        &[],
                        &[(endpoint.line, endpoint.line)],
                    )
                    .advice(
                        say!("停止しているメンバーを起動する。", "Start the members that are down."),
                        &[],
                        None,
                    )
                    .ask(
                        "etcdctl member list".into(),
                        say!(
                            "メンバーの数と、到達できないメンバー",
                            "how many members there are, and which are unreachable"
                        ),
                    ),
            ];
        }
        if lost {
            let sentence = say!(
                "etcd はクォーラムを失い、書き込みを受け付けられません。{all} メンバーのうち {needed} が必要ですが、到達できるのは {up} だけです。",
                "etcd has lost quorum and cannot accept writes: it needs {needed} of {all} members, but only {up} can be reached."
            );
            let line = leaderless.map_or((0, 0), |endpoint| (endpoint.line, endpoint.line));
            let answer = Answer::new(of(), Ends::Never, Cause::QuorumLost, sentence);
            let answer = if down.is_empty() {
                answer.because(say!("リーダーがいません。", "There is no leader."), &[], &[line])
            } else {
                answer.because(say!("到達できないメンバー: {silent}", "Unreachable members: {silent}."), &[], &at)
            };
            return vec![
                    answer
                        .advice(say!("停止しているメンバーを起動する。データが残っていれば、それだけで復旧します。", "Start the members that are down. If their data is intact, nothing else is needed."), &[], None)
                        .advice(
                            say!("データが失われている場合は、スナップショットから新しいクラスターを復元する。", "If their data is lost, restore a new cluster from a snapshot."),
                            &[],
                            Some(say!("スナップショット以降の書き込みは失われます。元のメンバーが復帰する可能性がある間は、実行しないでください。", "All writes after the snapshot are lost. Never do this while an old member might come back.")),
                        ),
                ];
        }
        if up <= needed && leads && all > 1 {
            let sentence = say!(
                "etcd は稼働していますが、これ以上の障害には耐えられません。{all} メンバーのうち {up} が応答しており、クォーラムは {needed} です。",
                "etcd is available but has no failure tolerance left: {up} of {all} members are reachable, and quorum is {needed}."
            );
            let answer = Answer::new(of(), Ends::Healthy, Cause::QuorumAtRisk, sentence)
                .outlook(say!("あと 1 メンバーが停止すると、書き込みができなくなります。", "Losing one more member stops all writes."));
            let answer = if down.is_empty() {
                answer
            } else {
                answer.because(say!("到達できないメンバー: {silent}", "Unreachable members: {silent}."), &[], &at)
            };
            return vec![answer.advice(
                    say!("停止しているメンバーをすぐに起動する。データを失ったメンバーは、member remove、member add の順で置き換える。", "Start the members that are down now. To replace a member whose data is lost, run member remove first, then member add."),
                    &["etcdctl member list".into()],
                    None,
                )];
        }
        if up >= needed && (leads || whole) {
            let sentence = say!(
                "etcd は稼働しています。{all} メンバーのうち {up} が応答しています。",
                "etcd has quorum: {up} of {all} members are reachable."
            );
            let answer = Answer::new(of(), Ends::Healthy, Cause::Healthy, sentence);
            return vec![if down.is_empty() {
                answer
            } else {
                answer.because(say!("到達できないメンバー: {silent}", "Unreachable members: {silent}."), &[], &at)
            }];
        }
    }
    if let Some(at) = found(Symptom::ReconfigurationRejected) {
        let sentence = say!(
            "起動済みのメンバーが不足するため、etcd はメンバーの変更を拒否しました。",
            "etcd rejected the membership change because there would not be enough started members."
        );
        return vec![
            Answer::new(of(), Ends::Unknown, Cause::QuorumAtRisk, sentence)
                .outlook(say!("何も変更されていません。", "Nothing was changed."))
                .because(
                    say!("変更後のメンバーでは、クォーラムを満たせません。", "The remaining members would not form a quorum."),
                    &[],
                    &[at],
                )
                .ask(
                    "etcdctl member list".into(),
                    say!(
                        "unstarted のメンバーがあるか。あれば、先に起動するか削除します",
                        "whether a member is unstarted; if so, start or remove it first"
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
                        "{name} を起動する。クォーラムがない間は、メンバーを削除できません。",
                        "Start member {name}. It cannot be removed without quorum."
                    ),
                    vec![],
                ),
                _ => (
                    say!("{name} を起動するか、クラスターから削除する。", "Start member {name}, or remove it from the cluster."),
                    vec![format!("etcdctl member remove {name}")],
                ),
            };
            let needed = quorum(members);
            let sentence = say!(
                "etcd のメンバー {name} は一度も起動していません。メンバー数が {members} になったため、クォーラムは {needed} です。",
                "etcd member {name} was added but never started. With {members} members, quorum is {needed}."
            );
            return vec![
                Answer::new(of(), ends, cause, sentence)
                    .because(
                        say!(
                            "起動していないメンバーも、クォーラムの計算に含まれます。",
                            "An unstarted member still counts toward the quorum size."
                        ),
                        &[],
                        &[line],
                    )
                    .advice(way, &commands, None)
                    .ask(
                        "etcdctl endpoint health --cluster".into(),
                        say!("ほかのメンバーが応答しているか", "whether the other members are reachable"),
                    ),
            ];
        }
    }
    if let Some(at) = found(Symptom::Unavailable) {
        let sentence = say!("etcd へのリクエストがタイムアウトしています。", "Requests to etcd are timing out.");
        return vec![
            Answer::new(of(), Ends::Unknown, Cause::QuorumLost, sentence)
                .because(
                    say!(
                        "クォーラムを失っているか、応答が遅すぎます。",
                        "Either quorum is lost, or the members are too slow."
                    ),
                    &[],
                    &[at],
                )
                .ask(
                    "etcdctl endpoint health --cluster".into(),
                    say!("いくつのメンバーが応答しているか", "how many members are reachable"),
                ),
        ];
    }
    if members == 0 && !down.is_empty() {
        let sentence = say!("etcd のエンドポイント {silent} に到達できません。", "etcd is unreachable at {silent}.");
        return vec![
            Answer::new(of(), Ends::Unknown, Cause::QuorumLost, sentence)
                .because(
                    say!("ほかのメンバーは入力に含まれていません。", "The input does not show the other members."),
                    &[],
                    &at,
                )
                .ask(
                    "etcdctl endpoint health --cluster".into(),
                    say!("いくつのメンバーが応答しているか", "how many members are reachable"),
                ),
        ];
    }
    if members == 0 && voters.is_empty() {
        return Vec::new();
    }
    let sentence = say!(
        "etcd のメンバー数は {all} で、クォーラムは {needed} です。",
        "etcd has {all} members, and quorum is {needed}."
    );
    vec![
        Answer::new(of(), Ends::Unknown, Cause::Unknown, sentence)
            .outlook(say!(
                "現在応答しているかどうかは、入力からは分かりません。",
                "The input does not show whether they are reachable."
            ))
            .ask(
                "etcdctl endpoint health --cluster".into(),
                say!("いくつのメンバーが応答しているか", "how many members are reachable"),
            ),
    ]
}

/// Diagnoses a member whose node no longer exists, given that the other members are named after
/// nodes.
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
        "etcd のメンバーリストに {name} が残っていますが、そのノードはすでに存在しません。",
        "The etcd member list still has {name}, whose node no longer exists."
    );
    Some(
        Answer::new("etcd".into(), Ends::Never, Cause::MemberMismatch, sentence)
            .because(
                say!(
                    "残っているメンバーも計算に含まれるため、クォーラムは {count} のうち {needed} です。",
                    "A stale member still counts, so quorum is {needed} of {count}."
                ),
                &[],
                &[(gone.line, gone.line)],
            )
            .advice(
                say!(
                    "member remove で {name} を削除する(ID は member list の最初の列)。",
                    "Remove {name} with member remove. Its ID is the first column of member list."
                ),
                &["etcdctl member list".into()],
                None,
            ),
    )
}
