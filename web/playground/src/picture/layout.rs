//! Fits the picture into a number of columns, and places the lines between its rows.

use tsunagu_protocol::picture::{Machine, Picture, Slot, Wire};

/// How many nodes without pods can share a column.
const MAX_STACKED: usize = 3;

/// A picture that has been reduced to the number of columns for which its pane has room.
pub(super) struct Layout {
    pub(super) picture: Picture,
    /// Whether neighboring nodes without pods are drawn above each other.
    is_stacked: bool,
}

/// One machine, or several machines without pods or attachments that are drawn above each other in
/// one column.
pub(super) type Stack<'a> = &'a [Machine];

/// A column of the lower row.
#[derive(Clone, Copy)]
struct Column<'a> {
    stack: Stack<'a>,
    /// The index of the first machine of the stack in the picture.
    machine: usize,
    /// The index of the slot in that machine, which may have none.
    slot: usize,
}

impl Layout {
    /// Leaves at most `limit` columns in each row. If stacking the nodes without pods is not
    /// enough, it removes columns. Objects that have changed have the highest priority to stay,
    /// then those that are stuck or down, and then those with data.
    pub(super) fn new(picture: &Picture, limit: usize) -> Layout {
        let mut layout = Layout {
            picture: picture.clone(),
            is_stacked: false,
        };
        layout.is_stacked = layout.columns().len() > limit;
        while layout.columns().len() > limit {
            layout.remove_column();
        }
        while layout.picture.disks.len() > limit {
            layout.remove_disk();
        }
        layout.picture.omitted += count(picture) - count(&layout.picture);
        layout
    }

    /// Returns the stacks of the lower row, from left to right.
    pub(super) fn stacks(&self) -> Vec<Stack<'_>> {
        let share_column = |left: &Machine, right: &Machine| {
            self.is_stacked
                && left.zone == right.zone
                && left.slots.is_empty()
                && right.slots.is_empty()
        };
        let runs = self.picture.machines.chunk_by(share_column);
        runs.flat_map(|run| run.chunks(MAX_STACKED)).collect()
    }

    /// Returns each line from a disk to a node: its state, and the horizontal positions of its
    /// upper and its lower end, as percentages of the picture's width.
    pub(super) fn wires(&self) -> Vec<(Wire, f64, f64)> {
        let center = |index: usize, count: usize| (index as f64 + 0.5) * 100.0 / count as f64;
        let (disks, columns) = (self.picture.disks.len(), self.columns());
        let mut wires = Vec::new();
        for from in 0..disks {
            for (to, column) in columns.iter().enumerate() {
                if let Some(wire) = column.slot().and_then(|slot| slot.wires[from]) {
                    wires.push((wire, center(from, disks), center(to, columns.len())));
                }
            }
        }
        wires
    }

    fn columns(&self) -> Vec<Column<'_>> {
        let (mut columns, mut machine) = (Vec::new(), 0);
        for stack in self.stacks() {
            let column = |slot| Column {
                stack,
                machine,
                slot,
            };
            columns.extend((0..width(stack)).map(column));
            machine += stack.len();
        }
        columns
    }

    /// Removes the last of the least interesting columns of the lower row.
    fn remove_column(&mut self) {
        let columns = self.columns().into_iter();
        let Some(column) = columns.rev().min_by_key(Column::interest) else {
            return;
        };
        let (machine, slot) = (column.machine, column.slot);
        if width(column.stack) == 1 {
            let end = machine + column.stack.len();
            self.picture.machines.drain(machine..end);
        } else {
            self.picture.machines[machine].slots.remove(slot);
        }
    }

    /// Removes the last of the least interesting disks.
    fn remove_disk(&mut self) {
        let picture = &mut self.picture;
        let interest = |&index: &usize| {
            let disk = &picture.disks[index];
            let is_used = slots(picture).any(|slot| slot.wires[index].is_some());
            (disk.is_changed || disk.is_active, is_used)
        };
        let indexes = (0..picture.disks.len()).rev();
        let index = indexes.min_by_key(interest).unwrap_or_default();
        picture.disks.remove(index);
        for slot in picture.machines.iter_mut().flat_map(|it| &mut it.slots) {
            slot.wires.remove(index);
        }
    }
}

impl Column<'_> {
    fn slot(&self) -> Option<&Slot> {
        self.stack[0].slots.get(self.slot)
    }

    /// Returns whether the column has changed, is stuck or down, has data, and has a pod.
    fn interest(&self) -> [bool; 4] {
        // A node with several columns stays, whichever of them is removed.
        let nodes = self.stack.iter().flat_map(|machine| &machine.node);
        let mut nodes = nodes.filter(|_| width(self.stack) == 1);
        let is_node_changed = nodes.clone().any(|node| node.is_changed);
        let is_node_down = nodes.any(|node| node.is_down);
        match self.slot() {
            Some(Slot {
                pod: Some(pod),
                wires,
            }) => [
                is_node_changed || pod.is_changed || pod.is_active,
                is_node_down || pod.is_stuck,
                !pod.files.is_empty() || wires.iter().any(Option::is_some),
                true,
            ],
            slot => [
                is_node_changed,
                is_node_down || slot.is_some(),
                false,
                false,
            ],
        }
    }
}

/// Returns the number of columns that a stack takes.
pub(super) fn width(stack: Stack<'_>) -> usize {
    stack[0].slots.len().max(1)
}

fn slots(picture: &Picture) -> impl Iterator<Item = &Slot> {
    picture.machines.iter().flat_map(|it| &it.slots)
}

/// Returns the number of pods, nodes and disks.
fn count(picture: &Picture) -> usize {
    slots(picture).flat_map(|it| &it.pod).count()
        + picture.machines.iter().flat_map(|it| &it.node).count()
        + picture.disks.len()
}
