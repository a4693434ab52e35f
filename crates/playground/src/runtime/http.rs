//! nginx serving static files.

use super::Host;
use super::container::{DOCUMENT_ROOT, NGINX_FILES, NGINX_LOGS};
use super::network::Listener;
use tsunagu_shell::{Abort, Data, Environment, Errno, Files, User};

/// The user of nginx's workers.
const NGINX: u32 = 101;
/// The status for a directory whose path lacks the last slash.
pub(super) const MOVED: &str = "301 Moved Permanently";

impl Host<'_> {
    /// Requests a file. Returns the HTTP status and the body, or `None` if nobody listens.
    pub(super) fn request(
        &mut self,
        address: &str,
        port: u64,
        method: &str,
        path: &str,
    ) -> std::result::Result<Option<(&'static str, Data)>, Abort> {
        let place = match self.listener(address, port)? {
            Listener::Nginx(place) => place,
            Listener::Database(_) => {
                return Err(Abort::Unsupported(format!("http://{address}:{port}")));
            }
            Listener::Refused | Listener::Unreachable => return Ok(None),
        };
        let mut environment = self.runtime.environment(place);
        if environment.user.uid == 0 {
            environment.user = User {
                uid: NGINX,
                gid: NGINX,
                ..User::default()
            };
        }
        let (status, body) = self
            .runtime
            .with_files(self.world, place, &environment, |files| serve(files, path));
        let line = format!(
            "- - - \"{method} {path} HTTP/1.1\" {} {}\n",
            &status[..3],
            body.len()
        );
        let append = |files: &mut Files<'_>| {
            files.stat(NGINX_LOGS[0]).ok()?.data()?;
            let log = files.open(NGINX_LOGS[0], false);
            // nginx serves the request even if it cannot log it.
            Some(log.and_then(|it| files.append(&it, &line.as_str().into())))
        };
        if self
            .runtime
            .with_files(self.world, place, &Environment::default(), append)
            .is_none()
            && let Some(container) = self.runtime.container_mut(place)
        {
            container.log.push(&line);
        }
        Ok(Some((status, body)))
    }
}

pub(super) fn has_default_configuration(files: &Files<'_>) -> bool {
    let is_unchanged = |(path, text): (&str, &str)| {
        files
            .read(path)
            .is_ok_and(|it| it.text().is_ok_and(|it| it == text))
    };
    NGINX_FILES.into_iter().all(is_unchanged)
        && files
            .list("/etc/nginx/conf.d")
            .is_ok_and(|it| it.len() == 1)
}

/// Answers as nginx does with its default configuration, apart from redirects.
fn serve(files: &Files<'_>, path: &str) -> (&'static str, Data) {
    let file = format!("{DOCUMENT_ROOT}{path}");
    let is_directory = files.is_directory(&file);
    let status = match files.read(&if is_directory {
        format!("{file}/index.html")
    } else {
        file
    }) {
        _ if path.contains("/..") => "400 Bad Request",
        _ if is_directory && !path.ends_with('/') => MOVED,
        Ok(data) => return ("200 OK", data),
        Err(Errno::NotFound | Errno::NotADirectory) if !is_directory => "404 Not Found",
        Err(Errno::Io) => "500 Internal Server Error",
        Err(_) => "403 Forbidden",
    };
    let page = format!(
        "<html>\n<head><title>{status}</title></head>\n<body>\n<center><h1>{status}</h1></center>\n\
         <hr><center>nginx</center>\n</body>\n</html>\n"
    );
    (status, page.into())
}
