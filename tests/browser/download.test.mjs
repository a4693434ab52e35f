// What a figure adds to a chapter in VitePress: everything that the browser requests for it, minus
// what it requests for the same chapter without the figure. Only a full run has optimized modules.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { brotliCompressSync, gzipSync } from 'node:zlib';
import { buildChapter } from '../hosts/build.mjs';
import { embedAsset, isFullRun, mounts, ready, site, test } from './harness.mjs';

const { figures } = await import(embedAsset('figures.js'));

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

let filesWithoutFigure;

/** Returns the bytes that a figure adds to the chapter, and those of the playground's engine. */
async function addedBytes(page, figure) {
  // The next build overwrites the files.
  filesWithoutFigure ??= (await requestedFiles(page)).map(file => readFileSync(file));
  const files = await requestedFiles(page, figure);
  const named = prefix => files.filter(file => basename(file).startsWith(prefix));
  assert.deepEqual(named('inter-italic'), [], "a figure does not need the host's italic font");
  // The playground loads its editor on demand, and its engine has a budget of its own.
  const [editor, engine] = [named('editor'), named('engine')];
  const others = files.filter(file => !editor.includes(file) && !engine.includes(file));
  const sizesWith = compress => {
    const size = contents => contents.reduce((sum, bytes) => sum + compress(bytes).length, 0);
    const sizeOf = files => size(files.map(file => readFileSync(file)));
    return { added: sizeOf(others) - size(filesWithoutFigure), engine: sizeOf(engine) };
  };
  return { ...sizesWith(brotliCompressSync), gzip: sizesWith(gzipSync) };
}

/** Returns the figure with the most markup in each bundle. The bundle's other figures add less. */
function largestFigures() {
  const size = name => readFileSync(embedAsset(`prerendered/${name}.js`)).length;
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
    const { added, engine, gzip } = await addedBytes(page, figure);
    t.diagnostic(`${figure} adds ${added} bytes, and ${engine} for an engine`);
    t.diagnostic(`with gzip, it adds ${gzip.added} bytes, and ${gzip.engine} for an engine`);
    assert.ok(added <= (BUDGETS[figure] ?? BUDGETS.otherFigure), `${added} bytes`);
    assert.ok(engine <= BUDGETS.engine, `the engine has ${engine} bytes`);
  });
