// Reads the steps for embedding a figure from the READMEs.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { repoPath } from '../browser/setup.mjs';

const SECTIONS = {
  en: { file: 'README.md', heading: 'Embed a figure in your book' },
  ja: { file: 'README.ja.md', heading: '本に図を埋め込む' },
};

/**
 * Returns what the README in `lang` tells an author: the path of the `archive` to copy, the
 * install `commands` without their comments, and the `snippet` for a page.
 */
export function embeddingSteps(lang) {
  const { file, heading } = SECTIONS[lang];
  const sections = readFileSync(repoPath(file), 'utf8').split(/^## /m);
  const section = sections.find(text => text.startsWith(`${heading}\n`)) ?? '';
  const find = pattern => {
    assert.match(section, pattern, `"${heading}" in ${file} has nothing like ${pattern}`);
    return section.match(pattern)[1];
  };
  return {
    archive: find(/`(\S+\.tgz)`/),
    commands: find(/^```sh\n(.+?)\n```/ms)
      .split('\n')
      .map(line => line.replace(/\s+#.*/, '')),
    snippet: find(/^```md\n(.+?)\n```/ms),
  };
}
