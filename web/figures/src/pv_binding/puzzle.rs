//! The `pv-binding` figure: the reader bets which PV a PVC gets, and the others drop out one rule
//! at a time. After the last round, the reader can edit the PVC.

use super::PvBinding;
use super::manifests::Manifests;
use super::shelf::Shelf;
use crate::figure::motion::{Cue, Direction, Token, with_feedback_last};
use crate::figure::{Clock, Context, Figure, Hint, State, View, figure, verdict_props};
use tsunagu_i18n::Lang;
use tsunagu_lessons::permalink::LinkError;
use tsunagu_lessons::pv_binding::puzzle::{Pick, Puzzle, Round, START, eliminations};
use tsunagu_lessons::pv_binding::static_provisioning::VOLUMES;
use tsunagu_lessons::pv_binding::text::puzzle::{self as messages, HintText, Label};
use tsunagu_lessons::pv_binding::{Scene, UserAction, text};
use tsunagu_ui::components::{Button, Icon, Shape};
use tsunagu_ui::visually_hidden;
use yew::prelude::*;

/// The interactive figure.
pub const FIGURE: Figure = figure!(
    Scene::Full.slug(),
    text::Label::Title,
    Game(PvBinding::new(Scene::Full, vec![START]))
);

/// The time from one rule to the next, in milliseconds.
const STEP: u32 = 900;

/// The reader's bets, and the PVC of the current round or of the editor.
#[derive(Clone)]
struct Game(PvBinding);

impl Game {
    fn puzzle(&self) -> Option<Puzzle> {
        Puzzle::after(&self.0.clicks)
    }

    fn bets(&self) -> impl Iterator<Item = &UserAction> {
        (self.0.clicks.iter()).filter(|click| matches!(click, UserAction::Bet(_)))
    }
}

impl State for Game {
    type Click = UserAction;
    type Discovery = Round;

    const KEEPS_DISCOVERIES: bool = false;

    fn permalink(&self) -> String {
        self.0.permalink()
    }

    fn restore(&self, body: &str) -> Result<Game, LinkError> {
        self.0.restore(body).map(Game)
    }

    fn apply(&mut self, click: UserAction) {
        // A second click can arrive before its control has been replaced.
        if self.0.controls().contains(&click) {
            self.0.apply(click);
        }
    }

    fn outcome(&self) -> &'static str {
        if Scene::Full.reveals(&self.0.clicks) {
            self.0.outcome()
        } else {
            "ok"
        }
    }

    fn discoveries(&self) -> Vec<Round> {
        Round::ALL.to_vec()
    }

    fn shows(&self, round: Round) -> bool {
        self.bets().count() > round as usize
    }

    fn hint(&self, _: Round, lang: Lang) -> Option<Hint<UserAction>> {
        let puzzle = self.puzzle()?;
        Some(match puzzle.bet() {
            None => Hint::click(
                UserAction::Bet(puzzle.round.tempting_bet()),
                HintText::Bet,
                lang,
            ),
            Some(_) => Hint::click(UserAction::NextRound, HintText::NextRound, lang),
        })
    }

    fn restart_hint(&self, _: Round, lang: Lang) -> Hint<UserAction> {
        Hint::reset_to_try(HintText::Restart, lang)
    }

    fn motion(&self, _: Option<&Clock>) -> Vec<Cue> {
        if !matches!(self.0.clicks.last(), Some(UserAction::Bet(_))) {
            return Vec::new();
        }
        let (mut cues, mut time) = (Vec::new(), STEP / 2);
        for group in eliminations(&self.0.result) {
            cues.extend(group.into_iter().flat_map(|index| drop_out(index, time)));
            time += STEP;
        }
        let route = ["[data-term=pvc] header b", "li[data-outcome=ok] .disk"].map(String::from);
        let claim = Cue::travel(time, STEP / 2, Token::Request, &route, Direction::Forward);
        let bound = claim.arrival();
        cues.extend([
            claim,
            Cue::change_from(bound, "li[data-outcome=ok] .place", r#""boxShadow":"none""#),
            Cue::change_from(bound, "li[data-outcome=ok] .mismatch", UNMARKED),
            Cue::appear(bound, "li[data-outcome=ok] .note, [data-volume=new] .note"),
            Cue::appear(bound, ".phase, .rounds li:last-child"),
        ]);
        with_feedback_last(cues)
    }

    fn view(&self, context: &Context<UserAction>) -> View {
        let Some(puzzle) = self.puzzle() else {
            return self.0.view(context);
        };
        let (request, lang) = (&self.0.request, context.lang);
        let (result, controls) = (puzzle.bet().map(|_| self.0.result), &puzzle.controls());
        let manifests = Manifests {
            request,
            result,
            controls,
            context,
        };
        let shelf = Shelf {
            request,
            result,
            controls,
            marked: puzzle.bet(),
            context,
        };
        View {
            class: classes!("pv-binding", "puzzle"),
            body: html! {
                <>
                    { manifests.render() }
                    { shelf.render() }
                    { rounds(&puzzle, context) }
                </>
            },
            verdicts: vec![verdict_props(messages::verdict(&puzzle, lang), false)],
            takeaway: Label::Takeaway.text(lang),
            ..View::default()
        }
    }
}

/// The style of a field that no rule has objected to yet.
const UNMARKED: &str = r#""color":"var(--tsunagu-text-muted)","textDecorationColor":"transparent""#;

/// Returns the cues with which a PV gets its reason, and fades.
fn drop_out(index: usize, time: u32) -> [Cue; 3] {
    let select = |part| format!("[data-volume={}] .{part}", VOLUMES[index].name);
    [
        Cue::appear(time, select("note")),
        Cue::change_from(time, select("mismatch"), UNMARKED),
        Cue::change_from(time, select("disk"), r#""opacity":1"#).lasting(STEP / 2),
    ]
}

/// Renders the number of the round, the results so far and, after the bet, the button to go on.
fn rounds(puzzle: &Puzzle, context: &Context<UserAction>) -> Html {
    let lang = context.lang;
    let result = |(round, &bet): (Round, &Pick)| {
        let (class, shape, label) = if round.is_won_by(bet) {
            ("won", Shape::Check, Label::Won)
        } else {
            ("lost", Shape::Cross, Label::Lost)
        };
        html! { <li {class}><Icon {shape} />{ visually_hidden(label.text(lang)) }</li> }
    };
    let is_last = Round::ALL.last() == Some(&puzzle.round);
    let label = if is_last {
        Label::Edit
    } else {
        Label::NextRound
    };
    html! {
        <div class="rounds">
            { messages::progress(puzzle.round, lang) }
            <ol>{ for Round::ALL.into_iter().zip(&puzzle.bets).map(result) }</ol>
            if puzzle.bet().is_some() {
                <Button action="next-round" suggested={context.next == Some(UserAction::NextRound)} onclick={context.on_click.reform(|()| UserAction::NextRound)}>
                    { label.text(lang) }
                </Button>
            }
        </div>
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::figure::exploration::Explorable;
    use messages::truth;
    use std::hash::Hash;
    use tsunagu_lessons::pv_binding::static_provisioning::Field;
    use tsunagu_lessons::truth::Check;
    use tsunagu_model::volume::AccessMode;

    impl Explorable for Game {
        fn clicks(&self, clock: Option<&Clock>) -> Vec<UserAction> {
            self.0.clicks(clock)
        }

        fn situation(&self) -> impl Hash {
            let bet = self.puzzle().map(|puzzle| puzzle.bet());
            (self.0.situation(), bet, self.bets().count())
        }

        fn check_verdict(&self, clock: Option<&Clock>) -> Vec<Check> {
            (self.puzzle()).map_or_else(|| self.0.check_verdict(clock), |it| truth::check(&it))
        }

        fn check_hint(&self, hint: &Hint<UserAction>, after: &Self) -> Option<Check> {
            hint.check::<HintText, _>(&self.puzzle(), &after.puzzle())
        }

        fn other_starts(&self) -> Vec<Game> {
            let fields = [
                Field::Name,
                Field::Class,
                Field::VolumeMode,
                Field::Selector,
            ];
            let edits = (fields
                .map(|field| UserAction::SelectOption(field, 1))
                .into_iter())
            .chain([
                UserAction::SetSize("0".into()),
                UserAction::SetAccessMode(AccessMode::ReadOnlyMany as usize),
            ]);
            let starts = edits.map(|edit| vec![edit]).chain([Vec::new()]);
            starts
                .map(|clicks| Game(PvBinding::new(Scene::Full, clicks)))
                .collect()
        }
    }
}
