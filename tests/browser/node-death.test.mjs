// The `node-death` lesson: guess the recovery time, then compare the effect and risk of each fix.
import assert from 'node:assert/strict';
import { assertAccessible } from './accessibility.mjs';
import { choose, test } from './harness.mjs';

const urlFor = lang => `/page/?lang=${lang}&theme=auto&lesson=node-death`;
const root = page => page.locator('[data-lesson="node-death"]');
const find = (page, selector) => root(page).locator(selector);
const fixButton = (page, value) => find(page, `[data-action="fix"][data-value="${value}"]`);
const verdict = page => find(page, '[data-role="verdict"]').innerText();
const outcome = page => root(page).getAttribute('data-outcome');
const fixes = ['wait', 'force delete', 'out-of-service', 'delete Node', 'repair'];
const choices = {
  workload: ['Deployment', 'StatefulSet', 'Pod'],
  volume: ['ReadWriteOnce', 'ReadWriteMany'],
  failure: ['power', 'network'],
};

test(
  'the answer is hidden until the reader has guessed',
  { url: urlFor('en') },
  async ({ page }) => {
    assert.equal(await fixButton(page, 'wait').count(), 0);
    assert.doesNotMatch(await root(page).innerText(), /waits for node-a/);
    await choose(root(page), 'guess', '11');
    assert.equal(await outcome(page), 'termination-unconfirmed');
    assert.match(await verdict(page), /never recovers on its own[^]*Not 5 \+ 6/);
    assert.match(await find(page, '[data-control="guess"] label:has(:checked)').innerText(), /✕/);
  },
);

test(
  'the suggested actions lead through slow, fast, two-writer and safe outcomes',
  { url: urlFor('en') },
  async ({ page }) => {
    await choose(root(page), 'guess', 'never');
    const results = [];
    for (let count = 0; count < 8 && (await find(page, '.suggested').count()); count++) {
      await find(page, '.suggested').click();
      results.push([await outcome(page), (await verdict(page)).split('\n')[0]]);
    }
    assert.deepEqual(
      results.map(([slug]) => slug),
      ['ok', 'ok', 'concurrent-writers', 'ok'],
    );
    assert.match(results[0][1], /6–7 min/);
    assert.match(results[1][1], /within 1 min/);
  },
);

test(
  'the time slider works by keyboard, and acting immediately is too early',
  { url: urlFor('en') },
  async ({ page }) => {
    await choose(root(page), 'guess', '6');
    await fixButton(page, 'force delete').click();
    const slider = find(page, '[data-action="fix-time"]');
    await slider.focus();
    await page.keyboard.press('ArrowLeft');
    assert.equal(await slider.getAttribute('aria-valuetext'), 'you act after 9 min');
    await page.keyboard.press('Home');
    assert.match(await verdict(page), /still does not recover[^]*Too early/);
    await find(page, '[data-action="undo"]').click();
    assert.equal(await slider.inputValue(), '10', 'moving the slider is one undo step');
  },
);

test(
  'guessing, applying a fix and changing a setting work by keyboard',
  { url: urlFor('ja') },
  async ({ page }) => {
    await find(page, '[data-control="guess"] input').first().focus();
    await page.keyboard.press('Space');
    const tab = async expected => {
      for (let count = 0; count < 30; count++) {
        await page.keyboard.press('Tab');
        if ((await page.evaluate(() => document.activeElement.dataset.value)) === expected) return;
      }
      assert.fail(`Tab never reaches ${expected}`);
    };
    // A key press returns before Yew has rendered its result.
    const reaches = slug =>
      root(page)
        .and(page.locator(`[data-outcome="${slug}"]`))
        .waitFor();
    await reaches('termination-unconfirmed');
    await tab('out-of-service');
    await page.keyboard.press('Enter');
    await reaches('ok');
    await tab('power');
    await page.keyboard.press('ArrowRight');
    await reaches('concurrent-writers');
  },
);

test(
  'a permalink restores the state in the other language',
  { url: urlFor('ja'), permissions: ['clipboard-read', 'clipboard-write'] },
  async ({ page, context }) => {
    await choose(root(page), 'guess', '6');
    await fixButton(page, 'delete Node').click();
    await choose(root(page), 'volume', 'ReadWriteMany');
    await find(page, '[data-action="copy-link"]').click();
    await page.waitForFunction(async () =>
      (await navigator.clipboard.readText()).includes('#v1.node-death.AQEAA8DPJAEB.c0a291'),
    );
    const link = await page.evaluate(() => navigator.clipboard.readText());
    const other = await context.newPage();
    await other.goto(link.replace('lang=ja', 'lang=en'));
    await root(other).waitFor();
    assert.equal(await fixButton(other, 'delete Node').getAttribute('aria-pressed'), 'true');
    assert.match(await verdict(other), /web-0 runs on node-b/);
  },
);

for (const [width, maxHeight] of [
  [688, 620],
  [360, 1000],
])
  for (const lang of ['ja', 'en']) {
    test(
      `fits on one screen in every state: ${lang}, ${width} px`,
      { url: urlFor(lang), viewport: { width, height: 900 } },
      async ({ page }) => {
        const measure = async state => {
          const [height, scrollWidth, small] = await root(page).evaluate(root => [
            root.getBoundingClientRect().height,
            document.documentElement.scrollWidth,
            [...root.querySelectorAll('button, label')].filter(
              element => element.getBoundingClientRect().height < (innerWidth < 560 ? 44 : 24),
            ).length,
          ]);
          assert.ok(height <= maxHeight, `${state}: ${height} px high`);
          assert.equal(scrollWidth, width, `${state}: scrolls horizontally`);
          assert.equal(small, 0, `${state}: too small to tap`);
        };
        await measure('at the start');
        for (const guess of ['1', '6', '11', 'never']) {
          await choose(root(page), 'guess', guess);
          await measure(`guess ${guess}`);
        }
        for (const workload of choices.workload)
          for (const volume of choices.volume)
            for (const failure of choices.failure) {
              await choose(root(page), 'workload', workload);
              await choose(root(page), 'volume', volume);
              await choose(root(page), 'failure', failure);
              for (const value of fixes) {
                await fixButton(page, value).click();
                await measure([workload, volume, failure, value].join(', '));
              }
            }
      },
    );
  }

for (const [name, media] of [
  ['light', { colorScheme: 'light' }],
  ['dark', { colorScheme: 'dark' }],
  ['forced colors', { forcedColors: 'active' }],
]) {
  test(
    `axe reports no violations: ${name}`,
    { url: urlFor(name === 'dark' ? 'en' : 'ja'), ...media },
    async ({ page }) => {
      await assertAccessible(page, 'at the start');
      await choose(root(page), 'guess', '11');
      await assertAccessible(page, 'never');
      await choose(root(page), 'failure', 'network');
      await fixButton(page, 'force delete').click();
      await assertAccessible(page, 'two writers');
    },
  );
}
