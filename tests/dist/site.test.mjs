// The site archive, served under a subpath as GitHub Pages serves a project.
import assert from 'node:assert/strict';
import nodeTest from 'node:test';
import { mounts, site, test } from '../browser/harness.mjs';
import { embeddingSteps } from './readme.mjs';
import { assertLicensed, unpack, version } from './support.mjs';
import { walkThroughSite } from './walkthrough.mjs';

const directory = unpack(`tsunagu-site-${version}`);
const subpath = '/some/project/';
mounts.unshift({ at: subpath, from: directory });

test('the site works under a subpath', { url: subpath, locale: 'en' }, async ({ page }) => {
  await walkThroughSite(page);
  const isOutside = path => !path.startsWith(subpath) && path !== '/favicon.ico';
  assert.deepEqual(site().requests.filter(isOutside), []);
});

for (const lang of ['en', 'ja']) {
  const url = `${subpath}${lang}/`;
  test(`/${lang}/ has the README's commands and snippet`, { url }, async ({ page }) => {
    const { commands, snippet } = embeddingSteps(lang);
    assert.deepEqual(await page.locator('#embedding pre').allTextContents(), [
      commands.join('\n'),
      snippet.replace(' />', ` lang="${lang}" />`),
    ]);
  });
}

nodeTest('the site has its licenses', () => assertLicensed(directory, 'yew'));
