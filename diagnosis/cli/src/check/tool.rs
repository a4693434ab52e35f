//! Runs the user's `helm` and `kubectl` with a timeout and a minimal environment, and without
//! plugins, a cluster or downloads.

use super::application::{Application, display};
use super::repository::MAX_FILE_BYTES;
use crate::args::Check;
use crate::files;
use std::fs::{self, File, Permissions};
use std::os::unix::fs::PermissionsExt;
use std::os::unix::process::CommandExt;
use std::path::Path;
use std::process::{Child, Command, Stdio};
use std::sync::atomic::{AtomicUsize, Ordering::Relaxed};
use std::time::Duration;
use std::{env, io};
use tempfile::TempDir;
use tsunagu_check::Scope;
use tsunagu_i18n::{Text, localized};
use wait_timeout::ChildExt;

/// The environment variables that a tool inherits. Version managers need `HOME`.
const VARIABLES: [&str; 2] = ["PATH", "HOME"];
/// Those that it also inherits with `--allow-downloads`, in upper or lower case.
const DOWNLOAD_VARIABLES: [&str; 7] = [
    "HTTP_PROXY",
    "HTTPS_PROXY",
    "NO_PROXY",
    "SSL_CERT_DIR",
    "SSL_CERT_FILE",
    "XDG_CACHE_HOME",
    "XDG_CONFIG_HOME",
];
/// Neither tool has an offline mode, so they get a proxy on a port where nothing can listen.
const DEAD_PROXY: &str = "127.0.0.1:0";
/// How many characters of a tool's error are quoted. Both tools end with the root cause.
const MAX_ERROR_LENGTH: usize = 200;

/// Why an application cannot be rendered.
pub(super) enum RenderError {
    /// Something is behind a URL.
    NeedsDownload,
    /// The tool rejected the input.
    Failed(Text),
    /// The input must not be rendered by hand either, or would fail in the same way.
    Refused(Text),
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

/// Creates a temporary directory that only the user can read.
pub(super) fn private_directory() -> io::Result<TempDir> {
    tempfile::Builder::new()
        .permissions(Permissions::from_mode(0o700))
        .tempdir()
}

/// A process group whose members are killed when this is dropped, or when Tsunagu ends in any way.
/// Its leader is a shell that waits for the end of a pipe, so no signal handler is needed.
struct ProcessGroup(Child);

impl ProcessGroup {
    fn new() -> io::Result<ProcessGroup> {
        let mut shell = Command::new("/bin/sh");
        // A member that uses the terminal would otherwise stop the leader too.
        shell.args(["-c", "trap '' HUP TTIN TTOU; read line; kill -s KILL 0"]);
        shell
            .env_clear()
            .stdin(Stdio::piped())
            .process_group(0)
            .spawn()
            .map(ProcessGroup)
    }
}

impl Drop for ProcessGroup {
    fn drop(&mut self) {
        // This closes the pipe first.
        let _ = self.0.wait();
    }
}

/// Runs a tool, and returns its standard output. The paths in `command` must be absolute.
pub(super) fn run(command: &mut Command, args: &Check) -> Result<String, RenderError> {
    let program = command.get_program().display().to_string();
    let directory = private_directory()?;
    let [stdout, stderr, missing] =
        ["stdout", "stderr", "missing"].map(|name| directory.path().join(name));
    let inherited = env::vars_os().filter(|(name, _)| {
        VARIABLES.iter().any(|own| name == own)
            || args.allow_downloads
                && DOWNLOAD_VARIABLES
                    .iter()
                    .any(|own| name.eq_ignore_ascii_case(own))
    });
    let group = ProcessGroup::new()?;
    command
        .process_group(group.0.id().cast_signed())
        // In the repository, `PATH` or a version manager could select one of its programs.
        .current_dir(&directory)
        .stdin(Stdio::null())
        // Unlike pipes, files cannot block on a process that outlives the tool.
        .stdout(File::create(&stdout)?)
        .stderr(File::create(&stderr)?)
        .env_clear()
        .envs(inherited)
        .env("TMPDIR", directory.path())
        .envs([("KUBECONFIG", &missing), ("HELM_PLUGINS", &missing)])
        .envs([
            ("HELM_NO_PLUGINS", "1"),
            // A kuberc file can add options such as `--enable-exec`.
            ("KUBERC", "off"),
            ("GIT_TERMINAL_PROMPT", "0"),
            // A downloaded kustomization is not inspected, and can pass options to Git. With the
            // `file` or `ssh` protocol, one of them runs a command.
            ("GIT_ALLOW_PROTOCOL", "https"),
        ]);
    if !args.allow_downloads {
        command.envs([
            ("HTTP_PROXY", DEAD_PROXY),
            ("HTTPS_PROXY", DEAD_PROXY),
            ("GIT_ALLOW_PROTOCOL", "none"),
        ]);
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
    let read = |path: &Path| match fs::metadata(path)?.len() {
        ..=MAX_FILE_BYTES => fs::read(path).map(files::decode),
        _ => Err(io::ErrorKind::FileTooLarge.into()),
    };
    if status.success() {
        return Ok(read(&stdout)?);
    }
    let output = read(&stderr)?;
    if output.contains(DEAD_PROXY) {
        return Err(RenderError::NeedsDownload);
    }
    let error = summarize(&output).unwrap_or(status.to_string());
    Err(RenderError::Failed(localized!(
        "{program} が失敗しました: {error}",
        "{program} failed: {error}"
    )))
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
    /// Adds the output of a tool, or records why there is none. `command` is what the user can run
    /// then, which must be `None` unless all that it reads has been found safe.
    pub(super) fn add_rendered(
        &mut self,
        result: Result<String, RenderError>,
        command: Option<String>,
        args: &Check,
    ) {
        /// Gives each output its own file name, even if two applications have the same name.
        static OUTPUTS: AtomicUsize = AtomicUsize::new(0);

        let name = self.name.clone();
        let (reason, command) = match result {
            Ok(text) => {
                return self.parse(format!("{name} #{}", OUTPUTS.fetch_add(1, Relaxed)), text);
            }
            Err(RenderError::Failed(reason) | RenderError::Other(reason)) => (reason, command),
            Err(RenderError::Refused(reason)) => (reason, None),
            Err(RenderError::NeedsDownload) => {
                let reason = localized!(
                    "レンダリングにダウンロードが必要です。",
                    "Rendering needs a download."
                );
                (reason.and(&download_advice()), None)
            }
        };
        self.skip(Scope::Application, &name, reason.get(args.language.lang()))
            .command = command;
    }
}

/// Says how to check what has to be downloaded.
pub(super) fn download_advice() -> Text {
    localized!(
        "リポジトリを信頼できる場合は、--allow-downloads を指定してください。",
        "If you trust the repository, pass --allow-downloads."
    )
}
