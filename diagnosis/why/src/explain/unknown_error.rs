//! Explains an error that is not in the catalog by its gRPC status code, and points to the logs of
//! its driver.

use crate::diagnostic::{Diagnostic, NextStep, Reason};
use crate::text::localized;
use tsunagu_catalog::{Driver, Operation};
use tsunagu_i18n::Text;

impl Diagnostic {
    /// Reports that an error is not in the catalog of known errors, and explains its gRPC status
    /// `code`. Also sets the next step for finding the driver's logs.
    pub(crate) fn add_unknown_error(
        &mut self,
        operation: Option<Operation>,
        code: Option<&str>,
        driver: Option<&Driver>,
    ) {
        let mut reason = localized!(
            "このエラーは既知のエラーの一覧にないため、原因はメッセージで確認してください。",
            "This error is not in the catalog of known errors, so check its message for the cause."
        );
        if let Some(meaning) = code.and_then(|code| explain_code(code, operation)) {
            reason = reason.and(&meaning);
        }
        self.reasons.push(Reason::new(reason));
        self.log_step = log_step(operation, code, driver);
    }
}

/// Returns the command that leads to the logs of the component that reported an error.
fn log_step(
    operation: Option<Operation>,
    code: Option<&str>,
    driver: Option<&Driver>,
) -> Option<NextStep> {
    let driver_logs = driver.and_then(|driver| {
        let command = match operation {
            Some(Operation::Mount | Operation::Unmount) => &driver.node_logs,
            _ => &driver.controller_logs,
        };
        let name = &driver.name;
        Some(NextStep {
            command: command.clone()?,
            reads_logs: true,
            topic: localized!(
                "{name} のドライバーのログにある元のエラー",
                "the logs of the {name} driver for the underlying error"
            ),
        })
    });
    // Only a CSI driver returns a gRPC status.
    driver_logs.or(code.map(|_| NextStep {
        command: "kubectl get deployment,daemonset -A".into(),
        reads_logs: false,
        topic: localized!(
            "CSI ドライバーのコントローラーとノードプラグインの名前と Namespace",
            "the name and namespace of the CSI driver's controller and node plugin"
        ),
    }))
}

/// Returns a sentence that explains a status code and cites the specification that defines it.
fn explain_code(code: &str, operation: Option<Operation>) -> Option<Text> {
    if let Some(Text { ja, en }) = csi_meaning(code, operation) {
        return Some(localized!(
            "CSI の仕様では、このエラーのステータスコード {code} は{ja}ことを意味します。",
            "In the CSI specification, its status code, {code}, means that {en}."
        ));
    }
    let Text { ja, en } = grpc_meaning(code)?;
    Some(localized!(
        "gRPC では、このエラーのステータスコード {code} は{ja}ことを意味します。",
        "In gRPC, its status code, {code}, means that {en}."
    ))
}

/// Returns the meaning of a status code for a CSI operation, as a clause for [`explain_code`].
///
/// Source: "Error Scheme" and the error table of each RPC in
/// <https://github.com/container-storage-interface/spec/blob/master/spec.md>.
fn csi_meaning(code: &str, operation: Option<Operation>) -> Option<Text> {
    use Operation::{Attach, Delete, Expand, Provision};
    Some(match (code, operation) {
        ("InvalidArgument", _) => localized!(
            "、リクエストのフィールドが不正か、サポートされていない",
            "a field of the request is invalid or not supported"
        ),
        ("PermissionDenied", _) => localized!(
            "、認証情報に必要な権限がない",
            "the credentials lack a required permission"
        ),
        ("Unauthenticated", _) => localized!(
            "、認証情報がないか無効である",
            "the credentials are missing or invalid"
        ),
        ("Aborted", _) => localized!(
            "、同じボリュームに対する別の操作が進行中である",
            "another operation on the same volume is still in progress"
        ),
        ("Unimplemented", _) => localized!(
            "、ドライバーがこの操作を実装していない",
            "the driver does not implement the operation"
        ),
        ("NotFound", Some(Provision)) => localized!(
            "、複製元のスナップショットまたはボリュームが存在しない",
            "the source snapshot or volume does not exist"
        ),
        ("NotFound", Some(Attach)) => localized!(
            "、ボリュームまたはノードが存在しない",
            "the volume or the node does not exist"
        ),
        ("NotFound", _) => localized!("、ボリュームが存在しない", "the volume does not exist"),
        ("AlreadyExists", Some(Provision)) => localized!(
            "、同じ名前で互換性のないボリュームが存在する",
            "an incompatible volume of the same name exists"
        ),
        ("AlreadyExists", _) => localized!(
            "、ボリュームが互換性のない設定ですでに使用されている",
            "the volume is already published with incompatible settings"
        ),
        ("ResourceExhausted", Some(Attach)) => localized!(
            "、ノードがボリューム数の上限に達している",
            "the node has reached its volume limit"
        ),
        ("ResourceExhausted", Some(Provision)) => localized!(
            "、クォータの不足などにより、指定されたトポロジーにボリュームを作成できない",
            "the volume cannot be created in the requested topology, for example because of a quota"
        ),
        ("OutOfRange", _) => localized!(
            "、要求されたサイズがサポートされていない",
            "the requested size is not supported"
        ),
        ("FailedPrecondition", Some(Attach)) => localized!(
            "、ボリュームが別のノードにアタッチされている",
            "the volume is attached to another node"
        ),
        ("FailedPrecondition", Some(Delete | Expand)) => localized!(
            "、ボリュームがまだ使用中である",
            "the volume is still in use"
        ),
        ("FailedPrecondition", _) => localized!(
            "、ボリュームの状態または機能がリクエストに合わない",
            "the state or the capabilities of the volume do not allow the request"
        ),
        _ => return None,
    })
}

/// Returns the meaning of a status code that the CSI error tables do not list, as a clause. Returns
/// `None` for `Internal` and `Unknown`, which drivers use for any error.
///
/// Source: <https://github.com/grpc/grpc/blob/master/doc/statuscodes.md>.
fn grpc_meaning(code: &str) -> Option<Text> {
    Some(match code {
        "DeadlineExceeded" => localized!(
            "、呼び出しがタイムアウトしたものの、操作はまだ進行中かもしれない",
            "the call timed out, although the operation may still be in progress"
        ),
        "Canceled" => localized!("、呼び出しがキャンセルされた", "the call was canceled"),
        "Unavailable" => localized!(
            "、サービスが現在利用できない",
            "the service is currently unavailable"
        ),
        _ => return None,
    })
}

#[cfg(test)]
mod tests {
    use super::explain_code;

    #[test]
    fn a_code_is_attributed_to_the_specification_that_defines_it() {
        for (code, source) in [
            ("Unavailable", "In gRPC,"),
            ("DeadlineExceeded", "In gRPC,"),
            ("Canceled", "In gRPC,"),
            ("Aborted", "In the CSI specification,"),
            ("NotFound", "In the CSI specification,"),
        ] {
            let text = explain_code(code, None).expect(code);
            assert!(text.en.starts_with(source), "{}", text.en);
            assert_eq!(text.ja.contains("CSI"), source.contains("CSI"), "{code}");
        }
    }

    #[test]
    fn a_catch_all_code_is_not_explained() {
        assert_eq!(explain_code("Internal", None), None);
        assert_eq!(explain_code("Unknown", None), None);
    }
}
