// The embed in other people's pages: a VitePress book, an mdBook, a plain page under a strict policy, a sandboxed frame.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import nodeTest from 'node:test';
import { brotliCompressSync } from 'node:zlib';
import { createServer } from 'vitepress';
import { build } from '../hosts/build.mjs';
import { at, lesson, mounts, ready, site, test, watch } from './harness.mjs';

const strict = "default-src 'none'; script-src 'self' 'wasm-unsafe-eval'; style-src 'self'; connect-src 'self'; img-src 'self'";
const embed = at('dist/embed');
const read = path => readFileSync(at(path), 'utf8');
const plain = read('tests/hosts/plain/index.html').replace('<!-- snippet -->', read('dist/embed/snippets/volumes.ja.html'));

mounts.unshift(
  { at: '/book/', from: build('vitepress') },
  { at: '/mdbook/', from: build('mdbook') },
  { at: '/plain/tsunagu/', from: embed },
  { at: '/plain/', from: { 'index.html': plain, 'host.css': read('tests/hosts/plain/host.css') }, headers: { 'content-security-policy': strict } },
  { at: '/frame/', from: at('tests/hosts/iframe') },
  // A frame with an origin of its own fetches everything across origins.
  { at: '/tsunagu/', from: embed, headers: { 'access-control-allow-origin': '*' } },
);

/** mdBook's own icons may come late, and are not ours. */
const still = async page => {
  const moved = await page.evaluate(() => window.shifts);
  assert.deepEqual(moved.filter(shape => !shape.includes('Font Awesome')), [], 'nothing moved');
};
const brightness = locator => locator.evaluate(node => getComputedStyle(node).color.match(/[\d.]+/g).slice(0, 3).reduce((sum, part) => sum + Number(part), 0));

const hosts = { VitePress: '/book/parts/volumes', mdBook: '/mdbook/volumes.html', 'plain HTML under a strict policy': '/plain/' };
for (const [name, url] of Object.entries(hosts)) {
  for (const width of [1280, 360]) {
    test(`${name}, ${width} px: the picture answers, and nothing moves when it begins to`, { url, viewport: { width, height: 900 }, setup: watch }, async ({ page }) => {
      await ready(page);
      await still(page);
      const demo = lesson(page, 'tsunagu-demo');
      await demo.press('reset');
      await demo.on('node-a', 'attach');
      await demo.on('node-b', 'attach');
      assert.equal(await demo.outcome(), 'attached-elsewhere');
      assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), 'it fits the width');
    });
  }

  test(`${name}: the first picture is there without script, and in the same place with it`, { url, wait: false }, async ({ page, room }) => {
    const places = page => page.locator('tsunagu-demo .shown').evaluate(picture => [picture, ...picture.querySelectorAll('*')].map(node => {
      const { x, y, width, height } = node.getBoundingClientRect();
      return [node.localName, ...[x, y, width, height].map(Math.round)].join(' ');
    }));
    await ready(page);
    const lively = await places(page);
    const still = await room.browser().newContext({ viewport: page.viewportSize(), javaScriptEnabled: false });
    try {
      const other = await still.newPage();
      await other.goto(page.url());
      assert.match(await other.locator('tsunagu-demo .shown').innerText(), /node-a/);
      assert.deepEqual(await places(other), lively);
    } finally {
      await still.close();
    }
  });
}

test('VitePress: its other chapter brings another lesson, its language button the other language, its switch the dark', { url: '/book/parts/volumes', viewport: { width: 1280, height: 900 }, colorScheme: 'light' }, async ({ page }) => {
  await ready(page);
  const demo = lesson(page, 'tsunagu-demo');
  const verdict = demo.find('[data-role="verdict"]');
  await page.locator('#lang').click();
  await page.waitForFunction(() => document.querySelector('tsunagu-demo').shadowRoot.querySelector('[lang="en"]'));
  assert.match(await demo.verdict(), /^[^ぁ-ん]+$/);
  const light = await brightness(verdict);
  await page.locator('.VPSwitchAppearance:visible').first().click();
  await page.waitForTimeout(600); // VitePress fades its own colours
  const dark = await brightness(verdict);
  assert.ok(light < 300 && dark > 450, `${light} -> ${dark}`);
  await page.locator('main').getByRole('link', { name: '次の章' }).first().click();
  await page.locator('tsunagu-demo [data-lesson="quorum"]').waitFor();
  await page.goBack();
  await demo.root.waitFor();
  await ready(page);
  await demo.press('reset');
  await demo.on('node-a', 'attach');
  assert.equal(await demo.attached('node-a'), true);
});

test('VitePress serves it while the book is written', { url: '/book/', wait: false, expects: /404/ }, async ({ page }) => {
  const server = await createServer(at('tests/hosts/vitepress/docs'), { port: 0 });
  try {
    await server.listen();
    await page.goto(`${server.resolvedUrls.local[0]}parts/volumes`);
    await page.locator('tsunagu-demo').waitFor();
    await ready(page);
    await lesson(page).on('node-b', 'attach');
    assert.equal(await lesson(page).outcome(), 'attached-elsewhere');
  } finally {
    await server.close();
  }
});

test('a press that comes before the wasm is made up for', { url: '/book/', wait: false }, async ({ page }) => {
  let release;
  const held = new Promise(done => (release = done));
  await page.route(/\.wasm$/, async route => {
    await held;
    await route.continue();
  });
  await page.goto(`${site().url}/plain/`);
  const demo = lesson(page, 'tsunagu-demo');
  await page.evaluate(() => customElements.whenDefined('tsunagu-demo').then(() => {}));
  await demo.on('node-b', 'attach');
  release();
  await ready(page);
  await page.waitForFunction(() => document.querySelector('tsunagu-demo').shadowRoot.querySelector('[data-lesson]').dataset.outcome === 'attached-elsewhere');
});

test('a wasm that does not come leaves the picture, says so, and can be asked for again', { url: '/book/', wait: false, expects: /wasm|ERR_FAILED/i }, async ({ page }) => {
  await page.route(/\.wasm$/, route => route.abort());
  await page.goto(`${site().url}/plain/`);
  const notice = page.locator('tsunagu-demo [role="alert"]');
  await notice.waitFor();
  assert.match(await page.locator('tsunagu-demo .shown').innerText(), /node-a/);
  await page.unroute(/\.wasm$/);
  await notice.locator('button').click();
  await ready(page);
});

for (const [lang, theme] of [['ja', 'light'], ['en', 'dark']]) {
  test(`a sandboxed frame from another origin, ${lang} and ${theme}: it grows to the height of the lesson`, { url: '/book/', wait: false }, async ({ page }) => {
    await page.goto(`${site().url}/frame/?from=${site().url.replace('127.0.0.1', 'localhost')}&lang=${lang}&theme=${theme}`);
    const demo = lesson(page.frameLocator('#tsunagu'));
    await ready(page.frameLocator('#tsunagu'));
    assert.match(await demo.verdict(), lang === 'ja' ? /[ぁ-ん]/ : /^[^ぁ-ん]+$/);
    const ink = await brightness(demo.find('[data-role="verdict"]'));
    assert.ok(theme === 'light' ? ink < 300 : ink > 450, `${ink}`);
    const inner = await page.frameLocator('#tsunagu').locator('tsunagu-demo').evaluate(demo => demo.getBoundingClientRect().height);
    await page.waitForFunction(inner => Math.abs(document.querySelector('#tsunagu').clientHeight - inner) <= 1, inner);
  });
}

nodeTest('all that a lesson loads is at most 350 kB in brotli', () => {
  const files = ['tsunagu.js', 'tsunagu_embed.js', 'tsunagu_embed_bg.wasm', 'pictures.js'];
  const sizes = files.map(file => brotliCompressSync(readFileSync(`${embed}/${file}`)).length);
  const sum = sizes.reduce((sum, size) => sum + size);
  console.log(`${Math.round(sum / 1000)} kB`);
  assert.ok(sum <= 350_000, `${files.map((file, at) => `${file} ${sizes[at]}`)}`);
});
