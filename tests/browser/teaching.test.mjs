// Follows the clicks that docs/teaching.md describes, and checks what it promises.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { hurryToResult, openFigure, press, selectedFigures } from './figures.mjs';
import { repoPath, test } from './harness.mjs';

const codeSpans = cell => [...cell.matchAll(/`([^`]+)`/g)].map(([, text]) => text);
const rows = readFileSync(repoPath('docs/teaching.md'), 'utf8')
  .split('\n')
  .map(line => line.split('|').slice(1, -1))
  .filter(cells => cells.length === 4 && cells[1].includes('`'))
  .map(([idea, figure, clicks, result]) => ({
    idea: idea.trim(),
    slug: codeSpans(figure)[0],
    clicks: codeSpans(clicks),
    texts: codeSpans(result),
  }));

/** Finds a control by the start of its name, inside the group with this name if there is one. */
function control(figure, name, group) {
  const scope = group ? figure.getByRole('group', { name: group, exact: true }) : figure;
  const pattern = new RegExp(`^${name.replace(/[^\w ]/g, '\\$&')}(?![\\w-]|[,、])`);
  return ['button', 'radio', 'switch', 'slider']
    .map(role => scope.getByRole(role, { name: pattern }))
    .reduce((all, locator) => all.or(locator));
}

test(
  'docs/teaching.md',
  { url: '/page/en/volumes/', reducedMotion: 'reduce' },
  async ({ page, t }) => {
    for (const slug of selectedFigures) {
      await t.test(`${slug} shows the ideas that docs/teaching.md lists`, async () => {
        const ideas = rows.filter(row => row.slug === slug);
        assert.ok(ideas.length > 0, 'the table has a row for the figure');
        for (const { idea, clicks, texts } of ideas) {
          const figure = await openFigure(page, slug);
          for (const path of clicks) {
            await press(control(figure, ...path.split(' > ').reverse()));
            await figure.evaluate(hurryToResult);
          }
          const shown = (await figure.innerText()).replace(/\s+/g, ' ');
          assert.ok(texts.length > 0, `${idea}: the row has no result`);
          for (const text of texts)
            assert.ok(shown.includes(text), `${idea}: "${text}" in ${shown}`);
        }
      });
    }
  },
);
