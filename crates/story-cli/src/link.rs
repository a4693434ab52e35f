//! `tsunagu link`: the address that opens a story in the page.

use crate::files::{self, Unread};
use crate::output::Output;
use std::path::Path;
use tsunagu_lessons::permalink::{self, LinkError};
use tsunagu_lessons::volumes::script::Script;
use tsunagu_story::{Story, volume};

/// A story of `volume` opens in its lesson, where it can be played on. Whatever the page cannot open is refused here.
pub(crate) fn link(file: &Path, base: Option<&str>) -> Result<Output, Unread> {
    let story = files::story(file)?;
    let Some(script) = volume::script(&story) else {
        return Err(Unread::new(&story.file, "the page plays stories of `volume` only".to_owned()));
    };
    let code = played(&story, &script?)?;
    if permalink::decode(&code) == Err(LinkError::TooLong) {
        let (long, most) = (code.len(), permalink::MAX_LEN);
        let why = format!("its link has {long} bytes, and the page reads no more than {most}");
        return Err(Unread::new(&story.file, why));
    }
    // What stands behind a # in the base would come between.
    let page = base.map(|base| base.split('#').next().unwrap_or_default().to_owned() + "#");
    Ok(Output::out(page.unwrap_or_default() + &code + "\n"))
}

fn played(story: &Story, script: &Script) -> Result<String, Unread> {
    let code = script.link();
    let why = match permalink::decode(&code).and_then(|(_, body)| Script::read(body)) {
        Ok(again) if again == *script => return Ok(code),
        Err(LinkError::TooLong) => return Ok(code),
        Ok(_) => "its link would open as another story".to_owned(),
        Err(_) => {
            let most = Script::MAX_OBJECTS;
            format!("the page opens stories of at most {most} nodes and {most} classes")
        }
    };
    Err(Unread::new(&story.file, why))
}
