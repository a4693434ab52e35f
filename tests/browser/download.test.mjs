// What a figure adds to a chapter in VitePress: everything that the browser requests for it, minus
// what it requests for the same chapter without the figure. Only a full run has optimized modules.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { brotliCompressSync } from 'node:zlib';
import { figures } from '../../dist/embed/figures.js';
import { buildChapter } from '../hosts/build.mjs';
import { isFullRun, mounts, ready, repoPath, site, test } from './harness.mjs';

/** The budgets in bytes of brotli, as in docs/budgets.md. */
const BUDGETS = { volumes: 200_000, otherFigure: 350_000, engine: 1_900_000 };

const PROSE = '# ボリューム\n\n下のデモは、1 つの要求を 3 段で進める。\n';
const chapterWith = figure => `<script setup>
import Demo from 'tsunagu-embed/vue/${figure}'
</script>

${PROSE}
<Demo />
`;

/** Opens the chapter with a figure or with none, and returns the paths of the requested files. */
async function requestedFiles(page, figure) {
  const directory = buildChapter(figure ? chapterWith(figure) : PROSE);
  mounts.unshift({ at: '/chapter/', from: directory });
  const { url, requests } = site();
  requests.length = 0;
  await page.goto(`${url}/chapter/page.html`);
  if (figure) await ready(page);
  await page.waitForLoadState('networkidle');
  const paths = new Set(requests.filter(path => path.startsWith('/chapter/')));
  return [...paths].map(path => join(directory, path.replace('/chapter/', '')));
}

const compressedSize = files =>
  files.reduce((sum, file) => sum + brotliCompressSync(readFileSync(file)).length, 0);

let sizeWithoutFigure;

/** Returns the bytes that a figure adds to the chapter, and those of the playground's engine. */
async function addedBytes(page, figure) {
  sizeWithoutFigure ??= compressedSize(await requestedFiles(page));
  const files = await requestedFiles(page, figure);
  const named = prefix => files.filter(file => basename(file).startsWith(prefix));
  // The playground loads its editor on demand, and its engine has a budget of its own.
  const [editor, engine] = [named('editor'), named('engine')];
  const others = files.filter(file => !editor.includes(file) && !engine.includes(file));
  return { added: compressedSize(others) - sizeWithoutFigure, engine: compressedSize(engine) };
}

/** Returns the figure with the most markup in each bundle. The bundle's other figures add less. */
function largestFigures() {
  const size = name => readFileSync(repoPath(`dist/embed/prerendered/${name}.js`)).length;
  const ascending = [...figures.keys()].sort((a, b) => size(a) - size(b));
  return new Map(ascending.map(name => [figures.get(name).bundle, name])).values();
}

test('a chapter loads the markup of only its own figure, in one script', {}, async ({ page }) => {
  const files = await requestedFiles(page, 'volumes');
  const figuresIn = file => readFileSync(file, 'utf8').match(/(?<=data-figure=\\?")[\w-]+/g) ?? [];
  const scripts = files.filter(file => file.endsWith('.js') && figuresIn(file).length > 0);
  assert.equal(scripts.length, 1, scripts.join());
  assert.deepEqual(new Set(figuresIn(scripts[0])), new Set(['volumes']));
  assert.equal(files.filter(file => file.endsWith('.wasm')).length, 1);
});

for (const figure of isFullRun ? new Set(['volumes', ...largestFigures()]) : [])
  test(`${figure} keeps its download budget`, {}, async ({ page, t }) => {
    const { added, engine } = await addedBytes(page, figure);
    t.diagnostic(`${figure} adds ${added} bytes, and ${engine} for an engine`);
    assert.ok(added <= (BUDGETS[figure] ?? BUDGETS.otherFigure), `${added} bytes`);
    assert.ok(engine <= BUDGETS.engine, `the engine has ${engine} bytes`);
  });
