// Installs dist/embed into a VitePress site and an mdBook, as docs/embedding.md describes, and
// builds them into target/hosts.
import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, rmSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

const resolvePath = path => fileURLToPath(new URL(path, import.meta.url));
const embed = resolvePath('../../dist/embed');

const hosts = {
  vitepress: {
    embedDir: resolvePath('vitepress/docs/components/tsunagu'),
    command: outDir => [
      resolvePath('../node_modules/.bin/vitepress'),
      'build',
      resolvePath('vitepress/docs'),
      '--outDir',
      outDir,
    ],
  },
  mdbook: {
    embedDir: resolvePath('mdbook/src/tsunagu'),
    command: outDir => ['mdbook', 'build', resolvePath('mdbook'), '--dest-dir', outDir],
  },
};

/** Builds `vitepress` or `mdbook` and returns the output directory. */
export function build(host) {
  if (!existsSync(embed)) throw new Error('dist/embed is missing; run `cargo xtask embed`');
  const outDir = resolvePath(`../../target/hosts/${host}`);
  const { embedDir, command } = hosts[host];
  rmSync(embedDir, { recursive: true, force: true });
  cpSync(embed, embedDir, { recursive: true });
  const [binary, ...args] = command(outDir);
  execFileSync(binary, args, { stdio: ['ignore', 'ignore', 'inherit'] });
  return outDir;
}
