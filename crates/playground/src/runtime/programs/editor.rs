//! `vi`, `vim` and `nano`, which all open a file in the page's [editor](crate::runtime::editor).
//!
//! Not modeled: options, several files, input that is not typed, and large or binary files.

use super::unsupported;
use crate::limits;
use crate::runtime::Host;
use tsunagu_shell::{Call, Data, Errno, Result, Stop};

pub(super) fn run(host: &mut Host<'_>, call: &mut Call<'_>) -> Result {
    let operand = match call.arguments {
        [operand] if call.input.is_terminal => operand,
        _ => return Err(unsupported(call)),
    };

    let files = host.files(call.environment);
    let cannot_open = |errno| Stop::failed(format!("can't open '{operand}': {errno}"));
    let path = files.resolve(operand, true).map_err(cannot_open)?;
    match files.read(&path) {
        Ok(data) if !is_editable(&data)? => {
            return Err(Stop::unsupported(format!("{} {path}", call.name)));
        }
        // A missing file is created when it is saved.
        Ok(_) | Err(Errno::NotFound) => {}
        Err(errno) => return Err(cannot_open(errno)),
    }

    let place = host.place.namespace(host.world, call.environment);
    host.runtime.edit(host.world, place, &path, call)
}

fn is_editable(data: &Data) -> Result<bool> {
    Ok(data.len() <= limits::FILE_BYTES as u64 && std::str::from_utf8(&data.bytes()?).is_ok())
}
