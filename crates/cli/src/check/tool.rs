//! Runs the user's `helm` and `kubectl` with a timeout, and without plugins, a cluster or downloads.

use super::application::{Application, display, read};
use crate::args::Check;
use std::io;
use std::path::Path;
use std::process::{Command, Stdio};
use std::sync::atomic::{AtomicUsize, Ordering::Relaxed};
use std::time::Duration;
use tempfile::NamedTempFile;
use tsunagu_check::Scope;
use tsunagu_i18n::{Text, localized};
use wait_timeout::ChildExt;

/// Neither tool has an offline mode, so they get a proxy on a port where nothing can listen.
const DEAD_PROXY: &str = "127.0.0.1:0";
/// How many characters of a tool's error are quoted. Both tools end with the root cause.
const MAX_ERROR_LENGTH: usize = 200;

/// Why an application cannot be rendered.
pub(super) enum RenderError {
    /// A chart's dependencies are not in its `charts` directory.
    MissingDependency,
    /// Something is behind a URL.
    NeedsDownload,
    Other(Text),
}

impl From<Text> for RenderError {
    fn from(reason: Text) -> RenderError {
        RenderError::Other(reason)
    }
}

impl From<io::Error> for RenderError {
    fn from(error: io::Error) -> RenderError {
        localized!("レンダリングできません: {error}", "Cannot render: {error}").into()
    }
}

/// Runs a tool, and returns its standard output.
pub(super) fn run(command: &mut Command, args: &Check) -> Result<String, RenderError> {
    let program = command.get_program().display().to_string();
    // Unlike pipes, files cannot block on a process that outlives the tool.
    let (stdout, stderr) = (NamedTempFile::new()?, NamedTempFile::new()?);
    let empty = tempfile::tempdir()?;
    let missing = empty.path().join("missing");
    command
        .stdin(Stdio::null())
        .stdout(stdout.reopen()?)
        .stderr(stderr.reopen()?)
        .envs([("KUBECONFIG", &missing), ("HELM_PLUGINS", &missing)])
        // A kuberc file can add options such as `--enable-exec`.
        .envs([
            ("HELM_NO_PLUGINS", "1"),
            ("KUBERC", "off"),
            ("GIT_TERMINAL_PROMPT", "0"),
        ]);
    if !args.allow_downloads {
        command
            .envs([
                ("HTTP_PROXY", DEAD_PROXY),
                ("HTTPS_PROXY", DEAD_PROXY),
                ("GIT_ALLOW_PROTOCOL", "none"),
            ])
            .env_remove("NO_PROXY")
            .env_remove("no_proxy");
    }
    let mut child = command.spawn().map_err(|error| match error.kind() {
        io::ErrorKind::NotFound => localized!(
            "{program} が PATH にありません。インストールしてください。",
            "{program} is not on the PATH. Install it to render:"
        )
        .into(),
        _ => RenderError::from(error),
    })?;
    let seconds = args.render_timeout;
    let Some(status) = child.wait_timeout(Duration::from_secs(seconds.into()))? else {
        child.kill()?;
        child.wait()?;
        return Err(localized!(
            "{program} が {seconds} 秒（--render-timeout）で終了しませんでした。",
            "{program} did not finish in {seconds} s (--render-timeout)."
        )
        .into());
    };
    if status.success() {
        return Ok(read(stdout.path())?);
    }
    let output = read(stderr.path())?;
    if output.contains(DEAD_PROXY) {
        return Err(RenderError::NeedsDownload);
    }
    if output.contains("missing in charts/") {
        return Err(RenderError::MissingDependency);
    }
    let error = summarize(&output).unwrap_or(status.to_string());
    Err(localized!(
        "{program} が失敗しました: {error}",
        "{program} failed: {error}"
    )
    .into())
}

/// Returns the end of a tool's error on one line, without the warnings before it.
fn summarize(output: &str) -> Option<String> {
    let start = ["Error: ", "error: "]
        .iter()
        .find_map(|prefix| Some(output.split_once(prefix)?.1));
    let error = start.unwrap_or(output).split("Use --debug").next()?;
    let redacted = tsunagu_parser::redact(error).replace(char::is_control, " ");
    let line = Vec::from_iter(redacted.split_whitespace()).join(" ");
    match line.char_indices().nth_back(MAX_ERROR_LENGTH) {
        Some((start, _)) => Some(format!("…{}", &line[start..])),
        None => Some(line).filter(|line| !line.is_empty()),
    }
}

/// Formats a path for a shell, so that it is neither an option nor the name of a remote chart.
pub(super) fn shell_path(path: &Path) -> String {
    let path = match display(path) {
        path if path == "." || path.starts_with('/') => path,
        path => format!("./{path}"),
    };
    tsunagu_convert::shell::quoted(&path)
}

impl Application {
    /// Adds the output of a tool, or records why there is none. `command` is what the user can run then.
    pub(super) fn add_rendered(
        &mut self,
        result: Result<String, RenderError>,
        command: String,
        args: &Check,
    ) {
        /// Gives each output its own file name, even if two applications have the same name.
        static OUTPUTS: AtomicUsize = AtomicUsize::new(0);

        let name = self.name.clone();
        let reason = match result {
            Ok(text) => {
                return self.parse(format!("{name} #{}", OUTPUTS.fetch_add(1, Relaxed)), text);
            }
            Err(RenderError::Other(reason)) => reason,
            Err(RenderError::MissingDependency | RenderError::NeedsDownload) => localized!(
                "レンダリングにダウンロードが必要です。--allow-downloads を指定するか、次を実行してください。",
                "Rendering needs a download. Pass --allow-downloads, or run:"
            ),
        };
        self.skip(Scope::Application, &name, reason.get(args.language.lang()))
            .command = Some(command);
    }
}
