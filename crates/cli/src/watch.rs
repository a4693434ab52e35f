//! `tsunagu watch`: a live view of a cluster, in the browser or the terminal.

use crate::args::Watch;
use crate::files::{self, InputError};
use crate::output::Output;
use crate::style::{BAD, BOLD, DIM, GOOD};
use crate::{progress, source};
use std::fs;
use std::future::pending;
use std::io::{self, Write};
use std::path::Path;
use std::sync::{Arc, mpsc};
use std::thread;
use std::time::Duration;
use tokio::sync::{Mutex, oneshot};
use tokio::task::spawn_blocking;
use tokio::time::{Instant, sleep, timeout};
use tsunagu_i18n::Lang;
use tsunagu_live::text as messages;
use tsunagu_live::{Cluster, Connection, Recording, Session, Transition, TransitionKind};
use tsunagu_watch::text::Label;
use tsunagu_watch::{Server, format_time};

/// How often `--save` writes the recording.
const SAVE_INTERVAL: Duration = Duration::from_secs(60);
/// How long to wait for the remaining output after the recording has been saved.
const FLUSH_TIMEOUT: Duration = Duration::from_secs(2);
/// How long the view may lag behind the cluster before a notice is printed. Shorter delays are
/// normal while a watch relists.
const MAX_UNREPORTED_DELAY: Duration = Duration::from_secs(10);
/// How often the lag is compared with [`MAX_UNREPORTED_DELAY`].
const DELAY_CHECK_INTERVAL: Duration = Duration::from_secs(1);

/// Text to print, with the stream that it goes to.
enum Line {
    Stdout(String),
    Stderr(String),
}

/// Serves the page, or prints each change, until the process is interrupted.
pub(crate) async fn watch(args: &Watch) -> Result<Output, InputError> {
    let lang = args.language.lang();
    if let Some(file) = args.save.as_ref().filter(|file| file.exists()) {
        return Err(InputError::new(
            file.display().to_string(),
            "file already exists; remove it or choose another name",
        ));
    }
    let (cluster, recording) = open_recording(args).await?;
    if args.plain && cluster.is_none() {
        let text: String = recording
            .transitions()
            .iter()
            .map(|transition| format_transition(transition, lang))
            .collect();
        return Ok(Output::from_stdout(text));
    }

    let interrupted = interrupted().map_err(|error| InputError::new("signal handler", error))?;
    let (printer, mut printer_stopped) = spawn_printer();
    // Sending fails only if the printer has stopped, which also ends the command.
    let print = |line| drop(printer.send(line));
    print(Line::Stderr(source::forbidden_notice(
        recording.source(),
        lang,
    )));
    let session = Session::new(recording, lang);
    let on_transition = |transition: &Transition| {
        if args.plain {
            print(Line::Stdout(format_transition(transition, lang)));
        }
    };
    let follow = async {
        match &cluster {
            Some(cluster) => session.follow(cluster, on_transition).await,
            None => pending().await,
        }
    };
    let saving = Arc::default();
    let save_periodically = async {
        loop {
            if let Err(error) = save(args, &session, &saving).await {
                return error;
            }
            sleep(SAVE_INTERVAL).await;
        }
    };
    let port_error = |error| InputError::new(format!("port {}", args.port), error);

    tokio::select! {
        biased;
        () = interrupted => {}
        _ = &mut printer_stopped => {}
        () = follow => {}
        () = report_connection(&session, print) => {}
        result = show(args, &session, print) => result.map_err(port_error)?,
        error = save_periodically => return Err(error),
    }
    save(args, &session, &saving).await?;

    drop(printer);
    if !printer_stopped.is_terminated() && timeout(FLUSH_TIMEOUT, printer_stopped).await.is_err() {
        // The printer thread is blocked in a write and holds the lock on an output stream. `main`
        // would wait for that lock forever, so exit here instead of returning.
        std::process::exit(0);
    }
    Ok(Output::default())
}

/// Loads the given recording. If there is none, connects to the cluster and starts a new one.
async fn open_recording(args: &Watch) -> Result<(Option<Cluster>, Recording), InputError> {
    if let Some(file) = &args.file {
        let recording = source::parse_recording(file, &files::read_text(file)?)?;
        return Ok((None, recording));
    }
    let _stage = progress::stage(source::READING);
    let (cluster, namespace) = source::connect(&args.cluster, args.all_namespaces).await?;
    let recording = cluster.record(namespace.as_deref()).await;
    Ok((Some(cluster), recording.map_err(source::to_input_error)?))
}

/// Serves the page or, with `--plain`, prints its headline once. Returns only if the server fails.
async fn show(args: &Watch, session: &Arc<Session>, print: impl Fn(Line)) -> io::Result<()> {
    if args.plain {
        let headline = session.status().borrow().snapshot.headline(session.lang);
        print(Line::Stderr(headline + "\n"));
        return pending().await;
    }
    let server = Server::bind(args.port).await?;
    print(Line::Stdout(server.url() + "\n"));
    if !args.no_open {
        // Ignore failures: the URL has already been printed.
        let _ = open::that_detached(server.url());
    }
    server.serve(Arc::clone(session)).await
}

/// Starts a thread that prints lines, so that a full pipe or a paused terminal blocks neither the
/// watches nor the signals. The receiver completes when standard output fails, or when the sender
/// has been dropped and everything is printed.
fn spawn_printer() -> (mpsc::Sender<Line>, oneshot::Receiver<()>) {
    let (sender, lines) = mpsc::channel();
    let (on_stop, stopped) = oneshot::channel();
    thread::spawn(move || {
        let _ = lines.iter().try_for_each(|line| match line {
            Line::Stdout(text) => anstream::stdout().write_all(text.as_bytes()),
            // A failure to write to standard error cannot be reported anywhere.
            Line::Stderr(text) => anstream::stderr().write_all(text.as_bytes()).or(Ok(())),
        });
        let _ = on_stop.send(());
    });
    (sender, stopped)
}

/// Saves the recording on another thread if `--save` was given.
///
/// The thread keeps running if this future is dropped. It holds the `saving` lock until the file is
/// written, so that a slow save cannot overwrite a later one.
async fn save(
    args: &Watch,
    session: &Arc<Session>,
    saving: &Arc<Mutex<()>>,
) -> Result<(), InputError> {
    let Some(file) = &args.save else {
        return Ok(());
    };
    let guard = Arc::clone(saving).lock_owned().await;
    let (session, path) = (Arc::clone(session), file.clone());
    let write = spawn_blocking(move || {
        let _guard = guard;
        write_private(&path, &session.to_jsonl())
    });
    let result = write.await.unwrap_or_else(|error| Err(error.into()));
    result.map_err(|error| InputError::new(file.display().to_string(), error))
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
    let mut output = options.write(true).create_new(true).open(&partial)?;
    output.write_all(text.as_bytes())?;
    output.sync_all()?;
    fs::rename(partial, file)
}

/// Installs handlers for Ctrl-C, SIGTERM and SIGHUP, and returns a future that waits for one of
/// them. SIGHUP stays ignored under `nohup`.
#[cfg(unix)]
fn interrupted() -> io::Result<impl Future<Output = ()>> {
    use std::task::Poll;
    use tokio::signal::unix::{SignalKind, signal};

    let mut signals = vec![
        signal(SignalKind::interrupt())?,
        signal(SignalKind::terminate())?,
    ];
    if !is_hangup_ignored() {
        signals.push(signal(SignalKind::hangup())?);
    }
    Ok(std::future::poll_fn(move |context| {
        let mut polls = signals.iter_mut().map(|signal| signal.poll_recv(context));
        polls
            .find(Poll::is_ready)
            .unwrap_or(Poll::Pending)
            .map(drop)
    }))
}

#[cfg(not(unix))]
fn interrupted() -> io::Result<impl Future<Output = ()>> {
    Ok(async { drop(tokio::signal::ctrl_c().await) })
}

#[cfg(unix)]
#[expect(
    unsafe_code,
    reason = "neither std nor tokio can query a signal's disposition"
)]
fn is_hangup_ignored() -> bool {
    // SAFETY: All zeros are a valid `sigaction`. Without a new action, the call only writes to it.
    unsafe {
        let mut action: libc::sigaction = std::mem::zeroed();
        libc::sigaction(libc::SIGHUP, std::ptr::null(), &mut action) == 0
            && action.sa_sigaction == libc::SIG_IGN
    }
}

/// Prints a line whenever the view stops being live, and when it is live again.
async fn report_connection(session: &Session, print: impl Fn(Line)) {
    let lang = session.lang;
    let mut status = session.status();
    let mut reported = Connection::Live;
    let mut last_live = Instant::now();
    loop {
        let _ = timeout(DELAY_CHECK_INTERVAL, status.changed()).await;
        let current = status.borrow_and_update();
        let since = format_time(current.snapshot.at);
        if current.connection == Connection::Live {
            last_live = Instant::now();
        }
        let message = match (&current.connection, &reported) {
            (Connection::Lost(reason), Connection::Live | Connection::Behind) => {
                messages::disconnected(&since, reason, lang)
            }
            (Connection::Behind, Connection::Live)
                if last_live.elapsed() > MAX_UNREPORTED_DELAY =>
            {
                messages::catching_up(&since, lang)
            }
            (Connection::Live, Connection::Lost(_) | Connection::Behind) => {
                Label::Connected.text(lang).into()
            }
            _ => continue,
        };
        print(Line::Stderr(message + "\n"));
        reported = current.connection.clone();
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
    fn recording_has_mode_0600_even_if_a_world_readable_partial_file_exists() -> io::Result<()> {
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
