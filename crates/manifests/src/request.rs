//! Parses kubectl's operands, and converts the arguments of `kubectl taint` to commands of the
//! model, which is the `cluster` simulator.

use tsunagu_model::cluster::{Command, PodSpec, Taint, TaintEffect, World};
use tsunagu_model::names::{Name, NodeId};

/// The reason why a kubectl request cannot be converted to commands of the model.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Error {
    /// kubectl would fail with this message.
    Rejected(String),
    /// The model cannot tell what this flag, field or argument would do.
    NotSimulated(String),
}

fn reject<T>(message: &str) -> Result<T, Error> {
    Err(Error::Rejected(format!("error: {message}")))
}

/// Splits `TYPE,TYPE NAME NAME` or `TYPE/NAME TYPE/NAME` into types, each with a name if any is
/// given.
///
/// # Errors
/// Fails if the two forms are mixed.
pub fn parse_operands(operands: &[String]) -> Result<Vec<(&str, Option<&str>)>, Error> {
    let mut parsed = Vec::new();
    match operands {
        [types, names @ ..] if !types.contains('/') => {
            let types = types.split(',').flat_map(|name| match name {
                "all" => vec!["po", "svc", "deploy", "rs", "sts"],
                _ => vec![name],
            });
            for kind in types {
                parsed.extend(names.iter().map(|name| (kind, Some(name.as_str()))));
                parsed.extend(names.is_empty().then_some((kind, None)));
            }
        }
        _ => {
            for operand in operands {
                let Some((kind, name)) = operand.split_once('/') else {
                    return reject("arguments must all be in resource/name form");
                };
                parsed.push((kind, Some(name)));
            }
        }
    }
    Ok(parsed)
}

/// An argument of `kubectl taint`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum TaintChange {
    /// `KEY=VALUE:EFFECT`, where the value is optional.
    Add(Taint),
    /// `KEY:EFFECT-`, or `KEY-` for every effect.
    Remove(String, Option<TaintEffect>),
}

impl TaintChange {
    /// Parses an argument.
    ///
    /// # Errors
    /// Fails if it is malformed, only affects scoring, or names a taint that Kubernetes manages.
    pub fn parse(argument: &str) -> Result<TaintChange, Error> {
        let text = argument.strip_suffix('-').unwrap_or(argument);
        let (pair, effect) = text.split_once(':').unwrap_or((text, ""));
        let (key, value) = pair.split_once('=').unwrap_or((pair, ""));
        let invalid = reject(&format!("invalid taint spec: {argument}"));
        let is_allowed = |it: char| it.is_ascii_alphanumeric() || "-_./".contains(it);
        let is_managed = key.starts_with("node.kubernetes.io/") && key != Taint::OUT_OF_SERVICE;
        if is_managed || effect == "PreferNoSchedule" {
            return Err(Error::NotSimulated(format!("taint {argument}")));
        }
        let effect = match effect {
            "NoSchedule" => Some(TaintEffect::NoSchedule),
            "NoExecute" => Some(TaintEffect::NoExecute),
            "" => None,
            _ => return invalid,
        };
        match effect {
            _ if key.is_empty() || !key.chars().chain(value.chars()).all(is_allowed) => invalid,
            _ if argument.ends_with('-') => Ok(TaintChange::Remove(key.into(), effect)),
            Some(effect) => Ok(TaintChange::Add(Taint {
                key: key.into(),
                value: value.into(),
                effect,
            })),
            None => invalid,
        }
    }

    /// Returns the commands that change the node `id`, and delete the pods that the taint evicts.
    ///
    /// # Errors
    /// Fails if a taint to remove is missing, if one to add exists and `overwrite` is false, or if
    /// [`check_toleration`] fails for a pod or a workload.
    pub fn commands(
        &self,
        world: &World,
        id: NodeId,
        overwrite: bool,
    ) -> Result<Vec<Command>, Error> {
        let Some(node) = world.node(id) else {
            return Ok(Vec::new());
        };
        let (key, effect) = match self {
            TaintChange::Add(taint) => (&*taint.key, Some(taint.effect)),
            TaintChange::Remove(key, effect) => (key.as_str(), *effect),
        };
        let out_of_service = node.out_of_service.map(|(effect, _)| Taint {
            key: Taint::OUT_OF_SERVICE.into(),
            value: "".into(),
            effect,
        });
        let taints = node.spec.taints.iter().cloned().chain(out_of_service);
        let (replaced, mut kept): (Vec<_>, Vec<_>) = taints
            .filter(|taint| *taint.key == *key)
            .partition(|taint| effect.is_none_or(|effect| effect == taint.effect));
        match self {
            TaintChange::Remove(..) if replaced.is_empty() => {
                return reject(&format!("taint \"{key}\" not found"));
            }
            TaintChange::Remove(..) => {}
            TaintChange::Add(taint) if replaced.is_empty() || overwrite => kept.push(taint.clone()),
            TaintChange::Add(_) => {
                return reject(&format!(
                    "node {} already has {key} taint(s) with same effect(s) and --overwrite is false",
                    node.spec.name
                ));
            }
        }
        if key == Taint::OUT_OF_SERVICE {
            return match &kept[..] {
                [] => Ok(vec![Command::RemoveOutOfServiceTaint(id)]),
                [taint] => Ok(vec![Command::TaintOutOfService(id, taint.effect)]),
                _ => Err(Error::NotSimulated(format!("{key}:NoSchedule,NoExecute"))),
            };
        }

        let mut commands = vec![Command::RemoveTaint(id, key.into())];
        commands.extend(kept.into_iter().map(|taint| Command::AddTaint(id, taint)));
        if let TaintChange::Add(taint) = self
            && taint.effect == TaintEffect::NoExecute
        {
            for (_, workload) in world.workloads().filter(|(_, it)| !it.removed) {
                check_toleration(&workload.spec.template, &node.spec.name, taint)?;
            }
            for (pod, it) in world.pods().filter(|(_, it)| !it.removed) {
                if it.node_id() == Some(id) && !it.spec.scheduling.tolerates(taint) {
                    commands.push(Command::DeletePod(pod));
                } else {
                    check_toleration(&it.spec, &node.spec.name, taint)?;
                }
            }
        }
        Ok(commands)
    }
}

/// Checks that a user's taint on `node` cannot evict a pod later on. The model has no controller
/// for that, so pods are evicted only at the moment when the taint is added.
///
/// # Errors
/// Returns [`Error::NotSimulated`] with the field that lets the pod stay on the node for a limited
/// time.
pub fn check_toleration(pod: &PodSpec, node: &Name, taint: &Taint) -> Result<(), Error> {
    let field = match pod
        .scheduling
        .toleration(&taint.key, &taint.value, taint.effect)
    {
        _ if taint.effect != TaintEffect::NoExecute => return Ok(()),
        Some(toleration) if toleration.seconds.is_some() => "tolerationSeconds",
        None if pod.node_name.as_ref() == Some(node) => "nodeName",
        _ => return Ok(()),
    };
    Err(Error::NotSimulated(format!("{field} ({})", pod.name)))
}
