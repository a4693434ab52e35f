// Helpers for testing the files that `cargo xtask dist` builds.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { repoPath } from '../browser/setup.mjs';

export const [, version] = readFileSync(repoPath('Cargo.toml'), 'utf8').match(/^version = "(.+)"/m);

export const releasePath = name => repoPath(`dist/release/${name}`);

const temporaryRoot = mkdtempSync(join(tmpdir(), 'tsunagu-dist-'));
process.on('exit', () => rmSync(temporaryRoot, { recursive: true, force: true }));

/** Creates a directory outside the repository, which is removed when the tests end. */
export function temporaryDirectory() {
  return mkdtempSync(join(temporaryRoot, 'test-'));
}

/** Runs a command and returns its output. If it fails, the error includes that output. */
export function run(program, args, options) {
  try {
    return execFileSync(program, args, { encoding: 'utf8', stdio: 'pipe', ...options });
  } catch (error) {
    throw new Error(`${error.message}\n${error.stdout ?? ''}`);
  }
}

/** Unpacks `NAME.tar.gz` and returns the path of the directory `NAME` in it. */
export function unpack(name) {
  const directory = temporaryDirectory();
  run('tar', ['-xzf', releasePath(`${name}.tar.gz`), '-C', directory]);
  return join(directory, name);
}

/** Asserts that a directory has our licenses, and the notice of `dependency`. */
export function assertLicensed(directory, dependency) {
  const read = name => readFileSync(join(directory, name), 'utf8');
  assert.match(read('LICENSE-MIT'), /Permission is hereby granted/);
  assert.match(read('LICENSE-APACHE'), /Version 2\.0/);
  assert.ok(read('THIRDPARTY.yml').includes(`package_name: ${dependency}\n`), dependency);
}

/** Resolves to the first match of `pattern` in the child's output. Rejects if the child exits. */
export function waitForOutput(child, pattern) {
  let output = '';
  return new Promise((resolve, reject) => {
    for (const stream of [child.stdout, child.stderr])
      stream.on('data', data => {
        output += data;
        const match = stripVTControlCharacters(output).match(pattern);
        if (match) resolve(match);
      });
    once(child, 'close').then(() => reject(new Error(`exited early:\n${output}`)), reject);
  });
}
