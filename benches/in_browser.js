// Starts the benchmark's wasm.

const address = (id) => document.getElementById(id).href;
const { default: init } = await import(address("app-glue"));
await init({ module_or_path: address("app-wasm") });
