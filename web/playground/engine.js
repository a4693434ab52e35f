// Starts the web worker of `web/engine`. It is made from a blob, so that it inherits the page's
// Content Security Policy, and also starts in a frame with an opaque origin.

/** Follows wasm-bindgen's script. It posts `true` or why it has not loaded, and `null` for a trap. */
const WORKER = `
onmessage = ({ data: wasm }) => {
  onmessage = ({ data }) => {
    try {
      wasm_bindgen.respond(data, reply => postMessage(reply));
    } catch {
      postMessage(null);
    }
  };
  wasm_bindgen({ module_or_path: wasm.arrayBuffer() }).then(() => true, String).then(postMessage);
};`;

async function download(url, signal, onBytes) {
  const response = await fetch(url, { signal });
  if (!response.ok) throw new Error(`${response.status}: ${url}`);
  // Some hosts answer a request for a missing file with their front page.
  if (response.headers.get('content-type')?.startsWith('text/html'))
    throw new Error(`HTML: ${url}`);
  const transform = (chunk, stream) => {
    onBytes?.(chunk.length);
    stream.enqueue(chunk);
  };
  return new Response(response.body.pipeThrough(new TransformStream({ transform }))).blob();
}

/** Kept, so that replacing a worker needs no network. */
let engineFiles;
/** The playgrounds that wait for the download. */
const waiting = new Set();

/**
 * Downloads the worker's script and module from `urls` once. A failure can be retried. Meanwhile,
 * it moves the progress bar inside `root`. `size` is that of the module, in bytes.
 */
export function downloadEngine([script, wasm], size, root) {
  let received = 0;
  const showProgress = bytes => {
    received += bytes;
    for (const root of waiting)
      root.querySelector('.engine-download progress')?.setAttribute('value', received / size);
  };
  waiting.add(root);
  const both = new AbortController();
  engineFiles ??= Promise.all([
    download(script, both.signal),
    download(wasm, both.signal, showProgress),
  ]).catch(error => {
    both.abort();
    engineFiles = undefined;
    throw error;
  });
  return engineFiles.finally(() => waiting.delete(root));
}

/** Resolves to a new worker, given the result of `downloadEngine`. */
export async function startEngine([script, wasm]) {
  const url = URL.createObjectURL(new Blob([script, WORKER], { type: 'text/javascript' }));
  const worker = new Worker(url);
  worker.postMessage(wasm);
  const { data } = await new Promise(resolve => (worker.onmessage = worker.onerror = resolve));
  URL.revokeObjectURL(url);
  if (data === true) return worker;
  worker.terminate();
  engineFiles = undefined;
  throw new Error(
    data ?? 'the worker did not start; a Content Security Policy must allow worker-src blob:',
  );
}
