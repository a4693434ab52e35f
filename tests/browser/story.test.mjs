// Tests stories (scenarios with expected results) that are opened from a permalink: undo, redo and
// further actions, by mouse and by keyboard, in both languages.
import assert from 'node:assert/strict';
import { assertAccessible, assertFitsViewport } from './accessibility.mjs';
import { demo, host, lesson, sample, test } from './harness.mjs';
import { runActions } from './actions.mjs';

/** The permalink of tests/stories/chapter/once-means-one-node.yaml, a story with six steps. */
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
/** The permalink of a story with twelve nodes, two PVCs, long cloud-style names and five steps. */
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

const urlFor = (link, lang) => `/page/?lang=${lang}&theme=light#${link}`;
const expected = story => story.find('[data-role="expected"] li').allInnerTexts();

for (const [lang, title, passedLabel] of [
  ['ja', 'ReadWriteOnce の「Once」は Pod ではなくノード', '一致'],
  ['en', 'The "Once" of ReadWriteOnce is one node, not one pod', 'passed'],
]) {
  test(
    `a story opens at its last step and can be undone to its start, ${lang}`,
    { url: urlFor(once, lang) },
    async ({ page }) => {
      const story = lesson(page);
      assert.equal(await story.find('[data-role="story"]').innerText(), title);
      assert.equal(await story.outcome(), 'not-attached-here');
      assert.deepEqual((await story.state()).pods, [
        'node-a/web-1',
        'node-a/web-2',
        'node-a/web-3',
      ]);
      const lines = await expected(story);
      assert.ok(lines.length > 5, lines.join());
      assert.equal(
        lines.filter(line => line.includes('outcome: ')).length,
        lines.filter(line => line.includes(passedLabel)).length,
      );
      assert.equal(
        await story.find('[data-control="mode"]').count(),
        0,
        'the settings are hidden in a story',
      );
      const end = await story.snapshot();
      await runActions(story, 'undo, undo, undo, undo, undo, undo');
      const start = await story.snapshot();
      assert.deepEqual((await story.state()).attached, []);
      await story.clickAction('undo');
      assert.equal(await story.snapshot(), start, 'undo at the start does nothing');
      await runActions(story, 'redo, redo, redo, redo, redo, redo');
      assert.equal(await story.snapshot(), end);
      await story.clickAction('reset');
      assert.equal(await story.snapshot(), start);
    },
  );
}

test(
  'a copied link includes the actions performed after the story',
  { url: urlFor(once, 'en'), permissions: ['clipboard-read', 'clipboard-write'] },
  async ({ page, context }) => {
    const story = lesson(page);
    await runActions(story, 'force-detach, attach node-b');
    const link = await story.copyLink();
    const snapshot = await story.snapshot();
    const other = await context.newPage();
    await other.goto(link);
    const copy = lesson(other);
    await copy.root.waitFor();
    assert.equal(await copy.snapshot(), snapshot);
    assert.deepEqual(await expected(copy), await expected(story));
    await runActions(copy, 'undo, undo');
    assert.equal(await copy.outcome(), 'not-attached-here', 'undo returns to the end of the story');
  },
);

test(
  'the PVCs and nodes of a large story are reachable by keyboard',
  { url: urlFor(large, 'en') },
  async ({ page }) => {
    const story = lesson(page);
    assert.equal(await story.find('[data-node]').count(), 12);
    assert.deepEqual((await story.state()).attached, ['n3']);
    await story.find('[data-control="claim"] :checked').focus();
    await page.keyboard.press('ArrowLeft');
    assert.deepEqual((await story.state()).attached, [
      'ip-10-0-1-17.ap-northeast-1.compute.internal',
      'n5',
    ]);
    assert.deepEqual(await story.pods(), ['n5/postgres-in-production-with-a-long-name-0']);
    await story.find('[data-node="n12"] [data-action="attach"]').focus();
    await page.keyboard.press('Enter');
    assert.equal(await story.attached('n12'), true, 'the action applies to the selected PVC');
  },
);

const combinations = Object.entries({ once, large }).flatMap(([name, link]) =>
  ['ja', 'en'].flatMap(lang => {
    const element = host(
      `story-${name}-${lang}.html`,
      `<main><h1>host</h1>${demo(`lang="${lang}" state="${link}"`)}</main>`,
    );
    return [
      { name, lang, location: 'page', url: urlFor(link, lang) },
      { name, lang, location: 'element', url: element },
    ];
  }),
);

for (const { name, lang, location, url } of sample(combinations, 3)) {
  test(
    `${name}, ${location}, ${lang}: fits in 320 px, and axe reports no violations`,
    { url, viewport: { width: 320, height: 800 }, reducedMotion: 'reduce' },
    async ({ page }) => {
      const story = lesson(page);
      const steps = ['', 'undo', 'reset'];
      // The large story has no node-b.
      if (name === 'once') steps.push('attach node-b');
      for (const actions of steps) {
        await runActions(story, actions);
        await assertFitsViewport(page, actions);
        const overflowing = await story.root.evaluate(root =>
          [...root.querySelectorAll('*')]
            .filter(element => element.getBoundingClientRect().right > innerWidth + 0.5)
            .map(element => element.outerHTML.slice(0, 120)),
        );
        assert.deepEqual(overflowing, [], actions);
        await assertAccessible(page, actions);
      }
    },
  );
}
