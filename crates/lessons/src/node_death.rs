//! The lesson `node-death` as a link: `StatefulSet.power.g3w1a7s1`. The letters are for ever: `g` a
//! guess, `w` a remedy, `a` the minute of it (in base 36), `s` a shared volume. Links from before the
//! last two had `b`, a remedy to compare with, and a fourth part, a moment to look at; both are read
//! and mean nothing now.

pub mod history;

use crate::permalink::{self, BadLink, dot};
use alloc::string::String;
use tsunagu_model::cluster::small::{ACTS_AFTER, Failure, Outage, Remedy, Workload};
use tsunagu_model::time::Millis;

/// The lesson's name in links.
pub const LESSON: &str = "node-death";

/// After how many minutes the pod runs again, as a reader may guess; `None`: never.
pub const GUESSES: [Option<u64>; 4] = [Some(1), Some(6), Some(11), None];

/// The last minute in which somebody can act.
pub const LATEST: u8 = 12;

/// Where the reader is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Saved {
    /// What happens. Somebody acts at a full minute, [`LATEST`] at the latest.
    pub outage: Outage,
    /// Which of [`GUESSES`] was made.
    pub guess: Option<usize>,
}

impl Default for Saved {
    fn default() -> Saved {
        Saved { outage: Outage::new(Workload::StatefulSet, Failure::Power, Remedy::Wait), guess: None }
    }
}

impl Saved {
    /// The minute in which somebody acts.
    #[must_use]
    pub const fn minute(&self) -> u8 {
        (self.outage.acts.0 / Millis::minutes(1).0) as u8
    }

    /// The link that leads here.
    #[must_use]
    pub fn link(&self) -> String {
        let outage = &self.outage;
        let mut body = String::from(outage.workload.as_str());
        for piece in [".", outage.failure.as_str(), "."] {
            body += piece;
        }
        let acts = (outage.acts != ACTS_AFTER).then_some(self.minute());
        let presses = [
            ('g', self.guess.map(|guess| guess as u8)),
            ('w', (outage.remedy != Remedy::Wait).then_some(outage.remedy as u8)),
            ('a', acts),
            ('s', outage.shared.then_some(1)),
        ];
        for (letter, which) in presses {
            if let Some(digit) = which.and_then(|which| char::from_digit(which.into(), 36)) {
                body.push(letter);
                body.push(digit);
            }
        }
        permalink::encode(LESSON, &body)
    }

    /// What a link's body says.
    ///
    /// # Errors
    /// When a part is not known here.
    pub fn read(body: &str) -> Result<Saved, BadLink> {
        /// The last second that could be looked at.
        const LAST: u16 = 1200;
        let mut parts = body.split(dot);
        let mut part = || parts.next().unwrap_or_default();
        let (workload, failure, presses) = (part(), part(), part());
        let unknown = |part| BadLink::Unknown { part };
        let workload = Workload::ALL.into_iter().find(|one| one.as_str() == workload).ok_or(unknown(1))?;
        let failure = Failure::ALL.into_iter().find(|one| one.as_str() == failure).ok_or(unknown(2))?;
        let mut saved = Saved { outage: Outage::new(workload, failure, Remedy::Wait), guess: None };
        let (pairs, rest) = presses.as_bytes().as_chunks::<2>();
        let read = pairs.iter().try_for_each(|pair| saved.press(pair));
        read.filter(|()| rest.is_empty()).ok_or(unknown(3))?;
        if let Some(moment) = parts.next() {
            moment.parse().ok().filter(|&moment: &u16| moment <= LAST).ok_or(unknown(4))?;
        }
        if parts.next().is_some() {
            return Err(unknown(5));
        }
        Ok(saved)
    }

    /// A later press counts instead of an earlier one of its kind.
    fn press(&mut self, &[letter, digit]: &[u8; 2]) -> Option<()> {
        let which = char::from(digit).to_digit(36)?;
        let remedy = || Remedy::ALL.get(which as usize).copied();
        match letter {
            b'g' if (which as usize) < GUESSES.len() => self.guess = Some(which as usize),
            b'w' => self.outage.remedy = remedy()?,
            b'a' if which <= LATEST.into() => self.outage.acts = Millis::minutes(which.into()),
            b's' if which < 2 => self.outage.shared = which == 1,
            b'b' => drop(remedy()?),
            _ => return None,
        }
        Some(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_state_comes_back() {
        for workload in Workload::ALL {
            for failure in Failure::ALL {
                for remedy in Remedy::ALL {
                    for (minute, shared, guess) in
                        [(0, false, None), (10, true, Some(3)), (12, false, Some(0))]
                    {
                        let acts = Millis::minutes(minute);
                        let outage = Outage { shared, acts, ..Outage::new(workload, failure, remedy) };
                        let saved = Saved { outage, guess };
                        let link = saved.link();
                        let (lesson, body) = permalink::decode(&link).expect("a link");
                        assert_eq!((lesson, Saved::read(body)), (LESSON, Ok(saved)));
                    }
                }
            }
        }
    }

    #[test]
    fn links_from_before_open_where_they_led() {
        let saved = Saved::read("Deployment.network.g2w1b2w3b0.350").expect("a link of ours");
        let outage = Outage::new(Workload::Deployment, Failure::Network, Remedy::DeleteNode);
        assert_eq!(saved, Saved { outage, guess: Some(2) });
    }

    #[test]
    fn each_part_that_is_not_known_is_told() {
        let unknown = |body: &str| Saved::read(body).err();
        let part = |part| Some(BadLink::Unknown { part });
        assert_eq!(unknown(""), part(1));
        assert_eq!(unknown("Pod"), part(2));
        for presses in ["g", "g4", "w5", "b5", "x0", "ad", "s2", "g0w", "\u{7e4b}"] {
            assert_eq!(unknown(&["Pod.power.", presses].concat()), part(3), "{presses}");
        }
        for moment in ["", "1201", "-1", "x", "99999"] {
            assert_eq!(unknown(&["Pod.power.g0.", moment].concat()), part(4), "{moment}");
        }
        assert_eq!(unknown("Pod.power.g0.0.0"), part(5));
    }
}
