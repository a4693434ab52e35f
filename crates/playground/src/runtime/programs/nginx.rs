//! The start of nginx, which fails if a volume covers its configuration or if it cannot write its
//! files. [`http`](crate::runtime::http) answers the requests.
//!
//! Not modeled:
//! - Reading the configuration.
//! - Any option but `-g`, and any directive in that but `daemon off`.

use crate::runtime::Host;
use crate::runtime::container::{NGINX_FILES, NGINX_LOGS};
use tsunagu_shell::{Abort, Call, Errno, Files, Result, Stop, Wait};

/// A directory that only the images with nginx have.
const INSTALLATION: &str = "/usr/lib/nginx";
const CACHE: &str = "/var/cache/nginx/client_temp";
const PID_FILE: &str = "/var/run/nginx.pid";

pub(super) fn run(host: &mut Host<'_>, call: &Call<'_>) -> Result {
    let options = call.options("g:")?;
    let mut files = host.files(call.environment);
    if !files.is_directory(INSTALLATION) {
        return Err(Abort::UnknownProgram("nginx".into()).into());
    }

    open_files(&mut files)?;
    if let Some(container) = host.runtime.container_mut(host.place) {
        container.runs_nginx = true;
    }

    let directives = options.value('g').unwrap_or_default();
    if directives.contains("daemon off") {
        Err(Stop::Wait(Wait::Forever))
    } else {
        Ok(())
    }
}

/// Fails at the first file that nginx cannot find or create.
fn open_files(files: &mut Files<'_>) -> Result {
    let (configuration, _) = NGINX_FILES[0];
    files
        .stat(configuration)
        .map_err(|errno| emergency("open", configuration, errno))?;
    files
        .create_directories(CACHE)
        .map_err(|errno| emergency("mkdir", CACHE, errno))?;
    for path in NGINX_LOGS.into_iter().chain([PID_FILE]) {
        files
            .open(path, false)
            .map_err(|errno| emergency("open", path, errno))?;
    }
    Ok(())
}

fn emergency(system_call: &str, path: &str, errno: Errno) -> Stop {
    Stop::failed(format!(
        "[emerg] {system_call}() \"{path}\" failed ({errno})"
    ))
}
