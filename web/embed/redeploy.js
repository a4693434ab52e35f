// A redeploy removes the files of the previous build, which an open or cached page may still ask
// for. Both the site and the custom element use this.

/**
 * Reloads the page if the server no longer has `file`, and then never resolves.
 * @param {string | URL} file A file that could not be downloaded.
 * @param {string} [script] A script with a fixed URL that names that file. A reload alone would
 *   take it from the cache again.
 * @returns {Promise<void>}
 */
export async function reloadIfRedeployed(file, script) {
  try {
    const { status, headers } = await fetch(file, { method: 'HEAD', cache: 'no-store' });
    // For a missing file, object stores answer 403, and some hosts send their front page.
    const isPage = status === 200 && headers.get('content-type')?.startsWith('text/html');
    if (status !== 404 && status !== 403 && !isPage) return;
    if (script) await (await fetch(script, { cache: 'reload' })).blob();
  } catch {
    return; // the reader is offline
  }
  location.reload();
  await new Promise(() => {});
}
