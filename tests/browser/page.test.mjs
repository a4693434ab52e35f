// The standalone page: prerendered HTML, languages, themes and URLs.
import assert from 'node:assert/strict';
import { assertFitsViewport } from './accessibility.mjs';
import {
  delayRequests,
  lesson,
  ready,
  site,
  takeLayoutShifts,
  test,
  recordLayoutShifts,
} from './harness.mjs';

const japanesePage = { url: '/page/?lang=ja&theme=light' };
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
      assert.deepEqual(await takeLayoutShifts(page), []);
      await assertFitsViewport(page);
    },
  );
}

test(
  'the front page is readable in both languages without JavaScript',
  { ...japanesePage, javaScriptEnabled: false, allowedErrors: /csp/ },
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

for (const url of ['/page/?lang=en#quorum', '/page/why.html?lang=en']) {
  test(
    `${url} shows a loading message until the wasm has loaded`,
    {
      url,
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
}

for (const [tag, lang] of [
  ['en-US', 'en'],
  ['fr', 'ja'],
]) {
  test(`?lang=${tag} shows only one language before the wasm has loaded`, {}, async ({ page }) => {
    const release = await delayRequests(page, /tsunagu-site.*\.wasm$/);
    await page.goto(`${site().url}/page/?lang=${tag}`, { waitUntil: 'commit' });
    const verdicts = page.locator('[data-role="verdict"]');
    await verdicts.nth(1).waitFor({ state: 'attached' });
    assert.equal(await page.locator('html').getAttribute('lang'), lang);
    assert.equal(await page.locator('[data-role="verdict"]:visible').count(), 1);
    release();
  });
}

test(
  'clicks before the wasm has loaded are marked and then replayed in order',
  {},
  async ({ page }) => {
    const release = await delayRequests(page, /tsunagu-site.*\.wasm$/);
    await page.goto(`${site().url}/page/?lang=en`, { waitUntil: 'domcontentloaded' });
    const demo = lesson(page, '[lang="en"]:not(html)');
    await demo.choose('mode', 'ReadWriteMany');
    await demo.clickOnNode('node-b', 'attach');
    await demo.clickOnNode('node-b', 'mount');
    assert.equal(await demo.find('.queued').count(), 3);
    release();
    await page.locator('[data-node="node-b"] [data-pod]').waitFor();
    assert.deepEqual(await lesson(page).pods(), ['node-a/web-1', 'node-b/web-1']);
  },
);

test(
  'every in-page link of every lesson works without a reload',
  { url: '/page/?lang=en', reducedMotion: 'reduce' },
  async ({ page }) => {
    await page.evaluate(() => (window.sameDocument = true));
    const hrefs = selector =>
      page.locator(selector).evaluateAll(links => links.map(link => link.getAttribute('href')));
    let permalinks = 0;
    for (const lessonHref of await hrefs('.lessons a')) {
      const open = async () => {
        await page.evaluate(hash => (location.hash = hash), lessonHref);
        await page.locator(`.lessons [href="${lessonHref}"][aria-current]`).waitFor();
      };
      await open();
      for (const href of new Set(await hrefs('.article a[href^="#"]:not(.toolbar *)'))) {
        await open();
        const link = page.locator(`.article a[href="${href}"]`).first();
        await link.evaluate(link => link.closest('details')?.setAttribute('open', ''));
        await link.click();
        // A link is either `#<name>` or a permalink of the form `#<version>.<slug>.<body>`.
        const [name, slug] = href.slice(1).split('.');
        if (!slug) {
          await page.locator(`[data-lesson="${name}"]`).waitFor();
          continue;
        }
        const restored = page.locator(`[data-permalink="${href.slice(1)}"]`);
        await restored.waitFor();
        const { y } = await restored.boundingBox();
        assert.ok(y >= 0 && y < 100, `${href} scrolls to its figure`);
        permalinks++;
        if (permalinks > 1) continue;
        // Checked for the first permalink only: after the figure has changed, clicking the link
        // again restores its state, even though the URL stays the same.
        await page.locator(`[data-lesson="${slug}"] .suggested`).first().click();
        await restored.waitFor({ state: 'detached' });
        await link.click();
        await restored.waitFor();
      }
    }
    assert.ok(permalinks > 0);
    assert.equal(await page.evaluate(() => window.sameDocument), true);
  },
);

test(
  'switching the language keeps the lesson state and is remembered',
  { url: '/page/?lang=ja' },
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
    // The sum of the RGB channels is 384 for medium gray.
    const isLight = () =>
      page.evaluate(
        () =>
          getComputedStyle(document.body)
            .backgroundColor.match(/\d+/g)
            .slice(0, 3)
            .reduce((sum, part) => sum + Number(part), 0) > 384,
      );
    assert.equal(await isLight(), false);
    await page.locator('[data-control="theme"]').click();
    await page.locator('[data-control="theme"][data-value="light"]').waitFor();
    assert.equal(await isLight(), true);
    await page.reload();
    await ready(page);
    assert.equal(await isLight(), true);
  },
);

test(
  'works when localStorage is blocked',
  {
    ...japanesePage,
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
  { ...japanesePage, permissions: ['clipboard-read', 'clipboard-write'] },
  async ({ page, context }) => {
    const demo = lesson(page);
    for (const action of ['reset', 'copy-link']) await demo.clickAction(action);
    await demo.clickOnNode('node-a', 'attach');
    await demo.clickOnNode('node-a', 'mount');
    const link = await demo.copyLink();
    const other = await context.newPage();
    await other.goto(link);
    await ready(other);
    assert.equal(await lesson(other).snapshot(), await demo.snapshot());
  },
);

test(
  'without a clipboard, the link is shown for manual copying',
  {
    ...japanesePage,
    setup: ({ page }) => page.addInitScript(() => delete Navigator.prototype.clipboard),
  },
  async ({ page }) => {
    const demo = lesson(page);
    await demo.clickAction('copy-link');
    assert.match(await demo.find('input[readonly]').inputValue(), /#v1\.volumes\./);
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

test('makes no third-party requests', japanesePage, async ({ page }) => {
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
  'a lesson links to its kubectl output and the diagnosis, and the back button restores its state',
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
    const navigation = () => performance.getEntriesByType('navigation')[0].type;
    assert.equal(await page.evaluate(navigation), 'back_forward', 'the page was loaded again');
    await page.locator('[data-lesson="volumes"][data-outcome="attached-elsewhere"]').waitFor();
    assert.match(await demo.find('[data-role="hint"]').innerText(), /second pod/);
  },
);

test(
  'the lessons work offline once loaded',
  { url: '/page/?lang=en' },
  async ({ page, context }) => {
    await context.setOffline(true);
    await page.locator('.lessons a[href="#outage"]').click();
    await page.locator('[data-domain="hv-a"]').click();
    await page.locator('[data-lesson="outage"]:not([data-outcome="ok"])').waitFor();
  },
);

test(
  'a link moves the focus to its target, and the back button restores the scroll position',
  { url: '/page/?lang=en#quorum' },
  async ({ page }) => {
    const next = page.locator('.next-lesson');
    await next.focus();
    const position = await page.evaluate(() => scrollY);
    await next.press('Enter');
    await page.locator('.article:focus [data-lesson="outage"]').waitFor();
    assert.equal(await page.evaluate(() => scrollY), 0);
    await page.goBack();
    await page.waitForFunction(position => scrollY === position, position);
  },
);

for (const url of ['/page/?lang=en', '/page/why.html?lang=en']) {
  test(
    `${url} shows a notice if the wasm cannot be downloaded`,
    {
      url,
      wait: false,
      allowedErrors: /wasm|fetch|ERR_FAILED/i,
      setup: ({ page }) => page.route(/\.wasm$/, route => route.abort()),
    },
    ({ page }) => page.getByRole('alert').getByText('could not be loaded').waitFor(),
  );
}

test('a figure opts out of automatic page translation', japanesePage, async ({ page }) => {
  assert.equal(
    await page.locator('[data-lesson]').evaluate(root => root.closest('[translate="no"]') !== null),
    true,
  );
});
