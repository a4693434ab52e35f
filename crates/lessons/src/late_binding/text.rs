//! The text of the `late-binding` lesson, with one module for each scenario.

pub mod cold_start;
pub mod host_mount;
pub mod sandbox;
pub mod steps;

use tsunagu_i18n::texts;

texts! {
    /// Headings and cells of the reference tables.
    #[allow(missing_docs, reason = "the texts document the variants")]
    pub enum TableText {
        Orchestrator: "オーケストレーター", "Orchestrator";
        NodeDaemon: "ノードデーモン", "Node daemon";
        Cause: "終了の原因", "Cause";
        ClaimFinalizer: "SandboxClaim のファイナライザー", "SandboxClaim finalizer";
        PodFinalizer: "Pod のファイナライザー", "Pod finalizer";
        Files: "ファイル", "Files";
        Kept: "残る", "kept";
        LostUnlessUnmounted: "先にアンマウントしないと消える", "lost unless unmounted first";
        AlwaysLost: "先にアンマウントしても消える", "lost even if unmounted first";
        Phase: "フェーズ", "Phase";
        Duration: "代表値（範囲）", "Typical (range)";
        Basis: "根拠", "Basis";
    }
}
