//! What to do instead of a program, a verb of kubectl, a kind or a field that is not simulated.

use tsunagu_i18n::Text;

struct Alternative {
    /// What it replaces, separated by spaces.
    names: &'static str,
    ja: &'static str,
    en: &'static str,
}

const ALTERNATIVES: &[Alternative] = &[
    Alternative {
        names: "vi vim nano emacs code",
        ja: "端末で vi FILE を実行すると、64 kB までのテキストがエディターで開く",
        en: "vi FILE, typed in a terminal, opens up to 64 kB of text in the editor",
    },
    Alternative {
        names: "helm kustomize git",
        ja: "マニフェストをエディターに貼り付ける",
        en: "paste the manifests into the editor",
    },
    Alternative {
        names: "mongo mongod mongosh sqlite3",
        ja: "ボリュームにファイルを書いて確かめる",
        en: "write a file to the volume instead",
    },
    Alternative {
        names: "kubectl k sim",
        ja: "exit で最初のシェルに戻る",
        en: "type exit to return to your own shell",
    },
    Alternative {
        names: "minikube kind k3d docker debug",
        ja: "ノードのシェルは ssh node-a で開く",
        en: "ssh node-a opens a shell on a node",
    },
    Alternative {
        names: "aws gcloud az eksctl",
        ja: "ディスクは kubectl get pv で確認する",
        en: "kubectl get pv shows the disks",
    },
    Alternative {
        names: "proxy ping nc",
        ja: "kubectl exec POD -- curl を使う",
        en: "use kubectl exec POD -- curl",
    },
    Alternative {
        names: "blkid fdisk findmnt",
        ja: "lsblk、df -h、mount を使う",
        en: "use lsblk, df -h or mount",
    },
    Alternative {
        names: "gzip scp zip",
        ja: "tar -z か kubectl cp を使う",
        en: "use tar -z or kubectl cp",
    },
    Alternative {
        names: "hint hints solution undo reset",
        ja: "ヒントは課題の下に、「元に戻す」と「リセット」は画面の上にある",
        en: "the hints are below the task, and Undo and Reset are at the top",
    },
    Alternative {
        names: "yq",
        ja: "kubectl get -o yaml か -o jsonpath を使う",
        en: "use kubectl get -o yaml or -o jsonpath",
    },
    Alternative {
        names: "ReplicationController",
        ja: "Deployment を使う",
        en: "use a Deployment",
    },
    Alternative {
        names: "poweroff shutdown halt reboot",
        ja: "sim power-off と sim power-on を使う",
        en: "use sim power-off and sim power-on",
    },
    Alternative {
        names: "Sandbox SandboxClaim SandboxTemplate SandboxWarmPool runtimeClassName",
        ja: "late-binding シナリオには gvisor と Agent Sandbox がある",
        en: "the late-binding scenario has gvisor and Agent Sandbox",
    },
    Alternative {
        names: "agents.x-k8s.io/v1beta1 extensions.agents.x-k8s.io/v1beta1",
        ja: "late-binding シナリオで、ガイドと同じ v1alpha1 を使う。その SandboxClaim では、warmPoolRef でプールを指定する代わりに、sandboxTemplateRef でテンプレートを指定する",
        en: "use the guide's v1alpha1 in the late-binding scenario; there, a SandboxClaim names a template in sandboxTemplateRef, not a pool in warmPoolRef",
    },
    Alternative {
        names: "etcdctl",
        ja: "quorum シナリオで member list、endpoint status、endpoint health が使える",
        en: "the quorum scenario has member list, endpoint status and endpoint health",
    },
    Alternative {
        names: "tree",
        ja: "find か ls -R を使う",
        en: "use find or ls -R",
    },
    Alternative {
        names: "awk column",
        ja: "cut か grep を使う",
        en: "use cut or grep",
    },
    Alternative {
        names: "nginx.conf",
        ja: "独自の設定は読まれないので、ファイルは cat で確かめる",
        en: "your own configuration is not read, so use cat on the files",
    },
];

/// Returns `subject`, followed in parentheses by what to use instead of `word`, which is a part of
/// `subject`. Returns `None` if `word` has no alternative.
pub(super) fn with_alternative(subject: &str, word: &str) -> Option<Text> {
    let Alternative { ja, en, .. } = ALTERNATIVES
        .iter()
        .find(|alternative| alternative.names.split(' ').any(|name| name == word))?;
    Some(Text {
        ja: format!("{subject} ({ja})"),
        en: format!("{subject} ({en})"),
    })
}
