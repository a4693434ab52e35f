//! Predicts each action with `what-if` and then performs it. With `--nocapture`, prints the rows of
//! the table in `docs/watch.md`.

use crate::{LAB, Site, eventually, on, shared, support};
use serde_json::Value::Null;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::time::{Duration, Instant};
use tsunagu_lab::Power;

/// How long a pod that is predicted never to run is observed after everything else has settled.
const WATCHED: Duration = Duration::from_secs(25);

/// Returns the app of a pod name: `web` for both `web-0` and `web-5d7f-x2x`.
fn app(pod: &Value) -> String {
    pod.as_str().unwrap().split('-').next().unwrap().into()
}

impl Site {
    /// Returns the app of each Ready pod, by UID.
    fn ready(&self) -> BTreeMap<String, String> {
        let pods: Value = serde_json::from_str(&self.kubectl("get pods -o json")).unwrap();
        let ready = |pod: &&Value| {
            let mut conditions = pod["status"]["conditions"].as_array().into_iter().flatten();
            conditions.any(|one| one["type"] == "Ready" && one["status"] == "True")
                && pod["metadata"]["deletionTimestamp"].is_null()
        };
        let pods = pods["items"].as_array().unwrap().iter().filter(ready);
        pods.map(|pod| (pod["metadata"]["uid"].to_string(), app(&pod["metadata"]["name"]))).collect()
    }

    /// Asserts that the prediction equals `expected`, that it comes true for the pods it names, and
    /// that no other pod is affected.
    fn compare(&self, verb: &str, expected: &[&str], act: impl FnOnce()) {
        let (said, output) = self.tsunagu(LAB.kubeconfig(), &format!("what-if {verb}"));
        let pods = said["pods"].as_array().unwrap();
        let short: Vec<String> = pods
            .iter()
            .map(|pod| format!("{} {}", app(&pod["pod"]), pod["runs"].as_str().unwrap()))
            .collect();
        assert_eq!(short, expected, "{said:#}");
        let never = pods.iter().any(|pod| pod["runs"] == "never");
        assert_eq!(support::code(&output), i32::from(never));

        let (before, began, mut came) = (self.ready(), Instant::now(), BTreeMap::new());
        act();
        let mut settled = None;
        let now = eventually(|| {
            let now = self.ready();
            for (_, app) in now.iter().filter(|(uid, _)| !before.contains_key(*uid)) {
                came.entry(app.clone()).or_insert(began.elapsed().as_secs());
            }
            let all = pods.iter().all(|pod| pod["runs"] == "never" || came.contains_key(&app(&pod["pod"])));
            let done = all && (!never || settled.get_or_insert_with(Instant::now).elapsed() > WATCHED);
            if done { Ok(now) } else { Err(format!("{verb}: only {came:?} of {said:#}")) }
        });
        for (uid, name) in &before {
            assert!(
                now.contains_key(uid) || pods.iter().any(|pod| app(&pod["pod"]) == *name),
                "{name} has stopped"
            );
        }
        for pod in pods {
            let name = app(&pod["pod"]);
            assert_eq!(came.contains_key(&name), pod["runs"] == "yes", "{verb}: {pod}");
            let said = pod["within"]
                .as_array()
                .map_or("never".into(), |span| format!("{} to {} s", span[0], span[1]));
            let real = came
                .get(&name)
                .map_or(format!("not after {} s", began.elapsed().as_secs()), |after| format!("{after} s"));
            println!("| `{verb}` | {name} | {said} | {real} |");
        }
    }
}

#[test]
#[ignore = "needs a control plane"]
fn drain() {
    let site = Site::new("drain");
    site.on_a(|| {
        site.claim("bare", Null);
        site.pod("bare", "bare", Null);
        site.workload("Deployment", "web", Null, Null);
        site.workload("StatefulSet", "db", Null, Null);
    });
    site.workload("Deployment", "pinned", Null, on(&site.a));
    site.compare("drain drain-a --force", &["bare never", "pinned never", "db yes", "web yes"], || {
        site.kubectl("drain drain-a --force");
    });
}

#[test]
#[ignore = "needs a control plane"]
fn cordon_and_delete() {
    let site = Site::new("cordon");
    site.on_a(|| site.workload("StatefulSet", "db", Null, Null));
    site.kubectl("taint node cordon-b dedicated=batch:NoSchedule");
    site.compare("delete pod/db-0", &["db yes"], || _ = site.kubectl("delete pod db-0"));
    assert_eq!(site.tsunagu(LAB.kubeconfig(), "what-if cordon cordon-a").0["stranded"][0]["pod"], "db-0");
    site.compare("cordon cordon-a", &[], || _ = site.kubectl("cordon cordon-a"));
    site.compare("delete pod/db-0", &["db never"], || _ = site.kubectl("delete pod db-0"));
}

#[test]
#[ignore = "needs a control plane"]
fn scale() {
    let site = Site::new("scale");
    site.workload("Deployment", "web", Null, Null);
    site.workload("StatefulSet", "db", Null, Null);
    for (verb, expected) in
        [("scale statefulset/db --replicas=2", "db yes"), ("scale deployment/web --replicas=2", "web never")]
    {
        site.compare(verb, &[expected], || _ = site.kubectl(verb));
    }
}

#[test]
#[ignore = "needs a control plane"]
fn lose_a_node() {
    let site = Site::new("lose");
    site.on_a(|| {
        site.workload("Deployment", "web", Null, Null);
        site.workload("Deployment", "files", shared(), Null);
        site.workload("StatefulSet", "db", Null, Null);
    });
    site.compare("lose lose-a", &["db never", "web never", "files yes"], || {
        LAB.switch(&site.a, Power::Off).unwrap()
    });
}

#[test]
#[ignore = "needs a control plane"]
fn lose_a_zone() {
    let site = Site::new("east");
    site.kubectl("label node east-a east-b pool=wide");
    let wide = || json!({"nodeSelector": {"pool": "wide"}});
    site.workload("Deployment", "web", Null, wide());
    site.workload("Deployment", "files", shared(), wide());
    LAB.add_node("west-a", "west").unwrap();
    site.kubectl("label node west-a pool=wide");
    site.compare("lose zone east", &["web never", "files yes"], || {
        [&site.a, &site.b].into_iter().for_each(|node| LAB.switch(node, Power::Off).unwrap());
    });
}
