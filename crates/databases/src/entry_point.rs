//! The script with which the official images start.
//!
//! Source: `docker-entrypoint.sh` in docker-library/postgres, docker-library/mysql,
//! MariaDB/mariadb-docker and redis/docker-library-redis.
//!
//! Not modeled:
//! - Compressed init scripts.
//! - The start and the shutdown of the temporary server for the init scripts, and their log.

use crate::exit::Attempt;
use crate::server::Phase;
use crate::startup::{Initialized, UNFINISHED, hand_over};
use crate::{Host, Product, Release, mysql, postgres};
use tsunagu_shell::{Call, Result, quote_all};

const INIT_SCRIPTS: &str = "/docker-entrypoint-initdb.d";

/// Prepares the data directory, and starts the server. Any other command runs as it is.
pub(crate) fn run(call: &mut Call<'_>, host: &mut impl Host, release: Release) -> Result {
    // The new user and the exported variables are for the next program, not for the caller.
    let caller = call.environment.clone();
    let command = prepare(call, host, release);
    let environment = std::mem::replace(call.environment, caller);

    match command {
        Ok(command) => {
            call.run_program(&environment, command);
            Ok(())
        }
        Err(exit) => exit.report(call),
    }
}

/// Initializes the data directory if it is new, and returns the command to run next.
fn prepare(call: &mut Call<'_>, host: &mut impl Host, release: Release) -> Attempt<Vec<String>> {
    let mut command = call.arguments.to_vec();
    let starts_with_file = command.first().is_some_and(|word| word.ends_with(".conf"));
    if release.product == Product::Redis && starts_with_file {
        command.insert(0, "redis-server".into());
    }
    let arguments = match command.split_first() {
        Some((program, arguments)) if release.is_server(program) => arguments,
        _ => return Ok(command),
    };

    let initialized = match release.product {
        Product::Postgres => postgres::initialize(call, host, release, arguments)?,
        Product::MySql | Product::MariaDb => mysql::initialize(call, host, release, arguments)?,
        Product::Redis => {
            hand_over(call, host, "redis", &["."])?;
            None
        }
    };
    Ok(match initialized {
        Some(initialized) => with_init_scripts(call, host, initialized, command),
        None => command,
    })
}

/// Returns a command that runs the init scripts, if there are any, and then `command`. For the
/// scripts, the server listens on its Unix socket.
fn with_init_scripts(
    call: &mut Call<'_>,
    host: &mut impl Host,
    mut initialized: Initialized,
    command: Vec<String>,
) -> Vec<String> {
    let scripts = host.files(call.environment).list(INIT_SCRIPTS);
    if scripts.is_ok_and(|names| names.is_empty()) {
        call.print(initialized.done);
        return command;
    }

    let script = init_script_loop(&initialized);
    initialized.server.phase = Phase::Initializing;
    host.listen(initialized.server);
    let shell = [
        "bash",
        "-ec",
        &script,
        "/usr/local/bin/docker-entrypoint.sh",
    ];
    shell.map(String::from).into_iter().chain(command).collect()
}

/// Returns a shell script that runs each init script, and then executes its own arguments.
///
/// If an init script fails, the trap removes the [`UNFINISHED`] marker, so the next start skips the
/// scripts as the real image does. If the simulation aborts, the marker stays.
fn init_script_loop(initialized: &Initialized) -> String {
    let Initialized { client, done, .. } = initialized;
    let marker = quote_all(&[initialized.server.directory.file(UNFINISHED)]);
    format!(
        r#"ls {INIT_SCRIPTS}/ > /dev/null
        unfinished={marker}; touch "$unfinished"; trap 'rm -f "$unfinished"' EXIT
        for f in {INIT_SCRIPTS}/*; do
          case "$f" in
            *.sh) echo "$0: running $f"; if [ -x "$f" ]; then "$f"; else . "$f"; fi ;;
            *.sql) echo "$0: running $f"; {client} ;;
            *.sql.gz | *.sql.bz2 | *.sql.xz | *.sql.zst) gunzip "$f" ;;
            *) echo "$0: ignoring $f" ;;
          esac
        done
        rm "$unfinished"; echo '{done}'; exec "$@""#
    )
}
