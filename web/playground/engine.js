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

async function download(url) {
  const response = await fetch(url);
  if (!response.ok) throw new Error(`${response.status}: ${url}`);
  return response.blob();
}

/** Kept, so that replacing a worker needs no network. */
let engineFiles;

/** Downloads the worker's script and module from `urls` once. A failure can be retried. */
export function downloadEngine(urls) {
  return (engineFiles ??= Promise.all(urls.map(download)).catch(error => {
    engineFiles = undefined;
    throw error;
  }));
}

/** Resolves to a new worker. `urls` are as for `downloadEngine`. */
export async function startEngine(urls) {
  const [script, wasm] = await downloadEngine(urls);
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
