//! `nsenter -t 1 -m` of util-linux, with which a privileged container runs a program among the
//! mounts of its node.
//!
//! Not modeled:
//! - Any target but PID 1.
//! - The other namespaces, whose options are accepted and have no effect.

use crate::objects::{PodSpecExt, ResourceExt};
use crate::runtime::Host;
use tsunagu_shell::{Call, Errno, Result, Stop};

const OPTIONS: &str = "+t:amuinp target=t all=a mount=m uts=u ipc=i net=n pid=p";

pub(super) fn run(host: &Host<'_>, call: &mut Call<'_>) -> Result {
    let options = call.options(OPTIONS)?;
    let enters_mounts = options.has('m') || options.has('a');
    if options.value('t') != Some("1") || !enters_mounts {
        return Err(Stop::unsupported("nsenter without -t 1 -m"));
    }
    if !host.has_sys_admin(call)? {
        return Err(Stop::failed(format!(
            "reassociate to namespace 'ns/mnt' failed: {}",
            Errno::NotPermitted
        )));
    }

    // Without `hostPID`, PID 1 is the container's own command, so the process stays where it is.
    let reaches_node = host.own_pod().is_some_and(|pod| pod.spec().uses_host_pid());
    let mut environment = call.environment.clone();
    environment.is_in_host_namespace |= reaches_node;
    environment.enter("/");

    let mut command = options.operands;
    if command.is_empty() {
        command.push("sh".into());
    }
    call.run_program(&environment, command);
    Ok(())
}
