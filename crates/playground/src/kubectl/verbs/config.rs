//! `kubectl config`, for a kubeconfig with one context, of which only the namespace can change.
//!
//! Source: kubectl v1.34 `pkg/cmd/config`.

use crate::error::{Error, Result};
use crate::kubectl::Kubectl;
use crate::kubectl::args::Config;
use tsunagu_i18n::localized;

const CONTEXT: &str = "tsunagu";

impl Kubectl<'_, '_> {
    pub(super) fn config(&mut self, command: Config) -> Result {
        match command {
            Config::CurrentContext => self.print(CONTEXT),
            Config::GetContexts => self.print(format!(
                "CURRENT   NAME      NAMESPACE\n*         {CONTEXT}   {}",
                self.namespace()
            )),
            Config::UseContext { name } => {
                check_context(&name)?;
                self.print(format!("Switched to context \"{CONTEXT}\"."));
            }
            Config::SetContext { name, .. } => {
                check_context(name.as_deref().unwrap_or(CONTEXT))?;
                self.client.namespace = match self.namespace() {
                    "" => None,
                    namespace => Some(namespace.into()),
                };
                self.print(format!("Context \"{CONTEXT}\" modified."));
            }
        }
        Ok(())
    }
}

/// Refuses any context but the one that exists.
fn check_context(name: &str) -> Result {
    if name == CONTEXT {
        return Ok(());
    }
    Err(Error::NotSimulated(localized!(
        "2 つ目のコンテキスト {name} (クラスターは 1 つだけなので、この手順は飛ばす)",
        "a second context, {name} (there is one cluster, so skip this step)"
    )))
}
