//! The ways in which a command can fail.

use crate::limits::OBJECTS;
use std::fmt::Display;
use tsunagu_i18n::{Lang, Text, localized};
use tsunagu_manifests::request;
use tsunagu_shell::{Abort, Stop, Wait};

/// The reason why a command stopped.
#[derive(Debug)]
pub(crate) enum Error {
    /// kubectl would fail with this message. What the command has changed so far stays changed.
    Failed(String),
    /// Like [`Error::Failed`], with the name that was probably meant.
    Typo(String, String),
    /// The simulator cannot tell what this flag, field or action would do. The command is undone.
    NotSimulated(Text),
    /// The command has to be called again.
    Wait(Wait),
}

pub(crate) type Result<T = ()> = std::result::Result<T, Error>;

/// What to do instead of a program, a verb of kubectl or a kind. The names are separated by spaces.
const ALTERNATIVES: &[(&str, &str, &str)] = &[
    (
        "vi vim nano emacs code",
        "端末で vi FILE を実行すると、64 kB までのテキストがエディターで開く",
        "vi FILE, typed in a terminal, opens up to 64 kB of text in the editor",
    ),
    (
        "helm kustomize git",
        "マニフェストをエディターに貼り付ける",
        "paste the manifests into the editor",
    ),
    (
        "mongo mongod mongosh sqlite3",
        "ボリュームにファイルを書いて確かめる",
        "write a file to the volume instead",
    ),
    (
        "kubectl k sim",
        "exit で最初のシェルに戻る",
        "type exit to return to your own shell",
    ),
    (
        "minikube kind k3d docker debug",
        "ノードのシェルは ssh node-a で開く",
        "ssh node-a opens a shell on a node",
    ),
    (
        "aws gcloud az eksctl",
        "ディスクは kubectl get pv で確認する",
        "kubectl get pv shows the disks",
    ),
    (
        "proxy ping nc",
        "kubectl exec POD -- curl を使う",
        "use kubectl exec POD -- curl",
    ),
    (
        "blkid fdisk findmnt",
        "lsblk、df -h、mount を使う",
        "use lsblk, df -h or mount",
    ),
    (
        "gzip scp zip",
        "tar -z か kubectl cp を使う",
        "use tar -z or kubectl cp",
    ),
    (
        "hint hints solution undo reset",
        "ヒントは課題の下に、「元に戻す」と「リセット」は画面の上にある",
        "the hints are below the task, and Undo and Reset are at the top",
    ),
    (
        "yq",
        "kubectl get -o yaml か -o jsonpath を使う",
        "use kubectl get -o yaml or -o jsonpath",
    ),
    (
        "ReplicationController",
        "Deployment を使う",
        "use a Deployment",
    ),
    (
        "poweroff shutdown halt reboot",
        "sim power-off と sim power-on を使う",
        "use sim power-off and sim power-on",
    ),
    (
        "Sandbox SandboxClaim SandboxTemplate SandboxWarmPool runtimeClassName",
        "late-binding シナリオには gvisor と Agent Sandbox がある",
        "the late-binding scenario has gvisor and Agent Sandbox",
    ),
    (
        "etcdctl",
        "quorum シナリオで member list、endpoint status、endpoint health が使える",
        "the quorum scenario has member list, endpoint status and endpoint health",
    ),
    ("tree", "find か ls -R を使う", "use find or ls -R"),
    ("awk column", "cut か grep を使う", "use cut or grep"),
    (
        "nginx.conf",
        "独自の設定は読まれないので、ファイルは cat で確かめる",
        "your own configuration is not read, so use cat on the files",
    ),
];

impl From<request::Error> for Error {
    fn from(error: request::Error) -> Error {
        match error {
            request::Error::Rejected(message) => Error::Failed(message),
            request::Error::NotSimulated(name) => Error::not_simulated(name),
        }
    }
}

impl From<Abort> for Error {
    fn from(abort: Abort) -> Error {
        Error::NotSimulated(describe_abort(&abort))
    }
}

impl From<Stop> for Error {
    fn from(stop: Stop) -> Error {
        match stop {
            Stop::Failed(message) => Error::client(message),
            Stop::Typo(message, meant) => Error::Typo(message, meant),
            Stop::Wait(wait) => Error::Wait(wait),
            Stop::Abort(abort) => abort.into(),
        }
    }
}

impl Error {
    /// Creates an error that kubectl reports by itself.
    pub(crate) fn client(message: impl Display) -> Error {
        Error::Failed(format!("error: {message}"))
    }

    /// Creates an error of the API server, with a reason such as `NotFound`.
    pub(crate) fn server(reason: &str, message: impl Display) -> Error {
        Error::Failed(format!("Error from server ({reason}): {message}"))
    }

    /// Adds the [`nearest`] name to a failure that is about an unknown `word`.
    pub(crate) fn suggest<'c>(
        self,
        word: &str,
        candidates: impl IntoIterator<Item = &'c str>,
    ) -> Error {
        match (self, nearest(word, candidates)) {
            (Error::Failed(message), Some(name)) if name != word => {
                Error::Typo(message, name.into())
            }
            (error, _) => error,
        }
    }

    /// Turns an [`Error::Typo`] into an [`Error::Failed`].
    pub(crate) fn localize(self, lang: Lang) -> Error {
        match self {
            Error::Typo(message, name) => {
                Error::Failed(format!("{message}\n{}", suggestion_line(&name, lang)))
            }
            error => error,
        }
    }

    /// Rejects an object beyond the [limit](OBJECTS) for its kind.
    pub(crate) fn too_many(kind: &str) -> Error {
        Error::NotSimulated(localized!(
            "{OBJECTS} 個を超える {kind}",
            "more than {OBJECTS} objects of kind {kind}"
        ))
    }

    /// Rejects a verb, flag, kind or field, whose name needs no translation.
    pub(crate) fn not_simulated(name: impl Display) -> Error {
        let name = name.to_string();
        Error::NotSimulated(with_alternative(&name, name.rsplit(' ').next()))
    }

    /// Like [`Error::not_simulated`], for a field of an object.
    pub(crate) fn not_simulated_in(field: &str, object: impl Display) -> Error {
        let name = format!("{field} ({object})");
        Error::NotSimulated(with_alternative(&name, Some(field)))
    }
}

/// Returns the candidate of which `word` is most likely a typo: one that is at most two edits away,
/// or one edit if the word is short. Case is ignored, and the first of equals wins.
pub(crate) fn nearest<'c>(
    word: &str,
    candidates: impl IntoIterator<Item = &'c str>,
) -> Option<&'c str> {
    let word = word.to_ascii_lowercase();
    let limit = (word.trim_start_matches('-').len() / 3).min(2);
    (candidates.into_iter())
        .filter(|it| it.len().abs_diff(word.len()) <= limit)
        .map(|it| (strsim::osa_distance(&word, &it.to_ascii_lowercase()), it))
        .filter(|(distance, _)| *distance <= limit)
        .min_by_key(|(distance, _)| *distance)
        .map(|(_, it)| it)
}

/// Returns the note about a typo of `name`.
pub(crate) fn suggestion(name: &str) -> Text {
    localized!("もしかして: {name}", "Did you mean {name}?")
}

/// Likewise, as the line that follows the error.
pub(crate) fn suggestion_line(name: &str, lang: Lang) -> String {
    format!("[{}]", suggestion(name).get(lang))
}

/// Adds the alternative for one word of a name, if there is one.
fn with_alternative(name: &str, word: Option<&str>) -> Text {
    match ALTERNATIVES
        .iter()
        .find(|(names, ..)| names.split(' ').any(|it| Some(it) == word))
    {
        Some((_, ja, en)) => Text {
            ja: format!("{name} ({ja})"),
            en: format!("{name} ({en})"),
        },
        None => localized!("{name}", "{name}"),
    }
}

/// Names what a shell could not simulate.
pub(crate) fn describe_abort(abort: &Abort) -> Text {
    match abort {
        Abort::UnknownProgram(name) => match with_alternative(name, name.rsplit('/').next()) {
            text if text.en == *name => localized!("プログラム {name}", "the program {name}"),
            text => text,
        },
        Abort::Unsupported(name) => with_alternative(name, name.split(' ').next()),
        Abort::Described(text) => text.clone(),
        Abort::TooLong => localized!(
            "sleep せずにこれほど長く動く処理",
            "running this long without a sleep"
        ),
        Abort::TooLarge => localized!(
            "1 MB を超えるテキスト、またはこれほど複雑なコマンド",
            "more than 1 MB of text, or a command this complex"
        ),
    }
}

/// Fails if the size of `subject` exceeds one of the [`limits`](crate::limits).
pub(crate) fn check_size(subject: impl Display, bytes: usize, limit: usize) -> Result {
    if bytes <= limit {
        return Ok(());
    }
    Err(Error::NotSimulated(localized!(
        "{limit} バイトを超える {subject}",
        "{subject} of more than {limit} bytes"
    )))
}
