// Installs dist/embed into a VitePress site and an mdBook, as docs/embedding.md describes, and
// builds them into target/hosts.
import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, rmSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

const resolvePath = path => fileURLToPath(new URL(path, import.meta.url));
const embed = resolvePath('../../dist/embed');
const vitepress = resolvePath('../node_modules/.bin/vitepress');

const hosts = {
  vitepress: {
    embedDir: resolvePath('vitepress/docs/components/tsunagu'),
    command: outDir => [vitepress, 'build', resolvePath('vitepress/docs'), '--outDir', outDir],
  },
  mdbook: {
    embedDir: resolvePath('mdbook/src/tsunagu'),
    command: outDir => ['mdbook', 'build', resolvePath('mdbook'), '--dest-dir', outDir],
  },
};

function installEmbed(directory) {
  if (!existsSync(embed)) throw new Error('dist/embed is missing; run `cargo xtask embed`');
  rmSync(directory, { recursive: true, force: true });
  cpSync(embed, directory, { recursive: true });
}

const run = ([binary, ...args]) =>
  execFileSync(binary, args, { stdio: ['ignore', 'ignore', 'inherit'] });

/** Builds `vitepress` or `mdbook` and returns the output directory. */
export function build(host) {
  const outDir = resolvePath(`../../target/hosts/${host}`);
  const { embedDir, command } = hosts[host];
  installEmbed(embedDir);
  run(command(outDir));
  return outDir;
}

/**
 * Builds a VitePress site whose only page is `markdown`, to be served at `/chapter/page.html`. The
 * embed is installed as the npm package. Returns the output directory, which the next call
 * overwrites.
 */
export function buildChapter(markdown) {
  // The sources must be below `tests`, whose `node_modules` has Vue.
  const root = resolvePath('chapter');
  const outDir = resolvePath('../../target/hosts/chapter');
  installEmbed(`${root}/node_modules/tsunagu-embed`);
  // VitePress would prefetch a second script of `index.md`, for the link in its navigation bar.
  writeFileSync(`${root}/page.md`, markdown);
  run([vitepress, 'build', root, '--base', '/chapter/', '--outDir', outDir]);
  return outDir;
}
