// The configuration of `cargo xtask lint eslint`. Its paths are relative to the repository's root.
import js from '@eslint/js';
import { defineConfig, globalIgnores } from 'eslint/config';
import globals from 'globals';
import exempt from './exempt.json' with { type: 'json' };
import { supportedScripts } from './scripts.mjs';

export default defineConfig(
  globalIgnores([
    'dist',
    'target',
    'tests/hosts/*/**/{tsunagu,.vitepress/cache}',
    'tests/hosts/chapter',
  ]),
  {
    files: ['**/*.{js,mjs,cjs}'],
    ignores: exempt.exclude.map(path => path.replace('../../', '')),
    extends: [js.configs.recommended],
    // A test also has functions that it runs in a page.
    languageOptions: { globals: globals.browser },
  },
  { files: ['**/*.{mjs,cjs}'], languageOptions: { globals: globals.node } },
  // This is a check of the product rather than of the code's style, so no file is exempt.
  { files: ['web/**/*.js', 'diagnosis/page/**/*.js'], ...supportedScripts },
);
