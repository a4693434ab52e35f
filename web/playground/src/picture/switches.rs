//! The switches of the selected object, or else those that the challenge needs.

use super::View;
use crate::state::Action;
use crate::text::Text;
use tsunagu_i18n::template::fill;
use tsunagu_playground::{Input, Supply};
use tsunagu_ui::components::{Button, Switch};
use yew::prelude::*;

/// What the reader has clicked last.
#[derive(Clone, PartialEq)]
pub(super) enum Selection {
    /// The node or the zone with this name.
    Domain(String),
    /// A PV or a PVC, which depend on the driver.
    Storage,
}

impl View<'_> {
    pub(super) fn switches(&self) -> Html {
        let domains = self.cluster.domains();
        let placement = domains.placement();
        let selected = match &*self.selection {
            Some(Selection::Domain(name)) => Some(name),
            _ => None,
        };
        let others = match selected {
            None => Vec::from_iter(&self.session.challenge().switches),
            Some(_) if self.layout.hides_machines => Vec::new(),
            Some(name) => {
                let node = placement.nodes.iter().filter(|it| it.name == *name);
                let links = placement.links.iter().filter(|it| it.1.contains(name));
                node.flat_map(|it| it.domains.values())
                    .chain(links.map(|it| it.0))
                    .collect()
            }
        };
        let supply = |name| match placement.links.contains_key(name) {
            true => Supply::Network,
            false => Supply::Power,
        };
        let is_failing = self.cluster.is_driver_failing();
        html! {
            <div class="switches">
                if let Some(name) = selected {
                    { self.supply_switch(name, Supply::Power) }
                    if !self.layout.hides_machines && domains.failure(name, Supply::Power).is_none() {
                        { self.supply_switch(name, Supply::Network) }
                    }
                }
                { for others.into_iter().map(|it| self.supply_switch(it, supply(it))) }
                if is_failing || self.is_free_play() && *self.selection == Some(Selection::Storage) {
                    { self.switch(Text::Driver.text(self.lang), !is_failing, ["repair-driver", "fail-driver"], "") }
                }
            </div>
        }
    }

    fn supply_switch(&self, name: &str, supply: Supply) -> Html {
        let domains = self.cluster.domains();
        let (commands, [state, verb]) = match supply {
            Supply::Power => (["power-on", "power-off"], [Text::Power, Text::PowerOff]),
            Supply::Network => (["connect", "disconnect"], [Text::Network, Text::Disconnect]),
        };
        let label = |text: Text| fill(text.text(self.lang), &[("domain", name)]);
        // A switch would give the state away. The button says only what the reader has done.
        if self.layout.hides_machines {
            let origin = self.session.origin().cluster().domains();
            let (action, text) = match origin.has(name, supply) && !domains.has(name, supply) {
                true => (commands[0], Text::TurnOn),
                false => (commands[1], verb),
            };
            return html! { <Button {action} onclick={self.sim(action, name)}>{ label(text) }</Button> };
        }
        let failure = domains.failure(name, supply);
        self.switch(
            &label(state),
            failure.is_none(),
            commands,
            failure.unwrap_or(name),
        )
    }

    /// `commands` turn the switch on and off.
    fn switch(&self, label: &str, on: bool, commands: [&'static str; 2], operand: &str) -> Html {
        let action = commands[usize::from(on)];
        html! { <Switch {action} {on} suggested=false ontoggle={self.sim(action, operand)}>{ label }</Switch> }
    }

    fn sim(&self, command: &str, operand: &str) -> Callback<()> {
        let line = format!("sim {command} {operand}").trim_end().to_owned();
        self.dispatch
            .clone()
            .unwrap_or_default()
            .reform(move |()| Action::Input(Input::Click(line.clone())))
    }
}
