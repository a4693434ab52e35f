//! Sums up the result of a session, so that a later replay can tell whether it has the same result.
//!
//! Links and saved work store the digest, so any change to the lines of [`Session::result`] tells
//! every reader that their work replays differently. `tests/stored` notices that.

use super::Session;
use crate::challenge::data::main_files;
use crate::json::JsonExt;
use crate::objects::meta::ResourceExt;
use crate::store::Kind;
use crate::{PodFile, limits};
use tsunagu_protocol::{DIGEST_LENGTH, short_hash};
use tsunagu_shell::Data;

/// How much of a file is compared, besides its size, in bytes.
const COMPARED_BYTES: u64 = 4_096;

impl Session {
    /// Returns a hash of [`Session::result`].
    #[must_use]
    pub fn digest(&self) -> String {
        short_hash(self.result().join("\n"), DIGEST_LENGTH)
    }

    /// Describes the state that [`Session::encode`] leads to, in sorted lines: the phase and the
    /// binding of each pod, PVC and PV, their main files, and whether the challenge is solved. It
    /// has no messages or times, and is the same in both languages.
    #[must_use]
    pub fn result(&self) -> Vec<String> {
        let session = self.without_reads();
        let cluster = &session.terminal.cluster;
        let mut lines = Vec::new();
        for (kind, binding) in [
            (Kind::POD, "/spec/nodeName"),
            (Kind::CLAIM, "/spec/volumeName"),
            (Kind::VOLUME, "/spec/claimRef/name"),
        ] {
            for object in cluster.store.list(kind) {
                let (namespace, name) = (object.text("/metadata/namespace"), object.name());
                let (phase, binding) = (object.text("/status/phase"), object.text(binding));
                lines.push(format!(
                    "{} {namespace}/{name} {phase} {binding}",
                    kind.name()
                ));
            }
        }

        let world = cluster.world();
        for (id, volume) in world.volumes().filter(|(id, _)| !cluster.is_destroyed(*id)) {
            let files = cluster.contents(id).into_iter().flat_map(main_files);
            for (name, data) in files.take(limits::LOST_FILES) {
                lines.push(format!(
                    "File {}:{name} {}",
                    volume.spec.name,
                    self.summary(data)
                ));
            }
        }
        for file in cluster.all_pod_files().filter(PodFile::is_written) {
            let pod = world.pod(file.pod).map_or("", |pod| pod.name.as_str());
            lines.push(format!(
                "File {pod}:{} {}",
                file.path,
                self.summary(file.data)
            ));
        }

        lines.extend(session.progress().is_solved().then(|| "Solved".into()));
        lines.sort_unstable();
        lines
    }

    fn summary(&self, file: &Data) -> String {
        if self.challenge.has_translated_files {
            return format!("{} lines", file.text().unwrap_or_default().lines().count());
        }
        let start = file.slice(0, COMPARED_BYTES).bytes().unwrap_or_default();
        format!("{} {}", file.len(), short_hash(start, DIGEST_LENGTH))
    }
}
