//! The root file system of a new container: the files of its image, and those that the kubelet adds.
//!
//! Not modeled: the token of the ServiceAccount is a plain file here, and not a volume.

use super::environment::hostname;
use crate::json::JsonExt;
use crate::objects::PodExt;
use crate::runtime::images::{Account, Base, Image};
use crate::runtime::to_unix;
use crate::store::Object;
use tsunagu_model::time::Millis;
use tsunagu_shell::{Content, Disk, Inode};

/// What stands for the token of a ServiceAccount.
pub(in crate::runtime) const TOKEN: &str = "a-simulated-token";

/// The directory from which nginx serves files.
pub(in crate::runtime) const DOCUMENT_ROOT: &str = "/usr/share/nginx/html";
/// The logs of nginx, which lead to the standard output unless a volume is mounted over them.
pub(in crate::runtime) const NGINX_LOGS: [&str; 2] =
    ["/var/log/nginx/access.log", "/var/log/nginx/error.log"];
/// The configuration files of nginx. A reader can view them or mount a volume over them, but the
/// simulated nginx never parses them.
pub(in crate::runtime) const NGINX_FILES: [(&str, &str); 2] = [
    (
        "/etc/nginx/nginx.conf",
        "user nginx;\nevents {}\nhttp {\n    include /etc/nginx/conf.d/*.conf;\n}\n",
    ),
    (
        "/etc/nginx/conf.d/default.conf",
        "server {\n    listen 80;\n    root /usr/share/nginx/html;\n}\n",
    ),
];

/// Returns the root file system for a new container of `pod`. The pod's status must already have
/// its `podIP`, which is written to `/etc/hosts`.
pub(in crate::runtime) fn file_system(pod: &Object, image: &Image, now: Millis) -> Disk {
    let now = to_unix(now);
    let mut disk = Disk::linux(hostname(pod), now);
    disk.device = "overlay".into();
    disk.format = "overlay";

    let mut layer = Layer { disk, now };
    layer.add_name_resolution(pod);
    if pod.at("/spec/automountServiceAccountToken") != false {
        layer.add_service_account(pod);
    }
    layer.add_image(image);
    layer.disk
}

/// A disk that is being filled.
struct Layer {
    disk: Disk,
    /// The time of its files, in Unix milliseconds.
    now: u64,
}

impl Layer {
    fn add_name_resolution(&mut self, pod: &Object) {
        let (name, namespace) = (hostname(pod), &pod.key.namespace);
        let address = pod.pod_ip().unwrap_or_default();
        let names = match pod.subdomain() {
            Some(service) => format!("{name}.{service}.{namespace}.svc.cluster.local\t{name}"),
            None => name.into(),
        };
        let hosts = format!("127.0.0.1\tlocalhost\n{address}\t{names}\n");
        let resolver = format!(
            "search {namespace}.svc.cluster.local svc.cluster.local cluster.local\n\
             nameserver 10.96.0.10\n"
        );
        self.add_file("/etc/hosts", &hosts);
        self.add_file("/etc/resolv.conf", &resolver);
    }

    fn add_service_account(&mut self, pod: &Object) {
        const DIRECTORY: &str = "/var/run/secrets/kubernetes.io/serviceaccount";
        let namespace = &*pod.key.namespace;
        for (name, text) in [("ca.crt", ""), ("namespace", namespace), ("token", TOKEN)] {
            self.add_file(&format!("{DIRECTORY}/{name}"), text);
        }
    }

    fn add_image(&mut self, image: &Image) {
        if let Some(Account { name, id, home, .. }) = &image.account {
            self.append(
                "/etc/passwd",
                &format!("{name}:x:{id}:{id}::{home}:/bin/sh\n"),
            );
            self.append("/etc/group", &format!("{name}:x:{id}:\n"));
        }
        if image.base == Some(Base::Debian) {
            self.add_file("/bin/dash", "");
        }

        let owner = image.account.as_ref().map_or(0, |account| account.id);
        for path in image.directories.iter().chain(&image.volume) {
            let directory = Inode {
                uid: owner,
                gid: owner,
                ..Inode::directory(0o1777, self.now)
            };
            self.add(path, directory);
        }
        if image.runs("nginx") {
            self.add_nginx();
        }
    }

    fn add_nginx(&mut self) {
        for (path, text) in NGINX_FILES {
            self.add_file(path, text);
        }
        let index = format!("{DOCUMENT_ROOT}/index.html");
        self.add_file(&index, "<h1>Welcome to nginx!</h1>\n");
        for path in ["/usr/lib/nginx", "/var/cache/nginx"] {
            self.add(path, Inode::directory(0o755, self.now));
        }
        for path in NGINX_LOGS {
            self.add(path, Inode::new(Content::Device, 0o666, self.now));
        }
    }

    fn append(&mut self, path: &str, line: &str) {
        let text = self
            .disk
            .get(path)
            .and_then(|file| file.data()?.text().ok());
        self.add_file(path, &(text.unwrap_or_default() + line));
    }

    fn add_file(&mut self, path: &str, text: &str) {
        self.add(path, Inode::file(text, 0o644, self.now));
    }

    fn add(&mut self, path: &str, inode: Inode) {
        self.disk.install(path, inode).expect("a new disk has room");
    }
}
