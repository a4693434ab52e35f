//! `nginx`.

use crate::runtime::Host;
use crate::runtime::container::{NGINX_FILES, NGINX_LOGS};
use tsunagu_shell::{Call, Result, Stop, Wait};

impl Host<'_> {
    pub(super) fn nginx(&mut self, call: &mut Call<'_>) -> Result {
        let options = call.options("g:")?;
        if !self.files(call.environment).is_directory("/usr/lib/nginx") {
            return Err(tsunagu_shell::Abort::UnknownProgram("nginx".into()).into());
        }
        let (configuration, _) = NGINX_FILES[0];
        if let Err(errno) = self.files(call.environment).stat(configuration) {
            return Err(Stop::failed(format!(
                "[emerg] open() \"{configuration}\" failed ({errno})"
            )));
        }
        let cache = "/var/cache/nginx/client_temp";
        self.files(call.environment)
            .create_directories(cache)
            .map_err(|errno| {
                Stop::failed(format!("[emerg] mkdir() \"{cache}\" failed ({errno})"))
            })?;
        for path in NGINX_LOGS.into_iter().chain(["/var/run/nginx.pid"]) {
            let opened = self.files(call.environment).open(path, false);
            opened.map_err(|errno| {
                Stop::failed(format!("[emerg] open() \"{path}\" failed ({errno})"))
            })?;
        }
        if let Some(container) = self.runtime.container_mut(self.place) {
            container.runs_nginx = true;
        }
        if options
            .value('g')
            .is_some_and(|it| it.contains("daemon off"))
        {
            Err(Stop::Wait(Wait::Forever))
        } else {
            Ok(())
        }
    }
}
