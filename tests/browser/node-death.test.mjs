// The lesson `node-death` as a reader uses it: a guess on the time line, then what each remedy brings and risks.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { choose, test } from './harness.mjs';

const axe = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');
const at = lang => `/page/?lang=${lang}&theme=auto&lesson=node-death`;
const root = page => page.locator('[data-lesson="node-death"]');
const find = (page, selector) => root(page).locator(selector);
const remedy = (page, value) => find(page, `[data-action="remedy"][data-value="${value}"]`);
const verdict = page => find(page, '[data-role="verdict"]').innerText();
const outcome = page => root(page).getAttribute('data-outcome');
const remedies = ['wait', 'force delete', 'out-of-service', 'delete Node', 'repair'];
const choices = { workload: ['Deployment', 'StatefulSet', 'Pod'], volume: ['ReadWriteOnce', 'ReadWriteMany'], failure: ['power', 'network'] };

test('the first screen asks, and nothing is told before the guess', { url: at('en') }, async ({ page }) => {
  assert.equal(await remedy(page, 'wait').count(), 0);
  assert.doesNotMatch(await root(page).innerText(), /waits for node-a/);
  await choose(root(page), 'guess', '11');
  assert.equal(await outcome(page), 'unconfirmed-end');
  assert.match(await verdict(page), /never runs again by itself[^]*Not 5 \+ 6/);
  assert.match(await find(page, '[data-control="guess"] label:has(:checked)').innerText(), /✕/);
});

test('the press that stands out leads on: slow, quick, two writers, safe', { url: at('en') }, async ({ page }) => {
  await choose(root(page), 'guess', 'never');
  const seen = [];
  for (let presses = 0; presses < 8 && (await find(page, '.next').count()); presses++) {
    await find(page, '.next').click();
    seen.push([await outcome(page), (await verdict(page)).split('\n')[0]]);
  }
  assert.deepEqual(seen.map(([slug]) => slug), ['ok', 'ok', 'two-writers', 'ok']);
  assert.match(seen[0][1], /6–7 min/);
  assert.match(seen[1][1], /within 1 min/);
});

test('who acts at once acts too early, and the mark is moved with keys', { url: at('en') }, async ({ page }) => {
  await choose(root(page), 'guess', '6');
  await remedy(page, 'force delete').click();
  const mark = find(page, '[data-action="moment"]');
  await mark.focus();
  await page.keyboard.press('ArrowLeft');
  assert.equal(await mark.getAttribute('aria-valuetext'), 'you act after 9 min');
  await page.keyboard.press('Home');
  assert.match(await verdict(page), /never[^]*Too early/);
  await find(page, '[data-action="undo"]').click();
  assert.equal(await mark.inputValue(), '10', 'moving it is one step');
});

test('by keyboard alone: guess, act, choose', { url: at('ja') }, async ({ page }) => {
  await find(page, '[data-control="guess"] input').first().focus();
  await page.keyboard.press('Space');
  const tab = async wanted => {
    for (let presses = 0; presses < 30; presses++) {
      await page.keyboard.press('Tab');
      if ((await page.evaluate(() => document.activeElement.dataset.value)) === wanted) return;
    }
    assert.fail(`Tab never comes to ${wanted}`);
  };
  // A key press returns before Yew has rendered its result.
  const reaches = slug => root(page).and(page.locator(`[data-outcome="${slug}"]`)).waitFor();
  await reaches('unconfirmed-end');
  await tab('out-of-service');
  await page.keyboard.press('Enter');
  await reaches('ok');
  await tab('power');
  await page.keyboard.press('ArrowRight');
  await reaches('two-writers');
});

test('a link comes back whole, in the other language', { url: at('ja'), permissions: ['clipboard-read', 'clipboard-write'] }, async ({ page, room }) => {
  await choose(root(page), 'guess', '6');
  await remedy(page, 'delete Node').click();
  await choose(root(page), 'volume', 'ReadWriteMany');
  await find(page, '[data-action="copy-link"]').click();
  await page.waitForFunction(async () => (await navigator.clipboard.readText()).includes('#v1.node-death.AQEAA8DPJAEB.c0a291'));
  const link = await page.evaluate(() => navigator.clipboard.readText());
  const other = await room.newPage();
  await other.goto(link.replace('lang=ja', 'lang=en'));
  await root(other).waitFor();
  assert.equal(await remedy(other, 'delete Node').getAttribute('aria-pressed'), 'true');
  assert.match(await verdict(other), /web-0 runs again/);
});

for (const [width, most] of [[688, 620], [360, 1000]]) for (const lang of ['ja', 'en']) {
  test(`one screen in every state: ${lang}, ${width} px`, { url: at(lang), viewport: { width, height: 900 } }, async ({ page }) => {
    const measure = async state => {
      const [high, wide, small] = await root(page).evaluate(root => [
        root.getBoundingClientRect().height,
        document.documentElement.scrollWidth,
        [...root.querySelectorAll('button, label')].filter(one => one.getBoundingClientRect().height < (innerWidth < 560 ? 44 : 24)).length,
      ]);
      assert.ok(high <= most, `${state}: ${high} px high`);
      assert.equal(wide, width, `${state}: scrolled sideways`);
      assert.equal(small, 0, `${state}: too small to press`);
    };
    await measure('at the start');
    for (const guess of ['1', '6', '11', 'never']) {
      await choose(root(page), 'guess', guess);
      await measure(`guess ${guess}`);
    }
    for (const workload of choices.workload) for (const volume of choices.volume) for (const failure of choices.failure) {
      await choose(root(page), 'workload', workload);
      await choose(root(page), 'volume', volume);
      await choose(root(page), 'failure', failure);
      for (const value of remedies) {
        await remedy(page, value).click();
        await measure([workload, volume, failure, value].join(', '));
      }
    }
  });
}

for (const [name, media] of [['light', { colorScheme: 'light' }], ['dark', { colorScheme: 'dark' }], ['forced colours', { forcedColors: 'active' }]]) {
  test(`axe finds nothing: ${name}`, { url: at(name === 'dark' ? 'en' : 'ja'), ...media }, async ({ page }) => {
    await page.evaluate(axe);
    const look = async state => {
      const { violations, passes } = await page.evaluate(() => window.axe.run());
      assert.ok(passes.length > 10, 'axe looked at something');
      assert.deepEqual(violations.map(({ id, nodes }) => `${state}: ${id}: ${nodes.map(node => node.target + node.failureSummary).join(' | ')}`), []);
    };
    await look('at the start');
    await choose(root(page), 'guess', '11');
    await look('never');
    await choose(root(page), 'failure', 'network');
    await remedy(page, 'force delete').click();
    await look('two writers');
  });
}
