//! The behavior of the figures of the `outage` lesson.

use super::harness::MountedFigure;
use wasm_bindgen_test::wasm_bindgen_test;

#[wasm_bindgen_test]
async fn neither_the_bet_nor_the_search_is_given_away() {
    let figure = MountedFigure::new("outage").await;
    assert_eq!(
        figure.attributes(".suggested", "data-action"),
        ["order", "order"]
    );
    assert_eq!(figure.count(".answer *, .path"), 0);
    for shop in ["first", "second"] {
        figure.click(&format!("[data-shop={shop}] .button")).await;
    }
    assert_eq!(
        figure.attributes(".answer *", "data-works"),
        ["false", "true"]
    );

    figure.click("[data-part=vpn]").await;
    assert_eq!(
        figure.attributes(".suggested", "data-part"),
        ["load-balancer", "node", "storage"]
    );
    assert_eq!(figure.count(".queue"), 0);
    figure.click("[data-part=storage]").await;
    assert!(figure.has_takeaway());
}

#[wasm_bindgen_test]
async fn requests_depend_on_every_component_except_etcd() {
    let figure = MountedFigure::new("request-path").await;
    for (part, outcome, failed_paths) in [
        ("etcd", "no-quorum", &["api"][..]),
        ("load-balancer", "load-balancer-down", &["request", "api"]),
        ("vpn", "no-route", &["request"]),
        ("node", "no-working-endpoints", &["request"]),
        ("storage", "storage-down", &["request"]),
    ] {
        figure.click(&format!("[data-part={part}]")).await;
        assert_eq!(figure.outcome(), outcome);
        assert_eq!(
            figure.count(&format!("li:has([data-part={part}]) .queue i")),
            4
        );
        assert_eq!(
            figure.attributes(".path:has([data-works=false])", "data-path"),
            failed_paths
        );
    }
    assert!(figure.has_takeaway());
}
