// The README's steps for embedding a figure, followed in a book that uses pnpm and in one that uses
// npm. Each book is a git repository with VitePress in `docs/`, and its CI builds a fresh clone.
import assert from 'node:assert/strict';
import { appendFileSync, copyFileSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, delimiter, join } from 'node:path';
import nodeTest from 'node:test';
import { mounts, repoPath, site, test } from '../browser/harness.mjs';
import { embeddingSteps } from './readme.mjs';
import { run, temporaryDirectory } from './support.mjs';
import { attachToBothNodes } from './walkthrough.mjs';

const PNPM_VERSION = '12.31.0';
const FROZEN_INSTALL = { pnpm: 'pnpm install --frozen-lockfile', npm: 'npm ci' };
/** Installing and building take longer than the steps of other tests. */
const timeout = 5 * 60_000;

const steps = embeddingSteps('en');
const { vitepress } = JSON.parse(readFileSync(repoPath('tests/package.json'))).devDependencies;

const tools = temporaryDirectory();
run('npm', ['install', '--no-audit', '--no-fund', '--prefix', tools, `pnpm@${PNPM_VERSION}`]);
const env = {
  ...process.env,
  PATH: [join(tools, 'node_modules/.bin'), process.env.PATH].join(delimiter),
  // The user's hooks and commit signing do not apply to these books.
  GIT_CONFIG_GLOBAL: '/dev/null',
};
const shell = (cwd, line) => run('sh', ['-c', line], { cwd, env });

const BOOK = {
  '.gitignore': 'node_modules/\n',
  'package.json': JSON.stringify({ private: true, type: 'module', devDependencies: { vitepress } }),
  // pnpm fails unless it is told whether to run esbuild's install script. npm ignores this file.
  'pnpm-workspace.yaml': 'allowBuilds:\n  esbuild: false\n',
  'Summary.vue': '<template><p class="summary">A summary</p></template>\n',
  'plain.md': '# A page without a script\n',
  'scripted.md': `<script setup>
import Summary from './Summary.vue'
</script>

# A page with a script

<Summary />
`,
};

/** Creates a book that does not use Tsunagu yet, and returns its `docs` directory. */
function createBook(manager) {
  const docs = join(temporaryDirectory(), 'docs');
  mkdirSync(docs);
  for (const [name, text] of Object.entries(BOOK)) writeFileSync(join(docs, name), text);
  shell(docs, `git init .. && ${manager} install`);
  commit(docs);
  return docs;
}

function commit(docs) {
  shell(docs, 'git add --all');
  shell(docs, 'git -c user.name=Author -c user.email=author@example.com commit --message Edit');
}

/** Copies an archive into the book, and runs the README's command for `manager`. */
function install(docs, manager, archive) {
  const command = steps.commands.find(line => line.startsWith(`${manager} `));
  assert.ok(command, `the README has a command for ${manager}`);
  copyFileSync(archive, join(docs, basename(steps.archive)));
  shell(docs, command);
}

/** Adds the README's snippet to a page. A script that the page already has gets the import. */
function addFigure(path) {
  const page = readFileSync(path, 'utf8');
  const [, imports, tag] = steps.snippet.match(/^<script setup>\n(.+)<\/script>\n(.+)$/s);
  const edited = page.includes('<script setup>')
    ? page.replace('</script>', `${imports}</script>`) + tag
    : `${page}\n${steps.snippet}`;
  writeFileSync(path, `${edited}\n`);
}

/** Installs a fresh clone from its lockfile, and returns the clone's `docs` directory. */
function checkOut(docs, manager) {
  const clone = temporaryDirectory();
  run('git', ['clone', join(docs, '..'), clone], { env });
  // A path from the clone to the author's files would not exist in CI.
  assert.doesNotMatch(readFileSync(join(clone, 'docs/package.json'), 'utf8'), /file:(\/|\.\.)/);
  shell(join(clone, 'docs'), FROZEN_INSTALL[manager]);
  return join(clone, 'docs');
}

/** Returns an archive of the same version, in which `tsunagu.js` ends with `text`. */
function rebuiltArchive(text) {
  const directory = temporaryDirectory();
  run('tar', ['-xzf', repoPath(steps.archive), '-C', directory]);
  appendFileSync(join(directory, 'package/tsunagu.js'), text);
  shell(directory, 'tar -czf rebuilt.tgz package');
  return join(directory, 'rebuilt.tgz');
}

for (const manager of Object.keys(FROZEN_INSTALL)) {
  test(`the README's steps work with ${manager}`, { timeout }, async ({ page }) => {
    const docs = createBook(manager);
    install(docs, manager, repoPath(steps.archive));
    for (const name of ['plain.md', 'scripted.md']) addFigure(join(docs, name));
    commit(docs);

    const clone = checkOut(docs, manager);
    shell(clone, `${manager} exec -- vitepress build --base /${manager}/`);
    mounts.unshift({ at: `/${manager}/`, from: join(clone, '.vitepress/dist') });
    await page.route('**/favicon.ico', route => route.fulfill());
    for (const name of ['plain.html', 'scripted.html']) {
      await page.goto(`${site().url}/${manager}/${name}`, { waitUntil: 'networkidle' });
      await attachToBothNodes(page);
    }
    assert.equal(await page.locator('.vp-doc p.summary').innerText(), 'A summary');
  });

  nodeTest(`the same ${manager} command updates to a rebuilt archive`, { timeout }, () => {
    const docs = createBook(manager);
    const ending = '\n// Rebuilt.\n';
    for (const archive of [repoPath(steps.archive), rebuiltArchive(ending)]) {
      install(docs, manager, archive);
      commit(docs);
    }
    for (const directory of [docs, checkOut(docs, manager)]) {
      const script = readFileSync(join(directory, 'node_modules/tsunagu-embed/tsunagu.js'), 'utf8');
      assert.ok(script.endsWith(ending), `${directory} has the rebuilt package`);
    }
  });
}

nodeTest('the Japanese README has the same steps', () =>
  assert.deepEqual(embeddingSteps('ja'), steps),
);
