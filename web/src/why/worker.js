// Follows wasm-bindgen's script in the worker. The first message is the module; each later one is a question.
onmessage = ({ data: module }) => {
  onmessage = async ({ data: [question, attached, typed], ports: [port] }) => {
    let reply;
    try {
      const before = new Blob(attached.flatMap(one => [one, '\n']));
      const text = new Uint8Array(await new Blob([before, typed]).arrayBuffer());
      reply = wasm_bindgen.respond(question, text, before.size);
    } finally {
      port.postMessage(reply);
    }
  };
  wasm_bindgen.initSync({ module });
};
