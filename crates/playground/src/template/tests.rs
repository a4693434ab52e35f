//! Compares both dialects with what kubectl prints.

use super::{go, jsonpath};
use serde_json::json;

#[test]
fn templates_print_what_kubectl_prints() {
    let list = json!({"items": [
        {
            "metadata": {"name": "a", "labels": {"x.io/y": "1"}},
            "spec": {"n": 2, "data": "aGk=", "list": [1, 2, 3]},
        },
        {"metadata": {"name": "b"}, "spec": {"n": 10}},
    ]});
    for (template, expected) in [
        ("{.items[*].metadata.name}", "a b"),
        ("{..name}", "a b"),
        ("{$.items[-1:].spec}", r#"{"n":10}"#),
        (
            r"{.items[0].metadata.labels.x\.io/y}{.items[0].spec.list[1:]}",
            "12 3",
        ),
        ("{.items[*]['metadata.name','spec.n']}", "a b 2 10"),
        (
            r#"{.items[?(@.metadata.name=="b")].spec.n}|{.items[?(@.spec.n < 5)].metadata.name}"#,
            "10|a",
        ),
        ("{.items[?(@.spec.list)].metadata.name}{.missing}", "a"),
        (
            r#"{range .items[*]}{.metadata.name}:{range .spec.list[*]}{@},{end}{"\n"}{end}"#,
            "a:1,2,3,\nb:\n",
        ),
    ] {
        assert_eq!(jsonpath::render(template, &list).expect(template), expected);
    }
    for (template, expected) in [
        (
            "{{range $i, $item := .items}}{{$i}}={{$item.metadata.name}} {{end}}",
            "0=a 1=b ",
        ),
        (
            r#"{{range .items}}{{if eq .metadata.name "a"}}A{{else if gt .spec.n 5}}B{{else}}C{{end}}{{end}}"#,
            "AB",
        ),
        (
            r#"{{with index .items 0}} {{- .spec.data | base64decode -}} {{index .metadata.labels "x.io/y"}}{{end}}"#,
            "hi1",
        ),
        (
            r#"{{(index .items 0).spec.list}} {{.missing}} {{printf "%-3s|%d\n" "a" (len $.items)}}"#,
            "[1 2 3] <no value> a  |2\n",
        ),
    ] {
        assert_eq!(go::render(template, &list, None).expect(template), expected);
    }
    for template in [
        "{{range .items}}",
        "{{end}}",
        "{{.a",
        "{{nosuch 1}}",
        &"{{if 1}}".repeat(99),
    ] {
        assert!(go::render(template, &list, None).is_err(), "{template}");
    }
}
