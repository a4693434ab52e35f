//! Parses the `kubectl logs` commands in the catalog of storage drivers, to get the namespace and
//! label selector of each driver's pods.

/// The containers whose logs a command prints.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct LogCommand {
    pub(super) namespace: String,
    /// The label selector of the pods.
    pub(super) selector: String,
    /// The container, or `None` if the command does not specify one.
    pub(super) container: Option<String>,
}

impl LogCommand {
    /// Parses `kubectl logs -n NAMESPACE -l SELECTOR [-c CONTAINER]`, and ignores other options.
    /// Returns `None` for a command of any other form.
    pub(super) fn parse(command: &str) -> Option<LogCommand> {
        let words = shlex::split(command.strip_prefix("kubectl logs ")?)?;
        let value_of = |flag| words.iter().skip_while(|word| *word != flag).nth(1);
        Some(LogCommand {
            namespace: value_of("-n")?.clone(),
            selector: value_of("-l")?.clone(),
            container: value_of("-c").cloned(),
        })
    }
}

#[cfg(test)]
mod tests {
    use super::LogCommand;
    use tsunagu_catalog::catalog;

    #[test]
    fn a_quoted_selector_is_one_value() {
        assert_eq!(
            LogCommand::parse("kubectl logs -n csi -l 'app in (a,b)' -c plugin --tail=100"),
            Some(LogCommand {
                namespace: "csi".into(),
                selector: "app in (a,b)".into(),
                container: Some("plugin".into()),
            })
        );
    }

    /// If a driver's command could not be parsed, its logs would be skipped silently.
    #[test]
    fn the_commands_of_every_provisioner_can_be_parsed() {
        let drivers = catalog().drivers().iter();
        for driver in drivers.filter(|driver| !driver.provisioners.is_empty()) {
            for command in driver.controller_logs.iter().chain(&driver.node_logs) {
                assert!(LogCommand::parse(command).is_some(), "{command}");
            }
        }
    }
}
