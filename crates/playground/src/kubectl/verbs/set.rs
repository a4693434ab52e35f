//! `kubectl set image`.
//!
//! Source: kubectl v1.34 `pkg/cmd/set/set_image.go`.
//!
//! Not modeled: the other subcommands of `set`.

use crate::error::{Error, Result};
use crate::json::JsonExt;
use crate::kubectl::Kubectl;
use crate::kubectl::args::Changes;
use crate::kubectl::send::UpdateWords;
use crate::objects::container;
use crate::objects::pod::CONTAINER_LISTS;
use crate::store::Object;
use crate::store::validate::items_mut;
use serde_json::Value;

impl Kubectl<'_, '_> {
    /// Changes images. It prints nothing for an object that already has them.
    pub(super) fn set_image(&mut self, mut args: Changes) -> Result {
        let changes = args.targets.take_changes()?;
        self.for_each(&args.targets, |kubectl, object| {
            let manifest = with_images(object, &changes)?;
            if manifest == **object {
                return Ok(());
            }
            let words = UpdateWords::always("image updated");
            kubectl.update_and_report(&object.key, manifest, &args.sending, words)
        })
    }
}

/// Returns a manifest after each `CONTAINER=IMAGE`, in which `*` stands for all containers. Rejects
/// a name that no container has.
fn with_images(object: &Object, changes: &[String]) -> Result<Value> {
    let Some(pod_spec) = &object.key.kind.info().pod_spec else {
        return Err(Error::client(format!("{} has no pod template", object.key)));
    };

    let mut manifest = Value::clone(object);
    for change in changes {
        let Some((name, image)) = change.split_once('=') else {
            return Err(Error::client(format!("invalid format: {change}")));
        };
        let mut is_found = false;
        for list in CONTAINER_LISTS {
            for container in items_mut(&mut manifest, &format!("{pod_spec}/{list}")) {
                if name == "*" || container["name"] == name {
                    container.set(container::IMAGE, image);
                    is_found = true;
                }
            }
        }
        if !is_found {
            return Err(Error::client(format!(
                "unable to find container named \"{name}\""
            )));
        }
    }
    Ok(manifest)
}
