// The page of its own: what stands in its HTML, languages, themes, addresses.
import assert from 'node:assert/strict';
import { lesson, ready, site, test, watch } from './harness.mjs';

const plain = { url: '/page/?lang=ja&theme=light' };
const japanese = /[ぁ-ん]/;

for (const [locale, width] of [['ja-JP', 1280], ['en-GB', 360]]) {
  test(`it begins in the language of the browser, ${locale}, and nothing moves when it begins to answer`, { url: '/page/', locale, viewport: { width, height: 900 }, setup: watch }, async ({ page }) => {
    assert.equal(japanese.test(await lesson(page).verdict()), locale === 'ja-JP');
    assert.deepEqual(await page.evaluate(() => window.shifts), []);
    assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), 'it fits the width');
  });
}

test('without script the front page can be read in both languages', { ...plain, javaScriptEnabled: false, expects: /csp/ }, async ({ page }) => {
  const verdicts = await page.locator('[data-role="verdict"]').allInnerTexts();
  assert.deepEqual(verdicts.map(text => japanese.test(text)), [true, false]);
  assert.match(await page.locator('noscript [lang="en"]:visible').innerText(), /needs JavaScript/);
});

test('an address that has to wait for the program says so', { url: '/page/?lang=en#why', wait: false, setup: ({ page }) => page.addInitScript(() => {
  WebAssembly.instantiateStreaming = () => new Promise(() => {});
}) }, async ({ page }) => {
  assert.match(await page.locator('body').innerText(), /^Tsunagu\s+Loading…$/);
});

/** In the page: what has too little room in a lesson, at first and after each press that stands out. */
const cramped = async root => {
  const all = selector => [...root.querySelectorAll(selector)];
  const box = one => one.getBoundingClientRect();
  const faults = new Set();
  for (let step = 0; step < 20; step++) {
    if (root.scrollWidth > root.clientWidth) faults.add('wider than its column');
    for (const one of all('.object header > * + *, [data-control="guess"] label + label')) {
      const before = one.previousElementSibling;
      if (box(one).top < box(before).bottom && box(one).left - box(before).right < 6) faults.add(`"${before.textContent}" touches "${one.textContent}"`);
    }
    if (new Set(all('.frames .pod').map(pod => Math.round(box(pod).width))).size > 1) faults.add('ragged lanes');
    for (const text of all('svg text')) if (box(text).right > box(root).right) faults.add(`"${text.textContent}" sticks out`);
    root.querySelector('.next, [data-control="guess"]:not(:has(:checked)) input')?.click();
    await new Promise(done => setTimeout(done));
  }
  return [...faults].map(fault => `${root.dataset.lesson}: ${fault}`);
};

for (const locale of ['ja', 'en']) for (const width of [320, 360, 688]) {
  test(`no lesson's page scrolls sideways, squeezes a column or runs things together: ${locale}, ${width} px`, { url: '/page/', locale, viewport: { width, height: 900 } }, async ({ page }) => {
    const cards = await page.locator('.lessons a').all();
    assert.ok(cards.length > 6);
    const faults = [];
    for (const card of cards) {
      await card.click();
      await card.and(page.locator('[aria-current]')).waitFor();
      if (await page.evaluate(() => document.documentElement.scrollWidth > innerWidth)) faults.push(`${page.url()} scrolls sideways`);
      const squeezed = await page.locator('.article td:visible').evaluateAll(all => all.filter(cell => cell.offsetWidth < 40).map(cell => cell.textContent));
      assert.deepEqual(squeezed, [], page.url());
      faults.push(...await page.locator('[data-lesson]').evaluate(cramped));
    }
    assert.deepEqual(faults, []);
  });
}

test('another language leaves the lesson where it is, and is kept for the next visit', { url: '/page/' }, async ({ page }) => {
  const demo = lesson(page);
  await demo.on('node-b', 'attach');
  await page.locator('[data-control="lang"]').click();
  await page.waitForFunction(() => document.documentElement.lang === 'en');
  assert.doesNotMatch(await demo.verdict(), japanese);
  assert.equal(await demo.outcome(), 'attached-elsewhere');
  await page.reload();
  await ready(page);
  assert.doesNotMatch(await demo.verdict(), japanese);
});

test('the theme follows the system until it is chosen, and the choice is kept', { url: '/page/', colorScheme: 'dark' }, async ({ page }) => {
  const light = () => page.evaluate(() => getComputedStyle(document.body).backgroundColor.match(/\d+/g).slice(0, 3).reduce((sum, part) => sum + Number(part), 0) > 384);
  assert.equal(await light(), false);
  await page.locator('[data-control="theme"]').click();
  await page.locator('[data-control="theme"][data-value="light"]').waitFor();
  assert.equal(await light(), true);
  await page.reload();
  await ready(page);
  assert.equal(await light(), true);
});

test('where storage is forbidden the page works all the same', { ...plain, setup: ({ page }) => page.addInitScript(() => {
  Object.defineProperty(window, 'localStorage', { get() { throw new DOMException('no', 'SecurityError'); } });
}) }, async ({ page }) => {
  await page.locator('[data-control="lang"]').click();
  await page.waitForFunction(() => document.documentElement.lang === 'en');
});

test('a copied link shows the lesson as it was', { ...plain, permissions: ['clipboard-read', 'clipboard-write'] }, async ({ page, room }) => {
  const demo = lesson(page);
  for (const action of ['reset', 'copy-link']) await demo.press(action);
  await demo.on('node-a', 'attach');
  await demo.on('node-a', 'mount');
  await demo.press('copy-link');
  const other = await room.newPage();
  await page.waitForFunction(async () => (await navigator.clipboard.readText()).includes('#v1.volumes.'));
  await other.goto(await page.evaluate(() => navigator.clipboard.readText()));
  await ready(other);
  assert.equal(await lesson(other).outline(), await demo.outline());
});

test('an address names a lesson; those of old still do; nothing of the front page is seen before', { url: '/page/?lesson=quorum&lang=en' }, async ({ page }) => {
  await page.locator('[data-lesson="quorum"]').waitFor();
  await page.locator('.lessons a[href="#volumes"]').click();
  await page.locator('[data-lesson="volumes"]').waitFor();
  assert.match(await page.title(), / — Tsunagu$/);
});

test('it asks for nothing from elsewhere', plain, async ({ page }) => {
  const names = await page.evaluate(() => performance.getEntriesByType('resource').map(({ name }) => name));
  assert.ok(names.length > 2);
  assert.deepEqual(names.filter(name => !name.startsWith(site().url)), []);
});

test('a lesson leads to what a terminal shows of it, with the answer', { url: '/page/?lang=en', locale: 'en' }, async ({ page }) => {
  const demo = lesson(page);
  await demo.on('node-b', 'attach');
  assert.equal(await demo.outcome(), 'attached-elsewhere');
  await demo.press('terminal');
  assert.match(await page.locator('#why-field').inputValue(), /Multi-Attach error for volume "pv-1"/);
  assert.match(await page.locator('.why [data-role="verdict"]').innerText(), /web-2 waits for a disk that web-1 is using on node-a/);
  await page.goBack();
  await page.locator('[data-lesson="volumes"][data-outcome="attached-elsewhere"]').waitFor();
});
