// The site and the embed follow the reader's settings: the font size, forced colors and printing.
import assert from 'node:assert/strict';
import { assertFitsViewport, setDefaultFontSize } from './accessibility.mjs';
import { defineHelpers, lessons, problemsWhileFollowingHints, unfoldFigures } from './figures.mjs';
import { demo, distribute, host, ready, site, test } from './harness.mjs';
import { at, clipped } from './playground.mjs';

const largeFont = { setup: ({ page }) => setDefaultFontSize(page, 32), reducedMotion: 'reduce' };
const styleOf = (element, property) =>
  element.evaluate((element, property) => getComputedStyle(element)[property], property);

/** The elements of every figure that have text, with their font sizes. */
const fontSizes = page =>
  page
    .locator('.figure-root *')
    .evaluateAll(elements =>
      elements
        .filter(it => [...it.childNodes].some(node => node.data?.trim()))
        .map(it => [it.textContent, parseFloat(getComputedStyle(it).fontSize)]),
    );

const hostStyle =
  '<style>html { font-size: 62.5% } body { max-width: none; font-size: 11px }</style>';
for (const path of [
  ...Object.keys(lessons).map(lesson => `/page/en/${lesson}/`),
  host('font-size.html', demo(), hostStyle),
]) {
  test(`all text doubles with the default font size: ${path}`, { url: path }, async ({ page }) => {
    const usual = await fontSizes(page);
    await setDefaultFontSize(page, 32);
    const { width, height } = page.viewportSize();
    await page.setViewportSize({ width: 2 * width, height: 2 * height });
    await page.reload();
    await ready(page);
    const large = await fontSizes(page);
    assert.ok(usual.length > 20);
    assert.deepEqual(
      usual.filter(([, size], index) => large[index][1] < 1.99 * size),
      [],
    );
  });
}

// The layouts of a laptop, of a phone, and of a window too narrow for text of that size.
const variants = [
  ['en', 1366],
  ['ja', 750],
  ['en', 414],
];
for (const [[lang, width], names] of distribute(Object.keys(lessons), variants)) {
  test(
    `a large font cuts nothing off, ${lang}, at ${width} px`,
    { ...largeFont, viewport: { width, height: 2400 } },
    async ({ page }) => {
      for (const lesson of names) {
        await page.goto(`${site().url}/page/${lang}/${lesson}/`);
        await ready(page);
        await page.evaluate(defineHelpers);
        assert.deepEqual(await page.evaluate(problemsWhileFollowingHints), [], lesson);
      }
    },
  );
}

test(
  "a large font cuts nothing off in a host's narrow column",
  {
    ...largeFont,
    url: host('narrow-column.html', `<div style="width: 420px">${demo()}</div>`),
    viewport: { width: 1366, height: 2400 },
  },
  async ({ page }) => {
    await page.evaluate(defineHelpers);
    const figure = page.locator('[data-figure]');
    assert.deepEqual(await figure.evaluate(root => window.layoutProblems(root)), []);
    assert.ok(parseFloat(await styleOf(figure, 'fontSize')) > 19);
  },
);

test(
  'the playground follows a large font',
  { ...at('maintenance'), ...largeFont, viewport: { width: 1366, height: 1300 } },
  async ({ page }) => {
    assert.equal(await styleOf(page.locator('.prompt textarea'), 'fontSize'), '25px');
    assert.deepEqual(await clipped(page), []);
    await assertFitsViewport(page);
  },
);

const forced = { forcedColors: 'active', reducedMotion: 'reduce' };

test('in forced colors, every button has an edge', forced, async ({ page }) => {
  for (const path of [...Object.keys(lessons).map(it => `${it}/`), 'playground/#maintenance']) {
    await page.goto(`${site().url}/page/en/${path}`);
    await ready(page);
    assert.ok((await page.locator('.figure-root button').count()) > 4, path);
    const withoutEdge = await page
      .locator('button:not(.link)')
      .evaluateAll(buttons =>
        buttons.filter(it => getComputedStyle(it).outlineStyle === 'none').map(it => it.outerHTML),
      );
    assert.deepEqual(withoutEdge, [], path);
  }
});

test(
  'in forced colors, the choice and the focus differ',
  { ...forced, url: '/page/en/' },
  async ({ page }) => {
    const chosen = page.locator('#volumes [data-control="mode"] label:has(:checked)');
    const other = page.locator('#volumes [data-control="mode"] label').last();
    assert.notEqual(await styleOf(chosen, 'color'), await styleOf(other, 'color'));
    assert.equal(await styleOf(chosen, 'outlineStyle'), 'none');
    await chosen.locator('input').focus();
    assert.equal(await styleOf(chosen, 'outlineStyle'), 'solid');
  },
);

const darkHost =
  '<style>:root { color-scheme: dark; --vp-c-text-1: #eee; --vp-c-bg: #111 }</style>';
for (const url of ['/page/en/volumes/?theme=dark', host('dark.html', demo(), darkHost)]) {
  test(
    `a dark figure prints dark text and its disks, on one page: ${url}`,
    { url },
    async ({ page }) => {
      await unfoldFigures(page);
      const figure = page.locator('[data-figure="volumes"]');
      const red = async () => Number((await styleOf(figure, 'color')).match(/\d+/)[0]);
      assert.ok((await red()) > 200);
      await page.emulateMedia({ media: 'print' });
      assert.ok((await red()) < 64);
      assert.equal(await styleOf(figure.locator('.file-disk'), 'printColorAdjust'), 'exact');
      assert.equal(await styleOf(figure, 'breakInside'), 'avoid');
    },
  );
}
