// The links of the demo's pages. The tests of the diagnosis check those of the whole site.
import assert from 'node:assert/strict';
import test from 'node:test';
import { brokenLinks, pages } from './links.mjs';

test('every link within the demo resolves', () => {
  const demo = [...pages].filter(([file]) => !/^(errors\/|why\.html)/.test(file));
  assert.ok(demo.length > 20);
  const broken = brokenLinks(demo).filter(link => !link.includes('/page/errors/'));
  assert.deepEqual(broken, []);
});
