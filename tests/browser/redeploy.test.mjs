// After a redeploy, a page or a script from the browser's cache gets no file of the new build.
import assert from 'node:assert/strict';
import { cpSync, globSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { assetsOf, mounts, ready, repoPath, site, test, tryAgain } from './harness.mjs';
import { laptop, lastOutput, type } from './playground.mjs';

const EARLIER = 'assets-00000000';
/** What GitHub Pages sends. */
const headers = { 'cache-control': 'max-age=600' };
const options = { ...laptop, allowedErrors: /404|HTML: |ERR_ABORTED|Failed to fetch/ };

/** Serves a build as if it were an earlier one. Returns a function that deploys the real one. */
function deployEarlier(t, build, at) {
  const [current, earlier] = [repoPath(`dist/${build}`), repoPath(`target/hosts/earlier-${build}`)];
  rmSync(earlier, { recursive: true, force: true });
  cpSync(current, earlier, { recursive: true });
  renameSync(`${earlier}/${assetsOf(build)}`, `${earlier}/${EARLIER}`);
  for (const file of globSync(`${earlier}/{**/*.html,tsunagu.js}`))
    writeFileSync(file, readFileSync(file, 'utf8').replaceAll(assetsOf(build), EARLIER));
  const mount = { at, from: earlier, headers };
  mounts.unshift(mount);
  t.after(() => rmSync(earlier, { recursive: true }));
  return () => (mount.from = current);
}

/** Returns the directories with a hash from which the open page has loaded something. */
const loadedBuilds = async page => {
  const urls = await page.evaluate(() =>
    performance.getEntriesByType('resource').map(it => it.name),
  );
  return [...new Set(urls.flatMap(url => url.match(/assets-\w+(?=\/)/) ?? []))];
};

test(
  'scripts, modules and style sheets have no fixed path, unless a host page names it',
  {},
  () => {
    const unhashed = build =>
      globSync('**/*.{js,wasm,css}', { cwd: repoPath(`dist/${build}`), exclude: ['assets-*'] });
    assert.deepEqual(unhashed('page'), []);
    assert.deepEqual(
      unhashed('embed')
        .filter(file => !file.startsWith('styles/'))
        .sort(),
      ['frame.js', 'tsunagu.js', 'vue.js'],
    );
  },
);

test(
  'a cached page of the site is reloaded by "Try again", and keeps the work',
  options,
  async ({ page, t }) => {
    const deploy = deployEarlier(t, 'page', '/site/');
    await page.goto(`${site().url}/site/en/playground/example.html`);
    await ready(page);
    await type(page, 'echo kept');
    // The browser keeps a small page for longer than a large module.
    const html = readFileSync(`${mounts[0].from}/en/playground/example.html`);
    deploy();
    await page.route(
      '**/example.html',
      route => route.fulfill({ contentType: 'text/html', body: html }),
      { times: 1 },
    );
    await page.reload();
    await tryAgain(page);
    assert.equal(await lastOutput(page), 'kept\n');
    assert.deepEqual(await loadedBuilds(page), [assetsOf('page')]);
  },
);

test(
  'a cached script of the embed uses its own build, until that lacks a file',
  options,
  async ({ page, t }) => {
    const element = name =>
      `<!doctype html><script type="module" src="tsunagu/tsunagu.js"></script><tsunagu-demo lesson="${name}" lang="en"></tsunagu-demo>`;
    mounts.unshift({
      at: '/book/',
      from: { 'a.html': element('volumes'), 'b.html': element('quorum') },
    });
    const deploy = deployEarlier(t, 'embed', '/book/tsunagu/');
    await page.goto(`${site().url}/book/a.html`);
    await ready(page);
    deploy();

    await page.goto(`${site().url}/book/a.html?again`);
    await ready(page);
    assert.deepEqual(await loadedBuilds(page), [EARLIER]);

    await page.goto(`${site().url}/book/b.html`);
    await Promise.all([page.waitForEvent('load'), tryAgain(page)]);
    await ready(page);
    assert.deepEqual(await loadedBuilds(page), [assetsOf('embed')]);
  },
);

test(
  'a host that answers a missing engine with its front page gets a reload too',
  options,
  async ({ page }) => {
    const frontPage = route => route.fulfill({ contentType: 'text/html', body: '<p>Home</p>' });
    // The download, and then the check for a redeploy.
    await page.route(/engine-worker_bg/, frontPage, { times: 2 });
    await page.goto(`${site().url}/page/en/playground/example.html`);
    await Promise.all([page.waitForEvent('load'), tryAgain(page)]);
    await ready(page);
    assert.equal(await type(page, 'echo works'), 'works\n');
  },
);
