//! The verbs that describe the cluster itself: `api-resources`, `cluster-info`, `top` and
//! `version`.
//!
//! Source: kubectl v1.34 `pkg/cmd/apiresources`, `pkg/cmd/clusterinfo`, `pkg/cmd/top` and
//! `pkg/cmd/version`.

use crate::controllers::API_ADDRESS;
use crate::error::{Error, Result};
use crate::kubectl::Kubectl;
use crate::kubectl::table::GAP;
use crate::runtime::VERSION;
use crate::store::Kind;
use tsunagu_printer::table;
use tsunagu_shell::STDOUT;

impl Kubectl<'_, '_> {
    pub(super) fn api_resources(&mut self, namespaced: Option<bool>) -> Result {
        const HEADERS: [&str; 5] = ["NAME", "SHORTNAMES", "APIVERSION", "NAMESPACED", "KIND"];
        let row = |kind: Kind| {
            let info = kind.info();
            [
                info.names[0].clone(),
                info.names[1..].join(","),
                info.api_version.clone(),
                kind.is_namespaced().to_string(),
                kind.name().into(),
            ]
        };
        let served = Kind::all()
            .filter(|kind| self.cluster.store.serves(*kind))
            .filter(|kind| namespaced.is_none_or(|wanted| kind.is_namespaced() == wanted));
        let text = table(&HEADERS, served.map(row).collect(), GAP);
        self.call.write(STDOUT, text);
        Ok(())
    }

    pub(super) fn cluster_info(&mut self) -> Result {
        self.print(format!(
            "Kubernetes control plane is running at https://{API_ADDRESS}:6443"
        ));
        Ok(())
    }

    /// Fails as on any cluster without a metrics server.
    pub(super) fn top(&self) -> Result {
        Err(Error::client("Metrics API not available"))
    }

    pub(super) fn version(&mut self, is_client_only: bool) -> Result {
        self.print(format!("Client Version: {VERSION}"));
        if !is_client_only {
            self.print(format!("Server Version: {VERSION}"));
        }
        Ok(())
    }
}
