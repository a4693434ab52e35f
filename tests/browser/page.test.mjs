// The pages of the lessons: prerendered HTML, languages, themes, URLs and the panel of a figure.
// They are served under a subpath, as a project is on GitHub Pages.
import assert from 'node:assert/strict';
import { assertFitsViewport } from './accessibility.mjs';
import { lessons, unfoldFigures } from './figures.mjs';
import {
  assetsOf,
  distribute,
  ready,
  site,
  takeLayoutShifts,
  test,
  recordLayoutShifts,
  removeClipboard,
  volumesFigure,
} from './harness.mjs';

const japanesePage = { url: '/page/ja/volumes/?theme=light' };
const englishPage = { url: '/page/en/volumes/', reducedMotion: 'reduce' };
const japanese = /[ぁ-ん]/;
const sharing = page => volumesFigure(page, '', 'sharing');
const paths = ['', 'rules/', ...Object.keys(lessons).map(slug => `${slug}/`)];
const attributes = (locator, name) =>
  locator.evaluateAll((elements, name) => elements.map(element => element[name]), name);

for (const [locale, query, lang] of [
  ['ja-JP', '', 'ja'],
  ['fr', '', 'en'],
  ['ja-JP', '?lang=en-US', 'en'],
]) {
  test(
    `the root${query} is in ${lang} for a browser in ${locale}`,
    // The redirect may cancel the download of the root.
    { locale, allowedErrors: /ERR_ABORTED/ },
    async ({ page }) => {
      await page.goto(`${site().url}/page/${query}`, { waitUntil: 'commit' });
      await page.locator(`html[lang="${lang}"] #volumes[data-ready]`).waitFor();
      assert.equal(japanese.test(await volumesFigure(page).verdict()), lang === 'ja');
    },
  );
}

for (const missing of ['nothing.html', 'ja/volumes/no/such/page/?lang=ja#top'])
  test(
    `the page for the missing ${missing} leads to the front page`,
    { url: `/page/${missing}`, wait: false, allowedErrors: /\b404\b/ },
    async ({ page }) => {
      await page.getByRole('heading', { name: 'Page not found' }).waitFor();
      await page.locator(`a[href="${site().url}/page/en/"]`).click();
      await page.locator('html[lang="en"] #volumes[data-ready]').waitFor();
    },
  );

const pathsWithFigures = paths.filter(path => path !== 'rules/');
for (const [[lang, width], paths] of distribute(pathsWithFigures, [
  ['ja', 1280],
  ['en', 360],
])) {
  test(
    `a lesson loads one module, and becomes interactive without a layout shift: ${lang}, ${width} px`,
    { viewport: { width, height: 900 }, setup: recordLayoutShifts },
    async ({ page }) => {
      for (const path of paths) {
        await page.goto(`${site().url}/page/${lang}/${path}`);
        await ready(page);
        assert.deepEqual(await takeLayoutShifts(page), [], path);
        await assertFitsViewport(page, path);
        const requests = await page.evaluate(() =>
          performance.getEntriesByType('resource').map(({ name }) => name.split('#')[0]),
        );
        const [script, ...others] = requests.sort();
        assert.ok(script.startsWith(`${site().url}/page/${assetsOf('page')}/site-`), script);
        assert.equal(others[0], script.replace(/\.js$/, '_bg.wasm'));
        // The front page has a second module, for the figure `unreachable`.
        assert.equal(others.length, path ? 1 : 3);
      }
    },
  );
}

test(
  'every lesson is readable without JavaScript',
  { javaScriptEnabled: false },
  async ({ page }) => {
    for (const lang of ['ja', 'en']) {
      for (const path of paths) {
        await page.goto(`${site().url}/page/${lang}/${path}`);
        const figures = lessons[path.slice(0, -1)];
        if (!figures) continue;
        assert.deepEqual(await attributes(page.locator('.figure'), 'id'), figures);
        await unfoldFigures(page);
        for (const text of await page.locator('h1, .notice:visible, .feedback').allInnerTexts())
          assert.equal(japanese.test(text), lang === 'ja', `${lang}/${path}: ${text}`);
        assert.match(await page.locator('.notice:visible').innerText(), /JavaScript/);
      }
    }
  },
);

test('a link in an article shows a state of its figure', englishPage, async ({ page }) => {
  let count = 0;
  for (const slug of Object.keys(lessons)) {
    await page.goto(`${site().url}/page/en/${slug}/`);
    await ready(page);
    for (const appendix of await page.locator('.appendix > summary').all()) await appendix.click();
    for (const link of await page.locator('.article a[href^="#v"][href*="."]').all()) {
      const code = (await link.getAttribute('href')).slice(1);
      await link.click();
      const figure = page.locator(`.figure:focus:has([data-permalink="${code}"])`);
      const { y } = await figure.boundingBox();
      assert.ok(y >= 0 && y < 100, `${code} scrolls to its figure`);
      if (count++ > 0) continue;
      // Checked for the first link only: after the figure has changed, the link restores it again.
      await figure.locator('.suggested').first().click();
      await figure.waitFor({ state: 'detached' });
      await link.click();
      await figure.waitFor();
    }
  }
  assert.ok(count > 0);
});

test('the Back button restores every figure after a link', englishPage, async ({ page }) => {
  const rejected = page.locator('#sharing [data-outcome="attached-elsewhere"]');
  await sharing(page).clickOnNode('node-b', 'start-pod');
  const link = page.url();
  await sharing(page).clickAction('reset');
  await volumesFigure(page).clickOnNode('node-b', 'attach');
  await page.goto(link);
  await rejected.waitFor();
  await page.goBack();
  await rejected.waitFor({ state: 'detached' });
  assert.deepEqual((await volumesFigure(page).state()).attached, ['node-b']);
});

test(
  'a reload and the other language keep the state of every figure, and the language is remembered',
  japanesePage,
  async ({ page }) => {
    await sharing(page).clickOnNode('node-b', 'start-pod');
    await volumesFigure(page).clickOnNode('node-b', 'attach');
    for (const navigate of [() => page.reload(), () => page.click('[data-control="lang"]')]) {
      await Promise.all([page.waitForEvent('load'), navigate()]);
      await ready(page);
      assert.equal(await sharing(page).outcome(), 'attached-elsewhere');
      assert.deepEqual((await volumesFigure(page).state()).attached, ['node-b']);
    }
    assert.doesNotMatch(await volumesFigure(page).verdict(), japanese);
    await page.goto(`${site().url}/page/`);
    await ready(page);
    assert.doesNotMatch(await volumesFigure(page).verdict(), japanese);
  },
);

test(
  'an earned takeaway survives a reload, until the next reset',
  englishPage,
  async ({ page }) => {
    const { find, clickAction } = volumesFigure(page, '', 'moving');
    const takeawaysAfterReload = async () => {
      await page.reload();
      await ready(page);
      return find('[data-role="takeaway"]').count();
    };
    while (await find('.suggested').count()) await find('.suggested').click();
    assert.equal(await takeawaysAfterReload(), 1);
    await clickAction('reset');
    assert.equal(await takeawaysAfterReload(), 0);
  },
);

test(
  'the theme follows the system until one is chosen, and the choice is remembered',
  { ...englishPage, colorScheme: 'dark' },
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
    assert.equal(await isLight(), true);
    await page.reload();
    await ready(page);
    assert.equal(await isLight(), true);
  },
);

test(
  'works when storage is blocked',
  {
    ...japanesePage,
    setup: ({ page }) =>
      page.addInitScript(() => {
        for (const storage of ['localStorage', 'sessionStorage'])
          Object.defineProperty(window, storage, {
            get() {
              throw new DOMException('no', 'SecurityError');
            },
          });
      }),
  },
  async ({ page }) => {
    await page.locator('[data-control="lang"]').click();
    await page.locator('html[lang="en"] #volumes[data-ready]').waitFor();
  },
);

test(
  'a copied link restores the figure state',
  { ...japanesePage, permissions: ['clipboard-read', 'clipboard-write'] },
  async ({ page, context }) => {
    const demo = volumesFigure(page);
    await demo.clickAction('copy-link');
    await demo.clickOnNode('node-a', 'attach');
    await demo.clickOnNode('node-a', 'mount');
    const link = await demo.copyLink();
    const other = await context.newPage();
    await other.goto(link);
    await ready(other);
    assert.equal(await volumesFigure(other).snapshot(), await demo.snapshot());
  },
);

test(
  'without a clipboard, the link is shown for manual copying',
  { ...japanesePage, setup: removeClipboard },
  async ({ page }) => {
    const demo = volumesFigure(page);
    await demo.clickAction('copy-link');
    assert.match(await demo.find('input[readonly]').inputValue(), /#v1\.volumes\./);
  },
);

test('the panel highlights what a click changed', englishPage, async ({ page }) => {
  const panel = page.locator('#sharing [data-role="terminal"]');
  await panel.getByText('YAML and kubectl').click();
  assert.equal(await panel.locator('mark').count(), 0);
  await sharing(page).clickOnNode('node-b', 'start-pod');
  const changed = (await panel.locator('mark').allInnerTexts()).join('');
  assert.match(changed, /web-2 +0\/1 +ContainerCreating[^]*Multi-Attach error for volume "pv-1"/);
  assert.doesNotMatch(changed, /web-1 +1\/1/);
  assert.deepEqual(await panel.locator('.documents [open] summary').allInnerTexts(), ['Pod web-2']);
});

test(
  'the article is centered, and its panels open on request and stay open',
  { ...englishPage, viewport: { width: 1920, height: 1600 }, setup: recordLayoutShifts },
  async ({ page }) => {
    const { x, width } = await page.locator('.article').boundingBox();
    assert.equal(x + width / 2, 960);
    const panels = () => attributes(page.locator('.terminal'), 'open');
    assert.ok(!(await panels()).includes(true));
    for (const [slug, isOpen] of [
      ['reclaim', true],
      ['rollout', false],
    ]) {
      await page.locator('.terminal > summary').first().click();
      await page.goto(`${site().url}/page/en/${slug}/`);
      await ready(page);
      assert.deepEqual(new Set(await panels()), new Set([isOpen]));
      assert.deepEqual(await takeLayoutShifts(page), []);
    }
  },
);

test('pointing at a term highlights its object', englishPage, async ({ page }) => {
  const node = volumesFigure(page, '', 'attach-mount').find('[data-node="node-a"]');
  const outline = () => node.evaluate(node => getComputedStyle(node).outlineStyle);
  await page.locator('.prose [data-term="pod"]').first().hover();
  assert.equal(await outline(), 'none');
  await page.locator('.prose [data-term="node"]').first().hover();
  assert.equal(await outline(), 'solid');
});

test('a figure opts out of automatic page translation', japanesePage, async ({ page }) => {
  assert.equal(
    await volumesFigure(page).root.evaluate(root => root.closest('[translate="no"]') !== null),
    true,
  );
});

for (const lang of ['en', 'ja']) {
  test(
    `the ${lang} header has one line on the narrowest phone`,
    { url: `/page/${lang}/playground/`, viewport: { width: 320, height: 568 } },
    async ({ page }) => {
      const brand = await page.locator('.banner .brand').boundingBox();
      const last = await page.locator('.banner [data-control="lang"]').boundingBox();
      assert.equal(last.y, brand.y);
    },
  );
}

test('the places where a label may wrap do not split its name', japanesePage, async ({ page }) => {
  // Playwright's own computation of names ignores `<wbr>`.
  const client = await page.context().newCDPSession(page);
  const { nodes } = await client.send('Accessibility.getFullAXTree');
  const names = nodes.filter(node => node.role?.value === 'button').map(node => node.name.value);
  assert.ok(names.includes('応答を待たずに外す'), names.join());
});

test(
  'a link to a folded figure unfolds it, also after a reload',
  { url: '/page/en/quorum/', reducedMotion: 'reduce' },
  async ({ page }) => {
    const figure = page.locator('[data-figure="quorum"]');
    assert.equal(await figure.isVisible(), false);
    await page.getByText('Placements compared').click();
    await figure.locator('[data-domain="site-a"]').click();
    await page.reload();
    await figure.and(page.locator('[data-writes="none"]')).waitFor();
  },
);
