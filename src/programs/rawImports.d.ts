/** Types the imports of files as text, for the projects that are compiled without `vite/client`. */
declare module '*.js?raw' {
  const text: string;
  export default text;
}
declare module '*.ts?raw' {
  const text: string;
  export default text;
}
declare module '*.py?raw' {
  const text: string;
  export default text;
}
declare module '*.pyi?raw' {
  const text: string;
  export default text;
}
/** See scripts/lib/meteredWasm.mjs. */
declare module '*.wasm?metered' {
  const deflatedBase64: string;
  export default deflatedBase64;
}
