//! Fits the picture into a number of columns, and places the lines between its rows.

use tsunagu_protocol::picture::{Machine, Picture, Slot, Wire};

pub(super) fn columns(machine: &Machine) -> usize {
    machine.slots.len().max(1)
}

fn slots(picture: &Picture) -> impl Iterator<Item = &Slot> {
    picture.machines.iter().flat_map(|it| &it.slots)
}

/// Returns the index of the machine and of the slot in each column of the lower row.
fn places(picture: &Picture) -> Vec<(usize, usize)> {
    let machines = picture.machines.iter().enumerate();
    machines
        .flat_map(|(index, it)| (0..columns(it)).map(move |slot| (index, slot)))
        .collect()
}

/// Leaves at most `limit` columns in each row: first what has changed, then what is stuck, and then
/// what has data.
pub(super) fn narrow(picture: &mut Picture, limit: usize) {
    let all = count(picture);
    for _ in limit..places(picture).len() {
        let least = places(picture)
            .into_iter()
            .rev()
            .min_by_key(|&(index, slot)| interest(&picture.machines[index], slot));
        let (index, slot) = least.unwrap_or_default();
        if columns(&picture.machines[index]) == 1 {
            picture.machines.remove(index);
        } else {
            picture.machines[index].slots.remove(slot);
        }
    }
    while picture.disks.len() > limit {
        let interest = |&index: &usize| {
            (
                picture.disks[index].is_changed,
                slots(picture).any(|it| it.wires[index].is_some()),
            )
        };
        let index = (0..picture.disks.len())
            .rev()
            .min_by_key(interest)
            .unwrap_or_default();
        picture.disks.remove(index);
        for slot in picture.machines.iter_mut().flat_map(|it| &mut it.slots) {
            slot.wires.remove(index);
        }
    }
    picture.omitted += all - count(picture);
}

/// Returns the number of pods, nodes and disks.
fn count(picture: &Picture) -> usize {
    slots(picture).flat_map(|it| &it.pod).count()
        + picture.machines.iter().flat_map(|it| &it.node).count()
        + picture.disks.len()
}

/// Returns whether a column of the lower row has changed, is stuck, has data, and has a pod.
fn interest(machine: &Machine, slot: usize) -> [bool; 4] {
    let is_node_changed =
        columns(machine) == 1 && machine.node.as_ref().is_some_and(|it| it.is_changed);
    match machine.slots.get(slot) {
        Some(Slot {
            pod: Some(pod),
            wires,
        }) => [
            is_node_changed || pod.is_changed || pod.is_active,
            pod.is_stuck,
            !pod.files.is_empty() || wires.iter().any(Option::is_some),
            true,
        ],
        slot => [is_node_changed, slot.is_some(), false, false],
    }
}

/// Returns each line, with its upper and its lower end as percentages of the width.
pub(super) fn wires(picture: &Picture) -> Vec<(Wire, f64, f64)> {
    let center = |index: usize, count: usize| (index as f64 + 0.5) * 100.0 / count as f64;
    let (places, mut wires) = (places(picture), Vec::new());
    for from in 0..picture.disks.len() {
        for (to, &(index, slot)) in places.iter().enumerate() {
            let wire = picture.machines[index]
                .slots
                .get(slot)
                .and_then(|it| it.wires[from]);
            wires.extend(wire.map(|it| {
                (
                    it,
                    center(from, picture.disks.len()),
                    center(to, places.len()),
                )
            }));
        }
    }
    wires
}
