//! `curl` and `wget`.

use crate::runtime::Host;
use crate::runtime::http::MOVED;
use tsunagu_shell::{Abort, Call, Data, Result, STDOUT, Stop};

impl Host<'_> {
    /// `curl` and `wget`.
    pub(super) fn fetch(&mut self, call: &mut Call<'_>) -> Result {
        let is_curl = call.name == "curl";
        let options = call.options(if is_curl {
            "ILSfiksm:o: silent=s fail=f head=I max-time=m connect-timeout=m"
        } else {
            "qO:T: timeout=T"
        })?;
        let [url] = &options.operands[..] else {
            return Err(Stop::unsupported(format!(
                "{} {}",
                call.name,
                options.operands.join(" ")
            )));
        };
        let rest = Some(url.trim_start_matches("http://"))
            .filter(|it| !it.contains("://"))
            .ok_or_else(|| Abort::Unsupported(url.clone()))?;
        let (authority, path) = rest.split_at(rest.find('/').unwrap_or(rest.len()));
        let (host, port) = authority
            .split_once(':')
            .map_or((authority, 80), |(host, port)| {
                (host, port.parse().unwrap_or(0))
            });
        let address = self.lookup(host)?;
        let mut fail = |code: u8, curl: String, wget: String| {
            Err(if is_curl {
                call.fail(code, format!("({code}) {curl}"))
            } else {
                Stop::Failed(wget)
            })
        };
        let Some(address) = address else {
            return fail(
                6,
                format!("Could not resolve host: {host}"),
                format!("bad address '{host}'"),
            );
        };
        let path = Some(path.split('?').next().unwrap_or_default())
            .filter(|it| !it.is_empty())
            .unwrap_or("/");
        let method = if options.has('I') { "HEAD" } else { "GET" };
        let mut response = self.request(&address, port, method, path)?;
        if matches!(response, Some((MOVED, _))) && (options.has('L') || !is_curl) {
            response = self.request(&address, port, method, &format!("{path}/"))?;
        }
        let Some((status, body)) = response else {
            return fail(
                7,
                format!("Failed to connect to {host} port {port}: Connection refused"),
                format!("can't connect to remote host ({address}): Connection refused"),
            );
        };
        if status.starts_with('4') && (options.has('f') || !is_curl) {
            return fail(
                22,
                format!("The requested URL returned error: {}", &status[..3]),
                format!("server returned error: HTTP/1.1 {status}"),
            );
        }
        let mut data = Data::default();
        if options.has('I') || options.has('i') {
            data.push(
                format!(
                    "HTTP/1.1 {status}\nServer: nginx\nContent-Length: {}\n\n",
                    body.len()
                )
                .as_bytes(),
            );
        }
        if !options.has('I') {
            data.append(&body);
        }
        let name = path
            .rsplit('/')
            .next()
            .filter(|it| !it.is_empty())
            .unwrap_or("index.html");
        match options
            .value('o')
            .or(options.value('O'))
            .unwrap_or(if is_curl { "-" } else { name })
        {
            "-" => call.write(STDOUT, data),
            file => self
                .files(call.environment)
                .write(file, &data)
                .map_err(|errno| Stop::failed(format!("can't open '{file}': {errno}")))?,
        }
        Ok(())
    }
}
