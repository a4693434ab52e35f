// The embed in host pages: VitePress, mdBook, plain HTML with a strict CSP, and a sandboxed iframe.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { createServer } from 'vitepress';
import { build } from '../hosts/build.mjs';
import { assertFitsViewport } from './accessibility.mjs';
import {
  delayRequests,
  distribute,
  isFullRun,
  repoPath,
  mounts,
  ready,
  site,
  takeLayoutShifts,
  test,
  recordLayoutShifts,
  volumesFigure,
} from './harness.mjs';
import * as playground from './playground.mjs';
import { Key, test as crossBrowserTest } from './webdriver.mjs';

const strictCsp =
  "default-src 'none'; script-src 'self' 'wasm-unsafe-eval'; style-src 'self'; connect-src 'self'; img-src 'self'";
const embed = repoPath('dist/embed');
const read = path => readFileSync(repoPath(path), 'utf8');
const plainHtml = figure =>
  read('tests/hosts/plain/index.html').replace(
    '<!-- snippet -->',
    read(`dist/embed/snippets/${figure}.ja.html`),
  );

mounts.unshift(
  { at: '/book/', from: build('vitepress') },
  { at: '/plain/tsunagu/', from: embed },
  {
    at: '/plain/exercise',
    from: { 'index.html': plainHtml('playground/wrong-zone') },
    headers: { 'content-security-policy': `${strictCsp}; worker-src blob:` },
  },
  {
    at: '/plain/',
    from: {
      'index.html': plainHtml('volumes'),
      'playground.html': plainHtml('playground'),
      'chapter.html': plainHtml('chapter/moving'),
      'host.css': read('tests/hosts/plain/host.css'),
    },
    headers: { 'content-security-policy': strictCsp },
  },
  { at: '/frame/', from: repoPath('tests/hosts/iframe') },
  // An iframe with an opaque origin makes only cross-origin requests.
  { at: '/tsunagu/', from: embed, headers: { 'access-control-allow-origin': '*' } },
);

/** Runs in the page. Returns whether the HTML, its style sheets and its fonts have loaded. */
const isParsedAndStyled = () =>
  document.readyState !== 'loading' &&
  document.fonts.status === 'loaded' &&
  [document, document.querySelector('tsunagu-demo').shadowRoot].every(root =>
    [...root.querySelectorAll('link[rel~="stylesheet"]:not([disabled])')].every(link => link.sheet),
  );

/** Returns the sum of the RGB channels of the text color, from 0 (black) to 765 (white). */
const brightness = locator =>
  locator.evaluate(node =>
    getComputedStyle(node)
      .color.match(/[\d.]+/g)
      .slice(0, 3)
      .reduce((sum, part) => sum + Number(part), 0),
  );

const hosts = {
  VitePress: '/book/parts/volumes',
  'plain HTML with a strict CSP': '/plain/',
};
if (isFullRun) {
  mounts.unshift({ at: '/mdbook/', from: build('mdbook') });
  hosts.mdBook = '/mdbook/volumes.html';
}
for (const [width, entries] of distribute(Object.entries(hosts), [1280, 360]))
  for (const [name, url] of entries) {
    test(
      `${name}, ${width} px: the figure becomes interactive without a layout shift`,
      { viewport: { width, height: 900 }, setup: recordLayoutShifts },
      async ({ page }) => {
        // A busy browser paints the host before it is complete, so start counting after that.
        const release = await delayRequests(page, /\/tsunagu(\.[\w-]+)?\.js(\?|$)/);
        await page.goto(site().url + url, { waitUntil: 'commit' });
        await page.waitForFunction(isParsedAndStyled);
        await takeLayoutShifts(page);
        release();
        await ready(page);
        const moved = await takeLayoutShifts(page);
        // mdBook's own icons load late.
        assert.deepEqual(
          moved.filter(markup => !markup.includes('Font Awesome')),
          [],
        );

        const demo = volumesFigure(page, 'tsunagu-demo');
        await demo.clickOnNode('node-a', 'attach');
        await demo.clickOnNode('node-b', 'attach');
        assert.equal(await demo.outcome(), 'attached-elsewhere');
        await assertFitsViewport(page);
      },
    );
  }

for (const [name, url] of Object.entries(hosts)) {
  test(`${name}: a link opens at its figure`, { url }, async ({ page, context }) => {
    await volumesFigure(page).clickOnNode('node-b', 'attach');
    const code = await page.locator('[data-permalink]').getAttribute('data-permalink');
    const other = await context.newPage();
    await other.setViewportSize({ width: 375, height: 300 });
    await other.goto(`${page.url()}#${code}`);
    await other.waitForFunction(() => scrollY > 0);
    await ready(other);
    const { y } = await volumesFigure(other).root.boundingBox();
    assert.ok(y >= 0 && y < 60, `${y}`);
    assert.equal(await volumesFigure(other).attached('node-b'), true);
  });

  test(
    `${name}: the prerendered figure has the same layout with and without JavaScript`,
    { url },
    async ({ page, context }) => {
      const boxes = page =>
        page.locator('tsunagu-demo .figure-container').evaluate(container =>
          [container, ...container.querySelectorAll('*')].map(node => {
            const { x, y, width, height } = node.getBoundingClientRect();
            return [node.localName, ...[x, y, width, height].map(Math.round)].join(' ');
          }),
        );
      const withScript = await boxes(page);
      const noScriptContext = await context
        .browser()
        .newContext({ viewport: page.viewportSize(), javaScriptEnabled: false });
      try {
        const other = await noScriptContext.newPage();
        await other.goto(page.url());
        assert.match(await other.locator('tsunagu-demo .figure-container').innerText(), /node-a/);
        assert.deepEqual(await boxes(other), withScript);
      } finally {
        await noScriptContext.close();
      }
    },
  );
}

test(
  'VitePress: the figure follows navigation, the language button and the dark mode switch',
  { url: '/book/parts/volumes', viewport: { width: 1280, height: 900 }, colorScheme: 'light' },
  async ({ page }) => {
    const demo = volumesFigure(page, 'tsunagu-demo');
    const verdict = demo.find('[data-role="verdict"]');
    await page.locator('#lang').click();
    await page.waitForFunction(() =>
      document.querySelector('tsunagu-demo').shadowRoot.querySelector('[lang="en"]'),
    );
    assert.match(await demo.verdict(), /^[^ぁ-ん]+$/);
    const light = await brightness(verdict);
    await page.locator('.VPSwitchAppearance:visible').first().click();
    await page.locator('html.dark').waitFor();
    await verdict.evaluate(async element => {
      // The colors change with a transition.
      const animations = [document, element.getRootNode()].flatMap(root => root.getAnimations());
      await Promise.allSettled(animations.map(animation => animation.finished));
    });
    const dark = await brightness(verdict);
    assert.ok(light < 300 && dark > 450, `${light} -> ${dark}`);
    await page.locator('main').getByRole('link', { name: '次の章' }).first().click();
    await page.locator('tsunagu-demo [data-figure="quorum"]').waitFor();
    await page.goBack();
    await demo.root.waitFor();
    await ready(page);
    await demo.clickOnNode('node-a', 'attach');
    assert.equal(await demo.attached('node-a'), true);
  },
);

test(
  'VitePress: after client-side navigation, the figure is in place as soon as the page is',
  { viewport: { width: 1280, height: 900 } },
  async ({ page }) => {
    await page.goto(`${site().url}/book/parts/next`);
    await ready(page);
    // While the bundle's CSS and module are held back, only the Vue component can draw the figure.
    const release = await delayRequests(page, /\/chapter[._]/);
    await page.locator('main').getByRole('link', { name: '前の章' }).click();
    const following = page.getByText('別のノードへのアタッチは拒否される');
    const top = () => following.evaluate(paragraph => paragraph.offsetTop);
    const topAtFirst = await top();
    assert.equal(await page.locator('.prerendered [data-figure="volumes"]').count(), 1);
    release();
    await ready(page);
    assert.equal(await top(), topAtFirst);
  },
);

crossBrowserTest('VitePress: the demo and the playground work', async tab => {
  const expectRefusal = async () => {
    await tab.waitFor('div:not([class]) > .figure-container');
    for (const node of ['node-a', 'node-b'])
      await tab.click(`[data-node="${node}"] [data-action="attach"]`);
    await tab.waitFor('[data-outcome="attached-elsewhere"]');
  };
  await tab.open('/book/parts/volumes');
  await expectRefusal();
  await tab.click('main a[href*="next"]');
  await tab.waitFor('[data-figure="quorum"]');
  await tab.back();
  await tab.waitFor('[data-figure="volumes"]');
  await expectRefusal();

  await tab.open('/book/parts/exercise');
  await tab.waitFor(playground.SETTLED);
  await tab.click('.prompt textarea');
  await tab.type('kubectl get pvc', Key.ENTER);
  await tab.waitForText('.output', /data +Bound/);
});

test('works in the VitePress dev server', { allowedErrors: /\b404\b/ }, async ({ page, t }) => {
  const server = await createServer(repoPath('tests/hosts/vitepress/docs'), { port: 0 });
  // The server must outlive the page, whose attempts to reconnect would count as errors.
  t.after(() => server.close());
  await server.listen();
  await page.goto(`${server.resolvedUrls.local[0]}parts/volumes`);
  await ready(page);
  for (const node of ['node-a', 'node-b']) await volumesFigure(page).clickOnNode(node, 'attach');
  assert.equal(await volumesFigure(page).outcome(), 'attached-elsewhere');
  await page.goto(`${server.resolvedUrls.local[0]}parts/exercise`);
  await ready(page);
  assert.match(await playground.type(page, 'kubectl get pvc'), /Bound/);
});

for (const [lang, theme] of [
  ['ja', 'light'],
  ['en', 'dark'],
]) {
  test(
    `a sandboxed cross-origin iframe resizes to fit the figure: ${lang}, ${theme}`,
    {},
    async ({ page }) => {
      await page.goto(
        `${site().url}/frame/?from=${site().url.replace('127.0.0.1', 'localhost')}&lang=${lang}&theme=${theme}`,
      );
      const demo = volumesFigure(page.frameLocator('#tsunagu'));
      await ready(page.frameLocator('#tsunagu'));
      assert.match(await demo.verdict(), lang === 'ja' ? /[ぁ-ん]/ : /^[^ぁ-ん]+$/);
      const textBrightness = await brightness(demo.find('[data-role="verdict"]'));
      assert.ok(
        theme === 'light' ? textBrightness < 300 : textBrightness > 450,
        `${textBrightness}`,
      );
      const inner = await page
        .frameLocator('#tsunagu')
        .locator('tsunagu-demo')
        .evaluate(demo => demo.getBoundingClientRect().height);
      await page.waitForFunction(
        inner => Math.abs(document.querySelector('#tsunagu').clientHeight - inner) <= 1,
        inner,
      );
    },
  );
}

for (const [name, url] of [
  ['VitePress', '/book/parts/exercise'],
  ['plain HTML with a strict CSP', '/plain/exercise'],
  ...(isFullRun ? [['mdBook', '/mdbook/exercise.html']] : []),
]) {
  test(
    `${name}: the playground is prerendered, has its editor, and expands`,
    playground.laptop,
    async ({ page }) => {
      const release = await delayRequests(page, /\/tsunagu(\.[\w-]+)?\.js(\?|$)/);
      await page.goto(site().url + url, { waitUntil: 'commit' });
      await page.waitForFunction(isParsedAndStyled);
      const box = selector => page.locator(selector).boundingBox();
      const reserved = await box('tsunagu-demo');
      assert.match(await page.locator('.cluster').innerText(), /orders/);
      release();
      await ready(page);
      assert.deepEqual(await box('.workbench'), reserved);

      await playground.click(page, 'editor');
      await playground.enterEditor(page);
      // VitePress opens its search on a slash.
      await page.keyboard.type('# a/b');
      assert.equal(
        await page.locator('.cm-editor').evaluate(it => getComputedStyle(it).display),
        'flex',
      );
      assert.match(await playground.type(page, 'tail -n 1 app.yaml'), /# a\/b/);

      await playground.click(page, 'expand');
      assert.deepEqual(await box('.workbench'), { x: 0, y: 0, ...page.viewportSize() });
      await page.locator('.pvc').click();
      await page.locator('.offers .button').click();
      assert.match(await playground.lastOutput(page), /Bound/);
      await playground.click(page, 'expand');
      assert.equal((await box('.workbench')).width, reserved.width);
      await playground.click(page, 'expand');
      await page.keyboard.press('Escape');
      assert.equal((await box('.workbench')).width, reserved.width);
    },
  );
}

test(
  'the playground names what a policy lacks',
  { url: '/plain/playground', wait: false, allowedErrors: /worker|blob:/ },
  ({ page }) => page.getByText('must allow worker-src blob:').waitFor(),
);

test('the playground runs in a sandboxed cross-origin iframe', {}, async ({ page }) => {
  await page.goto(
    `${site().url}/frame/?from=${site().url.replace('127.0.0.1', 'localhost')}&lesson=playground&challenge=wrong-zone`,
  );
  const frame = page.frameLocator('#tsunagu');
  await ready(frame);
  await playground.prompt(frame).pressSequentially('kubectl get pvc\n');
  assert.match(await playground.lastOutput(frame), /Bound/);
});

for (const url of ['/book/parts/chapter', '/plain/chapter'])
  for (const javaScriptEnabled of [false, true])
    test(
      `controls="chapter" gives the chapter's words and modes: ${url}, scripts ${javaScriptEnabled}`,
      // Chromium reports each script that it does not run as blocked.
      { url, javaScriptEnabled, allowedErrors: javaScriptEnabled ? undefined : /\.js csp$/ },
      async ({ page }) => {
        const text = await page.locator('[data-figure="moving"]').innerText();
        assert.match(text, /ノードから外す[^]+「止めて見えなくする」/);
        assert.equal(await page.locator('label:visible', { hasText: 'ReadOnlyMany' }).count(), 0);
      },
    );
