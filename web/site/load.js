/** Downloads and instantiates a WebAssembly module, and returns its exports. */
async function load(script, wasm) {
  try {
    // Both downloads start at once, which saves a round trip.
    const [module, response] = await Promise.all([import(script), fetch(wasm)]);
    await module.default({ module_or_path: response });
    return module;
  } catch (error) {
    reportFailure();
    throw error;
  }
}

/** Shows the page's notice, and dims the figures that were waiting for the module. */
function reportFailure() {
  for (const notice of document.querySelectorAll('.load-failed')) notice.hidden = false;
  for (const figure of document.querySelectorAll('.recording'))
    figure.classList.remove('recording');
}
