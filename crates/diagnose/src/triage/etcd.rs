//! Diagnoses etcd members that are unreachable or have inconsistent membership. The quorum
//! arithmetic comes from the model.

use crate::diagnostic::{Cause, Diagnostic};
use crate::evidence::{Evidence, NodeHealth};
use crate::simulation::Resolution;
use crate::text::localized;
use tsunagu_kubectl::etcdctl::{Endpoint, Etcd, Symptom};
use tsunagu_model::quorum::quorum;

pub(super) fn diagnostics(evidence: &Evidence<'_>) -> Vec<Diagnostic> {
    let etcd = &evidence.observed.etcd;
    if etcd.is_empty() {
        return Vec::new();
    }
    let object = || "etcd".to_owned();
    let found = |symptom: Symptom| {
        etcd.symptoms
            .iter()
            .find(|(known, _)| *known == symptom)
            .map(|(_, line)| (*line, *line))
    };
    let names = if etcd.mentioned_members.is_empty() {
        String::new()
    } else {
        format!(" ({})", etcd.mentioned_members.join(", "))
    };
    let mismatch = [
        (
            Symptom::ClusterIdMismatch,
            localized!(
                "etcd のメンバー間でクラスター ID が一致しません{names}。",
                "The etcd members have a cluster ID mismatch{names}."
            ),
            localized!(
                "既存のクラスターに参加せず、新しいクラスターとして起動したメンバーがあります。",
                "One member was bootstrapped as a new cluster instead of joining the existing one."
            ),
        ),
        (
            Symptom::MemberRemoved,
            localized!(
                "クラスターから削除された etcd メンバーが、まだ実行されています{names}。",
                "An etcd member that was removed from the cluster is still running{names}."
            ),
            localized!(
                "削除されたメンバーは、そのままでは再参加できません。",
                "A removed member cannot rejoin with its old data."
            ),
        ),
        (
            Symptom::RaftLogLost,
            localized!(
                "etcd のメンバーが、書き込み済みとして応答したデータを失っています{names}。",
                "An etcd member has lost data that it had acknowledged{names}."
            ),
            localized!(
                "データディレクトリを失ったメンバーは、同じメンバー ID では再参加できません。",
                "A member that lost its data directory cannot rejoin with its old member ID."
            ),
        ),
        (
            Symptom::MemberListMismatch,
            localized!(
                "etcd のメンバーが、実際のクラスターと異なるメンバーリストで起動されました{names}。",
                "An etcd member was started with a member list that does not match the cluster{names}."
            ),
            localized!(
                "--initial-cluster が現在のメンバーリストと一致しません。",
                "Its --initial-cluster does not match the current member list."
            ),
        ),
    ];
    for (symptom, sentence, reason) in mismatch {
        let Some(source_lines) = found(symptom) else {
            continue;
        };
        return vec![
            Diagnostic::new(object(), Resolution::Never, Cause::MemberMismatch, sentence)
                .because(reason, &[], &[source_lines])
                .advice(
                    localized!(
                        "どちらが正しいデータを持っているかを確認する。もう一方のメンバーのデータディレクトリを空にし、正しい側のクラスターに対して member remove と member add を実行してから、そのメンバーを --initial-cluster-state existing で起動する。",
                        "Determine whether the mismatched member or the rest of the cluster has the correct data. On the member with the incorrect data, empty the data directory. Run \"etcdctl member remove\" and \"etcdctl member add\" against the correct cluster, then start that member with --initial-cluster-state existing."
                    ),
                    &[
                        "etcdctl member list".into(),
                        "etcdctl endpoint status --cluster -w table".into(),
                    ],
                    Some(localized!(
                        "空にする側を間違えると、データが失われます。先にスナップショットを取得してください。",
                        "If you empty the data directory of the wrong member, its data is lost. Take a snapshot first."
                    )),
                )
                .next_steps(
                    "etcdctl endpoint status --cluster -w json".into(),
                    localized!(
                        "各メンバーのクラスター ID とリビジョン",
                        "the cluster ID and revision of each member"
                    ),
                ),
        ];
    }
    if let Some(diagnostic) = stale_member(evidence, etcd) {
        return vec![diagnostic];
    }
    let voters: Vec<&Endpoint> = etcd
        .endpoints
        .iter()
        .filter(|endpoint| !endpoint.learner)
        .collect();
    let members = etcd.members.iter().filter(|member| !member.learner).count();
    let total = members.max(voters.len()).max(etcd.requested_endpoints);
    let up = voters.iter().filter(|endpoint| endpoint.up).count();
    let needed = quorum(total);
    let has_leader = voters
        .iter()
        .any(|endpoint| endpoint.is_leader || endpoint.healthy);
    // Without the full member list, other members may be reachable.
    let list_complete = members > 0 || etcd.requested_endpoints > 0 || voters.len() > 2;
    let leaderless = voters.iter().find(|endpoint| endpoint.leaderless);
    let down: Vec<&str> = voters
        .iter()
        .filter(|endpoint| !endpoint.up)
        .map(|endpoint| endpoint.address.as_str())
        .collect();
    let unreachable = down.join(", ");
    let source_lines: Vec<tsunagu_kubectl::Lines> = voters
        .iter()
        .filter(|endpoint| !endpoint.up)
        .map(|endpoint| (endpoint.line, endpoint.line))
        .collect();
    if voters.len() > 1 || (voters.len() == 1 && up == 1) {
        let lost = !has_leader
            && (leaderless.is_some()
                || (list_complete && up < needed && voters.len() - up > total - needed));
        if let Some(endpoint) = leaderless.filter(|_| lost && !list_complete) {
            let address = &endpoint.address;
            let sentence = localized!(
                "etcd は書き込みを受け付けられません。{address} は応答していますが、リーダーがいません。",
                "etcd cannot accept writes: {address} responds, but there is no leader."
            );
            return vec![
                Diagnostic::new(object(), Resolution::Never, Cause::QuorumLost, sentence)
                    .because(
                        localized!(
                            "過半数のメンバーがそろわず、クォーラムを失っています。",
                            "Quorum is lost: a majority of the members is not available."
                        ),
                        &[],
                        &[(endpoint.line, endpoint.line)],
                    )
                    .advice(
                        localized!(
                            "停止しているメンバーを起動する。",
                            "Start the members that are down."
                        ),
                        &[],
                        None,
                    )
                    .next_steps(
                        "etcdctl member list".into(),
                        localized!(
                            "メンバーの数と、到達できないメンバー",
                            "how many members there are, and which are unreachable"
                        ),
                    ),
            ];
        }
        if lost {
            let sentence = localized!(
                "etcd はクォーラムを失い、書き込みを受け付けられません。{total} メンバーのうち {needed} が必要ですが、到達できるのは {up} だけです。",
                "etcd has lost quorum and cannot accept writes: it needs {needed} of {total} members, but only {up} can be reached."
            );
            let line = leaderless.map_or((0, 0), |endpoint| (endpoint.line, endpoint.line));
            let diagnostic =
                Diagnostic::new(object(), Resolution::Never, Cause::QuorumLost, sentence);
            let diagnostic = if down.is_empty() {
                diagnostic.because(
                    localized!("リーダーがいません。", "There is no leader."),
                    &[],
                    &[line],
                )
            } else {
                diagnostic.because(
                    localized!(
                        "到達できないメンバー: {unreachable}",
                        "Unreachable members: {unreachable}."
                    ),
                    &[],
                    &source_lines,
                )
            };
            return vec![
                diagnostic
                    .advice(
                        localized!(
                            "停止しているメンバーを起動する。データが残っていれば、それだけで復旧します。",
                            "Start the members that are down. If their data is intact, nothing else is needed."
                        ),
                        &[],
                        None,
                    )
                    .advice(
                        localized!(
                            "データが失われている場合は、スナップショットから新しいクラスターを復元する。",
                            "If their data is lost, restore a new cluster from a snapshot."
                        ),
                        &[],
                        Some(localized!(
                            "スナップショット以降の書き込みは失われます。元のメンバーが復帰する可能性がある間は、実行しないでください。",
                            "All writes made after the snapshot was taken are lost. Never do this while an old member might come back."
                        )),
                    ),
            ];
        }
        if up <= needed && has_leader && total > 1 {
            let sentence = localized!(
                "etcd は稼働していますが、これ以上の障害には耐えられません。{total} メンバーのうち {up} が応答しており、クォーラムは {needed} です。",
                "etcd is available but cannot tolerate another failure: {up} of {total} members are reachable, and quorum is {needed}."
            );
            let diagnostic =
                Diagnostic::new(object(), Resolution::Healthy, Cause::QuorumAtRisk, sentence)
                    .outlook(localized!(
                        "あと 1 メンバーが停止すると、書き込みができなくなります。",
                        "If one more member fails, etcd stops accepting writes."
                    ));
            let diagnostic = if down.is_empty() {
                diagnostic
            } else {
                diagnostic.because(
                    localized!(
                        "到達できないメンバー: {unreachable}",
                        "Unreachable members: {unreachable}."
                    ),
                    &[],
                    &source_lines,
                )
            };
            return vec![diagnostic.advice(
                localized!(
                    "停止しているメンバーをすぐに起動する。データを失ったメンバーは、member remove、member add の順で置き換える。",
                    "Start the members that are down as soon as possible. To replace a member whose data is lost, run \"etcdctl member remove\" before \"etcdctl member add\"."
                ),
                &["etcdctl member list".into()],
                None,
            )];
        }
        if up >= needed && (has_leader || list_complete) {
            let sentence = localized!(
                "etcd は稼働しています。{total} メンバーのうち {up} が応答しています。",
                "etcd has quorum: {up} of {total} members are reachable."
            );
            let diagnostic =
                Diagnostic::new(object(), Resolution::Healthy, Cause::Healthy, sentence);
            return vec![if down.is_empty() {
                diagnostic
            } else {
                diagnostic.because(
                    localized!(
                        "到達できないメンバー: {unreachable}",
                        "Unreachable members: {unreachable}."
                    ),
                    &[],
                    &source_lines,
                )
            }];
        }
    }
    if let Some(source_lines) = found(Symptom::ReconfigurationRejected) {
        let sentence = localized!(
            "起動済みのメンバーが不足するため、etcd はメンバーの変更を拒否しました。",
            "etcd rejected the membership change because there would not be enough started members."
        );
        return vec![
            Diagnostic::new(object(), Resolution::Unknown, Cause::QuorumAtRisk, sentence)
                .outlook(localized!(
                    "何も変更されていません。",
                    "Nothing was changed."
                ))
                .because(
                    localized!(
                        "変更後のメンバーでは、クォーラムを満たせません。",
                        "The remaining members would not form a quorum."
                    ),
                    &[],
                    &[source_lines],
                )
                .next_steps(
                    "etcdctl member list".into(),
                    localized!(
                        "先に起動または削除する必要のある unstarted のメンバーがあるか",
                        "whether there is an unstarted member that must be started or removed first"
                    ),
                ),
        ];
    }
    let started = etcd
        .members
        .iter()
        .filter(|member| !member.learner && member.started)
        .count();
    if members > 0 {
        let unstarted = etcd
            .members
            .iter()
            .find(|member| !member.learner && !member.started);
        if let Some(unstarted) = unstarted {
            let (name, line) = (&unstarted.name, (unstarted.line, unstarted.line));
            let (resolution, cause) = if started < quorum(members) {
                (Resolution::Never, Cause::QuorumLost)
            } else {
                (Resolution::Unknown, Cause::QuorumAtRisk)
            };
            let (fix, commands) = match resolution {
                Resolution::Never => (
                    localized!(
                        "{name} を起動する。クォーラムがない間は、メンバーを削除できません。",
                        "Start member {name}. It cannot be removed without quorum."
                    ),
                    vec![],
                ),
                _ => (
                    localized!(
                        "{name} を起動するか、クラスターから削除する。",
                        "Start member {name}, or remove it from the cluster."
                    ),
                    vec![format!("etcdctl member remove {name}")],
                ),
            };
            let needed = quorum(members);
            let sentence = localized!(
                "etcd のメンバー {name} は一度も起動していません。メンバー数が {members} になったため、クォーラムは {needed} です。",
                "etcd member {name} was added but never started. With {members} members, quorum is {needed}."
            );
            return vec![
                Diagnostic::new(object(), resolution, cause, sentence)
                    .because(
                        localized!(
                            "起動していないメンバーも、クォーラムの計算に含まれます。",
                            "An unstarted member still counts toward the quorum size."
                        ),
                        &[],
                        &[line],
                    )
                    .advice(fix, &commands, None)
                    .next_steps(
                        "etcdctl endpoint health --cluster".into(),
                        localized!(
                            "ほかのメンバーが応答しているか",
                            "whether the other members are reachable"
                        ),
                    ),
            ];
        }
    }
    if let Some(source_lines) = found(Symptom::Unavailable) {
        let sentence = localized!(
            "etcd へのリクエストがタイムアウトしています。",
            "Requests to etcd are timing out."
        );
        return vec![
            Diagnostic::new(object(), Resolution::Unknown, Cause::QuorumLost, sentence)
                .because(
                    localized!(
                        "クォーラムを失っているか、応答が遅すぎます。",
                        "Either quorum is lost, or the members are too slow."
                    ),
                    &[],
                    &[source_lines],
                )
                .next_steps(
                    "etcdctl endpoint health --cluster".into(),
                    localized!(
                        "いくつのメンバーが応答しているか",
                        "how many members are reachable"
                    ),
                ),
        ];
    }
    if members == 0 && !down.is_empty() {
        let sentence = localized!(
            "etcd のエンドポイント {unreachable} に到達できません。",
            "etcd is unreachable at {unreachable}."
        );
        return vec![
            Diagnostic::new(object(), Resolution::Unknown, Cause::QuorumLost, sentence)
                .because(
                    localized!(
                        "ほかのメンバーは入力に含まれていません。",
                        "The input does not show the other members."
                    ),
                    &[],
                    &source_lines,
                )
                .next_steps(
                    "etcdctl endpoint health --cluster".into(),
                    localized!(
                        "いくつのメンバーが応答しているか",
                        "how many members are reachable"
                    ),
                ),
        ];
    }
    if members == 0 && voters.is_empty() {
        return Vec::new();
    }
    let sentence = localized!(
        "etcd のメンバー数は {total} で、クォーラムは {needed} です。",
        "The etcd cluster size is {total}, and quorum is {needed}."
    );
    vec![
        Diagnostic::new(object(), Resolution::Unknown, Cause::Unknown, sentence)
            .outlook(localized!(
                "現在応答しているかどうかは、入力からは分かりません。",
                "The input does not show whether the members are reachable."
            ))
            .next_steps(
                "etcdctl endpoint health --cluster".into(),
                localized!(
                    "いくつのメンバーが応答しているか",
                    "how many members are reachable"
                ),
            ),
    ]
}

/// Diagnoses a member whose node no longer exists, given that the other members are named after
/// nodes.
fn stale_member(evidence: &Evidence<'_>, etcd: &Etcd) -> Option<Diagnostic> {
    let known = |name: &str| evidence.observed.nodes.get("", name).is_some();
    let (present, gone): (Vec<_>, Vec<_>) =
        etcd.members.iter().partition(|member| known(&member.name));
    let gone = gone
        .into_iter()
        .find(|member| member.started && !present.is_empty())?;
    if !matches!(evidence.node_health(&gone.name), NodeHealth::Deleted) {
        return None;
    }
    let (name, count) = (&gone.name, etcd.members.len());
    let needed = quorum(count);
    let sentence = localized!(
        "etcd のメンバーリストに {name} が残っていますが、そのノードはすでに存在しません。",
        "The etcd member list still includes {name}, whose node no longer exists."
    );
    Some(
        Diagnostic::new(
            "etcd".into(),
            Resolution::Never,
            Cause::MemberMismatch,
            sentence,
        )
        .because(
            localized!(
                "ノードがなくなったメンバーも計算に含まれるため、クォーラムは {count} のうち {needed} です。",
                "A stale member still counts toward the cluster size, so quorum is {needed} of {count}."
            ),
            &[],
            &[(gone.line, gone.line)],
        )
        .advice(
            localized!(
                "member remove で {name} を削除する(ID は member list の最初の列)。",
                "Remove {name} with \"etcdctl member remove\". Its ID is in the first column of the member list."
            ),
            &["etcdctl member list".into()],
            None,
        ),
    )
}
