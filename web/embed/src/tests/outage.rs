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
        ["load-balancer", "node-b1", "storage"]
    );
    assert_eq!(figure.count(".queue"), 0);
    figure.click("[data-part=storage]").await;
    assert!(figure.has_takeaway());
}

#[wasm_bindgen_test]
async fn the_shop_outlives_the_quorum_but_is_not_repaired_without_it() {
    let figure = MountedFigure::new("request-path").await;
    for (part, flowing, serving) in [
        ("m3", &["orders", "applies"][..], &["shop-1"][..]),
        ("m2", &["orders"], &["shop-1"]),
        ("node-b1", &[], &[]),
        ("m2", &["orders", "applies"], &["shop-2"]),
        ("vpn", &["applies"], &[]),
    ] {
        figure.click(&format!("[data-part={part}]")).await;
        assert_eq!(
            figure.attributes("[data-flows=true]", "data-stream"),
            flowing
        );
        assert_eq!(figure.attributes("[data-state=ready]", "data-pod"), serving);
    }
    assert!(figure.has_takeaway());
}
