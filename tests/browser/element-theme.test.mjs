// `theme="auto"` on hosts other than VitePress and mdBook, and the iframe of docs/embedding.md.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { demo, host, mounts, ready, repoPath, site, test, volumesFigure } from './harness.mjs';

const SURFACES = { light: 'rgb(247, 246, 242)', dark: 'rgb(32, 32, 36)' };
const DANGERS = { light: '#b3261e', dark: '#ff9d93' };
const opposite = { light: 'dark', dark: 'light' };

/** Asserts that a figure has its own colors for a scheme. */
async function assertScheme(scope, scheme) {
  await scope.locator(`tsunagu-demo[data-scheme="${scheme}"]`).waitFor();
  const [surface, isDanger] = await scope.locator('.figure-root').evaluate((root, danger) => {
    const computed = color => {
      root.style.outlineColor = color;
      return getComputedStyle(root).outlineColor;
    };
    const isDanger = computed('var(--tsunagu-danger)') === computed(danger);
    return [computed('var(--tsunagu-surface)'), isDanger];
  }, DANGERS[scheme]);
  assert.equal(surface, SURFACES[scheme]);
  assert.ok(isDanger);
}

const styled = (name, css) =>
  host(name, `<main>${demo()}</main>`, `<style>:root{color-scheme:normal} ${css}</style>`);

for (const [index, [scheme, css]] of [
  ['light', ''],
  ['dark', ':root{color-scheme:dark}'],
  ['dark', 'body{background:#111}'],
  ['dark', ':root{--bg:#111;--text:#eee} body{background:var(--bg);color:var(--text)}'],
  ['dark', ':root{--bg:#111;--fg:#eee} body{background:var(--bg);color:var(--fg)}'],
  ['light', ':root{--bg:#111;--fg:#eee}'],
  ['light', 'body{background:#111} main{background:white}'],
  ['dark', 'html{background:oklch(0.2 0.05 260)} main{background:rgb(255 255 255 / 10%)}'],
  ['dark', 'html{background:white} body{background:linear-gradient(#002,#024);color:#eee}'],
].entries())
  test(
    `the figure is ${scheme} on a page with the style "${css}"`,
    { url: styled(`theme-${index}.html`, css), colorScheme: opposite[scheme] },
    ({ page }) => assertScheme(page, scheme),
  );

test(
  'the figure follows a class, a style sheet and the system, unless it has a theme',
  { url: styled('switch.html', 'body{transition:background .1s} .night{background:#111}') },
  async ({ page }) => {
    const toggle = () => page.evaluate(() => document.body.classList.toggle('night'));
    await toggle();
    await assertScheme(page, 'dark');
    await toggle();
    await assertScheme(page, 'light');
    await page.emulateMedia({ colorScheme: 'dark' });
    await page.addStyleTag({ content: ':root{color-scheme:light dark}' });
    await assertScheme(page, 'dark');
    await page.emulateMedia({ colorScheme: 'light' });
    await assertScheme(page, 'light');

    await page.locator('tsunagu-demo').evaluate(element => element.setAttribute('theme', 'dark'));
    const style = page.locator('.figure-root').evaluate(it => getComputedStyle(it).backgroundColor);
    assert.equal(await style, SURFACES.dark);
  },
);

test(
  'the figure follows a switch that only uses CSS',
  {
    url: host(
      'checkbox.html',
      `<input type="checkbox">${demo()}`,
      '<style>body:has(:checked){background:#111}</style>',
    ),
  },
  async ({ page }) => {
    await assertScheme(page, 'light');
    await page.getByRole('checkbox').check();
    await assertScheme(page, 'dark');
  },
);

const [iframe] = readFileSync(repoPath('docs/embedding.md'), 'utf8').match(/^<iframe[^]*?(?=```)/m);

for (const [scheme, style] of [
  ['light', ''],
  ['dark', 'background: #111'],
])
  test(
    `the documented iframe works as pasted, twice, on a ${scheme} page`,
    {
      colorScheme: opposite[scheme],
      permissions: ['clipboard-read', 'clipboard-write'],
      // The frame has the page's origin, and is trusted as the script would be.
      allowedErrors: /allow-scripts and allow-same-origin/,
    },
    async ({ page }) => {
      const html = `<!doctype html><body style="margin: 0; ${style}">${iframe}${iframe}`;
      mounts.unshift(
        { at: '/notes/tsunagu/', from: repoPath('dist/embed') },
        { at: '/notes/', from: { 'index.html': html } },
      );
      await page.goto(`${site().url}/notes/`);
      for (const element of await page.locator('iframe').all()) {
        const frame = element.contentFrame();
        await element.scrollIntoViewIfNeeded();
        await ready(frame);
        await assertScheme(frame, scheme);
        await volumesFigure(frame).clickOnNode('node-a', 'attach');
        const { height } = await frame.locator('tsunagu-demo').boundingBox();
        await page.waitForFunction(
          ([element, height]) => Math.abs(element.offsetHeight - height) <= 1,
          [await element.elementHandle(), height],
        );
        assert.equal((await element.boundingBox()).width, page.viewportSize().width);
        await frame.locator('[data-action="copy-link"]').click();
        await frame.locator('[data-action="copy-link"][aria-label*="コピー済み"]').waitFor();
      }
    },
  );

test(
  "the frame's URL sets only the element's own attributes",
  { url: '/tsunagu/index.html?lesson=zones&onclick=alert(1)&style=color:red&theme=dark' },
  async ({ page }) => {
    const element = page.locator('tsunagu-demo');
    assert.equal(await element.getAttribute('theme'), 'dark');
    assert.equal(await element.getAttribute('onclick'), null);
    assert.doesNotMatch(await element.getAttribute('style'), /red/);
  },
);
