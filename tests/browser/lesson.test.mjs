// The `volumes` lesson: every control, every rejection and undo, by mouse and by keyboard.
import assert from 'node:assert/strict';
import { lesson, test } from './harness.mjs';
import { runActions } from './actions.mjs';

const options = { url: '/page/?lang=ja&theme=light' };

const rejections = [
  ['attached-elsewhere', {}, 'attach node-a', 'attach node-b'],
  ['not-attached-here', {}, '', 'mount node-a'],
  ['not-attached-here', {}, 'attach node-a', 'mount node-b'],
  ['still-mounted', {}, 'attach node-a, mount node-a', 'detach'],
  ['single-pod-only', { mode: 'ReadWriteOncePod' }, 'attach node-a, mount node-a', 'mount node-a'],
  ['attached-elsewhere', { mode: 'ReadWriteOncePod' }, 'attach node-b', 'attach node-a'],
  ['not-provisioned', { binding: 'WaitForFirstConsumer' }, '', 'mount node-a'],
  ['zone-mismatch', { zones: 'on' }, '', 'attach node-b'],
  [
    'zone-mismatch',
    { zones: 'on', binding: 'WaitForFirstConsumer' },
    'attach node-b, detach',
    'attach node-a',
  ],
  ['zone-mismatch', { zones: 'on', mode: 'ReadWriteMany' }, 'attach node-a', 'attach node-b'],
];

for (const [slug, settings, before, action] of rejections) {
  const name = [...Object.values(settings), before, action].filter(Boolean).join(', ');
  test(`${slug}: ${name}`, options, async ({ page }) => {
    const demo = lesson(page);
    await demo.clickAction('reset');
    for (const [control, value] of Object.entries(settings)) await demo.choose(control, value);
    await runActions(demo, before);
    assert.equal(await demo.outcome(), 'ok');
    const [state, verdict] = [await demo.state(), await demo.verdict()];
    await runActions(demo, action);
    assert.equal(await demo.outcome(), slug);
    assert.deepEqual(await demo.state(), state, 'a rejection changes nothing');
    assert.notEqual(await demo.verdict(), verdict, 'the verdict explains the rejection');
    await demo.clickAction('undo');
    assert.equal(await demo.outcome(), 'ok');
    assert.equal(await demo.verdict(), verdict);
  });
}

const accepted = [
  [
    'two pods on one node share a ReadWriteOnce volume',
    {},
    'attach node-a, mount node-a, mount node-a',
    { attached: ['node-a'], pods: ['node-a/web-1', 'node-a/web-2'] },
  ],
  [
    'each node numbers its own pods',
    { mode: 'ReadWriteMany' },
    'attach node-a, attach node-b, mount node-b, mount node-a, mount node-b',
    { attached: ['node-a', 'node-b'], pods: ['node-a/web-1', 'node-b/web-1', 'node-b/web-2'] },
  ],
  [
    'ReadOnlyMany also attaches to both nodes',
    { mode: 'ReadOnlyMany' },
    'attach node-a, attach node-b',
    { attached: ['node-a', 'node-b'], pods: [] },
  ],
  [
    'attaching twice is accepted',
    {},
    'attach node-a, attach node-a',
    { attached: ['node-a'], pods: [] },
  ],
  [
    'detaching or unmounting an unused volume is accepted',
    {},
    'detach, unmount-all, force-detach',
    { attached: [], pods: [] },
  ],
  [
    'the volume moves to the other node after an unmount and a detach',
    {},
    'attach node-a, mount node-a, unmount-all, detach, attach node-b, mount node-b',
    { attached: ['node-b'], pods: ['node-b/web-1'] },
  ],
  [
    'WaitForFirstConsumer provisions in the zone of the first node',
    { zones: 'on', binding: 'WaitForFirstConsumer' },
    'attach node-b',
    { attached: ['node-b'], pods: [], zone: 'zone-b' },
  ],
];

for (const [name, settings, actions, expected] of accepted) {
  test(name, options, async ({ page }) => {
    const demo = lesson(page);
    await demo.clickAction('reset');
    for (const [control, value] of Object.entries(settings)) await demo.choose(control, value);
    await runActions(demo, actions);
    assert.equal(await demo.outcome(), 'ok');
    const state = await demo.state();
    assert.deepEqual(state, { provisioned: 'true', zone: null, unconfirmed: [], ...expected });
  });
}

test(
  'after a force detach, unconfirmed pods stay visible and a second writer gets a warning',
  options,
  async ({ page }) => {
    const demo = lesson(page);
    await runActions(demo, 'reset, attach node-a, mount node-a, force-detach');
    let state = await demo.state();
    assert.deepEqual([state.attached, state.unconfirmed], [[], ['node-a/web-1']]);
    await runActions(demo, 'attach node-b, mount node-b');
    state = await demo.state();
    assert.deepEqual([state.attached, state.unconfirmed], [['node-b'], ['node-a/web-1']]);
    assert.ok(state.pods.includes('node-b/web-1'));
    assert.match(await demo.verdict(), /web-1/);
  },
);

test(
  'changing a setting replays the actions, which can change their outcome',
  options,
  async ({ page }) => {
    const demo = lesson(page);
    await runActions(demo, 'reset, attach node-a, attach node-b');
    assert.equal(await demo.outcome(), 'attached-elsewhere');
    await demo.choose('mode', 'ReadWriteMany');
    assert.deepEqual((await demo.state()).attached, ['node-a', 'node-b']);
    await demo.choose('zones', 'on');
    assert.deepEqual((await demo.state()).attached, ['node-a']);
    assert.equal(await demo.outcome(), 'zone-mismatch');
    assert.deepEqual(
      await demo.find('[data-node]').evaluateAll(cards => cards.map(card => card.dataset.zone)),
      ['zone-a', 'zone-b'],
    );
    await demo.choose('zones', 'off');
    await demo.choose('mode', 'ReadWriteOnce');
    assert.equal(await demo.outcome(), 'attached-elsewhere');
  },
);

const longSequence =
  'attach node-a, attach node-b, mount node-a, mount node-a, detach, force-detach, attach node-b, mount node-b, unmount-all, attach node-a';

test(
  'undo and redo step through the history, and reset returns to the start',
  options,
  async ({ page }) => {
    const demo = lesson(page);
    await demo.clickAction('reset');
    const snapshots = [await demo.snapshot()];
    for (const action of longSequence.split(',')) {
      await runActions(demo, action);
      snapshots.push(await demo.snapshot());
    }
    for (let index = snapshots.length - 2; index >= 0; index--) {
      await demo.clickAction('undo');
      assert.equal(await demo.snapshot(), snapshots[index], `undo to step ${index}`);
    }
    await demo.clickAction('undo');
    assert.equal(await demo.snapshot(), snapshots[0], 'undo at the start does nothing');
    for (let index = 1; index < snapshots.length; index++) {
      await demo.clickAction('redo');
      assert.equal(await demo.snapshot(), snapshots[index], `redo to step ${index}`);
    }
    await demo.clickAction('redo');
    assert.equal(await demo.snapshot(), snapshots.at(-1), 'redo at the end does nothing');
    await demo.clickAction('reset');
    assert.equal(await demo.snapshot(), snapshots[0]);
  },
);

test('an action after undo discards the redo history', options, async ({ page }) => {
  const demo = lesson(page);
  await runActions(demo, 'reset, attach node-a, mount node-a, undo, undo, attach node-b');
  const now = await demo.snapshot();
  await demo.clickAction('redo');
  assert.equal(await demo.snapshot(), now);
});

test('after 100 clicks the lesson has not grown and still responds', options, async ({ page }) => {
  const demo = lesson(page);
  const height = () => demo.root.evaluate(root => root.getBoundingClientRect().height);
  await runActions(demo, 'reset, attach node-a, attach node-b');
  const before = await height();
  await demo.root.evaluate(async root => {
    for (let click = 0; click < 100; click++) {
      root
        .querySelector(`[data-node="node-${click % 2 ? 'a' : 'b'}"] [data-action="attach"]`)
        .click();
      await window.rendered();
    }
  });
  assert.ok((await height()) <= before + 1, `${before} -> ${await height()} px`);
  await runActions(demo, 'mount node-a');
  assert.deepEqual((await demo.state()).pods, ['node-a/web-1']);
});

test('choosing, attaching, a rejection and undo work by keyboard', options, async ({ page }) => {
  const demo = lesson(page);
  const focused = () =>
    page.evaluate(() => {
      const element = document.activeElement;
      return [
        element.closest('[data-control]')?.dataset.control,
        element.closest('[data-node]')?.dataset.node,
        element.closest('[data-action]')?.dataset.action,
      ]
        .filter(Boolean)
        .join(' ');
    });
  const tab = async expected => {
    for (let count = 0; count < 60; count++) {
      await page.keyboard.press('Tab');
      if ((await focused()) === expected) return;
    }
    assert.fail(`Tab never reaches ${expected}`);
  };
  await demo.clickAction('reset');
  await tab('mode');
  await page.keyboard.press('ArrowRight');
  assert.notEqual(await demo.chosen('mode'), 'ReadWriteOnce', 'arrow keys change the selection');
  await page.keyboard.press('ArrowLeft');
  assert.equal(await demo.chosen('mode'), 'ReadWriteOnce');
  assert.equal(await focused(), 'mode', 'the radio group keeps the focus');
  await tab('node-a attach');
  await page.keyboard.press('Enter');
  assert.deepEqual((await demo.state()).attached, ['node-a']);
  await tab('node-b attach');
  await page.keyboard.press('Space');
  assert.equal(await demo.outcome(), 'attached-elsewhere');
  assert.equal(await focused(), 'node-b attach');
  const ring = await demo
    .find('[data-node="node-b"] [data-action="attach"]')
    .evaluate(
      button => getComputedStyle(button).outlineStyle + getComputedStyle(button).outlineWidth,
    );
  assert.match(ring, /^(?!none|.*0px).*$/, 'the focus ring is visible');
  for (let step = 0; step < 2; step++) {
    await demo.find('[data-action="undo"]').focus();
    await page.keyboard.press('Enter');
  }
  assert.deepEqual((await demo.state()).attached, []);
});

test(
  'the verdict and the log have ARIA roles from the start, and no button is disabled',
  options,
  async ({ page }) => {
    const demo = lesson(page);
    assert.equal(await demo.find('[data-role="verdict"]').getAttribute('role'), 'status');
    assert.equal(await demo.find('[data-role="log"]').getAttribute('role'), 'log');
    assert.equal(await demo.find('button[disabled]').count(), 0);
    assert.equal(await demo.find('button:not([type="button"])').count(), 0);
  },
);

test('opts out of automatic page translation', options, async ({ page }) => {
  assert.equal(
    await page.locator('[data-lesson]').evaluate(root => root.closest('[translate="no"]') !== null),
    true,
  );
});
