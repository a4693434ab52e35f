// Follows wasm-bindgen's script in the worker. The first message is the module; each later one is a question.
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
