// Appended to wasm-bindgen's script in the worker. The first message is the wasm module, and each
// later one is a request.
onmessage = ({ data: module }) => {
  onmessage = ({ data: [request, texts], ports: [port] }) => {
    let reply;
    try {
      reply = wasm_bindgen.respond(request, texts.join('\n'));
    } finally {
      // Reply even if the Rust code panics, so that the page does not wait forever.
      port.postMessage(reply);
    }
  };
  wasm_bindgen.initSync({ module });
};
