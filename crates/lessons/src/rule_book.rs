//! The lesson `rule-book` as a link: `claim`, then each press of the reader as a part, a letter and what
//! it takes: `claim.s20G.c1.a2`. Letters are for ever.

pub mod static_provisioning;

use crate::parts::{Body, Parts};
use crate::permalink::{self, BadLink};
use alloc::string::String;
use alloc::vec::Vec;
use static_provisioning::{Field, Request, VOLUMES};
use tsunagu_model::volume::AccessMode;

/// The lesson's name in links.
pub const LESSON: &str = "rule-book";

const CLAIM: &str = "claim";

/// Links to these led to what happens to a volume later, with a number of moments. The article below the
/// lesson tells that now, so they open the lesson anew.
const COURSES: [&str; 10] = [
    "growth",
    "growth-failed",
    "snapshot",
    "clone",
    "released",
    "finalizers",
    "scale-down",
    "never-attached",
    "nobody-checks",
    "contents",
];

/// The longest size that is read, in letters.
pub const LONGEST: usize = 40;

/// What the reader presses.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Press {
    /// A volume, by its place in [`VOLUMES`]: is it the one? That changes nothing.
    Ask(usize),
    /// The size is written anew.
    Size(String),
    /// The claim asks for this access mode alone, by its place in [`AccessMode::ALL`].
    Mode(usize),
    /// An access mode comes or goes. Only links do that.
    Toggle(usize),
    /// An option of what stands around.
    Choose(Field, usize),
}

impl Request {
    /// Writes it.
    pub fn press(&mut self, press: &Press) {
        match press {
            Press::Ask(_) => {}
            Press::Size(size) => self.size.clone_from(size),
            Press::Mode(at) => self.modes = AccessMode::ALL[*at].into(),
            Press::Toggle(at) => self.modes = self.modes.toggled(AccessMode::ALL[*at]),
            Press::Choose(field, at) => self.chosen[*field as usize] = *at,
        }
    }

    /// What is written after these.
    #[must_use]
    pub fn after(presses: &[Press]) -> Request {
        let mut request = Request::default();
        for press in presses {
            request.press(press);
        }
        request
    }
}

/// The letters of [`Field::ALL`] in links.
const LETTERS: &[u8; Field::ALL.len()] = b"ncvlbp";

/// The link that leads to where these led.
#[must_use]
pub fn link(presses: &[Press]) -> String {
    let mut body = Body(String::new());
    body.text(CLAIM);
    for press in presses {
        let (letter, at) = match press {
            Press::Size(size) => {
                body.text(&(String::from("s") + size));
                continue;
            }
            Press::Ask(at) => (b'w', *at),
            Press::Mode(at) => (b'a', *at),
            Press::Toggle(at) => (b'm', *at),
            Press::Choose(field, at) => (LETTERS[*field as usize], *at),
        };
        let mut part = String::from(char::from(letter));
        part.push(char::from(b'0' + at as u8));
        body.text(&part);
    }
    // Each part brings its dot with it; the first has that of the lesson's name.
    permalink::encode(LESSON, body.0.strip_prefix('.').unwrap_or_default())
}

/// The presses in a link's body.
///
/// # Errors
/// When a part is not known here.
pub fn read(body: &str) -> Result<Vec<Press>, BadLink> {
    let mut parts = Parts::of(body);
    let presses = presses(&mut parts);
    presses.ok_or(BadLink::Unknown { part: parts.part })
}

fn presses(parts: &mut Parts<'_>) -> Option<Vec<Press>> {
    parts.next()?;
    if parts.text != CLAIM {
        COURSES.iter().find(|&&course| course == parts.text)?;
        parts.number()?;
        parts.part += 1;
        return parts.rest.is_none().then(Vec::new);
    }
    let mut presses = Vec::new();
    while parts.rest.is_some() {
        parts.next()?;
        presses.push(press(&parts.text)?);
    }
    Some(presses)
}

fn press(part: &str) -> Option<Press> {
    if let Some(size) = part.strip_prefix('s') {
        return (size.chars().count() <= LONGEST).then(|| Press::Size(size.into()));
    }
    let &[letter, digit] = part.as_bytes() else { return None };
    let at = usize::from(digit.checked_sub(b'0')?);
    let field = || Some(Field::ALL[LETTERS.iter().position(|&one| one == letter)?]);
    let (press, options) = match letter {
        b'w' => (Press::Ask(at), VOLUMES.len()),
        b'a' => (Press::Mode(at), AccessMode::ALL.len()),
        b'm' => (Press::Toggle(at), AccessMode::ALL.len()),
        _ => (Press::Choose(field()?, at), field()?.options().len()),
    };
    (at < options).then_some(press)
}

#[cfg(test)]
mod tests {
    use super::*;
    use alloc::vec;

    #[test]
    fn every_press_comes_back() {
        let mut presses = vec![Press::Size("1.5 Gi+繋".into()), Press::Size(String::new())];
        presses.extend((0..VOLUMES.len()).map(Press::Ask));
        presses.extend((0..4).map(Press::Mode));
        presses.extend((0..4).map(Press::Toggle));
        for field in Field::ALL {
            presses.extend((0..field.options().len()).map(|at| Press::Choose(field, at)));
        }
        for count in 0..=presses.len() {
            let link = link(&presses[..count]);
            let (lesson, body) = permalink::decode(&link).expect("a link");
            assert_eq!((lesson, read(body)), (LESSON, Ok(presses[..count].to_vec())), "{link}");
        }
    }

    /// Made before the lesson was redrawn.
    #[test]
    fn links_that_were_given_away_still_open() {
        let toggled = vec![Press::Size("20G".into()), Press::Choose(Field::Class, 1), Press::Toggle(2)];
        assert_eq!(read("claim.s20G.c1.m2"), Ok(toggled));
        for course in COURSES {
            let body = course.replace('-', "--") + ".3";
            assert_eq!(read(&body), Ok(Vec::new()), "{body}");
        }
    }

    #[test]
    fn each_part_that_is_not_known_is_told() {
        let long = alloc::format!("claim.s{}", "1".repeat(LONGEST + 1));
        for (body, part) in [
            ("", 1),
            ("claims", 1),
            ("growth", 2),
            ("growth.x", 2),
            ("growth.1.1", 3),
            ("claim.", 2),
            ("claim.m4", 2),
            ("claim.w5", 2),
            ("claim.c1.c4", 3),
            ("claim.x0", 2),
            ("claim.n", 2),
            ("claim.n00", 2),
            (&long, 2),
        ] {
            assert_eq!(read(body), Err(BadLink::Unknown { part }), "{body}");
        }
    }
}
