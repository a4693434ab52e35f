// What the built site and embed do for the browsers in `.browserslistrc`, and the lints that check
// the sources against them. Those browsers are not available, so Chromium has features taken away.
import assert from 'node:assert/strict';
import { globSync, readFileSync } from 'node:fs';
import nodeTest from 'node:test';
import { Linter } from 'eslint';
import postcss from 'postcss';
import { supportedScripts } from '../lint/scripts.mjs';
import { problemsIn } from '../lint/style-sheets.mjs';
import { demo, embedAsset, host, ready, repoPath, site, test } from './harness.mjs';
import { click, laptop } from './playground.mjs';

const read = path => readFileSync(path, 'utf8');
const missingIn = script =>
  new Linter().verify(script, supportedScripts).map(it => it.message.split(' is missing')[0]);

nodeTest('the lint reports newer CSS, also in a custom property', () => {
  const css = `a:state(on) { --x: light-dark(red, blue); top: 1cap; color: color-mix(in srgb, red, blue) }
    @container style(--a: 1) { a { transition: 1s linear(0, 1) } }
    @media (scripting: enabled) { @starting-style { a { anchor-name: --a; display: grid } } }`;
  assert.deepEqual(
    problemsIn('a.css', css).map(problem => problem.match(/: (.*) is missing/)[1]),
    [
      ':state',
      'light-dark()',
      'cap',
      'style()',
      'linear()',
      'scripting: enabled',
      '@starting-style',
      'anchor-name',
    ],
  );
});

nodeTest('the lint reports newer syntax, globals and members in a script', () => {
  const script = 'a.showPopover(); a.toSorted(); Object.groupBy(); requestIdleCallback(); fetch()';
  assert.deepEqual(missingIn(script), ['showPopover', 'groupBy', 'requestIdleCallback']);
  assert.match(missingIn('/a/v')[0], /Parsing error/);
});

nodeTest('Rust calls no browser API that one of the browsers lacks', () => {
  const bindings = globSync(repoPath('dist/{page,embed}/assets-*/*_bg.wasm')).map(file =>
    file.replace('_bg.wasm', '.js'),
  );
  const missing = new Set(bindings.flatMap(file => missingIn(read(file))));
  // The playground ignores the exception of the first, and wasm-bindgen tests for the next two. The
  // last two are members of other objects than those that the lint knows.
  assert.deepEqual(missing, new Set(['showPopover', 'dispose', 'detached', 'capture', 'memory']));
});

nodeTest('no built style sheet has a nested rule', () => {
  const inline = globSync(repoPath('dist/page/**/*.html')).map(
    file => read(file).match(/(?<=<style>).*?(?=<\/style>)/s)?.[0] ?? '',
  );
  const files = globSync(repoPath('dist/{page,embed}/**/*.css')).map(read);
  assert.ok(inline.some(Boolean) && files.length > 0);
  for (const sheet of new Set([...inline, ...files]))
    postcss.parse(sheet).walk(node => {
      assert.ok(node.parent.type !== 'rule' || node.type === 'decl', String(node));
    });
  assert.doesNotMatch(read(embedAsset('figures.js')), /&/);
});

/** Makes `light-dark()` as unknown to Chromium as it is to Safari 16. */
const forgetLightDark = page =>
  page.route(/(\/|\.html|\.css|(figures|styles\/.*)\.js)(\?.*)?$/, async route => {
    const response = await route.fetch();
    const body = (await response.text()).replaceAll('light-dark(', 'unknown(');
    await route.fulfill({ response, body });
  });

const colorsOf = page =>
  page
    .locator('.figure-root')
    .first()
    .evaluate(root =>
      [root, ...root.querySelectorAll('*')].map(element => {
        const { color, backgroundColor, borderColor, fill, stroke, boxShadow } =
          getComputedStyle(element);
        return [color, backgroundColor, borderColor, fill, stroke, boxShadow].join();
      }),
    );

for (const colorScheme of ['light', 'dark'])
  for (const url of [
    '/page/en/',
    '/page/en/?theme=dark',
    '/page/en/playground/dead-node.html',
    host('old.html', demo()),
    host('old-light.html', demo('theme="light"')),
  ])
    test(
      `${url} has the same colors without light-dark(): ${colorScheme}`,
      { ...laptop, url, colorScheme },
      async ({ page }) => {
        const colors = await colorsOf(page);
        await forgetLightDark(page);
        await page.goto(site().url + url);
        await ready(page);
        assert.deepEqual(await colorsOf(page), colors);
      },
    );

test(
  'the playground expands without popovers',
  {
    ...laptop,
    url: host(
      'no-popover.html',
      '<header style="position: fixed; z-index: 100; top: 0; width: 9px; height: 9px"></header>' +
        '<tsunagu-demo lesson="playground" scenario="example"></tsunagu-demo>',
    ),
    setup: ({ page }) => page.addInitScript(() => delete HTMLElement.prototype.showPopover),
  },
  async ({ page }) => {
    // Only a browser that knows popovers hides one that has not been shown.
    await page.locator('.workbench').evaluate(workbench => (workbench.style.display = 'block'));
    await click(page, 'expand');
    const box = await page.locator('.workbench').boundingBox();
    assert.deepEqual(box, { x: 0, y: 0, ...page.viewportSize() });
    const header = await page.locator('header').first().boundingBox();
    const onTop = await page.evaluate(
      ({ x, y }) => document.elementFromPoint(x, y).localName,
      header,
    );
    assert.equal(onTop, 'tsunagu-demo');
  },
);
