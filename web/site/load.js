// Loads a page's modules. After a failed download, it waits for the reader to try again.

let failedImports = 0;

/** Imports a script. A browser may remember a failure, so the next attempt has another URL. */
async function importScript(url) {
  try {
    return await import(`${url}#${failedImports}`);
  } catch (error) {
    failedImports++;
    throw error;
  }
}

/** Downloads and instantiates a WebAssembly module, and returns its exports. */
function load(script, wasm) {
  return withRetry(wasm, async () => {
    // Both downloads start at once, which saves a round trip.
    const [module, response] = await Promise.all([importScript(script), fetch(wasm)]);
    await module.default({ module_or_path: response });
    return module;
  });
}

/** Returns the result of `download`, which fetches `url`. After a failure, the reader can retry. */
async function withRetry(url, download) {
  while (true) {
    try {
      return await download();
    } catch (error) {
      console.error(error);
      await offerRetry();
      await reloadIfRedeployed(url);
    }
  }
}

/**
 * Shows the page's notice until the reader clicks its button, or comes back to the page. WebKit
 * cancels the downloads of a page that is being left.
 */
async function offerRetry() {
  // The diagnosis page has one in each language.
  const notices = document.querySelectorAll('.load-failed');
  await new Promise(resolve => {
    addEventListener('pageshow', ({ persisted }) => persisted && resolve());
    for (const notice of notices) {
      notice.hidden = false;
      notice.querySelector('button').addEventListener('click', resolve, { once: true });
    }
  });
  for (const notice of notices) notice.hidden = true;
}
