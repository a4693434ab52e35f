// A story that a link opens: at its last step, back to its start and on from there, by mouse and by keyboard, in both languages.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { demo, host, lesson, test } from './harness.mjs';
import { play } from './play.mjs';

const axe = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');

/** tests/stories/chapter/once-means-one-node.yaml, six steps. */
const once = [
  'v1.volumes.AThSZWFkV3JpdGVPbmNlIOOBruOAjE9uY2XjgI3jga8gUG9kIOOBp-OBr-OBquOBj-ODjuODvOODiQE0VGhlICJPb',
  'mNlIiBvZiBSZWFkV3JpdGVPbmNlIGlzIG9uZSBub2RlLCBub3Qgb25lIHBvZAEEZGlzawAAAgZub2RlLWEABm5vZGUtYgABAARkY',
  'XRhBGRpc2sUAAAGAQAAAgAABXdlYi0xAgAABXdlYi0yAgAABXdlYi0zAQABAgABBXdlYi00CwMLb3V0Y29tZTogb2sEC291dGNvb',
  'WU6IG9rBB92b2x1bWVzLnB2LTEuYXR0YWNoZWQ6IFtub2RlLWFdBC92b2x1bWVzLnB2LTEucG9kcy5ub2RlLWE6IFt3ZWItMSwgd',
  '2ViLTIsIHdlYi0zXQUbb3V0Y29tZTogYXR0YWNoZWQtZWxzZXdoZXJlBR92b2x1bWVzLnB2LTEuYXR0YWNoZWQ6IFtub2RlLWFdB',
  'hpvdXRjb21lOiBub3QtYXR0YWNoZWQtaGVyZQYZdm9sdW1lcy5wdi0xLnBoYXNlOiBCb3VuZAYpdm9sdW1lcy5wdi0xLmFjY2Vzc',
  '01vZGVzOiBbUmVhZFdyaXRlT25jZV0GH3ZvbHVtZXMucHYtMS5hdHRhY2hlZDogW25vZGUtYV0GL3ZvbHVtZXMucHYtMS5wb2RzL',
  'm5vZGUtYTogW3dlYi0xLCB3ZWItMiwgd2ViLTNd.01f9ec',
].join('');
/** Twelve nodes, two claims, names as long as clouds make them, five steps. */
const large = [
  'v1.volumes.AWblkI3liY3jga7plbfjgYTopoHmsYLjgajjg47jg7zjg4njgYzljYHkuozjgYLjgaPjgabjgoLjgIHkuInjgaTnm',
  '67jgYvjgonlhYjjga7jg47jg7zjg4njgavjgoLnuYvjgYzjgosBPlR3ZWx2ZSBub2RlcyBhbmQgbG9uZyBuYW1lcywgYW5kIHRoZ',
  'SBmaWZ0aCBub2RlIGhhcyB0aGUgdm9sdW1lAQRkaXNrAQEMLGlwLTEwLTAtMS0xNy5hcC1ub3J0aGVhc3QtMS5jb21wdXRlLmlud',
  'GVybmFsAQ9hcC1ub3J0aGVhc3QtMWEsaXAtMTAtMC0yLTE4LmFwLW5vcnRoZWFzdC0xLmNvbXB1dGUuaW50ZXJuYWwBPWFwLW5vc',
  'nRoZWFzdC0xYy1hLXpvbmUtd2l0aC1hLW5hbWUtYXMtbG9uZy1hcy1sYWJlbHMtbWF5LWJlLTYCbjMAAm40AAJuNQACbjYAAm43A',
  'AJuOAACbjkAA24xMAADbjExAANuMTIAAgAsZGF0YS1vZi10aGUtcG9zdGdyZXMtY2x1c3Rlci1pbi1wcm9kdWN0aW9uLTAEZGlza',
  'xQCAAAGZGF0YS0xBGRpc2sUAAAFAQAEAgAEKXBvc3RncmVzLWluLXByb2R1Y3Rpb24td2l0aC1hLWxvbmctbmFtZS0wAQAAAQECA',
  'QEDBAILb3V0Y29tZTogb2sFG291dGNvbWU6IGF0dGFjaGVkLWVsc2V3aGVyZQVJdm9sdW1lcy5wdi0xLmF0dGFjaGVkOiBbaXAtM',
  'TAtMC0xLTE3LmFwLW5vcnRoZWFzdC0xLmNvbXB1dGUuaW50ZXJuYWwsIG41XQUbdm9sdW1lcy5wdi0yLmF0dGFjaGVkOiBbbjNd.',
  'db382c',
].join('');

const pageOf = (link, lang) => `/page/?lang=${lang}&theme=light#${link}`;
const expected = it => it.find('[data-role="expected"] li').allInnerTexts();

for (const [lang, title, holds] of [['ja', 'ReadWriteOnce の「Once」は Pod ではなくノード', 'そのとおり'], ['en', 'The "Once" of ReadWriteOnce is one node, not one pod', 'holds']]) {
  test(`a story opens at its last step and is taken back to its start, ${lang}`, { url: pageOf(once, lang) }, async ({ page }) => {
    const it = lesson(page);
    assert.equal(await it.find('[data-role="story"]').innerText(), title);
    assert.equal(await it.outcome(), 'not-attached-here');
    assert.deepEqual((await it.state()).pods, ['node-a/web-1', 'node-a/web-2', 'node-a/web-3']);
    const lines = await expected(it);
    assert.ok(lines.length > 5, lines.join());
    assert.equal(lines.filter(line => line.includes('outcome: ')).length, lines.filter(line => line.includes(holds)).length);
    assert.equal(await it.find('[data-control="mode"]').count(), 0, 'nothing of the chapter can be set');
    const end = await it.outline();
    await play(it, 'undo, undo, undo, undo, undo, undo');
    const start = await it.outline();
    assert.deepEqual((await it.state()).attached, []);
    await it.press('undo');
    assert.equal(await it.outline(), start, 'nothing is before the start');
    await play(it, 'redo, redo, redo, redo, redo, redo');
    assert.equal(await it.outline(), end);
    await it.press('reset');
    assert.equal(await it.outline(), start);
  });
}

test('what is pressed on comes along in the link', { url: pageOf(once, 'en'), permissions: ['clipboard-read', 'clipboard-write'] }, async ({ page, room }) => {
  const it = lesson(page);
  await play(it, 'force-detach, attach node-b, copy-link');
  await page.waitForFunction(async () => (await navigator.clipboard.readText()).includes('#v1.volumes.'));
  const outline = await it.outline();
  const other = await room.newPage();
  await other.goto(await page.evaluate(() => navigator.clipboard.readText()));
  const copy = lesson(other);
  await copy.root.waitFor();
  assert.equal(await copy.outline(), outline);
  assert.deepEqual(await expected(copy), await expected(it));
  await play(copy, 'undo, undo');
  assert.equal(await copy.outcome(), 'not-attached-here', 'the story is before it');
});

test('claims and cards of a large story are reached by keyboard', { url: pageOf(large, 'en') }, async ({ page }) => {
  const it = lesson(page);
  assert.equal(await it.find('[data-node]').count(), 12);
  assert.deepEqual((await it.state()).attached, ['n3']);
  await it.find('[data-control="claim"] :checked').focus();
  await page.keyboard.press('ArrowLeft');
  assert.deepEqual((await it.state()).attached, ['ip-10-0-1-17.ap-northeast-1.compute.internal', 'n5']);
  assert.deepEqual(await it.pods(), ['n5/postgres-in-production-with-a-long-name-0']);
  await it.find('[data-node="n12"] [data-action="attach"]').focus();
  await page.keyboard.press('Enter');
  assert.equal(await it.attached('n12'), true, 'the press was about the claim that is looked at');
});

for (const [what, link] of Object.entries({ once, large })) {
  for (const lang of ['ja', 'en']) {
    const places = { page: pageOf(link, lang), element: host(`story-${what}-${lang}.html`, `<main><h1>host</h1>${demo(`lang="${lang}" state="${link}"`)}</main>`) };
    for (const [place, url] of Object.entries(places)) {
      test(`${what}, ${place}, ${lang}: 320 px are enough, and axe finds nothing`, { url, viewport: { width: 320, height: 800 }, reducedMotion: 'reduce' }, async ({ page }) => {
        const it = lesson(page);
        await page.evaluate(axe);
        for (const presses of ['', 'undo', 'reset', 'attach node-b'].slice(0, what === 'once' ? 4 : 3)) {
          await play(it, presses);
          assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), `${presses}: no sideways scroll`);
          const wide = await it.root.evaluate(root => [...root.querySelectorAll('*')].filter(element => element.getBoundingClientRect().right > innerWidth + 0.5).map(element => element.outerHTML.slice(0, 120)));
          assert.deepEqual(wide, [], presses);
          const { violations } = await page.evaluate(() => window.axe.run());
          assert.deepEqual(violations.map(({ id, nodes }) => `${presses}: ${id}: ${nodes.map(({ target }) => target)}`), []);
        }
      });
    }
  }
}
