// Appended to wasm-bindgen's script in the worker. The first message is the wasm module, and each
// later one is a request.
onmessage = ({ data: module }) => {
  onmessage = ({ data: [question, texts], ports: [port] }) => {
    let reply;
    try {
      reply = wasm_bindgen.respond(question, texts.join('\n'));
    } finally {
      port.postMessage(reply);
    }
  };
  wasm_bindgen.initSync({ module });
};
