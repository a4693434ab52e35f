// The npm tarball, installed into a new VitePress site on a machine without Rust.
import assert from 'node:assert/strict';
import { spawn, spawnSync } from 'node:child_process';
import { globSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import nodeTest from 'node:test';
import { mounts, ready, repoPath, test, volumesFigure } from '../browser/harness.mjs';
import {
  assertLicensed,
  releasePath,
  run,
  temporaryDirectory,
  version,
  waitForOutput,
} from './support.mjs';

// The PATH has only what npm needs.
const bin = temporaryDirectory();
for (const name of ['npm', 'sh'])
  symlinkSync(run('sh', ['-c', `command -v ${name}`]).trim(), join(bin, name));
symlinkSync(process.execPath, join(bin, 'node'));

// The project directory. It holds the VitePress site (the "book") and a plain Vite app.
const book = temporaryDirectory();
const options = { cwd: book, env: { ...process.env, PATH: bin } };
const installed = join(book, 'node_modules/tsunagu-embed');
const tool = name => join(book, 'node_modules/.bin', name);
const write = (path, text) => {
  mkdirSync(dirname(join(book, path)), { recursive: true });
  writeFileSync(join(book, path), text);
};

/** Returns the first code block of a page in docs/ that contains `text`. */
const documented = (text, page = 'embedding') =>
  readFileSync(repoPath(`docs/${page}.md`), 'utf8')
    .split(/^```.*\n/m)
    // After splitting at the fences, the code blocks are at the odd indices.
    .find((block, index) => index % 2 && block.includes(text));

write('package.json', '{ "private": true, "type": "module" }');
const { vitepress } = JSON.parse(readFileSync(repoPath('tests/package.json'))).devDependencies;
const packages = [
  `vitepress@${vitepress}`,
  'typescript@5.9.3',
  releasePath(`tsunagu-embed-${version}.tgz`),
];
run('npm', ['install', '--no-audit', '--no-fund', ...packages], options);

write('docs/index.md', `# Volumes\n\n${documented('tsunagu-embed/vue/volumes')}`);
write('docs/exercise.md', documented('my-challenge', 'challenges'));
write('docs/my-challenge.yaml', readFileSync(repoPath('docs/challenge.yaml')));
run(tool('vitepress'), ['build', 'docs', '--base', '/book/'], options);
mounts.unshift({ at: '/book/', from: join(book, 'docs/.vitepress/dist') });

write(
  'app/index.html',
  `<!doctype html><link rel="icon" href="data:,">
<tsunagu-demo lesson="volumes"></tsunagu-demo><script type="module">import 'tsunagu-embed';</script>`,
);
write('app/vite.config.js', documented('optimizeDeps'));
run(tool('vite'), ['build', 'app', '--base', '/app/'], options);
mounts.unshift({ at: '/app/', from: join(book, 'app/dist') });

/** Clicks through the `volumes` figure until the second attach is rejected. */
async function attachTwice(page) {
  await ready(page);
  const demo = volumesFigure(page);
  await demo.clickOnNode('node-a', 'attach');
  assert.equal(await demo.outcome(), 'ok');
  await demo.clickOnNode('node-b', 'attach');
  assert.equal(await demo.outcome(), 'attached-elsewhere');
}

test('the component works in the built book', { url: '/book/' }, ({ page }) => attachTwice(page));

test(
  'the built book shows the figure without JavaScript',
  { url: '/book/', javaScriptEnabled: false, allowedErrors: /\.js csp$/ },
  async ({ page }) =>
    assert.match(await page.locator('tsunagu-demo .figure-container').innerText(), /node-a/),
);

test(
  "an author's challenge works in the built book",
  { url: '/book/exercise.html' },
  async ({ page }) => {
    await page.locator('.hints summary').last().click();
    await page.locator('.solution .command').click();
    await page.locator('[data-outcome="solved"]').waitFor();
    await page.locator('.panes [data-action="editor"]').click();
    await page.locator('.cm-content').waitFor();
  },
);

test('the element works in a built Vite app', { url: '/app/' }, ({ page }) => attachTwice(page));

for (const [name, directory] of [
  ['vitepress', 'docs'],
  ['vite', 'app'],
]) {
  test(`the demo works in \`${name} dev\``, {}, async ({ page, t }) => {
    await page.route('**/favicon.ico', route => route.fulfill());
    const server = spawn(tool(name), ['dev', directory], options);
    t.after(() => server.kill());
    const [address] = await waitForOutput(server, /http:\/\/localhost:\d+\//);
    await page.goto(address);
    await attachTwice(page);
  });
}

nodeTest('the types accept every figure, and reject mistakes', async () => {
  const { figures } = await import(globSync(`${installed}/assets-*/figures.js`)[0]);
  const names = Object.fromEntries([...figures.keys()].map(name => [name, true]));
  write(
    'usage.ts',
    `import { h } from 'vue';
    import type { FigureName } from 'tsunagu-embed';
    import VolumesDemo from 'tsunagu-embed/vue/volumes';

    export const figures: Record<FigureName, true> = ${JSON.stringify(names)};
    h(VolumesDemo, { lang: 'en', theme: 'dark', controls: 'chapter' });
    // @ts-expect-error
    h(VolumesDemo, { lang: 'fr' });
    document.querySelector('tsunagu-demo')?.addEventListener('tsunagu:step', ({ detail }) => {
      detail.outcome.toUpperCase();
      // @ts-expect-error
      detail.reason;
    });`,
  );
  const flags = '--noEmit --strict --target es2022 --module nodenext --types vue usage.ts';
  run(tool('tsc'), flags.split(' '), options);
});

nodeTest('the package has its licenses, and Rust was not available', () => {
  assertLicensed(installed, 'yew');
  assert.equal(spawnSync('cargo', options).error?.code, 'ENOENT');
});
