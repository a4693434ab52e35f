// Starts the diagnosis page.

async function start(script, wasm) {
  try {
    const [module, response] = await Promise.all([import(script), fetch(wasm)]);
    await module.default({ module_or_path: response });
  } catch (error) {
    for (const notice of document.querySelectorAll('.load-failed')) notice.hidden = false;
    throw error;
  }
}
