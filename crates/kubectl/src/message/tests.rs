use super::patterns::{FAULTS, MESSAGES, REASONS};
use super::{Message, What, reasons};

/// Returns a pattern with its placeholders filled in.
fn sample(form: &str) -> String {
    let parts = form.split('{').map(|part| part.split_once('}').map_or(part, |(_, words)| words));
    parts.collect::<Vec<_>>().join("x")
}

#[test]
fn no_row_has_capitals_or_is_hidden_by_one_of_another_meaning() {
    for row in MESSAGES {
        assert_eq!(Message::read(&sample(row.form)).what, row.what, "{}", row.form);
    }
    for row in FAULTS {
        assert_eq!(Message::read(&sample(row.form)).fault, row.what, "{}", row.form);
    }
    for row in REASONS {
        assert_eq!(reasons(&format!("1 {}.", row.form))[0].0, row.what, "{}", row.form);
    }
}

#[test]
fn examples_are_understood_also_when_restated() {
    for line in include_str!("examples.txt").lines().filter(|line| !line.starts_with('#')) {
        let [meaning, filled, text] = line.split('|').map(str::trim).collect::<Vec<_>>()[..] else {
            panic!("expected three columns: {line}");
        };
        let message = Message::read(text);
        if let Some((name, value)) = filled.split_once('=') {
            let found = if name == "error" { Some(message.error()) } else { message.get(name) };
            assert_eq!(found, Some(value), "{text}");
        }
        let again = Message::read(&message.restated(&|_, value| value.into()).expect(text));
        for message in [message, again] {
            assert_eq!(format!("{:?} {:?}", message.what, message.fault), meaning, "{}", message.text);
        }
    }
}

#[test]
fn a_bare_error_is_known_by_the_reason_of_its_event() {
    let error = "rpc error: code = ResourceExhausted desc = the pool has no room for 10Gi";
    assert_eq!(Message::of_event("Unhealthy", error).what, What::Other);
    assert_eq!(Message::of_event("ProvisioningFailed", error).what, What::ProvisioningFailed);
}
