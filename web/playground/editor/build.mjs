// Bundles the editor into the directory in the first argument, with the licenses of its packages.
import { build } from 'esbuild';
import { readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';

const [here, directory] = [fileURLToPath(new URL('.', import.meta.url)), resolve(process.argv[2])];
const browsers = readFileSync(join(here, '../../../.browserslistrc'), 'utf8');
const { metafile } = await build({
  absWorkingDir: here,
  entryPoints: ['editor.js'],
  outdir: directory,
  bundle: true,
  minify: true,
  format: 'esm',
  target: browsers.match(/^(safari|chrome|firefox) .+/gm).map(line => line.replace(' ', '')),
  metafile: true,
  banner: { js: '/*! Contains CodeMirror. See editor-licenses.txt. */' },
});

const packageOf = path => path.match(/^node_modules\/((@[^/]+\/)?[^/]+)/)?.[1] ?? [];
const licenses = [...new Set(Object.keys(metafile.inputs).flatMap(packageOf))]
  .sort()
  .map(name => `${name}\n\n${readFileSync(join(here, 'node_modules', name, 'LICENSE'), 'utf8')}`);
writeFileSync(join(directory, 'editor-licenses.txt'), licenses.join('\n\n'));
