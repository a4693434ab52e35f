//! `vi` and `nano`.

use crate::limits;
use crate::runtime::Host;
use tsunagu_shell::{Call, Errno, Result, Stop};

impl Host<'_> {
    pub(super) fn edit(&mut self, call: &mut Call<'_>) -> Result {
        let ([path], true) = (call.arguments, call.input.is_terminal) else {
            return Err(Stop::unsupported(format!(
                "{} {}",
                call.name,
                call.arguments.join(" ")
            )));
        };
        let files = self.files(call.environment);
        let failed = |errno| Stop::failed(format!("can't open '{path}': {errno}"));
        let path = files.resolve(path, true).map_err(failed)?;
        match files.read(&path) {
            Ok(data)
                if data.len() > limits::FILE_BYTES as u64
                    || std::str::from_utf8(&data.bytes()?).is_err() =>
            {
                Err(Stop::unsupported(format!("{} {path}", call.name)))
            }
            Ok(_) | Err(Errno::NotFound) => {
                let place = self.place.namespace(self.world, call.environment);
                self.runtime.edit(self.world, place, &path, call)
            }
            Err(errno) => Err(failed(errno)),
        }
    }
}
