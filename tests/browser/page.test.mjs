// The standalone page: prerendered HTML, languages, themes and URLs.
import assert from 'node:assert/strict';
import { assertFitsViewport } from './accessibility.mjs';
import { lesson, ready, site, test, recordLayoutShifts } from './harness.mjs';

const plain = { url: '/page/?lang=ja&theme=light' };
const japanese = /[ぁ-ん]/;

for (const [locale, width] of [
  ['ja-JP', 1280],
  ['en-GB', 360],
]) {
  test(
    `uses the browser language ${locale} and becomes interactive without a layout shift`,
    { url: '/page/', locale, viewport: { width, height: 900 }, setup: recordLayoutShifts },
    async ({ page }) => {
      assert.equal(japanese.test(await lesson(page).verdict()), locale === 'ja-JP');
      assert.deepEqual(await page.evaluate(() => window.shifts), []);
      await assertFitsViewport(page);
    },
  );
}

test(
  'the front page is readable in both languages without JavaScript',
  { ...plain, javaScriptEnabled: false, allowedErrors: /csp/ },
  async ({ page }) => {
    const verdicts = await page.locator('[data-role="verdict"]').allInnerTexts();
    assert.deepEqual(
      verdicts.map(text => japanese.test(text)),
      [true, false],
    );
    assert.match(
      await page.locator('noscript [lang="en"]:visible').innerText(),
      /needs JavaScript/,
    );
  },
);

test(
  'a route that needs the wasm shows a loading message',
  {
    url: '/page/?lang=en#why',
    wait: false,
    setup: ({ page }) =>
      page.addInitScript(() => {
        WebAssembly.instantiateStreaming = () => new Promise(() => {});
      }),
  },
  async ({ page }) => {
    assert.match(await page.locator('body').innerText(), /^Tsunagu\s+Loading…$/);
  },
);

/**
 * Runs in the page. Returns a lesson's layout problems, initially and after each suggested action.
 */
const layoutProblems = async root => {
  const all = selector => [...root.querySelectorAll(selector)];
  const box = element => element.getBoundingClientRect();
  const errors = new Set();
  for (let step = 0; step < 20; step++) {
    if (root.scrollWidth > root.clientWidth) errors.add('wider than its column');
    for (const element of all('.object header > * + *, [data-control="guess"] label + label')) {
      const before = element.previousElementSibling;
      if (box(element).top < box(before).bottom && box(element).left - box(before).right < 6)
        errors.add(`"${before.textContent}" touches "${element.textContent}"`);
    }
    if (new Set(all('.frames .pod').map(pod => Math.round(box(pod).width))).size > 1)
      errors.add('uneven column widths');
    for (const text of all('svg text'))
      if (box(text).right > box(root).right) errors.add(`"${text.textContent}" overflows`);
    root.querySelector('.suggested, [data-control="guess"]:not(:has(:checked)) input')?.click();
    await window.rendered();
  }
  return [...errors].map(error => `${root.dataset.lesson}: ${error}`);
};

for (const locale of ['ja', 'en'])
  for (const width of [320, 360, 688]) {
    test(
      `no lesson page has horizontal scrolling, squeezed columns or touching labels: ${locale}, ${width} px`,
      { url: '/page/', locale, viewport: { width, height: 900 } },
      async ({ page }) => {
        const cards = await page.locator('.lessons a').all();
        assert.ok(cards.length > 6);
        const errors = [];
        for (const card of cards) {
          await card.click();
          await card.and(page.locator('[aria-current]')).waitFor();
          if (await page.evaluate(() => document.documentElement.scrollWidth > innerWidth))
            errors.push(`${page.url()} scrolls horizontally`);
          const squeezed = await page
            .locator('.article td:visible')
            .evaluateAll(all =>
              all.filter(cell => cell.offsetWidth < 40).map(cell => cell.textContent),
            );
          assert.deepEqual(squeezed, [], page.url());
          errors.push(...(await page.locator('[data-lesson]').evaluate(layoutProblems)));
        }
        assert.deepEqual(errors, []);
      },
    );
  }

test(
  'switching the language keeps the lesson state and is remembered',
  { url: '/page/' },
  async ({ page }) => {
    const demo = lesson(page);
    await demo.clickOnNode('node-b', 'attach');
    await page.locator('[data-control="lang"]').click();
    await page.waitForFunction(() => document.documentElement.lang === 'en');
    assert.doesNotMatch(await demo.verdict(), japanese);
    assert.equal(await demo.outcome(), 'attached-elsewhere');
    await page.reload();
    await ready(page);
    assert.doesNotMatch(await demo.verdict(), japanese);
  },
);

test(
  'the theme follows the system until one is chosen, and the choice is remembered',
  { url: '/page/', colorScheme: 'dark' },
  async ({ page }) => {
    const light = () =>
      page.evaluate(
        () =>
          getComputedStyle(document.body)
            .backgroundColor.match(/\d+/g)
            .slice(0, 3)
            .reduce((sum, part) => sum + Number(part), 0) > 384,
      );
    assert.equal(await light(), false);
    await page.locator('[data-control="theme"]').click();
    await page.locator('[data-control="theme"][data-value="light"]').waitFor();
    assert.equal(await light(), true);
    await page.reload();
    await ready(page);
    assert.equal(await light(), true);
  },
);

test(
  'works when localStorage is blocked',
  {
    ...plain,
    setup: ({ page }) =>
      page.addInitScript(() => {
        Object.defineProperty(window, 'localStorage', {
          get() {
            throw new DOMException('no', 'SecurityError');
          },
        });
      }),
  },
  async ({ page }) => {
    await page.locator('[data-control="lang"]').click();
    await page.waitForFunction(() => document.documentElement.lang === 'en');
  },
);

test(
  'a copied link restores the lesson state',
  { ...plain, permissions: ['clipboard-read', 'clipboard-write'] },
  async ({ page, context }) => {
    const demo = lesson(page);
    for (const action of ['reset', 'copy-link']) await demo.clickAction(action);
    await demo.clickOnNode('node-a', 'attach');
    await demo.clickOnNode('node-a', 'mount');
    await demo.clickAction('copy-link');
    const other = await context.newPage();
    await page.waitForFunction(async () =>
      (await navigator.clipboard.readText()).includes('#v1.volumes.'),
    );
    await other.goto(await page.evaluate(() => navigator.clipboard.readText()));
    await ready(other);
    assert.equal(await lesson(other).snapshot(), await demo.snapshot());
  },
);

test(
  'both the lesson query parameter and the URL fragment select a lesson',
  { url: '/page/?lesson=quorum&lang=en' },
  async ({ page }) => {
    await page.locator('[data-lesson="quorum"]').waitFor();
    await page.locator('.lessons a[href="#volumes"]').click();
    await page.locator('[data-lesson="volumes"]').waitFor();
    assert.match(await page.title(), / — Tsunagu$/);
  },
);

test('makes no third-party requests', plain, async ({ page }) => {
  const names = await page.evaluate(() =>
    performance.getEntriesByType('resource').map(({ name }) => name),
  );
  assert.ok(names.length > 2);
  assert.deepEqual(
    names.filter(name => !name.startsWith(site().url)),
    [],
  );
});

test(
  'a lesson links to its kubectl output and the diagnosis',
  { url: '/page/?lang=en', locale: 'en' },
  async ({ page }) => {
    const demo = lesson(page);
    await demo.clickOnNode('node-b', 'attach');
    assert.equal(await demo.outcome(), 'attached-elsewhere');
    await demo.clickAction('terminal');
    assert.match(
      await page.locator('#why-field').inputValue(),
      /Multi-Attach error for volume "pv-1"/,
    );
    assert.match(
      await page.locator('.why [data-role="verdict"]').innerText(),
      /web-2 is waiting for a volume that is in use by Pod web-1 on node-a/,
    );
    await page.goBack();
    await page.locator('[data-lesson="volumes"][data-outcome="attached-elsewhere"]').waitFor();
  },
);
