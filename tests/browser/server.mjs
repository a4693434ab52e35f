// A static file server for the tests, with configurable mount points and headers.
import { createServer } from 'node:http';
import { readFile } from 'node:fs/promises';
import { extname, join, normalize } from 'node:path';
import { gzipSync } from 'node:zlib';

const contentTypes = {
  '.css': 'text/css; charset=utf-8',
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.json': 'application/json',
  '.png': 'image/png',
  '.svg': 'image/svg+xml',
  '.ts': 'text/plain; charset=utf-8',
  '.txt': 'text/plain; charset=utf-8',
  '.wasm': 'application/wasm',
  '.woff2': 'font/woff2',
};

/**
 * Serves each request from the first of `mounts` that matches its path. A mount has a path prefix
 * (`at`), a directory or an object that maps file names to contents (`from`), and optional
 * response `headers`. With `pause`, a response stops `before` a text, `until` a promise resolves.
 * As on GitHub Pages, the response for a missing file is the mount's `404.html`, if it has one.
 *
 * `isolated` turns on cross-origin isolation, which improves the page's timer resolution from
 * 100 µs to 5 µs for the benchmarks. `gzip` compresses the responses, as GitHub Pages does.
 * `initScript` is JavaScript that each HTML page runs before its own scripts.
 */
export async function serve(mounts, { isolated = false, gzip = false, initScript } = {}) {
  const requests = [];
  const server = createServer(async (request, response) => {
    const path = decodeURIComponent(new URL(request.url, 'http://x').pathname);
    requests.push(path);
    const mount = mounts.find(({ at }) => path.startsWith(at));
    const headers = { 'cache-control': 'no-store', ...mount?.headers };
    if (isolated) {
      headers['cross-origin-opener-policy'] = 'same-origin';
      headers['cross-origin-embedder-policy'] = 'require-corp';
      headers['cross-origin-resource-policy'] = 'cross-origin';
    }
    const requested = mount && (await findFile(mount, path.slice(mount.at.length)));
    const file = mount && (requested ?? (await findFile(mount, '404.html')));
    if (!file) {
      response.writeHead(404, { ...headers, 'content-type': 'text/plain' }).end(`no ${path}`);
      return;
    }
    headers['content-type'] = contentTypes[extname(file.name)] ?? 'application/octet-stream';
    if (gzip) headers['content-encoding'] = 'gzip';
    response.writeHead(requested ? 200 : 404, headers);
    let body = file.bytes;
    if (initScript && extname(file.name) === '.html')
      body = String(body).replace('<head>', () => `<head><script>${initScript}</script>`);
    if (gzip) body = compress(path, body);
    if (mount.pause) {
      const offset = body.indexOf(mount.pause.before);
      response.write(body.slice(0, offset));
      body = body.slice(offset);
      await mount.pause.until;
    }
    response.end(body);
  });
  await new Promise(resolve => server.listen(0, '127.0.0.1', resolve));
  return {
    url: `http://127.0.0.1:${server.address().port}`,
    /** The path of each request so far. */
    requests,
    close: () =>
      new Promise(resolve => {
        server.close(resolve);
        server.closeAllConnections();
      }),
  };
}

// Like a real host, compress each file only once.
const compressedFiles = new Map();
function compress(path, bytes) {
  if (!compressedFiles.has(path)) compressedFiles.set(path, gzipSync(bytes));
  return compressedFiles.get(path);
}

async function findFile({ from }, rest) {
  const name = normalize(rest === '' || rest.endsWith('/') ? `${rest}index.html` : rest);
  if (name.startsWith('..')) return;
  for (const candidate of [name, `${name}.html`]) {
    const bytes =
      typeof from === 'string'
        ? await readFile(join(from, candidate)).catch(() => null)
        : from[candidate];
    if (bytes != null) return { name: candidate, bytes };
  }
}
