//! `curl`, and the `wget` of BusyBox, for one file over plain HTTP.
//!
//! Not modeled:
//! - HTTPS, request headers and bodies, and any method but `GET` and `HEAD`.
//! - Timeouts. An address at which nothing answers refuses the connection at once.
//! - Progress reports.

use crate::runtime::Host;
use crate::runtime::http::{MOVED, status_code};
use crate::runtime::network::RouteError;
use tsunagu_shell::{Abort, Call, Data, Options, Result, STDOUT, Stop};

const CURL_OPTIONS: &str = "ILSfiksm:o: silent=s fail=f head=I max-time=m connect-timeout=m";
const WGET_OPTIONS: &str = "qO:T: timeout=T";

/// What a command line of either program asks for.
struct Transfer<'a> {
    url: HttpUrl<'a>,
    /// Whether the method is `HEAD`.
    is_head: bool,
    follows_redirect: bool,
    /// Whether a status from 400 to 499 is an error, and not a page to show.
    fails_on_client_error: bool,
    shows_headers: bool,
    /// A path, or `-` for the standard output.
    output: &'a str,
}

#[derive(Clone, Copy)]
struct HttpUrl<'a> {
    host: &'a str,
    port: u64,
    /// It starts with a slash, and has no query.
    path: &'a str,
}

/// Why a transfer has brought nothing to show.
enum TransferError {
    UnknownHost,
    Connect { address: String, cause: RouteError },
    ClientError { status: &'static str },
}

pub(super) fn run(host: &mut Host<'_>, call: &mut Call<'_>) -> Result {
    let is_curl = call.name == "curl";
    let options = call.options(if is_curl { CURL_OPTIONS } else { WGET_OPTIONS })?;
    let [url] = &options.operands[..] else {
        let operands = options.operands.join(" ");
        return Err(Stop::unsupported(format!("{} {operands}", call.name)));
    };
    let url = HttpUrl::parse(url).ok_or_else(|| Abort::Unsupported(url.clone()))?;
    let transfer = if is_curl {
        Transfer::for_curl(url, &options)
    } else {
        Transfer::for_wget(url, &options)
    };

    let data = transfer.download(host, call)?;
    match transfer.output {
        "-" => call.write(STDOUT, data),
        path => host
            .files(call.environment)
            .write(path, &data)
            .map_err(|errno| Stop::failed(format!("can't open '{path}': {errno}")))?,
    }
    Ok(())
}

impl<'a> Transfer<'a> {
    fn for_curl(url: HttpUrl<'a>, options: &'a Options) -> Transfer<'a> {
        Transfer {
            url,
            is_head: options.has('I'),
            follows_redirect: options.has('L'),
            fails_on_client_error: options.has('f'),
            shows_headers: options.has('I') || options.has('i'),
            output: options.value('o').unwrap_or("-"),
        }
    }

    fn for_wget(url: HttpUrl<'a>, options: &'a Options) -> Transfer<'a> {
        Transfer {
            url,
            is_head: false,
            follows_redirect: true,
            fails_on_client_error: true,
            shows_headers: false,
            output: options.value('O').unwrap_or(url.file_name()),
        }
    }

    /// Makes the request, and returns what the program writes to its output.
    fn download(&self, host: &mut Host<'_>, call: &mut Call<'_>) -> Result<Data> {
        let url = self.url;
        let Some(address) = host.lookup(url.host)? else {
            return Err(TransferError::UnknownHost.report(url, call));
        };

        let method = if self.is_head { "HEAD" } else { "GET" };
        let mut response = host.request(&address, url.port, method, url.path)?;
        if self.follows_redirect && matches!(response, Ok((MOVED, _))) {
            // The only redirect is the one that adds a slash to the path of a directory.
            response = host.request(&address, url.port, method, &format!("{}/", url.path))?;
        }

        match response {
            Err(cause) => Err(TransferError::Connect { address, cause }.report(url, call)),
            Ok((status, _)) if self.fails_on_client_error && status.starts_with('4') => {
                Err(TransferError::ClientError { status }.report(url, call))
            }
            Ok((status, body)) => Ok(self.render(status, &body)),
        }
    }

    fn render(&self, status: &str, body: &Data) -> Data {
        let mut data = Data::default();
        if self.shows_headers {
            let length = body.len();
            let headers = format!("HTTP/1.1 {status}\nServer: nginx\nContent-Length: {length}\n\n");
            data.push(headers.as_bytes());
        }
        if !self.is_head {
            data.append(body);
        }
        data
    }
}

impl<'a> HttpUrl<'a> {
    /// Reads `[http://]HOST[:PORT][/PATH]`, and returns `None` for any other scheme. A malformed
    /// port becomes 0, at which nothing listens.
    fn parse(url: &'a str) -> Option<HttpUrl<'a>> {
        let rest = url.trim_start_matches("http://");
        if rest.contains("://") {
            return None;
        }

        let (authority, resource) = match rest.find('/') {
            Some(slash) => rest.split_at(slash),
            None => (rest, "/"),
        };
        let (host, port) = match authority.split_once(':') {
            Some((host, port)) => (host, port.parse().unwrap_or(0)),
            None => (authority, 80),
        };
        let path = resource.split_once('?').map_or(resource, |(path, _)| path);
        Some(HttpUrl { host, port, path })
    }

    /// Returns the name under which `wget` saves it.
    fn file_name(self) -> &'a str {
        match self.path.rsplit('/').next() {
            None | Some("") => "index.html",
            Some(name) => name,
        }
    }
}

impl TransferError {
    /// Fails with the message and the exit code of the program that was called.
    fn report(&self, url: HttpUrl<'_>, call: &mut Call<'_>) -> Stop {
        if call.name == "curl" {
            let (code, message) = self.curl_error(url);
            call.fail(code, format!("({code}) {message}"))
        } else {
            Stop::Failed(self.wget_error(url))
        }
    }

    fn curl_error(&self, HttpUrl { host, port, .. }: HttpUrl<'_>) -> (u8, String) {
        match self {
            Self::UnknownHost => (6, format!("Could not resolve host: {host}")),
            Self::Connect { cause, .. } => {
                let code = match cause {
                    RouteError::Refused => 7,
                    RouteError::Unreachable => 28,
                };
                (
                    code,
                    format!("Failed to connect to {host} port {port}: {cause}"),
                )
            }
            Self::ClientError { status } => (
                22,
                format!("The requested URL returned error: {}", status_code(status)),
            ),
        }
    }

    fn wget_error(&self, url: HttpUrl<'_>) -> String {
        match self {
            Self::UnknownHost => format!("bad address '{}'", url.host),
            Self::Connect { address, cause } => {
                format!("can't connect to remote host ({address}): {cause}")
            }
            Self::ClientError { status } => format!("server returned error: HTTP/1.1 {status}"),
        }
    }
}
