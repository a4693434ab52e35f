//! `kubectl set image` and `kubectl set env`.
//!
//! Source: kubectl v1.34 `pkg/cmd/set`.
//!
//! Not modeled: the other subcommands of `set`, and any wildcard but a lone `*`.

use super::label::parse_change;
use crate::error::{Error, Result};
use crate::json::{JsonExt, non_empty};
use crate::kubectl::Kubectl;
use crate::kubectl::args::Changes;
use crate::kubectl::send::UpdateWords;
use crate::objects::container;
use crate::objects::pod::CONTAINER_LISTS;
use crate::store::Object;
use crate::store::validate::items_mut;
use serde_json::{Value, json};

/// The name that stands for all containers.
const ALL: &str = "*";

impl Kubectl<'_, '_> {
    /// Carries out each `CONTAINER=IMAGE`. Rejects a name that no container has.
    pub(super) fn set_image(&mut self, mut args: Changes) -> Result {
        let changes = args.targets.take_changes()?;
        self.set_each(&args, "image updated", |_, object| {
            let mut manifest = Value::clone(object);
            for change in &changes {
                let (name, Some(image)) = parse_change(change)? else {
                    return Err(Error::client(format!("invalid format: {change}")));
                };
                let set_image = |container: &mut Value| container.set(container::IMAGE, image);
                if !change_containers(object, &mut manifest, name, set_image)? {
                    let message = format!("unable to find container named \"{name}\"");
                    return Err(Error::client(message));
                }
            }
            Ok(manifest)
        })
    }

    /// Sets each `NAME=VALUE` and removes each `NAME-` in the environment of the container named
    /// `container`, or of all containers if that is `*`.
    pub(super) fn set_env(&mut self, mut args: Changes, container: &str) -> Result {
        let changes = args.targets.take_changes()?;
        let mut variables = Vec::new();
        for change in &changes {
            variables.push(parse_change(change)?);
        }
        let is_removed = |name| variables.contains(&(name, None));
        if variables
            .iter()
            .any(|(name, value)| value.is_some() && is_removed(name))
        {
            return Err(Error::client(
                "can not both modify and remove the same environment variable in the same command",
            ));
        }
        if changes.iter().any(|change| change == "-") {
            return Err(Error::not_simulated("kubectl set env -"));
        }
        if container != ALL && container.contains(ALL) {
            return Err(Error::not_simulated(format!("--containers {container}")));
        }

        self.set_each(&args, "env updated", |kubectl, object| {
            let mut manifest = Value::clone(object);
            let set_all = |container: &mut Value| {
                for (name, value) in &variables {
                    set_variable(container, name, *value);
                }
            };
            if !change_containers(object, &mut manifest, container, set_all)? {
                kubectl.warn(format!(
                    "Warning: {}/{} does not have any containers matching \"{container}\"",
                    object.key.kind.name(),
                    object.key.name
                ));
            }
            Ok(manifest)
        })
    }

    /// Updates each selected object to what `changed` returns, and prints nothing if that is the
    /// same. Unlike other verbs, this changes none of them if one is missing.
    fn set_each(
        &mut self,
        args: &Changes,
        outcome: &'static str,
        changed: impl Fn(&mut Self, &Object) -> Result<Value>,
    ) -> Result {
        let objects = self.select(&args.targets)?;
        if self.has_failed() {
            return Ok(());
        }
        self.for_each_of(&objects, &args.targets, |kubectl, object| {
            let manifest = changed(kubectl, object)?;
            if manifest == **object {
                return Ok(());
            }
            let words = UpdateWords::always(outcome);
            kubectl.update_and_report(&object.key, manifest, &args.sending, words)
        })
    }
}

/// Changes the container of a name, or [`ALL`], in the `manifest` of an object. Returns whether
/// there was any, and fails if the kind has no containers.
fn change_containers(
    object: &Object,
    manifest: &mut Value,
    name: &str,
    change: impl Fn(&mut Value),
) -> Result<bool> {
    let Some(pod_spec) = &object.key.kind.info().pod_spec else {
        return Err(Error::client(format!("{} has no pod template", object.key)));
    };
    let mut is_found = false;
    for list in CONTAINER_LISTS {
        for container in items_mut(manifest, &format!("{pod_spec}/{list}")) {
            if name == ALL || container["name"] == name {
                change(container);
                is_found = true;
            }
        }
    }
    Ok(is_found)
}

/// Gives a variable of a container a value, or removes it. A new one comes last.
fn set_variable(container: &mut Value, name: &str, value: Option<&str>) {
    let mut variables = container.items("/env").to_vec();
    let old = variables.iter().position(|own| own["name"] == name);
    variables.retain(|own| own["name"] != name);
    if let Some(value) = value {
        let index = old.unwrap_or(variables.len());
        variables.insert(index, json!({"name": name, "value": value}));
    }
    container.set("/env", non_empty(variables));
}
