//! `nsenter`.

use crate::objects::{PodSpecExt, ResourceExt};
use crate::runtime::Host;
use tsunagu_shell::{Call, Errno, Result, Stop};

impl Host<'_> {
    /// Without `hostPID`, PID 1 is the container's own command.
    pub(super) fn nsenter(&mut self, call: &mut Call<'_>) -> Result {
        let options = call.options("+t:amuinp target=t all=a mount=m uts=u ipc=i net=n pid=p")?;
        if options.value('t') != Some("1") || !(options.has('m') || options.has('a')) {
            return Err(Stop::unsupported("nsenter without -t 1 -m"));
        }
        if !self.is_privileged(call)? {
            return Err(Stop::failed(format!(
                "reassociate to namespace 'ns/mnt' failed: {}",
                Errno::NotPermitted
            )));
        }
        let mut environment = call.environment.clone();
        environment.is_in_host_namespace |=
            self.own_pod().is_some_and(|it| it.spec().uses_host_pid());
        environment.enter("/");
        let arguments = Some(options.operands).filter(|it| !it.is_empty());
        call.run_program(&environment, arguments.unwrap_or(vec!["sh".into()]));
        Ok(())
    }
}
