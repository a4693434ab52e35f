//! Addresses, the cluster's DNS, connections to servers, and nginx serving static files.

use super::container::{DOCUMENT_ROOT, NGINX_FILES, NGINX_LOGS};
use super::kubelet::Sandbox;
use super::{Host, Place};
use crate::json::JsonExt;
use crate::objects::selector::selects;
use crate::objects::{PodExt, PodSpecExt, ResourceExt, ServiceExt};
use crate::store::{Kind, Object, Store};
use serde_json::{Value, json};
use tsunagu_i18n::localized;
use tsunagu_model::cluster::{PodId, World};
use tsunagu_shell::{Abort, Call, Data, Environment, Errno, Files, Result, STDOUT, Stop, User};

/// The user of nginx's workers.
const NGINX: u32 = 101;
/// The status for a directory whose path lacks the last slash.
const MOVED: &str = "301 Moved Permanently";

pub(super) const LOOPBACK: &str = "127.0.0.1";

/// What answers at a port.
pub(super) enum Listener {
    Nginx(Place),
    Database(Place),
    Refused,
    Unreachable,
}

pub(crate) fn node_address(index: usize) -> String {
    format!("192.0.2.{}", index + 11)
}

pub(super) fn pod_address(world: &World, id: PodId, sandbox: &Sandbox) -> String {
    match world.pod(id).and_then(|it| it.node_id()) {
        Some(node) if sandbox.pod.spec().uses_host_network() => node_address(node.index()),
        _ => sandbox.address.clone(),
    }
}

/// Returns the port of a pod to which a port of a Service leads.
pub(crate) fn target_port(port: &Value, pod: &Object) -> u64 {
    let mut ports = pod
        .spec()
        .all_containers()
        .flat_map(|it| it.items("/ports"));
    let named = ports.find(|it| it["name"] == port["targetPort"]);
    named.map_or(port.count("/targetPort"), |it| it.count("/containerPort"))
}

/// Returns the pods that a Service selects, each with whether it gets requests.
pub(crate) fn selected_pods<'s>(
    store: &'s Store,
    service: &'s Object,
) -> impl Iterator<Item = (&'s Object, bool)> {
    let selector = json!({"matchLabels": service.pod_selector()});
    let pods = store.list(Kind::POD).filter(move |pod| {
        service.has_pod_selector()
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
    fn resolve(&mut self, name: &str) -> Result<Vec<(String, String)>> {
        self.is_volatile = true;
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
                    .hostname()
                    .filter(|_| pod.subdomain().unwrap_or_default() == service);
                (host.is_none() || host == own).then(|| {
                    (
                        pod.pod_ip().unwrap_or_default().into(),
                        own.map_or(domain.clone(), |it| format!("{it}.{domain}")),
                    )
                })
            };
            return Ok(match (object.cluster_ip(), host) {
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

    /// Returns the address from which its connections come.
    pub(super) fn address(&self) -> String {
        match self.place {
            Place::Container(id, _) if let Some(sandbox) = self.runtime.sandboxes.get(&id) => {
                pod_address(self.world, id, sandbox)
            }
            // Those from outside arrive through a node.
            place => node_address(place.node(self.world).map_or(0, |it| it.index())),
        }
    }

    /// Returns the address of a host, unless its name does not resolve.
    pub(super) fn lookup(&mut self, host: &str) -> Result<Option<String>> {
        Ok(match host {
            "localhost" | "0.0.0.0" => Some(LOOPBACK.into()),
            _ if host.contains(['/', ':']) => return Err(Stop::unsupported(host)),
            _ if host.starts_with(|it: char| it.is_ascii_digit()) => Some(host.into()),
            _ if self.own_pod().is_some_and(|it| *it.key.name == *host) => Some(self.address()),
            _ if let Some((id, _)) = self
                .world
                .nodes()
                .find(|it| it.1.spec.name.as_str() == host) =>
            {
                Some(node_address(id.index()))
            }
            _ => self.resolve(host)?.pop().map(|it| it.0),
        })
    }

    /// Returns the pod and the port that a connection reaches. A Service picks any endpoint.
    fn route(&mut self, address: &str, port: u64) -> std::result::Result<(PodId, u64), Listener> {
        let is_inside = self.place != Place::Workstation;
        let is_node = address == LOOPBACK
            || self
                .world
                .nodes()
                .any(|(id, _)| node_address(id.index()) == address);
        match self.place {
            Place::Container(pod, _)
                if address == LOOPBACK || (address == self.address() && !is_node) =>
            {
                return Ok((pod, port));
            }
            Place::Workstation if address == LOOPBACK => {
                let forwarded = self.runtime.forwarded_ports.get(&port).copied();
                if forwarded.is_none() {
                    self.runtime.notes.say(localized!(
                        "この localhost はノードではない。Service には、ノード名と NodePort か、kubectl port-forward で接続する。",
                        "This localhost is not a node. Reach a Service by a node's name and its NodePort, or with kubectl port-forward."
                    ));
                }
                return forwarded.ok_or(Listener::Refused);
            }
            _ => self.is_volatile = true,
        }
        let nobody = if is_node {
            Listener::Refused
        } else {
            Listener::Unreachable
        };
        let service = self.store.list(Kind::SERVICE).find_map(|service| {
            let is_own =
                (is_inside && service.cluster_ip() == address) || service.external_ip() == address;
            let mut entries = service.service_ports().iter();
            Some((
                service,
                entries.find(|it| {
                    (is_own && it["port"] == port) || (is_node && it["nodePort"] == port)
                })?,
            ))
        });
        let (address, port) = match service {
            Some((service, entry)) => {
                let choice = self.runtime.seeds.take(service.uid());
                let endpoints = Vec::from_iter(self.endpoints(service));
                let pod = endpoints[choice
                    .checked_rem(endpoints.len() as u64)
                    .ok_or(Listener::Refused)? as usize];
                (pod.pod_ip().unwrap_or_default(), target_port(entry, pod))
            }
            None if is_inside => (address, port),
            None => return Err(nobody),
        };
        let mut sandboxes = self.runtime.sandboxes.iter();
        let (pod, _) = sandboxes
            .rfind(|(id, it)| pod_address(self.world, **id, it) == address)
            .ok_or(nobody)?;
        let node = self.world.pod(*pod).and_then(|it| it.node_id());
        match node.is_some_and(|it| {
            self.runtime
                .domains
                .reaches(self.place.node(self.world), it)
        }) {
            true => Ok((*pod, port)),
            false => Err(Listener::Unreachable),
        }
    }

    /// Returns what answers a connection, unless that may be a program that is not simulated.
    pub(super) fn listener(
        &mut self,
        address: &str,
        port: u64,
    ) -> std::result::Result<Listener, Abort> {
        let (pod, port) = match self.route(address, port) {
            Ok(destination) => destination,
            Err(failure) => return Ok(failure),
        };
        let sandbox = self.runtime.sandboxes.get(&pod).cloned();
        let containers = sandbox.as_ref().map_or(&[][..], |it| &it.containers);
        let mut doubt = None;
        for (index, container) in containers.iter().enumerate() {
            let place = Place::Container(pod, index);
            let listener = if container
                .server
                .as_ref()
                .and_then(|it| it.port())
                .map(u64::from)
                == Some(port)
            {
                Some(Listener::Database(place))
            } else if !container.runs_nginx {
                None
            } else if self
                .runtime
                .with_files(self.world, place, &container.environment, |it| {
                    has_default_configuration(it)
                })
            {
                (port == 80).then_some(Listener::Nginx(place))
            } else {
                doubt = Some(Abort::Unsupported("nginx.conf".into()));
                None
            };
            if let Some(listener) = listener {
                self.is_volatile |= place != self.place;
                return Ok(listener);
            }
            doubt = doubt.or(self.runtime.idle_reason(container).cloned());
        }
        self.is_volatile |= containers.len() > 1;
        doubt.map_or(Ok(Listener::Refused), Err)
    }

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
