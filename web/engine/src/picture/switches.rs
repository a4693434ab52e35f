//! Chooses the switches with which the reader cuts or restores power, the network or the CSI
//! driver. A selected node or zone has its own switches. Otherwise, the picture shows those that
//! the challenge file lists in `switches`.

use super::Painter;
use crate::text::Text;
use tsunagu_i18n::template::fill;
use tsunagu_playground::Supply;
use tsunagu_protocol::picture::{Selection, SimCommand, Switch};

/// The commands and the labels of the switches for one [`Supply`].
struct Controls {
    restore: SimCommand,
    cut: SimCommand,
    /// The label of a switch that shows its state.
    switch_label: Text,
    /// The label of a button that cuts the supply.
    button_label: Text,
}

const POWER: Controls = Controls {
    restore: SimCommand::PowerOn,
    cut: SimCommand::PowerOff,
    switch_label: Text::Power,
    button_label: Text::PowerOff,
};

const NETWORK: Controls = Controls {
    restore: SimCommand::Connect,
    cut: SimCommand::Disconnect,
    switch_label: Text::Network,
    button_label: Text::Disconnect,
};

impl Painter<'_> {
    pub(super) fn switches(&self, selection: Option<&Selection>) -> Vec<Switch> {
        let mut switches = match selection {
            Some(Selection::Domain(name)) => self.domain_switches(name),
            Some(Selection::Storage) | None => {
                let names = self.session.challenge().switches.iter();
                names.map(|name| self.main_switch(name)).collect()
            }
        };
        let offers_fault = self.is_free_play() && selection == Some(&Selection::Storage);
        if offers_fault || self.cluster.is_driver_failing() {
            switches.push(self.driver_switch());
        }
        switches
    }

    /// Returns the switches of a node or a zone, and then those of the domains that the node
    /// depends on, or of the links of the zone.
    fn domain_switches(&self, name: &String) -> Vec<Switch> {
        let mut switches = vec![self.main_switch(name)];
        if self.layout.hides_machines {
            return switches;
        }

        let domains = self.cluster.domains();
        if domains.failure(name, Supply::Power).is_none() {
            switches.push(self.supply_switch(name, Supply::Network));
        }
        let placement = domains.placement();
        if let Some(node) = placement.nodes.iter().find(|node| node.name == *name) {
            switches.extend(node.domains.values().map(|shared| self.main_switch(shared)));
        }
        for (link, zones) in &placement.links {
            if zones.contains(name) {
                switches.push(self.main_switch(link));
            }
        }
        switches
    }

    /// Returns the switch for the network of a link, or for the power of any other domain.
    fn main_switch(&self, name: &str) -> Switch {
        if self.cluster.domains().placement().links.contains_key(name) {
            self.supply_switch(name, Supply::Network)
        } else {
            self.supply_switch(name, Supply::Power)
        }
    }

    fn supply_switch(&self, name: &str, supply: Supply) -> Switch {
        let controls = match supply {
            Supply::Power => POWER,
            Supply::Network => NETWORK,
        };
        let label = |text| fill(self.text(text), &[("domain", name)]);
        let domains = self.cluster.domains();

        // A switch would give the state away. A button says only what the reader has done.
        if self.layout.hides_machines {
            let origin = self.session.origin().cluster().domains();
            let (text, action) = if origin.has(name, supply) && !domains.has(name, supply) {
                (Text::TurnOn, controls.restore)
            } else {
                (controls.button_label, controls.cut)
            };
            return Switch {
                label: label(text),
                is_on: None,
                action,
                operand: name.into(),
            };
        }

        // What has failed may be a domain around this one, and then that is the one to restore.
        let cause = domains.failure(name, supply);
        Switch {
            label: label(controls.switch_label),
            is_on: Some(cause.is_none()),
            action: match cause {
                Some(_) => controls.restore,
                None => controls.cut,
            },
            operand: cause.unwrap_or(name).into(),
        }
    }

    fn driver_switch(&self) -> Switch {
        let is_failing = self.cluster.is_driver_failing();
        Switch {
            label: self.text(Text::Driver).into(),
            is_on: Some(!is_failing),
            action: if is_failing {
                SimCommand::RepairDriver
            } else {
                SimCommand::FailDriver
            },
            operand: String::new(),
        }
    }
}
