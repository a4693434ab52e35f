//! Diagnoses etcd members that are unreachable or have inconsistent membership. The quorum
//! arithmetic comes from the model.

use crate::diagnostic::action::Advice;
use crate::diagnostic::plan::PlannedStep;
use crate::diagnostic::{Cause, Diagnostic, ManualStep};
use crate::evidence::{Evidence, NodeHealth};
use crate::simulation::Resolution;
use crate::text::localized;
use tsunagu_convert::text::format_english_list;
use tsunagu_i18n::Text;
use tsunagu_model::quorum::quorum;
use tsunagu_parser::Lines;
use tsunagu_parser::etcdctl::{Elections, Endpoint, Etcd, Symptom};

/// The object that every diagnostic in this module is about.
const OBJECT: &str = "etcd";

/// How long elections must fail before they count as an outage. One takes a few seconds, and a
/// member that restarts is back within minutes.
const STALLED_ELECTION_SECS: u64 = 300;

/// Diagnoses the etcd output in the input, if there is any. The first check that applies wins.
pub(super) fn diagnose(evidence: &Evidence<'_>) -> Option<Diagnostic> {
    let etcd = &evidence.observed.etcd;
    if etcd.is_empty() {
        return None;
    }
    let voters = Voters::new(etcd);
    diagnose_member_mismatch(etcd)
        .or_else(|| diagnose_stale_member(evidence, etcd))
        .or_else(|| Some(cite_learner(etcd, diagnose_quorum(etcd, &voters)?)))
        .or_else(|| diagnose_rejected_reconfiguration(etcd))
        .or_else(|| diagnose_unstarted_member(etcd, voters.listed))
        .or_else(|| etcd.open_elections.as_ref().map(diagnose_elections))
        .or_else(|| diagnose_timeout(etcd))
        .or_else(|| diagnose_unknown_health(&voters))
}

/// What the input shows about the voting members.
struct Voters<'a> {
    /// The endpoints whose status or health was reported.
    endpoints: Vec<&'a Endpoint>,
    /// The number of voting members in the member list, or 0 if there is no list.
    listed: usize,
    /// The best estimate of the number of voting members.
    total: usize,
    /// The number of endpoints that responded.
    up: usize,
    /// The number of endpoints that responded and did not report that they have no leader.
    healthy: usize,
}

impl<'a> Voters<'a> {
    fn new(etcd: &'a Etcd) -> Voters<'a> {
        let endpoints: Vec<&Endpoint> = etcd
            .endpoints
            .iter()
            .filter(|endpoint| !endpoint.learner)
            .collect();
        let listed = etcd.members.iter().filter(|member| !member.learner).count();
        Voters {
            listed,
            total: listed.max(endpoints.len()).max(etcd.requested_endpoints),
            up: endpoints.iter().filter(|endpoint| endpoint.up).count(),
            healthy: endpoints
                .iter()
                .filter(|endpoint| endpoint.up && !endpoint.leaderless)
                .count(),
            endpoints,
        }
    }

    /// Returns the addresses of the endpoints that are down, and their input lines. Returns `None`
    /// if all are up.
    fn unreachable(&self) -> Option<(Vec<&str>, Vec<Lines>)> {
        self.select(|endpoint| !endpoint.up)
    }

    /// Returns the addresses of the matching endpoints, and their input lines. Returns `None` if
    /// none matches.
    fn select(&self, matches: impl Fn(&Endpoint) -> bool) -> Option<(Vec<&str>, Vec<Lines>)> {
        let (addresses, lines): (Vec<&str>, Vec<Lines>) = self
            .endpoints
            .iter()
            .filter(|endpoint| matches(endpoint))
            .map(|endpoint| (endpoint.address.as_str(), (endpoint.line, endpoint.line)))
            .unzip();
        (!addresses.is_empty()).then_some((addresses, lines))
    }

    /// Adds the endpoints that are down, if any, as a reason of `diagnostic`.
    fn cite_unreachable(&self, diagnostic: Diagnostic) -> Diagnostic {
        let Some((unreachable, source_lines)) = self.unreachable() else {
            return diagnostic;
        };
        let Text { ja, en } = format_alternatives(&unreachable);
        let reason = localized!("{ja} に到達できません。", "etcdctl cannot reach {en}.");
        diagnostic.with_reason(reason).citing(&source_lines)
    }

    /// Adds the endpoints that have no leader, if any, as a reason of `diagnostic`, and the fix for
    /// them.
    fn explain_leaderless(&self, diagnostic: Diagnostic) -> Diagnostic {
        let Some((leaderless, source_lines)) = self.select(|endpoint| endpoint.leaderless) else {
            return diagnostic;
        };
        let leaderless = leaderless.join(", ");
        let reason = localized!(
            "応答しているが、リーダーがいないメンバー: {leaderless}",
            "Members that respond but have no leader: {leaderless}."
        );
        let fix = localized!(
            "メンバー同士がピアポート(デフォルトは 2380)で通信できるかを確認します。ネットワーク、ファイアウォール、ピア証明書を調べます。",
            "Check that the members can reach each other on the peer port (2380 by default). Look at the network, firewall rules and peer certificates."
        );
        diagnostic
            .with_reason(reason)
            .citing(&source_lines)
            .with_manual_fix(fix, None, None)
    }
}

/// Formats addresses for a negative sentence: `a, b or c`.
fn format_alternatives(addresses: &[&str]) -> Text {
    let en = match addresses {
        [] | [_] => addresses.concat(),
        [others @ .., last] => format!("{} or {last}", others.join(", ")),
    };
    let ja = addresses.join("、");
    Text { ja, en }
}

/// Returns the input line that shows a symptom.
fn find_symptom(etcd: &Etcd, symptom: Symptom) -> Option<Lines> {
    etcd.symptoms
        .iter()
        .find(|(found, _)| *found == symptom)
        .map(|(_, line)| (*line, *line))
}

/// Explains why the member count in `diagnostic` is lower than in the input, if there is a learner.
fn cite_learner(etcd: &Etcd, diagnostic: Diagnostic) -> Diagnostic {
    let listed = etcd.members.iter().find(|member| member.learner);
    let queried = etcd.endpoints.iter().find(|endpoint| endpoint.learner);
    let Some(line) = listed
        .map(|member| member.line)
        .or(queried.map(|endpoint| endpoint.line))
    else {
        return diagnostic;
    };
    let reason = localized!(
        "learner メンバーは投票しないため、数に含めていません。",
        "Learner members are not counted, because they do not vote."
    );
    diagnostic.with_reason(reason).citing(&[(line, line)])
}

/// Diagnoses a member that disagrees with the rest of the cluster about its identity or its data.
fn diagnose_member_mismatch(etcd: &Etcd) -> Option<Diagnostic> {
    let mismatches = [
        (
            Symptom::ClusterIdMismatch,
            localized!(
                "etcd のメンバー間でクラスター ID が一致しません。",
                "The etcd members have a cluster ID mismatch."
            ),
            localized!(
                "既存のクラスターに参加せず、別のクラスターとして初期化または復元されたメンバーがある可能性があります。",
                "A member was probably bootstrapped or restored as a separate cluster instead of joining the existing one."
            ),
        ),
        (
            Symptom::MemberRemoved,
            localized!(
                "クラスターから削除された etcd メンバーが、まだ実行されています。",
                "An etcd member that was removed from the cluster is still running."
            ),
            localized!(
                "削除されたメンバーは、そのままでは再参加できません。",
                "A removed member cannot rejoin with its old data."
            ),
        ),
        (
            Symptom::RaftLogLost,
            localized!(
                "データが失われているか古いため、etcd のメンバーがクラスターに再参加できません。",
                "An etcd member cannot rejoin the cluster because its data is missing or out of date."
            ),
            localized!(
                "データディレクトリを失ったメンバーは、同じメンバー ID では再参加できません。",
                "A member that lost its data directory cannot rejoin with its old member ID."
            ),
        ),
        (
            Symptom::MemberListMismatch,
            localized!(
                "etcd のメンバーが、実際のクラスターと異なるメンバーリストで起動されました。",
                "An etcd member was started with a member list that does not match the cluster."
            ),
            localized!(
                "--initial-cluster が現在のメンバーリストと一致しません。",
                "Its --initial-cluster does not match the current member list."
            ),
        ),
    ];

    let (source_lines, summary, reason) =
        mismatches
            .into_iter()
            .find_map(|(symptom, summary, reason)| {
                Some((find_symptom(etcd, symptom)?, summary, reason))
            })?;
    let (command, comparison) = if etcd.competing_clusters.is_empty() {
        // `--cluster` would list only the members that one of the clusters knows.
        let instruction = localized!(
            "各メンバーでクラスター ID とリビジョンを比べ、どのメンバーが正しいデータを持っているかを確認します。",
            "Compare the cluster ID and revision on each member, to determine which members have the correct data."
        );
        ("etcdctl endpoint status -w json", instruction)
    } else {
        let instruction = localized!(
            "どのクラスターが正しいデータを持っているかを判断し、そのメンバーを確認します。",
            "Determine which cluster has the correct data, and list its members."
        );
        ("etcdctl member list", instruction)
    };
    let replacement = localized!(
        "データが正しくないメンバーを停止し、そのデータディレクトリを退避します。正しい側のクラスターに対して member remove と member add を実行してから、そのメンバーを --initial-cluster-state=existing で起動します。",
        "Stop the member with the incorrect data, and move its data directory aside. Run \"etcdctl member remove\" and \"etcdctl member add\" against the correct cluster, and start that member with --initial-cluster-state=existing."
    );
    let warning = localized!(
        "この対処では、メンバー 1 つのデータを破棄します。メンバーを間違えると必要なデータが失われるため、先に各メンバーのスナップショットを取得してください。",
        "This fix discards the data of one member. If you choose the wrong member, you lose data that you need, so take a snapshot of each member first."
    );
    let mut diagnostic = report(Resolution::NeedsAction, Cause::MemberMismatch, summary)
        .with_reason(reason)
        .citing(&[source_lines])
        .with_manual_fix(replacement, None, Some(warning));
    let review = Advice {
        command: Some(command.into()),
        ..Advice::new(ManualStep::Review)
    };
    let review = PlannedStep::supporting(comparison, review);
    diagnostic.fixes[0].steps.insert(0, review);
    for (id, replicas) in &etcd.competing_clusters {
        let (mut ja, mut en, mut lines) = (Vec::new(), Vec::new(), Vec::new());
        for replica in replicas {
            let (address, revision) = (&replica.address, replica.revision);
            ja.push(format!("{address}(リビジョン {revision})"));
            en.push(format!("{address} (revision {revision})"));
            lines.push((replica.line, replica.line));
        }
        lines.dedup();
        let (ja, en) = (ja.join("、"), en.join(", "));
        let reason = localized!(
            "クラスター ID が {id} のメンバー: {ja}",
            "Members with cluster ID {id}: {en}."
        );
        diagnostic = diagnostic.with_reason(reason).citing(&lines);
    }
    if !etcd.competing_leaders.is_empty() {
        let leaders = etcd.competing_leaders.join(", ");
        let reason = localized!(
            "複数のメンバーが、自身がリーダーであると報告しています: {leaders}",
            "More than one member reports that it is the leader: {leaders}."
        );
        diagnostic = diagnostic.with_reason(reason);
    }
    if !etcd.mentioned_members.is_empty() {
        let members = etcd.mentioned_members.join(", ");
        let reason = localized!(
            "ログにあるメンバーの名前または ID: {members}",
            "Member names or IDs in the log: {members}."
        );
        diagnostic = diagnostic.with_reason(reason);
    }
    Some(diagnostic)
}

/// Diagnoses whether etcd has quorum. Returns `None` if the endpoints in the input are not enough
/// to determine that.
fn diagnose_quorum(etcd: &Etcd, voters: &Voters<'_>) -> Option<Diagnostic> {
    let Voters {
        total, up, healthy, ..
    } = *voters;
    let endpoints = &voters.endpoints;
    // A single unreachable endpoint says nothing about the other members.
    if endpoints.len() <= 1 && up == 0 {
        return None;
    }

    let needed = quorum(total);
    // A health check passes only if the cluster has a leader.
    let has_leader = endpoints
        .iter()
        .any(|endpoint| endpoint.is_leader || endpoint.healthy);
    let leaderless = endpoints
        .iter()
        .copied()
        .find(|endpoint| endpoint.leaderless);
    // Without the full member list, other members may be reachable. Three or more endpoints are
    // assumed to be the whole cluster.
    let list_complete = voters.listed > 0 || etcd.requested_endpoints > 0 || endpoints.len() > 2;
    let too_many_down = list_complete && up < needed && endpoints.len() - up > total - needed;

    // `etcdctl endpoint status` queries only one member unless it is given more.
    let unqueried = total - endpoints.len().max(etcd.requested_endpoints);

    // etcd can tolerate a failure only if more members are healthy than a quorum requires.
    let has_spare_member = healthy > needed;

    if !has_leader && (leaderless.is_some() || too_many_down) {
        Some(match leaderless {
            Some(endpoint) if !list_complete => report_no_leader(endpoint),
            _ if up >= needed => report_no_election(voters),
            _ => report_quorum_lost(voters, leaderless),
        })
    } else if leaderless.is_some() && healthy < needed {
        Some(report_unconfirmed_leader(voters))
    } else if has_leader && !has_spare_member && unqueried > 0 {
        Some(report_unqueried_members(voters, unqueried))
    } else if has_leader && healthy < needed {
        Some(report_unreachable_majority(voters))
    } else if has_leader && !has_spare_member && total > 1 {
        Some(report_quorum_at_risk(voters))
    } else if up >= needed && (has_leader || list_complete) {
        let summary = if healthy < up {
            localized!(
                "etcd は稼働しています。投票メンバー {total} 台のうち {healthy} 台が正常です。",
                "etcd has quorum: {healthy} of {total} voting members are healthy."
            )
        } else {
            localized!(
                "etcd は稼働しています。投票メンバー {total} 台のうち {up} 台が応答しています。",
                "etcd has quorum: {up} of {total} voting members are reachable."
            )
        };
        let diagnostic = report(Resolution::Healthy, Cause::Healthy, summary);
        Some(voters.cite_unreachable(voters.explain_leaderless(diagnostic)))
    } else {
        None
    }
}

fn report(resolution: Resolution, cause: Cause, summary: Text) -> Diagnostic {
    Diagnostic::new(OBJECT.into(), resolution, cause, summary)
}

/// Reports that etcd has a leader, but that the input lacks the status of too many members to tell
/// whether it can tolerate a failure.
fn report_unqueried_members(voters: &Voters<'_>, unqueried: usize) -> Diagnostic {
    let total = voters.total;
    let summary = localized!(
        "etcd にはリーダーがいますが、投票メンバー {total} 台のうち {unqueried} 台のステータスは入力に含まれていません。",
        "etcd has a leader, but the input does not show the status of {unqueried} of its {total} voting members."
    );
    let outlook = localized!(
        "メンバーの障害に耐えられるかどうかは不明です。",
        "It is not known whether etcd can tolerate the failure of a member."
    );
    let diagnostic = report(Resolution::Unknown, Cause::Unknown, summary);
    with_cluster_status_check(voters.cite_unreachable(diagnostic.with_outlook(outlook)))
}

/// Reports a member without a leader, when the size of its cluster is unknown.
fn report_no_leader(endpoint: &Endpoint) -> Diagnostic {
    let address = &endpoint.address;
    let summary = localized!(
        "etcd は書き込みを受け付けられません。{address} は応答していますが、リーダーがいません。",
        "etcd cannot accept writes: {address} responds, but there is no leader."
    );
    let diagnostic = report(Resolution::NeedsAction, Cause::QuorumLost, summary)
        .with_reason(localized!(
            "過半数のメンバーがそろわず、クォーラムを失っています。",
            "Quorum is lost: a majority of the members is not available."
        ))
        .citing(&[(endpoint.line, endpoint.line)])
        .with_manual_fix(
            localized!(
                "停止しているメンバーを起動します。",
                "Start the members that are down."
            ),
            None,
            None,
        );
    with_status_check(diagnostic)
}

/// Reports that enough members for a quorum respond, but have not elected a leader. They still
/// have their data, so restoring a snapshot is not offered.
fn report_no_election(voters: &Voters<'_>) -> Diagnostic {
    let Voters { total, up, .. } = *voters;
    let summary = localized!(
        "etcd は書き込みを受け付けられません。投票メンバー {total} 台のうち {up} 台が応答していますが、リーダーがいません。",
        "etcd cannot accept writes: {up} of {total} voting members respond, but they have no leader."
    );
    let diagnostic = report(Resolution::NeedsAction, Cause::QuorumLost, summary);
    let diagnostic = voters.explain_leaderless(diagnostic);
    if voters.unreachable().is_none() {
        return diagnostic;
    }
    let restart = localized!(
        "停止しているメンバーを起動します。",
        "Start the members that are down."
    );
    voters
        .cite_unreachable(diagnostic)
        .with_manual_fix(restart, None, None)
}

/// Reports that fewer than a quorum of the members have a leader. This is inconclusive: etcdctl
/// queries the members one at a time, so the leader may have just been elected, or may be about to
/// step down.
fn report_unconfirmed_leader(voters: &Voters<'_>) -> Diagnostic {
    let summary = localized!(
        "リーダーがいるかどうかが etcd のメンバー間で一致せず、クォーラムを失っている可能性があります。",
        "The etcd members disagree on whether there is a leader, so quorum may be lost."
    );
    let diagnostic = report(Resolution::Unknown, Cause::QuorumAtRisk, summary);
    with_status_check(voters.cite_unreachable(voters.explain_leaderless(diagnostic)))
}

/// Reports that a member has a leader, although too few members respond to form a quorum. This is
/// inconclusive: the leader may be about to step down, or only etcdctl may be unable to reach the
/// other members.
fn report_unreachable_majority(voters: &Voters<'_>) -> Diagnostic {
    let Voters { total, up, .. } = *voters;
    let needed = quorum(total);
    let summary = localized!(
        "etcd はクォーラムを失っている可能性があります。投票メンバー {total} 台のうち {needed} 台が必要ですが、到達できるのは {up} 台だけです。",
        "etcd may have lost quorum: it needs {needed} of {total} voting members, but only {up} can be reached."
    );
    let outlook = localized!(
        "まだリーダーがいると報告されているため、ほかのメンバーは動作していて、etcdctl から到達できないだけの可能性もあります。",
        "A member still reports a leader, so the others may be running but unreachable from etcdctl."
    );
    let diagnostic = report(Resolution::Unknown, Cause::QuorumAtRisk, summary);
    with_status_check(voters.cite_unreachable(diagnostic.with_outlook(outlook)))
}

fn report_quorum_lost(voters: &Voters<'_>, leaderless: Option<&Endpoint>) -> Diagnostic {
    let Voters { total, up, .. } = *voters;
    let needed = quorum(total);
    let summary = localized!(
        "etcd はクォーラムを失い、書き込みを受け付けられません。投票メンバー {total} 台のうち {needed} 台が必要ですが、到達できるのは {up} 台だけです。",
        "etcd has lost quorum and cannot accept writes: it needs {needed} of {total} voting members, but only {up} can be reached."
    );
    let diagnostic = report(Resolution::NeedsAction, Cause::QuorumLost, summary);
    let diagnostic = if voters.unreachable().is_some() {
        voters.cite_unreachable(diagnostic)
    } else {
        let line = leaderless.map_or(0, |endpoint| endpoint.line);
        let reason = localized!("リーダーがいません。", "There is no leader.");
        diagnostic.with_reason(reason).citing(&[(line, line)])
    };

    let restart = localized!(
        "停止しているメンバーを起動します。データが残っていれば、それだけで復旧します。",
        "Start the members that are down. If their data is intact, nothing else is needed."
    );
    let restore = localized!(
        "到達できないメンバーのデータが失われている場合は、スナップショットから新しいクラスターを復元します。",
        "If the data of the members that are down is lost, restore a new cluster from a snapshot."
    );
    let warning = localized!(
        "スナップショットから etcd を復元すると、スナップショット以降の書き込みは失われます。元のメンバーが復帰する可能性がある間は、復元しないでください。",
        "Restoring etcd from a snapshot discards all writes made after the snapshot was taken. Never restore while an old member might come back."
    );
    diagnostic
        .with_manual_fix(restart, None, None)
        .with_manual_fix(restore, None, Some(warning))
}

fn report_quorum_at_risk(voters: &Voters<'_>) -> Diagnostic {
    let Voters {
        total, up, healthy, ..
    } = *voters;
    let needed = quorum(total);
    let summary = if healthy < up {
        localized!(
            "etcd は稼働していますが、これ以上の障害には耐えられません。投票メンバー {total} 台のうち {healthy} 台が正常で、クォーラムは {needed} 台です。",
            "etcd is available but cannot tolerate another failure: {healthy} of {total} voting members are healthy, and quorum is {needed}."
        )
    } else {
        localized!(
            "etcd は稼働していますが、これ以上の障害には耐えられません。投票メンバー {total} 台のうち {up} 台が応答しており、クォーラムは {needed} 台です。",
            "etcd is available but cannot tolerate another failure: {up} of {total} voting members are reachable, and quorum is {needed}."
        )
    };
    let outlook = localized!(
        "あと 1 メンバーが停止すると、書き込みができなくなります。",
        "If one more member fails, etcd stops accepting writes."
    );
    let fix = localized!(
        "停止しているメンバーをすぐに起動します。データを失ったメンバーは、member remove、member add の順で置き換えます。",
        "Start the members that are down as soon as possible. To replace a member whose data is lost, run \"etcdctl member remove\" before \"etcdctl member add\"."
    );
    let diagnostic =
        report(Resolution::Healthy, Cause::QuorumAtRisk, summary).with_outlook(outlook);
    let diagnostic = voters.explain_leaderless(diagnostic);
    if up == total {
        // No member is down, so there is none to start.
        return diagnostic;
    }
    voters
        .cite_unreachable(diagnostic)
        .with_manual_fix(fix, None, None)
}

/// Diagnoses a membership change that etcd rejected to protect its quorum.
fn diagnose_rejected_reconfiguration(etcd: &Etcd) -> Option<Diagnostic> {
    let source_lines = find_symptom(etcd, Symptom::ReconfigurationRejected)?;
    let summary = localized!(
        "起動済みのメンバーが不足するため、etcd はメンバーの変更を拒否しました。",
        "etcd rejected the membership change because there would not be enough started members."
    );
    let diagnostic = report(Resolution::Unknown, Cause::QuorumAtRisk, summary)
        .with_outlook(localized!(
            "何も変更されていません。",
            "Nothing was changed."
        ))
        .with_reason(localized!(
            "変更後のメンバーでは、クォーラムを満たせません。",
            "The remaining members would not form a quorum."
        ))
        .citing(&[source_lines])
        .with_next_step(
            "etcdctl member list".into(),
            localized!(
                "先に起動または削除する必要のある unstarted のメンバーがあるか",
                "whether there is an unstarted member that must be started or removed first"
            ),
        );
    Some(diagnostic)
}

/// Diagnoses a member that was added but never started. `total` is the number of voting members.
fn diagnose_unstarted_member(etcd: &Etcd, total: usize) -> Option<Diagnostic> {
    let voting_members = || etcd.members.iter().filter(|member| !member.learner);
    let unstarted = voting_members().find(|member| !member.started)?;
    let started = voting_members().filter(|member| member.started).count();
    let name = &unstarted.name;
    let needed = quorum(total);

    let summary = localized!(
        "etcd のメンバー {name} は一度も起動していません。メンバー数が {total} になったため、クォーラムは {needed} です。",
        "etcd member {name} was added but never started. With {total} members, quorum is {needed}."
    );
    let (resolution, cause, fix, command) = if started < needed {
        let fix = localized!(
            "{name} を起動します。クォーラムがない間は、メンバーを削除できません。",
            "Start member {name}. It cannot be removed without quorum."
        );
        (Resolution::NeedsAction, Cause::QuorumLost, fix, None)
    } else {
        let fix = localized!(
            "{name} を起動するか、クラスターから削除します。",
            "Start member {name}, or remove it from the cluster."
        );
        let command = format!("etcdctl member remove {name}");
        (Resolution::Unknown, Cause::QuorumAtRisk, fix, Some(command))
    };
    let diagnostic = report(resolution, cause, summary)
        .with_reason(localized!(
            "起動していないメンバーも、クォーラムの計算に含まれます。",
            "An unstarted member still counts toward the quorum size."
        ))
        .citing(&[(unstarted.line, unstarted.line)])
        .with_manual_fix(fix, command, None);
    Some(with_status_check(diagnostic))
}

/// Diagnoses a log that ends during a leader election.
fn diagnose_elections(elections: &Elections) -> Diagnostic {
    let (voters, probed) = (&elections.voters, &elections.unreachable_peers);
    let silent = Vec::from_iter(voters.iter().filter(|voter| !voter.has_answered));
    let total = voters.len() + 1;
    let (up, needed) = (total - silent.len(), quorum(total));
    // Until a request is repeated, its answer may be just beyond the end of the excerpt.
    let lacks_votes = up < needed && silent.iter().any(|voter| voter.lines[0] != voter.lines[1]);
    let (peers, lines): (Vec<String>, Vec<Lines>) = if probed.is_empty() && lacks_votes {
        let ids = silent.iter();
        ids.map(|voter| (format!("{:x}", voter.id), (voter.lines[1], voter.lines[1])))
            .unzip()
    } else {
        let addresses = probed.iter();
        addresses
            .map(|peer| (peer.value.clone(), (peer.line, peer.line)))
            .unzip()
    };
    // A failed pre-vote keeps the term, so two elections alone could be separate brief outages.
    let is_stalled = elections.stalled_secs >= STALLED_ELECTION_SECS && !peers.is_empty();
    let minutes = elections.stalled_secs / 60;
    let summary = if is_stalled {
        localized!(
            "etcd のメンバーに {minutes} 分間リーダーがいません。クォーラムを失っている可能性があります。",
            "An etcd member has had no leader for {minutes} minutes, likely because quorum is lost."
        )
    } else if lacks_votes {
        localized!(
            "etcd はクォーラムを失っている可能性があります。リーダーの選出には {total} 台のうち過半数の {needed} 台が必要ですが、投票しているのは {up} 台だけです。",
            "etcd has likely lost quorum: electing a leader needs a majority, {needed} of {total} members, but only {up} can vote."
        )
    } else {
        localized!(
            "etcd にリーダーがいない可能性があります。",
            "etcd may have no leader."
        )
    };
    let resolution = if is_stalled {
        Resolution::NeedsAction
    } else {
        Resolution::Unknown
    };
    let reason = localized!(
        "メンバーがリーダー選出を開始しましたが、リーダーが選出されたことを示すログがありません。",
        "A member started a leader election, but the log does not show that a leader was elected."
    );
    let mut cited = Vec::from(elections.lines.map(|line| (line, line)));
    cited.dedup();
    let diagnostic = report(resolution, Cause::QuorumLost, summary).with_reason(reason);
    let diagnostic = with_status_check(diagnostic.citing(&cited));
    if peers.is_empty() {
        return diagnostic;
    }

    let Text { ja, en } = format_alternatives(&Vec::from_iter(peers.iter().map(String::as_str)));
    let reason = localized!("{ja} に到達できません。", "It cannot reach {en}.");
    let fix = localized!(
        "停止しているメンバーを既存のデータのまま起動します。動作している場合は、メンバー同士がピアポート(デフォルトは 2380)で通信できるかを確認します。",
        "Start the members that are down, with their existing data. If they are running, check that they can reach each other on the peer port (2380 by default)."
    );
    let warning = localized!(
        "ほかのメンバーがクォーラムを保っている場合、正常なメンバーを再起動または削除すると、クォーラムを失うおそれがあります。先にスナップショットを保存してください。",
        "If the other members still have quorum, restarting or removing one of them can cause them to lose it. Save a snapshot first."
    );
    let diagnostic = diagnostic.with_reason(reason).citing(&lines);
    diagnostic.with_manual_fix(fix, None, Some(warning))
}

/// Diagnoses requests that time out.
fn diagnose_timeout(etcd: &Etcd) -> Option<Diagnostic> {
    let source_lines = find_symptom(etcd, Symptom::Unavailable)?;
    let summary = localized!(
        "etcd へのリクエストがタイムアウトしています。",
        "Requests to etcd are timing out."
    );
    let reason = localized!(
        "クォーラムを失っているか、応答が遅すぎます。",
        "Either quorum is lost, or the members are too slow."
    );
    let diagnostic = report(Resolution::Unknown, Cause::QuorumLost, summary)
        .with_reason(reason)
        .citing(&[source_lines]);
    Some(with_status_check(diagnostic))
}

/// Reports the unreachable endpoints or the cluster size, if it is unknown whether there is quorum.
fn diagnose_unknown_health(voters: &Voters<'_>) -> Option<Diagnostic> {
    if voters.listed == 0
        && let Some((unreachable, source_lines)) = voters.unreachable()
    {
        let (ja, en) = (unreachable.join("、"), format_english_list(&unreachable));
        let summary = localized!(
            "etcd のエンドポイント {ja} に到達できません。",
            "etcd is unreachable at {en}."
        );
        let reason = localized!(
            "ほかのメンバーは入力に含まれていません。",
            "The input does not show the other members."
        );
        let diagnostic = report(Resolution::Unknown, Cause::QuorumLost, summary)
            .with_reason(reason)
            .citing(&source_lines);
        return Some(with_status_check(diagnostic));
    }
    if voters.listed == 0 && voters.endpoints.is_empty() {
        return None;
    }

    let total = voters.total;
    let needed = quorum(total);
    let summary = localized!(
        "etcd のメンバー数は {total} で、クォーラムは {needed} です。",
        "The etcd cluster size is {total}, and quorum is {needed}."
    );
    let outlook = localized!(
        "現在応答しているかどうかは、入力からは分かりません。",
        "The input does not show whether the members are reachable."
    );
    let diagnostic = report(Resolution::Unknown, Cause::Unknown, summary).with_outlook(outlook);
    Some(if voters.endpoints.is_empty() {
        with_cluster_status_check(diagnostic)
    } else {
        with_status_check(diagnostic)
    })
}

/// Adds the next step that queries all members at once. Use it only if the input shows a leader or
/// that listing the members works, because `--cluster` lists them first.
fn with_cluster_status_check(diagnostic: Diagnostic) -> Diagnostic {
    diagnostic.with_next_step(
        "etcdctl endpoint status --cluster -w table".into(),
        localized!("すべてのメンバーのステータス", "the status of all members"),
    )
}

/// Adds a next step that works without quorum. `endpoint health` needs quorum, and so do
/// `member list` and `--cluster` since etcd 3.5.
fn with_status_check(diagnostic: Diagnostic) -> Diagnostic {
    diagnostic.with_next_step(
        "etcdctl endpoint status -w table".into(),
        localized!(
            "各メンバー上で、そのメンバーが応答し、リーダーがいるか",
            "on each member whether it responds and has a leader"
        ),
    )
}

/// Diagnoses a member whose node no longer exists. Applies only if at least one member has the name
/// of a node, which suggests that members are named after their nodes.
fn diagnose_stale_member(evidence: &Evidence<'_>, etcd: &Etcd) -> Option<Diagnostic> {
    let has_node = |name: &str| evidence.observed.nodes.get("", name).is_some();
    if !etcd.members.iter().any(|member| has_node(&member.name)) {
        return None;
    }
    let stale = etcd
        .members
        .iter()
        .find(|member| member.started && !has_node(&member.name))?;
    if evidence.node_health(&stale.name) != NodeHealth::Deleted {
        return None;
    }

    let name = &stale.name;
    let count = etcd.members.iter().filter(|member| !member.learner).count();
    let needed = quorum(count);
    let summary = localized!(
        "etcd のメンバーリストに {name} が残っていますが、そのノードはすでに存在しません。",
        "The etcd member list still includes {name}, whose node no longer exists."
    );
    let reason = localized!(
        "クォーラムは、ノードの有無に関係なくリスト内の投票メンバーから計算されるため、{count} のうち {needed} です。",
        "Every voting member in the list counts, even if its node is gone, so quorum is {needed} of {count}."
    );
    let fix = localized!(
        "member remove で {name} を削除します(ID は member list の最初の列)。",
        "Remove {name} with \"etcdctl member remove\". Its ID is in the first column of the member list."
    );
    let diagnostic = report(Resolution::NeedsAction, Cause::MemberMismatch, summary)
        .with_reason(reason)
        .citing(&[(stale.line, stale.line)])
        .with_manual_fix(fix, Some("etcdctl member list".into()), None);
    Some(diagnostic)
}
