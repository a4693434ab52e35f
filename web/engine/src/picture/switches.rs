//! The switches of each object that can be selected, and those that the challenge needs.

use super::Painter;
use crate::text::Text;
use tsunagu_i18n::template::fill;
use tsunagu_playground::Supply;
use tsunagu_protocol::picture::{Selection, SimCommand, Switch};

impl Painter<'_> {
    pub(super) fn switches(&self, selection: Option<&Selection>) -> Vec<Switch> {
        let domains = self.cluster.domains();
        let placement = domains.placement();
        let main_switch = |name: &String| match placement.links.contains_key(name) {
            true => self.supply_switch(name, Supply::Network),
            false => self.supply_switch(name, Supply::Power),
        };
        let mut switches = Vec::new();
        if let Some(Selection::Domain(name)) = selection {
            switches.push(main_switch(name));
            if !self.layout.hides_machines {
                if domains.failure(name, Supply::Power).is_none() {
                    switches.push(self.supply_switch(name, Supply::Network));
                }
                let node = placement.nodes.iter().filter(|it| it.name == *name);
                let links = placement.links.iter().filter(|it| it.1.contains(name));
                switches.extend(
                    node.flat_map(|it| it.domains.values())
                        .chain(links.map(|it| it.0))
                        .map(main_switch),
                );
            }
        } else {
            switches.extend(self.session.challenge().switches.iter().map(main_switch));
        }
        let is_failing = self.cluster.is_driver_failing();
        if is_failing || self.is_free_play() && selection == Some(&Selection::Storage) {
            switches.push(Switch {
                label: self.text(Text::Driver).into(),
                is_on: Some(!is_failing),
                action: if is_failing {
                    SimCommand::RepairDriver
                } else {
                    SimCommand::FailDriver
                },
                operand: String::new(),
            });
        }
        switches
    }

    fn supply_switch(&self, name: &str, supply: Supply) -> Switch {
        let domains = self.cluster.domains();
        let ([on, off], [state, verb]) = match supply {
            Supply::Power => (
                [SimCommand::PowerOn, SimCommand::PowerOff],
                [Text::Power, Text::PowerOff],
            ),
            Supply::Network => (
                [SimCommand::Connect, SimCommand::Disconnect],
                [Text::Network, Text::Disconnect],
            ),
        };
        let origin = self.session.origin().cluster().domains();
        let (label, is_on, action, operand) =
            match (self.layout.hides_machines, domains.failure(name, supply)) {
                // A switch would give the state away. The button says only what the reader has done.
                (true, _) if origin.has(name, supply) && !domains.has(name, supply) => {
                    (Text::TurnOn, None, on, name)
                }
                (true, _) => (verb, None, off, name),
                (false, Some(cause)) => (state, Some(false), on, cause),
                (false, None) => (state, Some(true), off, name),
            };
        Switch {
            label: fill(self.text(label), &[("domain", name)]),
            is_on,
            action,
            operand: operand.into(),
        }
    }
}
