//! nginx serving static files, which is the only HTTP server.
//!
//! A status is a code with its reason, such as `404 Not Found`.
//!
//! Not modeled:
//! - Any configuration but the one in the image.
//! - Headers, and any difference between the methods.
//! - The client and the time in the access log, and the entries of the error log.

use super::container::{DOCUMENT_ROOT, NGINX_FILES, NGINX_LOGS};
use super::network::{Listener, RouteError};
use super::{Host, Place};
use tsunagu_shell::{Abort, Data, Environment, Errno, Files, User};

/// The port in the default configuration.
pub(super) const NGINX_PORT: u64 = 80;
/// The status for a directory whose path lacks the last slash.
pub(super) const MOVED: &str = "301 Moved Permanently";

/// The UID and the GID of nginx's workers.
const WORKER_ID: u32 = 101;
const ACCESS_LOG: &str = NGINX_LOGS[0];

impl Host<'_> {
    /// Requests a path without a query. Returns the status and the body, or why no server
    /// was reached. Aborts if something other than nginx may answer.
    pub(super) fn request(
        &mut self,
        address: &str,
        port: u64,
        method: &str,
        path: &str,
    ) -> Result<Result<(&'static str, Data), RouteError>, Abort> {
        let server = match self.listener(address, port)? {
            Listener::Nginx(place) => place,
            Listener::Database(_) => {
                return Err(Abort::Unsupported(format!("http://{address}:{port}")));
            }
            Listener::None(error) => return Ok(Err(error)),
        };

        let worker = worker_environment(self.runtime.environment(server));
        let (status, body) = self
            .runtime
            .with_files(self.world, server, &worker, |files| serve(files, path));

        let (code, length) = (status_code(status), body.len());
        let line = format!("- - - \"{method} {path} HTTP/1.1\" {code} {length}\n");
        self.log_access(server, &line);
        Ok(Ok((status, body)))
    }

    /// Writes to the access log if that is a regular file, as on a volume, and otherwise to the log
    /// of the container.
    fn log_access(&mut self, server: Place, line: &str) {
        let append = |files: &mut Files<'_>| {
            let log = files.stat(ACCESS_LOG);
            let is_file = log.is_ok_and(|inode| inode.data().is_some());
            if is_file && let Ok(log) = files.open(ACCESS_LOG, false) {
                // nginx serves the request even if it cannot log it.
                let _ = files.append(&log, &line.into());
            }
            is_file
        };
        // The master process opens the log, so the permissions of the workers do not matter.
        let root = Environment::default();
        let is_file = self.runtime.with_files(self.world, server, &root, append);

        if !is_file && let Some(container) = self.runtime.container_mut(server) {
            container.log.push(line);
        }
    }
}

/// Returns the three digits of a status.
pub(super) fn status_code(status: &str) -> &str {
    &status[..3]
}

/// Returns whether the configuration is still that of the image, with no file added to it.
pub(super) fn has_default_configuration(files: &Files<'_>) -> bool {
    let is_unchanged = |(path, original): (&str, &str)| {
        let data = files.read(path);
        data.is_ok_and(|data| data.text().is_ok_and(|text| text == original))
    };
    NGINX_FILES.into_iter().all(is_unchanged)
        && files
            .list("/etc/nginx/conf.d")
            .is_ok_and(|entries| entries.len() == 1)
}

/// Returns the environment of nginx's workers, which change their user only if it starts as root.
fn worker_environment(mut environment: Environment) -> Environment {
    if environment.user.uid == 0 {
        environment.user = User {
            uid: WORKER_ID,
            gid: WORKER_ID,
            ..User::default()
        };
    }
    environment
}

/// Returns the status and the body with which the default configuration answers.
fn serve(files: &Files<'_>, path: &str) -> (&'static str, Data) {
    if path.contains("/..") {
        return error_page("400 Bad Request");
    }

    let mut file = format!("{DOCUMENT_ROOT}{path}");
    let is_directory = files.is_directory(&file);
    if is_directory {
        if !path.ends_with('/') {
            return error_page(MOVED);
        }
        file += "/index.html";
    }

    match files.read(&file) {
        Ok(data) => ("200 OK", data),
        Err(Errno::NotFound | Errno::NotADirectory) if !is_directory => error_page("404 Not Found"),
        Err(Errno::Io) => error_page("500 Internal Server Error"),
        // This includes a directory without an index, such as an empty volume.
        Err(_) => error_page("403 Forbidden"),
    }
}

fn error_page(status: &'static str) -> (&'static str, Data) {
    let page = format!(
        "<html>\n<head><title>{status}</title></head>\n<body>\n<center><h1>{status}</h1></center>\n\
         <hr><center>nginx</center>\n</body>\n</html>\n"
    );
    (status, page.into())
}
