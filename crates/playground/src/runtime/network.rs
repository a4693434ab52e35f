//! Addresses, the cluster's DNS, and nginx serving static files. There is no other networking.

use super::container::{DOCUMENT_ROOT, NGINX_FILES, NGINX_LOGS};
use super::kubelet::Sandbox;
use super::{Host, Place};
use crate::json::JsonExt;
use crate::store::validate::containers;
use crate::store::{Kind, Object, Store, selects};
use serde_json::{Value, json};
use tsunagu_model::cluster::{PodId, World};
use tsunagu_shell::{Abort, Call, Data, Environment, Errno, Files, Result, STDOUT, Stop, User};

/// The user of nginx's workers.
const NGINX: u32 = 101;
/// The status for a directory whose path lacks the last slash.
const MOVED: &str = "301 Moved Permanently";

pub(crate) fn node_address(index: usize) -> String {
    format!("192.0.2.{}", index + 11)
}

pub(super) fn pod_address(world: &World, id: PodId, sandbox: &Sandbox) -> String {
    match world.pod(id).and_then(|it| it.node_id()) {
        Some(node) if sandbox.pod.at("/spec/hostNetwork") == true => node_address(node.index()),
        _ => sandbox.address.clone(),
    }
}

/// Returns the port of a pod to which a port of a Service leads.
pub(crate) fn target_port(port: &Value, pod: &Object) -> u64 {
    let mut ports = containers(&pod["spec"]).flat_map(|it| it.items("/ports"));
    let named = ports.find(|it| it["name"] == port["targetPort"]);
    named.map_or(port.count("/targetPort"), |it| it.count("/containerPort"))
}

/// Returns the pods that a Service selects, each with whether it gets requests.
pub(crate) fn selected_pods<'s>(
    store: &'s Store,
    service: &'s Object,
) -> impl Iterator<Item = (&'s Object, bool)> {
    let selector = json!({"matchLabels": service.at("/spec/selector")});
    let pods = store.list(Kind::POD).filter(move |pod| {
        service.fields("/spec/selector").next().is_some()
            && pod.key.namespace == service.key.namespace
            && selects(&selector, pod)
    });
    pods.map(|pod| {
        (
            pod,
            pod.is("Ready") || service.at("/spec/publishNotReadyAddresses") == true,
        )
    })
}

impl Host<'_> {
    pub(super) fn own_pod(&self) -> Option<&Object> {
        let Place::Container(pod, _) = self.place else {
            return None;
        };
        Some(&self.runtime.sandboxes.get(&pod)?.pod)
    }

    fn endpoints<'s>(&'s self, service: &'s Object) -> impl Iterator<Item = &'s Object> {
        selected_pods(self.store, service).filter_map(|(pod, is_ready)| is_ready.then_some(pod))
    }

    /// Returns the addresses of a name, each with its full name. Only pods can ask.
    fn resolve(&self, name: &str) -> Result<Vec<(String, String)>> {
        let namespace = self.own_pod().map_or("", |it| &it.key.namespace);
        let labels = Vec::from_iter(
            name.trim_end_matches('.')
                .trim_end_matches(".cluster.local")
                .trim_end_matches(".svc")
                .split('.'),
        );
        let candidates = match labels[..] {
            [service] => vec![(None, service, namespace)],
            [first, second] => vec![(Some(first), second, namespace), (None, first, second)],
            [host, service, namespace] => vec![(Some(host), service, namespace)],
            _ => Vec::new(),
        };
        for (host, service, namespace) in
            candidates.into_iter().filter(|_| self.own_pod().is_some())
        {
            let Some(object) = self.store.get(&Kind::SERVICE.key(namespace, service)) else {
                continue;
            };
            let domain = format!("{service}.{namespace}.svc.cluster.local");
            let record = |pod: &Object| {
                let own = pod
                    .at("/spec/hostname")
                    .as_str()
                    .filter(|_| pod.text("/spec/subdomain") == service);
                (host.is_none() || host == own).then(|| {
                    (
                        pod.text("/status/podIP").into(),
                        own.map_or(domain.clone(), |it| format!("{it}.{domain}")),
                    )
                })
            };
            return Ok(match (object.text("/spec/clusterIP"), host) {
                ("", _) => break,
                ("None", _) => self.endpoints(object).filter_map(record).collect(),
                (address, None) => vec![(address.into(), domain)],
                _ => Vec::new(),
            });
        }
        match labels.last().filter(|_| labels.len() > 1) {
            Some(last)
                if !name.contains(".svc")
                    && self.store.get(&Kind::NAMESPACE.key("", last)).is_none() =>
            {
                Err(Stop::unsupported(name))
            }
            _ => Ok(Vec::new()),
        }
    }

    pub(super) fn nslookup(&mut self, call: &mut Call<'_>) -> Result {
        let options = call.options("")?;
        let name = options
            .operands
            .first()
            .ok_or_else(|| Stop::failed("missing operand"))?;
        let records = self.resolve(name)?;
        call.print(
            "Server:    10.96.0.10\nAddress 1: 10.96.0.10 kube-dns.kube-system.svc.cluster.local\n",
        );
        if records.is_empty() {
            return Err(Stop::failed(format!("can't resolve '{name}'")));
        }
        call.print(format!("Name:      {name}"));
        for (number, (address, name)) in (1..).zip(records) {
            call.print(format!("Address {number}: {address} {name}"));
        }
        Ok(())
    }

    /// Returns the pod and the port that a connection reaches. A Service picks any endpoint.
    fn route(&mut self, address: &str, port: u64) -> Option<(PodId, u64)> {
        let is_inside = self.place != Place::Workstation;
        let is_node = self.world.nodes().any(|(id, node)| {
            node_address(id.index()) == address || node.spec.name.as_str() == address
        });
        let (address, port) = match (address, self.place) {
            ("localhost" | "127.0.0.1", Place::Container(pod, _)) => return Some((pod, port)),
            ("localhost" | "127.0.0.1", Place::Workstation) => {
                return self.runtime.forwarded_ports.get(&port).copied();
            }
            _ => self
                .store
                .list(Kind::SERVICE)
                .find_map(|service| {
                    let is_own = (is_inside && service.text("/spec/clusterIP") == address)
                        || service.text("/status/loadBalancer/ingress/0/ip") == address;
                    let is_node = is_node || (is_inside && address == "localhost");
                    let entry = service.items("/spec/ports").iter().find(|it| {
                        (is_own && it["port"] == port) || (is_node && it["nodePort"] == port)
                    })?;
                    let choice = self.runtime.seeds.take(service.uid());
                    let endpoints = Vec::from_iter(self.endpoints(service));
                    let pod = endpoints[choice.checked_rem(endpoints.len() as u64)? as usize];
                    Some((
                        pod.text("/status/podIP").to_owned(),
                        target_port(entry, pod),
                    ))
                })
                .or(is_inside.then(|| (address.into(), port)))?,
        };
        let mut sandboxes = self.runtime.sandboxes.iter();
        let (pod, _) = sandboxes.rfind(|(id, it)| pod_address(self.world, **id, it) == address)?;
        let (from, to) = (
            self.place.node(self.world),
            self.world.pod(*pod)?.node_id()?,
        );
        self.runtime
            .domains
            .reaches(from, to)
            .then_some((*pod, port))
    }

    /// Requests a file. Returns the HTTP status and the body, or `None` if nobody listens.
    fn request(
        &mut self,
        address: &str,
        port: u64,
        method: &str,
        path: &str,
    ) -> Result<Option<(&'static str, Data)>> {
        let Some((pod, port)) = self.route(address, port) else {
            return Ok(None);
        };
        let all = self
            .runtime
            .sandboxes
            .get(&pod)
            .map_or(&[][..], |it| &it.containers);
        let Some(index) = all.iter().position(|it| it.is_serving && port == 80) else {
            let idle = all
                .iter()
                .find_map(|it| self.runtime.process(it.process()?)?.group.abort());
            return idle.map_or(Ok(None), |abort| Err(abort.clone().into()));
        };
        let place = Place::Container(pod, index);
        let mut environment = self.runtime.environment(place);
        if !self
            .runtime
            .with_files(self.world, place, &environment, |it| {
                has_default_configuration(it)
            })
        {
            return Err(Stop::unsupported("nginx.conf"));
        }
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
        let is_own = self.own_pod().is_some_and(|it| *it.key.name == *host);
        let is_address = host == "localhost"
            || host.starts_with(|it: char| it.is_ascii_digit())
            || self.store.get(&Kind::NODE.key("", host)).is_some();
        let address = if is_own {
            Some("localhost".into())
        } else if is_address {
            Some(host.into())
        } else {
            self.resolve(host)?.pop().map(|it| it.0)
        };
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
                .files(call)
                .write(file, &data)
                .map_err(|errno| Stop::failed(format!("can't open '{file}': {errno}")))?,
        }
        Ok(())
    }
}

fn has_default_configuration(files: &Files<'_>) -> bool {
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
