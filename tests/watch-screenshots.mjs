// Generates the screenshots and the recording for docs/watch.md.
//
// Start a fresh `cargo xtask cluster`, export the variables that it prints, and run
// `cargo build -p tsunagu`. Then run `node tests/watch-screenshots.mjs` from the repository root.
import assert from 'node:assert/strict';
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { rmSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { launch } from './browser/setup.mjs';

const kubectl = line =>
  execFileSync('kubectl', [...line.split(' '), '-n', 'shop'], { encoding: 'utf8' });
// Only the test cluster has this fake CSI driver.
assert.match(
  kubectl('get csidrivers'),
  /few\.csi\.example/,
  'this script drains nodes, so run it only against `cargo xtask cluster`',
);
kubectl('apply -f docs/watch/shop.yaml');
kubectl('rollout status deployment/web');
kubectl('rollout status statefulset/db');

rmSync('docs/watch/shop.jsonl', { force: true });
const watch = spawn(
  'target/debug/tsunagu',
  'watch -A --no-open --lang en --save docs/watch/shop.jsonl'.split(' '),
);
const address = String(await once(watch.stdout, 'data')).trim();
const browser = await launch();
try {
  const page = await browser.newPage({ viewport: { width: 1180, height: 400 } });
  page.setDefaultTimeout(120_000);
  await page.goto(address);

  /** Waits for `text` to appear, then saves a screenshot if `name` is set. */
  async function capture(text, name) {
    await page.getByText(text).first().waitFor();
    // Wait for the rest of the page to settle.
    await sleep(7000);
    await page.evaluate(() => scrollTo(0, 0));
    if (name) await page.screenshot({ path: `docs/watch/${name}.png`, fullPage: true });
  }

  await capture('Nothing is waiting');
  await page.locator('#nodes [data-node="node-c"]').getByText('drained').click();
  await capture('manual action', 'what-if');
  await page.locator('.brand').click();

  kubectl('drain node-c');
  await capture('unschedulable', 'drain');
  kubectl('uncordon node-c');
  await capture('Nothing is waiting');

  kubectl('set image deployment/web web=web:2');
  await capture('A rolling update keeps', 'rollout');
  kubectl('rollout undo deployment/web');
  await capture('Nothing is waiting');

  const node = kubectl('get pods -l app=web -o jsonpath={.items[0].spec.nodeName}');
  kubectl(`annotate node ${node} lab/power=off`);
  await capture('is unreachable');
  kubectl('delete pod -l app=web --force --grace-period=0');
  // `self-resolving` marks a problem that resolves without manual action.
  await page.locator('#diagnostics li[data-resolution="self-resolving"] a').click();
  await page.locator('[data-resolution="self-resolving"] [data-action="try"]').first().click();
  await capture('This is only a simulation', 'node-failure');
} finally {
  watch.kill();
  await browser.close();
}
