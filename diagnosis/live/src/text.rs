//! Messages about what a read of a cluster did not find or could not access.

use tsunagu_i18n::Lang;

/// Reports that there is nothing to diagnose in a namespace or in the whole cluster.
#[must_use]
pub fn empty(namespace: Option<&str>, lang: Lang) -> String {
    match (lang, namespace) {
        (Lang::Ja, Some(name)) => {
            format!("Namespace {name} には、実行中または待機中のオブジェクトがありません。")
        }
        (Lang::En, Some(name)) => format!("Nothing is running or waiting in namespace {name}."),
        (Lang::Ja, None) => "クラスターには、実行中または待機中のオブジェクトがありません。".into(),
        (Lang::En, None) => "Nothing is running or waiting in the cluster.".into(),
    }
}

/// Reports that the user does not have permission to list these resources.
#[must_use]
pub fn forbidden(resources: &[String], lang: Lang) -> String {
    match lang {
        Lang::Ja => format!("参照権限がないリソース: {}", resources.join(", ")),
        Lang::En => format!(
            "You do not have permission to list: {}",
            resources.join(", ")
        ),
    }
}

/// Reports that the user is not allowed to read the logs of pods in these namespaces.
#[must_use]
pub fn logs_forbidden(namespaces: &[String], lang: Lang) -> String {
    let names = namespaces.join(", ");
    match lang {
        Lang::Ja => format!("Pod のログの参照権限がない Namespace: {names}"),
        Lang::En => format!("You do not have permission to read pod logs in: {names}"),
    }
}

/// Reports that a log could not be read for a reason other than permissions.
#[must_use]
pub fn logs_unavailable(reason: &str, lang: Lang) -> String {
    match lang {
        Lang::Ja => format!("読み取れなかったログがあります（{reason}）。"),
        Lang::En => format!("Some logs could not be read ({reason})."),
    }
}

/// Reports that some logs were skipped because there were too many to read.
#[must_use]
pub fn logs_limited(lang: Lang) -> String {
    match lang {
        Lang::Ja => "ログが多いため、一部のみ読み取りました。Pod または PVC を指定すると、そのログを読み取ります。",
        Lang::En => "There are too many logs to read them all. Specify a pod or PVC to read its logs.",
    }
    .into()
}
