// Installs dist/embed into the test books as docs/embedding.md describes, and builds them into
// target/hosts.
import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, rmSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

const resolvePath = path => fileURLToPath(new URL(path, import.meta.url));
const embed = resolvePath('../../dist/embed');

const hosts = {
  vitepress: {
    copy: resolvePath('vitepress/docs/components/tsunagu'),
    build: site => [resolvePath('../node_modules/.bin/vitepress'), 'build', resolvePath('vitepress/docs'), '--outDir', site],
  },
  mdbook: {
    copy: resolvePath('mdbook/src/tsunagu'),
    build: site => ['mdbook', 'build', resolvePath('mdbook'), '--dest-dir', site],
  },
};

/** Builds `vitepress` or `mdbook` and returns the output directory. */
export function build(host, options = []) {
  if (!existsSync(embed)) throw new Error('dist/embed is missing; run `cargo xtask embed`');
  const site = resolvePath(`../../target/hosts/${host}`);
  const { copy, build } = hosts[host];
  rmSync(copy, { recursive: true, force: true });
  cpSync(embed, copy, { recursive: true });
  const [command, ...args] = build(site);
  execFileSync(command, [...args, ...options], { stdio: ['ignore', 'ignore', 'inherit'] });
  return site;
}
