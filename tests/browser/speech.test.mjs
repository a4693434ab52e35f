// What a screen reader is given: one answer to each action, and text for what a picture shows.
import assert from 'node:assert/strict';
import { openFigure, pathOf, selectedFigures } from './figures.mjs';
import { runActions } from './actions.mjs';
import { demo, host, test, volumesFigure } from './harness.mjs';
import { at, laptop, node, open, settled, type } from './playground.mjs';

const REGION = '[data-role="announcement"]';
const LIVE = '[aria-live], [role="status"], [role="alert"], [role="log"]';
/** How long to wait for an announcement that must not come: four times `DELAY` in announcer.rs. */
const SILENCE = 1000;
const lesson = { ...laptop, url: '/page/en/volumes/' };

/** Waits until the live region in `scope` has a text, and returns it. */
const announcement = scope => scope.locator(`${REGION}:not(:empty)`).textContent();

/** Starts to record each text that is put into the live region. Returns a function that lists them. */
async function recordAnnouncements(scope) {
  const texts = await scope.locator(REGION).evaluateHandle(region => {
    const texts = [];
    new MutationObserver(() => region.textContent && texts.push(region.textContent)).observe(
      region,
      { childList: true },
    );
    return texts;
  });
  return () => texts.jsonValue();
}

for (const [place, url] of Object.entries({
  page: lesson.url,
  embed: host('speech.html', demo('lang="en"')),
})) {
  test(`each action in the chapter's demo gets one answer: ${place}`, { url }, async ({ page }) => {
    const figure = volumesFigure(page);
    const root = page.locator('[data-figure="volumes"]');
    const heard = await recordAnnouncements(root);
    assert.equal(await root.locator(REGION).textContent(), '', 'nothing is said on loading');
    for (const action of [
      'undo',
      'attach node-a',
      'mount node-a',
      'attach node-b',
      'attach node-b',
    ]) {
      await runActions(figure, action);
      await announcement(root);
    }
    const refusal =
      'node-b cannot attach pv-1 while node-a has it (Multi-Attach error). ' +
      'ReadWriteOnce allows only one node, since two could corrupt the data. ' +
      'Add a second pod on node-a with “Mount”.';
    assert.deepEqual(await heard(), [
      'There is nothing to undo.',
      'pv-1 is attached to node-a. No pod sees it until it is mounted. ' +
        '“Mount” on node-a lets a pod use the volume.',
      'web-1 on node-a uses pv-1. The pod has written an order to the file. ' +
        'Add a second pod on node-a with “Mount”.',
      refusal,
      refusal,
    ]);
  });
}

test('every figure announces all its feedback in one live region', lesson, async ({ page }) => {
  for (const slug of selectedFigures) {
    const figure = await openFigure(page, slug);
    assert.equal(await figure.locator(LIVE).count(), 1, slug);
    await figure.locator('.suggested').first().click();
    await figure.evaluate(root => window.hurryToResult(root, true));
    const parts = figure.locator('.verdict > :is(strong, p), .hint-or-takeaway');
    assert.equal(await announcement(figure), (await parts.allTextContents()).join(' '), slug);
  }
});

test(
  'a running figure announces each state once, and its result in full',
  lesson,
  async ({ page }) => {
    const figure = await openFigure(page, 'request-path');
    const heard = await recordAnnouncements(figure);
    await figure.locator('[data-part="node-b1"]').click();
    await figure.locator(REGION).getByText('replacement pod').waitFor({ state: 'attached' });
    await figure.evaluate(root => window.hurryToResult(root, true));
    const [failure, recovery, ...more] = await heard();
    assert.equal(failure, 'kubectl works, but orders fail.');
    assert.match(
      recovery,
      /^Orders and kubectl both go through\. The replacement pod.+switch it off\.$/,
    );
    assert.deepEqual(more, []);
  },
);

/** What the accessibility tree of a figure has after the clicks on that many suggested controls. */
const descriptions = [
  ['majority', 0, /switch "switch-a used by m1 and m2"[^]+switch "host-3 used by m3"/],
  ['majority', 2, /Needs 2 votes[^]+that counts(\s+- listitem: one lost vote){2}/],
  ['quorum', 0, /switch "vpn links site-a and site-b"/],
  ['placement', 0, /group "host-3":[^]+button "m3 follower"[^]+group "host-4"/],
  ['moving', 0, /attached to node-a not attached to node-b/],
  ['moving', 5, /unreachable[^]+switch "Cut off" \[checked\]/],
  ['attach-mount', 1, /Controller service received the call ControllerPublishVolume/],
  ['zones', 2, /node chosen\s+- listitem: waits for its disk\s+- listitem: starts/],
  ['zones', 1, /group "pv-1"\s+- text: in zone-a[^]+node-b in zone-b/],
  ['downtime', 1, /node-a: web-0 → off, still attached\. node-b: until NotReady/],
  ['late-binding', 0, /mounted in warm-1[^]+mounted in warm-2/],
  ['cold-start', 1, /User 1, without the pool:.+User 1, with the pool: got warm-1/],
  ['request-path', 0, /switch "node-b1 shop-1 Ready in Site B"/],
];

for (const [slug, clicks, expected] of descriptions) {
  const options = { ...laptop, url: pathOf(slug, 'en') };
  test(`${slug} has its positions as text, after ${clicks} clicks`, options, async ({ page }) => {
    const figure = await openFigure(page, slug);
    for (let click = 0; click < clicks; click++) {
      await figure.locator('.suggested').first().click();
      await figure.evaluate(root => window.hurryToResult(root));
    }
    assert.match(await figure.ariaSnapshot(), expected);
  });
}

test("the playground's picture says which volume a node has", at('dead-node'), async ({ page }) => {
  assert.match(await node(page, 'node-a').ariaSnapshot(), /pv-1 · 1Gi: connected to this node/);
});

test('a new challenge announces its title and its task', at('example'), async ({ page }) => {
  await open(page, 'stays Pending');
  await settled(page);
  const description = await page.locator('.task > p').textContent();
  const text = await announcement(page);
  assert.ok(text.startsWith(`A PVC stays Pending. ${description}`), text);
  assert.match(text, /0 of 3 checks pass\. Not yet: /);
});

test(
  'a guided challenge announces what the cluster did, and the next command',
  at('first-volume'),
  async ({ page }) => {
    const command = page.locator('.step .command');
    for (let step = 0; step < 3; step++) await type(page, await command.textContent());
    const text = await announcement(page);
    assert.match(text, /Attach pv-1 to node-a\..+ 4\/7 Put the orders on the disk\./);
    assert.ok(text.endsWith(`${await command.textContent()}.`), text);
    await type(page, 'kubectl get pods');
    await page.waitForTimeout(SILENCE);
    assert.equal(await page.locator(REGION).textContent(), '', 'a look around has only its output');
  },
);

test('the loss of quorum is announced', at('maintenance'), async ({ page }) => {
  await type(page, 'sim power-off hv-1');
  assert.match(await announcement(page), /Quorum is lost, and the API is down\./);
});

test(
  'a click in the picture announces the commands that it offers',
  at('dead-node'),
  async ({ page }) => {
    await page.locator('.pvc').click();
    assert.match(await page.locator('[data-role="found"]').textContent(), /: kubectl describe pvc/);
  },
);

test('the output of saved work is not read again', at('example'), async ({ page }) => {
  const entries = page.locator('.entries:has([data-status])');
  await type(page, 'kubectl get pods');
  assert.equal(await entries.getAttribute('aria-live'), 'polite');
  await page.reload();
  assert.equal(await entries.getAttribute('aria-live'), 'off');
});

test(
  "a challenge that loads with an embed's host announces nothing",
  {
    url: host(
      'quiet.html',
      '<tsunagu-demo lesson="playground" challenge="dead-node"></tsunagu-demo>',
    ),
  },
  async ({ page }) => {
    await page.waitForTimeout(SILENCE);
    assert.equal(await page.locator(REGION).textContent(), '');
  },
);
