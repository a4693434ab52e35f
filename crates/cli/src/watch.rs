//! `tsunagu watch`: a live view of a cluster, in the browser or the terminal.

use crate::args::Watch;
use crate::files::{self, InputError};
use crate::output::Output;
use crate::source;
use crate::style::{BAD, BOLD, DIM, GOOD};
use std::fs;
use std::future::pending;
use std::io::{self, Write};
use std::path::Path;
use std::time::Duration;
use tsunagu_i18n::Lang;
use tsunagu_i18n::watch::{self as messages, Label};
use tsunagu_live::{Connection, Recording, Session, Transition, TransitionKind};
use tsunagu_watch::{Server, format_time};

/// How often `--save` writes the recording.
const SAVE_INTERVAL: Duration = Duration::from_secs(60);

/// Serves the page, or prints each change, until the process is interrupted.
pub(crate) async fn watch(args: &Watch) -> Result<Output, InputError> {
    let lang = args.language.lang();
    if let Some(file) = args.save.as_ref().filter(|file| file.exists()) {
        return Err(InputError::new(
            file.display().to_string(),
            "file already exists; remove it or choose another name",
        ));
    }
    let (cluster, recording) = match &args.file {
        Some(file) => (
            None,
            source::parse_recording(file, &files::read_text(file)?)?,
        ),
        None => {
            let (cluster, recording) = source::read(&args.cluster, args.all_namespaces).await?;
            (Some(cluster), recording)
        }
    };
    if args.plain && cluster.is_none() {
        let text: String = recording
            .transitions()
            .iter()
            .map(|transition| format_transition(transition, lang))
            .collect();
        return Ok(Output::from_stdout(text));
    }

    anstream::eprint!("{}", source::forbidden_notice(&recording, lang));
    let session = Session::new(recording, lang);
    let stdout_closed = tokio::sync::Notify::new();
    let print = |transition: &Transition| {
        if !args.plain {
            return;
        }
        let line = format_transition(transition, lang);
        if anstream::stdout().write_all(line.as_bytes()).is_err() {
            stdout_closed.notify_one();
        }
    };
    let follow = async {
        match &cluster {
            Some(cluster) => session.follow(cluster, print).await,
            None => pending().await,
        }
    };
    let serve = async {
        if args.plain {
            anstream::eprintln!("{}", session.status().borrow().snapshot.headline(lang));
            return pending().await;
        }
        let server = Server::bind(args.port).await?;
        writeln!(anstream::stdout(), "{}", server.url())?;
        if !args.no_open {
            // Ignore failures: the URL has already been printed.
            let _ = open::that_detached(server.url());
        }
        server.serve(session.clone()).await
    };
    let save_periodically = async {
        loop {
            if let Err(error) = save(args, &session.recording()) {
                return error;
            }
            tokio::time::sleep(SAVE_INTERVAL).await;
        }
    };
    let port_error = |error| InputError::new(format!("port {}", args.port), error);

    tokio::select! {
        biased;
        () = interrupted() => {}
        () = stdout_closed.notified() => {}
        () = follow => {}
        () = report_connection(&session) => {}
        result = serve => result.map_err(port_error)?,
        error = save_periodically => return Err(error),
    }
    save(args, &session.recording())?;
    Ok(Output::default())
}

/// Saves the recording if `--save` was given.
fn save(args: &Watch, recording: &Recording) -> Result<(), InputError> {
    let Some(file) = &args.save else {
        return Ok(());
    };
    write_private(file, &recording.to_jsonl())
        .map_err(|error| InputError::new(file.display().to_string(), error))
}

/// Replaces `file` atomically with one that only its owner can read (mode 0600 on Unix).
fn write_private(file: &Path, text: &str) -> io::Result<()> {
    let partial = file.with_added_extension("partial");
    // A leftover file would keep its mode, or could be a symlink. If it cannot be removed,
    // `create_new` fails.
    let _ = fs::remove_file(&partial);
    let mut options = fs::File::options();
    #[cfg(unix)]
    std::os::unix::fs::OpenOptionsExt::mode(&mut options, 0o600);
    options
        .write(true)
        .create_new(true)
        .open(&partial)?
        .write_all(text.as_bytes())?;
    fs::rename(partial, file)
}

/// Waits for Ctrl-C or SIGTERM, which `kill` and `timeout` send.
async fn interrupted() {
    #[cfg(unix)]
    if let Ok(mut terminated) =
        tokio::signal::unix::signal(tokio::signal::unix::SignalKind::terminate())
    {
        tokio::select! {
            _ = terminated.recv() => {}
            _ = tokio::signal::ctrl_c() => {}
        }
        return;
    }
    let _ = tokio::signal::ctrl_c().await;
}

/// Prints a line whenever the connection to the cluster is lost or restored.
async fn report_connection(session: &Session) {
    let mut status = session.status();
    let mut is_disconnected = false;
    while status.changed().await.is_ok() {
        let current = status.borrow_and_update();
        match (&current.connection, is_disconnected) {
            (Connection::Lost(reason), false) => {
                anstream::eprintln!(
                    "{}",
                    messages::disconnected(&format_time(current.snapshot.at), reason, session.lang)
                )
            }
            (Connection::Live, true) => {
                anstream::eprintln!("{}", Label::Connected.text(session.lang))
            }
            _ => continue,
        }
        is_disconnected = !is_disconnected;
    }
}

fn format_transition(transition: &Transition, lang: Lang) -> String {
    let (mark, style, message) = match transition.kind {
        TransitionKind::Stuck => ('+', BAD, transition.summary.as_str()),
        TransitionKind::Changed => ('~', BOLD, transition.summary.as_str()),
        TransitionKind::Resolved => ('-', GOOD, Label::StoppedWaiting.text(lang)),
    };
    let namespace = if transition.namespace.is_empty() {
        "-"
    } else {
        &transition.namespace
    };
    format!(
        "{DIM}{}{DIM:#} {style}{mark}{style:#} {namespace} {BOLD}{}{BOLD:#}  {message}\n",
        format_time(transition.at),
        transition.object
    )
}

#[cfg(all(test, unix))]
mod tests {
    use super::*;
    use std::os::unix::fs::PermissionsExt;

    #[test]
    fn recording_is_private_despite_readable_leftover() -> io::Result<()> {
        let file = std::env::temp_dir().join(format!("tsunagu-recording-{}", std::process::id()));
        let leftover = file.with_added_extension("partial");
        fs::write(&leftover, "old")?;
        fs::set_permissions(&leftover, fs::Permissions::from_mode(0o644))?;
        write_private(&file, "new")?;
        assert_eq!(fs::metadata(&file)?.permissions().mode() & 0o777, 0o600);
        assert_eq!(fs::read_to_string(&file)?, "new");
        fs::remove_file(file)
    }
}
