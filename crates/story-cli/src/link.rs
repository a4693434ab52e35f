//! `story link`: creates a permalink that opens a story in the browser demo.

use crate::input::{self, InputError};
use crate::output::Output;
use std::path::Path;
use tsunagu_lessons::permalink::{self, LinkError};
use tsunagu_lessons::volumes::script::Script;
use tsunagu_story::volume;

/// Prints the permalink of a `volume` story. Fails if the demo would not be able to open it.
pub(crate) fn link(file: &Path, base: Option<&str>) -> Result<Output, InputError> {
    let story = input::read_story(file)?;
    let Some(script) = volume::script(&story) else {
        return Err(InputError::new(
            &story.file,
            "the demo can only open stories of the `volume` model",
        ));
    };
    let fragment = encode(&script?).map_err(|message| InputError::new(&story.file, message))?;
    let link = match base {
        // Replace any fragment that the base URL already has.
        Some(base) => format!("{}#{fragment}", base.split('#').next().unwrap_or_default()),
        None => fragment,
    };
    Ok(Output::success(format!("{link}\n")))
}

/// Encodes a script as a URL fragment, and checks that it decodes to the same script.
fn encode(script: &Script) -> Result<String, String> {
    let fragment = script.permalink();
    match permalink::decode(&fragment).and_then(|(_, body)| Script::parse_permalink(body)) {
        Ok(decoded) if decoded == *script => Ok(fragment),
        Ok(_) => Err("the link would open a different story".to_owned()),
        Err(LinkError::TooLong) => Err(format!(
            "the link is {} bytes long, but the limit is {}",
            fragment.len(),
            permalink::MAX_LEN
        )),
        Err(_) => Err(format!(
            "the demo supports at most {0} nodes and {0} StorageClasses",
            Script::MAX_OBJECTS
        )),
    }
}
